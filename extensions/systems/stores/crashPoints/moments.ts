/**
 * Scripts the activities ("moments") that a store goes through while strace records its file operations, such as taking
 * writes, compacting or letting a follower catch up. Crash states are then derived from the recording. Each moment
 * begins with all nodes stopped.
 */

import { DriverError, problemOf } from '../../history/run.ts';
import type { Store } from '../driver/store.ts';
import { cannotRefill } from '../state/quorum.ts';
import { canSpareFollower, catchesUp, graceMs } from './design.ts';
import type { Moment } from './observations.ts';
import type { Servers } from './servers.ts';
import type { Writer } from './writer.ts';

/** The store has not done what a recording needs. The message completes "nothing is claimed, since ...". */
export class NotRecorded extends Error {}

/** What a moment works with. */
export interface Stage {
  readonly servers: Servers;
  readonly writer: Writer;
}

/** A node that was given an empty disk. */
export interface Replacement {
  readonly node: string;
  /** When it was seen to hold its copy. Infinite if it never was. */
  readonly filledMs: number;
}

/** One moment of a store's life. */
interface Script {
  /** Completes "the kit recorded ...". */
  readonly title: string;
  /** How long each sync is held up. A long wait shows an early acknowledgement, but leaves time for few writes. */
  readonly delayMs: number;
  appliesTo(driver: Store): boolean;
  /** Runs once all nodes serve. */
  play(stage: Stage, follower: string): Promise<Replacement | undefined>;
}

/** Starts all nodes, which recover from having been killed, and makes the first writes one after the other. */
export async function startAndWrite({ servers, writer }: Stage, isFirstStart = false): Promise<void> {
  const { driver, run } = servers;
  await servers.start();
  const waited = await servers.waitForService(writer.write, driver.nodes, 2 * run.settleMs);
  if (waited.is === 'exited') throw new NotRecorded(`under strace, ${waited.exit.text}`);
  if (waited.is === 'late' && isFirstStart)
    throw new NotRecorded('the store takes no write without the setup of its driver');
  if (waited.is === 'late')
    throw new NotRecorded('the store took no write after its nodes were restarted under strace');
  await writer.load(1, 2, 500);
}

/** Has the store compact its data, if its driver can. That may fail, as it does beside a failed call. */
export async function compact({ servers }: Stage): Promise<void> {
  const { driver, run } = servers;
  const outcome = await run.within(5 * run.settleMs, () => driver.compact?.());
  // It would go on into the next scenario.
  if (outcome.is === 'pending') run.isReusable = false;
}

/** Asks all nodes to shut down, and waits until they have or their time is up. */
export async function shutDown({ servers }: Stage): Promise<undefined> {
  const { ask, driver, run } = servers;
  const endOne = (node: string) => driver.stopGracefully?.(node) ?? ask('terminate', node, run.settleMs);
  await run.within(2 * run.settleMs, () => Promise.allSettled(driver.nodes.map(endOne)));
}

/**
 * Lets a follower miss some writes, and records how it gets them while further writes come.
 * @returns when it was seen to have them; infinite if it was not.
 */
async function rejoin(
  stage: Stage,
  follower: string,
  meanwhile: () => Promise<void>,
  bringBack: () => Promise<void>,
): Promise<number> {
  const { servers, writer } = stage;
  await servers.stop([follower]);
  await writer.load(4, 50, 1000);
  await meanwhile();
  const missed = writer.acknowledged.at(-1)?.id ?? '';
  await bringBack();
  return writer.under(1, async () => {
    const caughtUpMs = (await catchUp(stage, follower, missed)) ? Date.now() : Number.POSITIVE_INFINITY;
    await servers.run.sleep(300);
    return caughtUpMs;
  });
}

/** Says whether the follower is known to have got an id. */
async function catchUp({ servers }: Stage, follower: string, id: string): Promise<boolean> {
  const { driver, run } = servers;
  if (driver.repair) return (await run.within(run.settleMs, () => driver.repair?.())).is === 'answered';
  const hasId = async (): Promise<boolean> => (await driver.readNode?.(follower))?.includes(id) === true;
  const ms = run.settleMs / (catchesUp(driver) ? 2 : 10);
  return (await servers.waitUntil(() => hasId().catch(() => false), [follower], ms)).is === 'done';
}

const always = (): boolean => true;
const nothing = async (): Promise<void> => {};

async function briefLoad({ writer }: Stage): Promise<undefined> {
  await writer.load(4, 30, 500);
}

/** By their names in steps. */
export const scripts: Readonly<Record<Moment, Script>> = {
  writes: {
    title: 'a restart, the first writes and a load',
    delayMs: 60,
    appliesTo: always,
    async play({ servers, writer }) {
      await writer.load(16, 300, 1200);
      // With a budget, these writes are due only once it has passed.
      await servers.run.sleep(Math.max(graceMs(servers.driver, true), graceMs(servers.driver, false)));
      return undefined;
    },
  },
  recovery: { title: 'the recovery from a power loss', delayMs: 5, appliesTo: always, play: briefLoad },
  'first-start': { title: 'the first start', delayMs: 5, appliesTo: always, play: briefLoad },
  shutdown: {
    title: 'a clean shutdown',
    delayMs: 5,
    appliesTo: always,
    play: (stage) => briefLoad(stage).then(() => shutDown(stage)),
  },
  compaction: {
    title: 'a longer load, with the rotation or compaction of logs',
    delayMs: 1,
    appliesTo: always,
    async play(stage) {
      await stage.writer.load(16, 1500, 2000);
      await stage.writer.under(2, () => compact(stage));
      return briefLoad(stage);
    },
  },
  'catch-up': {
    title: 'a node that gets the writes which it has missed',
    delayMs: 20,
    appliesTo: canSpareFollower,
    async play(stage, follower) {
      await rejoin(stage, follower, nothing, () => stage.servers.start([follower]));
      return undefined;
    },
  },
  snapshot: {
    title: 'a node that returns after the others have discarded their log',
    delayMs: 2,
    appliesTo: (driver) => canSpareFollower(driver) && driver.compact !== undefined,
    async play(stage, follower) {
      await rejoin(
        stage,
        follower,
        () => compact(stage),
        () => stage.servers.start([follower]),
      );
      return undefined;
    },
  },
  replacement: {
    title: 'a node with an empty disk that gets a full copy',
    delayMs: 5,
    appliesTo: (driver) =>
      canSpareFollower(driver) && driver.replace !== undefined && cannotRefill(driver) === undefined,
    async play(stage, follower) {
      const { driver, run } = stage.servers;
      const filledMs = await rejoin(stage, follower, nothing, async () => {
        const outcome = await run.within(5 * run.settleMs, () => driver.replace?.(follower));
        if (outcome.is === 'pending') throw new DriverError('replace', problemOf(outcome, 5 * run.settleMs));
        if (outcome.is === 'rejected') throw new NotRecorded(`replace(${follower}) did not work under strace`);
      });
      return { node: follower, filledMs };
    },
  },
};
