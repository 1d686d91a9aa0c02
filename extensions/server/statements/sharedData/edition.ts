import type { Reply } from '../../protocol/index.ts';
import { analyzing, ok, textRows } from '../../replies/index.ts';
import { carryOut, type Session } from '../../session/session.ts';
import type { StatementOf } from '../../sql/index.ts';

/** The statements that the edition 4.0 adds; the model refuses them by other profiles. */

/** ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT SET INTERVAL. */
export function alterSnapshotInterval(session: Session, { interval }: StatementOf<'alterSnapshotInterval'>): Reply {
  carryOut(session, { do: 'alterSnapshotInterval', interval });
  return ok;
}

/** ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT. */
export function showSnapshotStatus(session: Session): Reply {
  const outcome = carryOut(session, { do: 'showSnapshotStatus' });
  const [result] = outcome.kind === 'listed' ? outcome.results : [];
  return textRows(result?.columns ?? [], result?.rows ?? []);
}

/** ALTER SYSTEM ADD FOLLOWER, OBSERVER and COMPUTE NODE. The model knows nodes by their hosts alone. */
export function addNodes(session: Session, { role, addresses }: StatementOf<'addNodes'>): Reply {
  for (const host of addresses.map(hostOf)) carryOut(session, { do: 'addNode', role, host });
  return ok;
}

function hostOf(address: string): string {
  const [, host, port] = /^([\w.:-]{1,253}):(\d{1,5})$/.exec(address) ?? [];
  if (host === undefined || Number(port) < 1 || Number(port) > 65_535)
    throw analyzing('A node is named as "host:port"');
  return host;
}
