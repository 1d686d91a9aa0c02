/** Counts the full resynchronizations of Redis and Valkey, and overflows the backlog from which a replica could go on. */

import { sumOf } from '../../../model/util/lists.ts';
import { Counters, discarding, expectLeader, MEGABYTE } from './catchUp.ts';
import type { CatchUp } from './client.ts';
import type { FindLeader } from './routing.ts';

type Command = (server: string, name: string, ...args: readonly string[]) => Promise<unknown>;

const FILLER = 'tabletproof:filler';

/** Only the source counts a full copy, and does not say for whom. So the count of each node is that of the whole cluster. */
export async function redisCatchUp(
  nodes: readonly string[],
  command: Command,
  findLeader: FindLeader,
): Promise<CatchUp> {
  const counters = new Counters();
  async function infoOf(node: string): Promise<(field: string) => string> {
    const info = String(await command(node, 'INFO'));
    return (field) => new RegExp(`^${field}:(\\S*)`, 'm').exec(info)?.[1] ?? '';
  }
  async function sentBy(node: string): Promise<number> {
    const info = await infoOf(node);
    return counters.total(node, info('run_id'), Number(info('sync_full')));
  }
  const backlogBytes = Number((await infoOf(await expectLeader(findLeader)))('repl_backlog_size'));
  async function overflow(): Promise<void> {
    const [leader, filler] = [await expectLeader(findLeader), 'x'.repeat(MEGABYTE)];
    // The backlog is trimmed in whole blocks, and so holds a little more than its size.
    for (let bytes = 0; bytes < backlogBytes + 3 * MEGABYTE; bytes += MEGABYTE)
      await command(leader, 'SET', FILLER, filler);
    await command(leader, 'DEL', FILLER);
  }
  return {
    fullCopies: async () => sumOf(await Promise.all(nodes.map(sentBy))),
    isReceivingCopy: async (node) => (await infoOf(node))('master_sync_in_progress') === '1',
    ...discarding('repl-backlog-size', backlogBytes, overflow),
  };
}
