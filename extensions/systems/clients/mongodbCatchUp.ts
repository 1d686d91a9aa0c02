/** Counts the initial syncs of a MongoDB member, and overflows the oplog from which it could go on. */

import type { Db } from 'mongodb';
import { Counters, discarding, expectLeader, MEGABYTE, withoutCatchUp } from './catchUp.ts';
import type { CatchUp } from './client.ts';
import type { FindLeader } from './routing.ts';

/** The oplog is cut in sections of up to a tenth of its size. */
const OVERFLOW = 1.3;

/** @param on gives a database of a member: that of the test unless another is named. */
export async function mongodbCatchUp(
  on: (node: string, database?: string) => Promise<Db>,
  findLeader: FindLeader,
): Promise<CatchUp> {
  const counters = new Counters();
  async function fullCopies(node: string): Promise<number> {
    const { metrics, repl } = await (await on(node, 'admin')).command({ serverStatus: 1 });
    return counters.total(
      node,
      String(repl?.topologyVersion?.processId),
      Number(metrics?.repl?.initialSync?.completed ?? 0),
    );
  }
  const local = await on(await expectLeader(findLeader), 'local');
  const { maxSize } = await local.command({ collStats: 'oplog.rs' });
  if (maxSize === undefined) return withoutCatchUp('the server has no oplog');
  async function overflow(): Promise<void> {
    const database = await on(await expectLeader(findLeader));
    const fillers = database.collection('tabletproof_filler', { writeConcern: { w: 1 } });
    for (let bytes = 0; bytes < OVERFLOW * Number(maxSize) + 4 * MEGABYTE; bytes += MEGABYTE) {
      const { insertedId } = await fillers.insertOne({ filler: 'x'.repeat(MEGABYTE) });
      await fillers.deleteOne({ _id: insertedId });
    }
  }
  return { fullCopies, ...discarding('oplogSize', Number(maxSize), overflow) };
}
