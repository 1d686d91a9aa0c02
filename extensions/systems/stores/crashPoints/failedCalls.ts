/**
 * Scripts the short lives of a store in which one call fails. Each is first lived without a failure, which shows the
 * calls. It is then repeated from the same folders for each call, so it has one client and a fixed number of writes.
 */

import type { Period } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { compact, NotRecorded, type Stage, shutDown } from './moments.ts';
import type { FailureSearch } from './observations.ts';

const FIRST_WRITES = 3;
/** The later writes take no longer than this in the life without a failure. */
const LATER_MS = 1500;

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

/** How long the parts of a life have taken without a failure, and how many writes it has had. */
export interface Pace extends Marks {
  readonly firstMs: number;
  readonly laterMs: number;
  readonly writes: number;
}

/** Writes one after the other until so many are acknowledged in this recording, or a few after a call has failed. */
function writeUpTo({ servers, writer }: Stage, writes: number, watched: readonly string[], ms: number) {
  const endMs = performance.now() + ms;
  let wanted = writes;
  const hasAll = async (): Promise<boolean> => {
    while (writer.acknowledged.length < wanted && (await writer.write()) && performance.now() < endMs)
      if (await servers.ask('hasFailed').catch(() => true))
        wanted = Math.min(wanted, writer.acknowledged.length + WRITES_AFTER_A_FAILURE);
    return writer.acknowledged.length >= wanted;
  };
  return servers.waitForService(hasAll, watched, ms);
}

/**
 * Lives a plot without a failure.
 * @throws NotRecorded
 */
export async function rehearse(stage: Stage, search: FailureSearch): Promise<Pace> {
  const { servers, writer } = stage;
  const { nodes } = servers.driver;
  const { act, laterWrites } = plots[search];
  const beganMs = Date.now();
  await servers.start();
  const waited = await writeUpTo(stage, FIRST_WRITES, nodes, 2 * servers.run.settleMs);
  if (waited.is === 'exited') throw new NotRecorded(`under strace, ${waited.exit.text}`);
  if (waited.is === 'late')
    throw new NotRecorded('the store took no write after its nodes were restarted under strace');
  const servingMs = Date.now();
  await act?.(stage);
  const actedMs = Date.now() + 1;
  // A compaction may have ended the program that writes, which then takes as long to start as before.
  const allowedMs = LATER_MS + (act ? servingMs - beganMs : 0);
  if (laterWrites > 0) await writeUpTo(stage, FIRST_WRITES + laterWrites, nodes, allowedMs);
  const writes = writer.acknowledged.length;
  return { servingMs, actedMs, firstMs: servingMs - beganMs, laterMs: Date.now() - actedMs, writes };
}

/** Lives a plot while a call fails. A store may then stop or stall, and is given only a little more time than it took before. */
export async function perform(stage: Stage, search: FailureSearch, pace: Pace): Promise<void> {
  const { driver } = stage.servers;
  const { act, laterWrites } = plots[search];
  const needed = driver.nodes.filter((node) => driver.nodes.length === 1 || node === asReplicated(driver)?.fixedLeader);
  const patience = (ms: number): number => 1.5 * ms + 300;
  await stage.servers.start();
  if (act !== undefined) {
    if ((await writeUpTo(stage, FIRST_WRITES, needed, 2 * patience(pace.firstMs))).is !== 'done') return;
    await act(stage);
  }
  const ms = patience(pace.laterMs + (act ? 0 : pace.firstMs));
  // Two further writes follow even the last call.
  if (laterWrites > 0) await writeUpTo(stage, pace.writes + 2, needed, ms);
}
