/**
 * Loads a store while it is recorded. A load is counted in writes and syncs, and not in time, so that a slow machine
 * records as much as a quick one.
 */

import { durations } from '../../../host/durations.ts';
import type { RecordedWork } from '../driver/crashPoints.ts';
import { longestGraceMs } from './design.ts';
import type { Stage } from './stage.ts';

/** How long a load is. It ends by the count that is reached first, so that a store which syncs much gets fewer writes. */
export interface LoadSize {
  readonly clients: number;
  readonly writes: number;
  readonly syncs: number;
}

/** A store that rewrites its whole file at each write would leave a trace of gigabytes, so it gets fewer writes. */
const TRACE_BYTES_PER_WRITE = 200_000;
/** However large its trace, a load has so many writes. */
const LEAST_WRITES = 8;

/** Lets clients write until the load is done, or until the store has stopped answering. */
export async function load({ servers, writer }: Stage, { clients, writes, syncs }: LoadSize): Promise<void> {
  const { run } = servers;
  const { pollMs, stallMs, loadDeadlineMs } = durations.crashPoints;
  const before = await servers.ask('measureWork');
  const wanted = {
    writes: writer.acknowledged.length + writes,
    syncs: before.syncs + syncs,
    bytes: before.bytes + writes * TRACE_BYTES_PER_WRITE,
  };
  const leastWrites = writer.acknowledged.length + LEAST_WRITES;
  const isEnough = (work: RecordedWork): boolean =>
    work.syncs >= wanted.syncs || (work.bytes >= wanted.bytes && writer.acknowledged.length >= leastWrites);
  const beganMs = Date.now();
  const isOver = async (): Promise<boolean> =>
    writer.acknowledged.length >= wanted.writes ||
    Date.now() > Math.max(beganMs, writer.acknowledged.at(-1)?.ms ?? 0) + stallMs(run.settleMs) ||
    Date.now() > beganMs + loadDeadlineMs(run.settleMs) ||
    isEnough(await servers.ask('measureWork'));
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
