/** Gives the driver of a compose file the means of its client to count full copies, and to make the store discard its log. */

import { messageOf } from '../../../fixtures/errors.ts';
import { durations } from '../../host/durations.ts';
import { retry } from '../../host/processes/attempts.ts';
import { withoutCatchUp } from '../clients/catchUp.ts';
import type { CatchUp, Client } from '../clients/client.ts';
import { isSharded } from './file/block.ts';
import type { DeclaredCluster } from './file/cluster.ts';

/** A server or a login that does not allow them costs no verdict. The certificate gives the reason. */
export async function catchUpOf({ block, nodeEndpoints }: DeclaredCluster, client: Client): Promise<CatchUp> {
  if (isSharded(block)) return {};
  const { catchUp: prepare } = client;
  if (prepare === undefined) return withoutCatchUp(`the client ${block.client} does not see how nodes catch up`);
  const [first, second] = nodeEndpoints;
  if (first === undefined || second === undefined) return withoutCatchUp('the kit talks to no second node');
  const tried = async (): Promise<CatchUp> => {
    const catchUp = await prepare();
    await catchUp.fullCopies?.(first.name);
    return catchUp;
  };
  return retry(tried, durations.compose.newTableMs).catch((error: unknown) =>
    withoutCatchUp(`the servers do not allow that: ${messageOf(error)}`),
  );
}
