/**
 * Scripts the short lives of a store in which one call fails. Each is first lived without a failure, which shows the
 * calls. It is then repeated from the same folders for each call, so it has one client and a fixed number of writes,
 * and writes nothing beside a compaction or a shutdown: the call is aimed at by its place among the others.
 */

import { durations } from '../../../host/durations.ts';
import type { Period } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { longestGraceMs } from './design.ts';
import { load, outlastBudget } from './load.ts';
import { compact, RecordingFailed, shutDown } from './moments.ts';
import type { FailureSearch } from './observations.ts';
import type { WaitResult } from './servers.ts';
import type { Stage } from './stage.ts';

const { pollMs, startMs, loadDeadlineMs, steadyRestMs, nextWriteMs, silenceMs } = durations.crashPoints;

const FIRST_WRITES = 3;
/** The later writes of the life without a failure end after so many syncs. */
const LATER_SYNCS = 400;
/** So many writes follow even the last call. */
const LEAST_AFTER_A_FAILURE = 2;

/** Beyond so many writes after a failure, a rotation might repair its damage before the kit has looked. */
const WRITES_AFTER_A_FAILURE = 8;

/** When a life has had its first writes, and when what it is about has ended. */
interface Marks {
  readonly servingMs: number;
  readonly actedMs: number;
}

/** One sort of life. */
interface Plot {
  /** Completes "calls fail in ...". */
  readonly title: string;
  /** What happens after the first writes. */
  act?(stage: Stage): Promise<unknown>;
  /** How many writes follow. */
  readonly laterWrites: number;
  appliesTo?(driver: Store): boolean;
  /** Whose calls fail. */
  period(marks: Marks): Period;
}

const EVER = Number.MAX_SAFE_INTEGER;

/** By their names in steps. */
export const plots: Readonly<Record<FailureSearch, Plot>> = {
  'failed-calls': {
    title: 'a restart and the first writes',
    laterWrites: 8,
    period: () => ({ fromMs: 0, toMs: EVER }),
  },
  'failed-rotation': {
    title: 'the rotation of logs under a longer load',
    laterWrites: 400,
    period: ({ servingMs }) => ({ name: 'under load', fromMs: servingMs, toMs: EVER, isNewOnly: true }),
  },
  'failed-compaction': {
    title: 'a compaction',
    act: compact,
    laterWrites: 3,
    appliesTo: (driver) => driver.compact !== undefined,
    period: ({ servingMs, actedMs }) => ({ name: 'in a compaction', fromMs: servingMs, toMs: actedMs }),
  },
  'failed-recovery': {
    title: 'the recovery from a power loss',
    laterWrites: 3,
    period: ({ servingMs }) => ({ name: 'in a recovery', fromMs: 0, toMs: servingMs }),
  },
  'failed-shutdown': {
    title: 'a clean shutdown',
    act: shutDown,
    laterWrites: 0,
    period: ({ servingMs }) => ({ name: 'in a shutdown', fromMs: servingMs, toMs: EVER }),
  },
};

/** How a life has gone without a failure. */
export interface UndisturbedPace extends Marks {
  /** The time up to the end of its first writes. */
  readonly firstMs: number;
  /** The mean time of a write. */
  readonly writeMs: number;
  readonly writes: number;
}

/** Makes one write. A program may print nothing for a write whose call has failed, so the wait also ends with the failure. */
async function writeUntilFailure({ servers, writer }: Stage, isOver: () => Promise<boolean>): Promise<boolean> {
  const answer = writer.write();
  for (;;) {
    const outcome = await servers.run.within(pollMs, () => answer);
    if (outcome.is === 'answered') return outcome.value;
    if (await isOver()) return false;
  }
}

/** Writes one after the other until so many are acknowledged in this recording, or a call has failed. */
async function writeUpTo(stage: Stage, writes: number, watched: readonly string[], ms: number): Promise<WaitResult> {
  const { servers, writer } = stage;
  const restMs = longestGraceMs(servers.driver) > 0 ? steadyRestMs : 0;
  let hasEnded = false;
  const isOver = async (): Promise<boolean> =>
    hasEnded || writer.acknowledged.length >= writes || (await servers.ask('hasFailed'));
  const writeAll = async (): Promise<boolean> => {
    while (!(await isOver())) {
      if (!(await writeUntilFailure(stage, isOver))) return isOver();
      if (restMs > 0) await servers.run.sleep(restMs);
    }
    return true;
  };
  // The wait tries again beside a try that takes long. That is meant for a write that hangs, and not for many writes.
  let seen = -1;
  let latest = Promise.resolve(false);
  let isWriting = false;
  const holds = (): Promise<boolean> => {
    const isAdvancing = isWriting && writer.acknowledged.length > Math.max(seen, 0);
    seen = writer.acknowledged.length;
    if (isAdvancing) return latest;
    isWriting = true;
    latest = writeAll()
      .catch(() => false)
      .finally(() => {
        isWriting = false;
      });
    return latest;
  };
  return servers.waitForService(holds, watched, ms).finally(() => {
    hasEnded = true;
  });
}

/**
 * Sends the writes that may be wrongly acknowledged after a call has failed. It goes on beside those that get no answer,
 * until enough are acknowledged, the store has ended, or it refuses all or stays silent.
 */
async function writeAfterFailure(
  { servers, writer }: Stage,
  watched: readonly string[],
  pace: UndisturbedPace,
): Promise<void> {
  const { driver, run } = servers;
  const left = Math.max(0, pace.writes - writer.acknowledged.length) + LEAST_AFTER_A_FAILURE;
  const wanted = writer.acknowledged.length + Math.min(left, WRITES_AFTER_A_FAILURE);
  const beganMs = Date.now();
  let refusals = 0;
  for (let sent = 0; writer.acknowledged.length < wanted; sent += 1) {
    const isSilent = Date.now() > Math.max(beganMs, writer.acknowledged.at(-1)?.ms ?? 0) + silenceMs(pace.firstMs);
    // A cluster may refuse writes until it has failed over, and a server until it has started.
    const hasGivenUp =
      driver.nodes.length === 1 && writer.acknowledged.length > 0 && refusals >= WRITES_AFTER_A_FAILURE;
    if (hasGivenUp || (isSilent && sent >= LEAST_AFTER_A_FAILURE) || (await servers.exitAmong(watched))) return;
    const outcome = await run.within(nextWriteMs(pace.writeMs), writer.write);
    if (outcome.is !== 'answered' || outcome.value) continue;
    refusals += 1;
    await run.sleep(pollMs);
  }
  await outlastBudget({ servers, writer });
}

/**
 * Lives a plot without a failure.
 * @throws RecordingFailed
 */
export async function rehearse(stage: Stage, search: FailureSearch): Promise<UndisturbedPace> {
  const { servers, writer } = stage;
  const { act, laterWrites } = plots[search];
  const beganMs = Date.now();
  await servers.start();
  const waited = await writeUpTo(stage, FIRST_WRITES, servers.driver.nodes, startMs(servers.run.settleMs));
  if (waited.is === 'exited') throw new RecordingFailed(`under strace, ${waited.exit.text}`);
  if (waited.is === 'late')
    throw new RecordingFailed('the store took no write after its nodes were restarted under strace');
  const servingMs = Date.now();
  const writeMs = (servingMs - (writer.acknowledged[0]?.ms ?? servingMs)) / (FIRST_WRITES - 1);
  const problem = await act?.(stage);
  if (typeof problem === 'string') throw new RecordingFailed(problem);
  const actedMs = Date.now() + 1;
  if (laterWrites > 0) await load(stage, { clients: 1, writes: laterWrites, syncs: LATER_SYNCS });
  // A store with a budget may make its first calls only when that is about to pass.
  if (search === 'failed-calls') await outlastBudget(stage);
  return { servingMs, actedMs, firstMs: servingMs - beganMs, writeMs, writes: writer.acknowledged.length };
}

/** Lives a plot while a call fails. */
export async function perform(stage: Stage, search: FailureSearch, pace: UndisturbedPace): Promise<void> {
  const { servers } = stage;
  const { driver, run } = servers;
  const { act, laterWrites } = plots[search];
  const needed = driver.nodes.filter((node) => driver.nodes.length === 1 || node === asReplicated(driver)?.fixedLeader);
  await servers.start();
  if (act !== undefined) {
    if ((await writeUpTo(stage, FIRST_WRITES, needed, startMs(run.settleMs))).is !== 'done') return;
    await act(stage);
  }
  if (laterWrites === 0) return;
  const waited = await writeUpTo(stage, pace.writes + LEAST_AFTER_A_FAILURE, needed, loadDeadlineMs(run.settleMs));
  if (waited.is === 'done' && (await servers.ask('hasFailed'))) await writeAfterFailure(stage, needed, pace);
}
