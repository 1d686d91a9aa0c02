/** Counts the initial syncs of a MongoDB member, and overflows the oplog from which it could go on. */

import type { Db } from 'mongodb';
import { durations } from '../../host/durations.ts';
import { retry } from '../../host/processes/attempts.ts';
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
  async function fill(leader: string, bytes: number): Promise<void> {
    const fillers = (await on(leader)).collection('tabletproof_filler', { writeConcern: { w: 1 } });
    for (let written = 0; written < bytes; written += MEGABYTE) {
      const { insertedId } = await fillers.insertOne({ filler: 'x'.repeat(MEGABYTE) });
      await fillers.deleteOne({ _id: insertedId });
    }
  }
  /** Gives false if the oplog has stayed, as it does while no majority of the members has confirmed its entries. */
  async function overflow(): Promise<boolean> {
    const leader = await expectLeader(findLeader);
    const oplog = (await on(leader, 'local')).collection('oplog.rs');
    const timeAt = async (end: 1 | -1) =>
      (await oplog.findOne({}, { sort: { $natural: end }, projection: { ts: 1 } }))?.ts;
    const newest = await timeAt(-1);
    // The section of that entry can go only once a checkpoint has passed its end.
    await fill(leader, (OVERFLOW - 1) * Number(maxSize) + 2 * MEGABYTE);
    const sectionEnd = await timeAt(-1);
    await fill(leader, Number(maxSize) + 2 * MEGABYTE);
    const expectCheckpoint = async (): Promise<void> => {
      const { lastStableRecoveryTimestamp: saved } = await (await on(leader, 'admin')).command({ replSetGetStatus: 1 });
      if (saved?.greaterThan(sectionEnd) === false) throw new Error('no checkpoint has passed the entries');
    };
    // Only a further write makes the server look at the entries again.
    const expectCut = async (): Promise<boolean> => {
      await fill(leader, MEGABYTE);
      if ((await timeAt(1))?.greaterThan(newest)) return true;
      throw new Error('the oplog has its old entries');
    };
    await retry(expectCheckpoint, durations.clients.mongodbCheckpointMs).catch(() => undefined);
    return retry(expectCut, durations.clients.discardLogMs).catch(() => false);
  }
  return { fullCopies, ...discarding('oplogSize', Number(maxSize), overflow) };
}
