/**
 * Scripts the activities ("moments") that a store goes through while strace records its file operations, such as taking
 * writes, compacting or letting a follower catch up. Crash states are then derived from the recording. Each moment
 * begins with all nodes stopped.
 */

import { durations } from '../../../host/durations.ts';
import { DriverError, problemOf } from '../../history/run.ts';
import type { CompactionMarks, Period } from '../driver/crashPoints.ts';
import type { Store } from '../driver/store.ts';
import { cannotRefill } from '../state/quorum.ts';
import { canSpareFollower, catchesUp } from './design.ts';
import { load, outlastBudget } from './load.ts';
import type { CrashMoment } from './observations.ts';
import type { Stage } from './stage.ts';

/** The store has not done what a recording needs. The message completes "nothing is claimed, since ...". */
export class NotRecorded extends Error {}

/** The same, although the store and the machine seem to allow the recording. That leaves the run without a verdict. */
export class RecordingFailed extends NotRecorded {}

/** A node that was given an empty disk. */
export interface Replacement {
  readonly node: string;
  /** When it was seen to hold its copy. Infinite if it never was. */
  readonly filledMs: number;
}

/** What a moment knows of its recording. */
export interface RecordedFacts {
  readonly replaced?: Replacement;
  /** When what the moment is about began. The search `writes` has the like of all earlier states. */
  readonly fromMs?: number;
  /** Only a moment that is about a compaction has them. */
  readonly compaction?: CompactionMarks;
}

/** One moment of a store's life. */
interface Script {
  /** Completes "the kit recorded ...". */
  readonly title: string;
  /** How long each sync is held up. */
  readonly delayMs: number;
  appliesTo(driver: Store): boolean;
  /** Runs once all nodes serve. */
  play(stage: Stage, follower: string): Promise<RecordedFacts>;
}

/** Enough for a key to be put and deleted between ids. */
const FIRST_WRITES = 4;

/** Starts all nodes, which recover from having been killed, and makes the first writes one after the other. */
export async function startAndWrite(stage: Stage, isFirstStart = false): Promise<void> {
  const { servers, writer } = stage;
  const { driver, run } = servers;
  await servers.start();
  const waited = await servers.waitForService(writer.write, driver.nodes, durations.crashPoints.startMs(run.settleMs));
  if (waited.is === 'exited') throw new RecordingFailed(`under strace, ${waited.exit.text}`);
  if (waited.is === 'late' && isFirstStart)
    throw new NotRecorded('the store takes no write without the setup of its driver');
  if (waited.is === 'late')
    throw new RecordingFailed('the store took no write after its nodes were restarted under strace');
  await load(stage, { clients: 1, writes: FIRST_WRITES, syncs: Number.POSITIVE_INFINITY });
}

/** Has the store compact its data, if its driver can. Gives the problem if that fails, as it may beside a failed call. */
export async function compact({ servers }: Stage): Promise<string | undefined> {
  const { driver, run } = servers;
  const ms = durations.calls.operatorMs(run.settleMs);
  const outcome = await run.within(ms, () => driver.compact?.());
  // It would go on into the next scenario.
  if (outcome.is === 'pending') run.isReusable = false;
  return outcome.is === 'answered' ? undefined : `the compaction ${problemOf(outcome, ms)}`;
}

/** Compacts while nothing else is written, so that the recording shows whether that has changed any file. */
async function compactAlone(stage: Stage): Promise<Period | undefined> {
  const { driver, run } = stage.servers;
  if (driver.compact === undefined) return undefined;
  // A read ends the writer of a library, whose last file operations are no compaction.
  await run.within(run.settleMs, () => driver.read());
  const fromMs = Date.now();
  let problem: string | undefined;
  // A server may refuse while it is compacting by itself.
  const hasWorked = async (): Promise<boolean> => {
    problem = await compact(stage);
    return problem === undefined || (await stage.servers.exitAmong(driver.nodes)) !== undefined;
  };
  await run.until(hasWorked);
  if (problem !== undefined) throw new RecordingFailed(problem);
  return { fromMs, toMs: Date.now() + 1 };
}

/** Asks all nodes to shut down, and waits until they have or their time is up. */
export async function shutDown({ servers }: Stage): Promise<void> {
  const { ask, driver, run } = servers;
  const endOne = (node: string) => driver.stopGracefully?.(node) ?? ask('terminate', node, run.settleMs);
  await run.within(durations.calls.usualMs(run.settleMs), () => Promise.allSettled(driver.nodes.map(endOne)));
}

/**
 * Lets a follower miss some writes, and records how it gets them while further writes come.
 * @returns when it was seen to have them; infinite if it was not.
 */
async function rejoin(
  stage: Stage,
  follower: string,
  meanwhile: () => Promise<unknown>,
  bringBack: () => Promise<void>,
): Promise<number> {
  const { servers, writer } = stage;
  await servers.stop([follower]);
  await load(stage, { clients: 4, writes: 50, syncs: 50 });
  await meanwhile();
  const missed = writer.acknowledged.findLast(({ id }) => id.startsWith('w'))?.id ?? '';
  await bringBack();
  return writer.under(1, async () => {
    const caughtUpMs = (await catchUp(stage, follower, missed)) ? Date.now() : Number.POSITIVE_INFINITY;
    await servers.run.sleep(durations.crashPoints.afterCatchUpMs);
    return caughtUpMs;
  });
}

/** Says whether the follower is known to have got an id. */
async function catchUp({ servers }: Stage, follower: string, id: string): Promise<boolean> {
  const { driver, run } = servers;
  if (driver.repair) return (await run.within(run.settleMs, () => driver.repair?.())).is === 'answered';
  const hasId = async (): Promise<boolean> => (await driver.readNode?.(follower))?.includes(id) === true;
  const ms = durations.crashPoints.catchUpMs(run.settleMs, catchesUp(driver));
  return (await servers.waitUntil(() => hasId().catch(() => false), [follower], ms)).is === 'done';
}

const always = (): boolean => true;
const nothing = async (): Promise<void> => {};

function briefLoad(stage: Stage): Promise<void> {
  return load(stage, { clients: 4, writes: 30, syncs: 30 });
}

async function onlyFirstWrites(stage: Stage): Promise<RecordedFacts> {
  await outlastBudget(stage);
  return {};
}

const { syncDelaysMs } = durations.crashPoints;

/** By their names in steps. */
export const scripts: Readonly<Record<CrashMoment, Script>> = {
  writes: {
    title: 'a restart, the first writes and a load',
    delayMs: syncDelaysMs.long,
    appliesTo: always,
    async play(stage) {
      await load(stage, { clients: 16, writes: 300, syncs: 20 });
      await outlastBudget(stage);
      return {};
    },
  },
  recovery: {
    title: 'the recovery from a power loss',
    delayMs: syncDelaysMs.usual,
    appliesTo: always,
    play: onlyFirstWrites,
  },
  'first-start': { title: 'the first start', delayMs: syncDelaysMs.usual, appliesTo: always, play: onlyFirstWrites },
  shutdown: {
    title: 'a clean shutdown',
    delayMs: syncDelaysMs.usual,
    appliesTo: always,
    async play(stage) {
      await briefLoad(stage);
      // Writes beside the shutdown would bring all their forms into this search again. A rolling restart has such writes.
      const fromMs = Date.now();
      await shutDown(stage);
      return { fromMs };
    },
  },
  compaction: {
    title: 'a longer load, with the rotation or compaction of logs',
    delayMs: syncDelaysMs.short,
    appliesTo: always,
    async play(stage) {
      const plain = { fromMs: stage.writer.acknowledged[0]?.ms ?? 0, toMs: Date.now() };
      await load(stage, { clients: 16, writes: 1500, syncs: 1000 });
      await outlastBudget(stage);
      const asked = await compactAlone(stage);
      await briefLoad(stage);
      await stage.writer.under(2, () => compact(stage));
      await briefLoad(stage);
      return { fromMs: plain.toMs, compaction: { plain, asked } };
    },
  },
  'catch-up': {
    title: 'a node that gets the writes which it has missed',
    delayMs: syncDelaysMs.ofCatchUp,
    appliesTo: canSpareFollower,
    async play(stage, follower) {
      await rejoin(stage, follower, nothing, () => stage.servers.start([follower]));
      return {};
    },
  },
  snapshot: {
    title: 'a node that returns after the others have discarded their log',
    delayMs: syncDelaysMs.ofSnapshot,
    appliesTo: (driver) => canSpareFollower(driver) && driver.compact !== undefined,
    async play(stage, follower) {
      await rejoin(
        stage,
        follower,
        () => compact(stage),
        () => stage.servers.start([follower]),
      );
      return {};
    },
  },
  replacement: {
    title: 'a node with an empty disk that gets a full copy',
    delayMs: syncDelaysMs.usual,
    appliesTo: (driver) =>
      canSpareFollower(driver) && driver.replace !== undefined && cannotRefill(driver) === undefined,
    async play(stage, follower) {
      const { driver, run } = stage.servers;
      const filledMs = await rejoin(stage, follower, nothing, async () => {
        const ms = durations.calls.operatorMs(run.settleMs);
        const outcome = await run.within(ms, () => driver.replace?.(follower));
        if (outcome.is === 'pending') throw new DriverError('replace', problemOf(outcome, ms));
        if (outcome.is === 'rejected') throw new NotRecorded(`replace(${follower}) did not work under strace`);
      });
      return { replaced: { node: follower, filledMs } };
    },
  },
};
