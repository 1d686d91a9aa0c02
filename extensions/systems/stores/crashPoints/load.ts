/**
 * Loads a store while it is recorded. A load is counted in writes and syncs, and not in time, so that a slow machine
 * records as much as a quick one.
 */

import { durations } from '../../../host/durations.ts';
import { longestGraceMs } from './design.ts';
import type { Stage } from './stage.ts';

/** How long a load is. It ends by the count that is reached first, so that a store which syncs much gets fewer writes. */
export interface LoadSize {
  readonly clients: number;
  readonly writes: number;
  readonly syncs: number;
}

/** Lets clients write until the load is done, or until the store has stopped answering. */
export async function load({ servers, writer }: Stage, { clients, writes, syncs }: LoadSize): Promise<void> {
  const { run } = servers;
  const { pollMs, stallMs, loadDeadlineMs } = durations.crashPoints;
  const wanted = { writes: writer.acknowledged.length + writes, syncs: (await servers.ask('countSyncs')) + syncs };
  const beganMs = Date.now();
  const isOver = async (): Promise<boolean> =>
    writer.acknowledged.length >= wanted.writes ||
    Date.now() > Math.max(beganMs, writer.acknowledged.at(-1)?.ms ?? 0) + stallMs(run.settleMs) ||
    Date.now() > beganMs + loadDeadlineMs(run.settleMs) ||
    (await servers.ask('countSyncs')) >= wanted.syncs;
  const watch = async (): Promise<void> => {
    while (!(await isOver())) await run.sleep(pollMs);
  };
  await writer.under(clients, watch, { writes: wanted.writes });
}

/** With a budget, a write is due only once that has passed. Writes go on meanwhile, since a store may save only when idle. */
export async function outlastBudget({ servers, writer }: Stage): Promise<void> {
  const ms = longestGraceMs(servers.driver);
  if (ms > 0) await writer.under(1, () => servers.run.sleep(ms), { restMs: durations.crashPoints.steadyRestMs });
}
