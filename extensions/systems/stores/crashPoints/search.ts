/*
 * Carries out one step of the fault `crash-points`, which tests whether a store survives a crash at any of its file
 * operations. The step leaves the store as if all its nodes had been killed.
 *
 * 1. The nodes are stopped, and their folders are saved.
 * 2. They are started under strace and live through one moment (`moments.ts`), with writes of the search's own.
 * 3. State after state is built in the folders. The store is started on it, read, and stopped (`judge.ts`).
 * 4. The saved folders are put back.
 *
 * To fail calls, steps 2 and 3 are repeated from the saved folders, each time with another call failing.
 */

import { MethodFailure, type Run } from '../../history/run.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { Data } from '../state/data.ts';
import { Judge } from './judge.ts';
import { NotRecorded, type Stage, startAndWrite } from './moments.ts';
import { type Moment, observed, type Searched } from './observations.ts';
import { acknowledgedBy, type Recorded, Recorder } from './recorder.ts';
import { Servers } from './servers.ts';
import type { SearchOptions } from './step.ts';
import { Writer } from './writer.ts';

/** So many states are tried beside the suspects, however slow the store is. */
const LEAST_STATES = 3;
/** Threads share their calls anew in each run, so a call may be missed. So many are aimed at until one is hit. */
const MOST_MISSES = 20;
/** The writes of a run in which a call fails, beside the first ones. */
const WRITES_AROUND_A_FAILURE = 6;
/** Among so many states, one is chosen from which a recovery is recorded. */
const STATES_TO_RECOVER_FROM = 20;

/** What there was to try. */
type Extent = Pick<Searched, 'operations' | 'acknowledged' | 'points' | 'forms' | 'withLostPage'>;

function extentOf({ operations, acknowledged, states, forms, withLostPage }: Recorded): Extent {
  return { operations, acknowledged: acknowledged.length, points: states, forms, withLostPage };
}

class CrashSearch {
  readonly #recorder: Recorder;
  readonly #limits = new Set<string>();
  readonly #formsTried = new Set<string>();
  #tried = 0;

  constructor(
    private readonly stage: Stage,
    private readonly options: SearchOptions,
  ) {
    this.#recorder = new Recorder(stage, options);
  }

  async play(): Promise<void> {
    const { servers, writer } = this.stage;
    const { search } = this.options;
    const obstacle = await servers.ask('save');
    if (obstacle !== undefined) return this.#giveUp(obstacle);
    const sentBefore = writer.sent.length;
    try {
      const extent = await (search === 'failed-calls' ? this.#failCalls() : this.#crashDuring(search));
      const tried = { tried: this.#tried, formsTried: this.#formsTried.size, limits: [...this.#limits] };
      observed.searched.record(servers.run, { search, ...extent, ...tried });
    } catch (error) {
      if (!(error instanceof NotRecorded)) throw error;
      this.#giveUp(error.message);
      await servers.stop();
    }
    // To the other checks, a write that may yet show in the store is one that was never answered.
    const mayShow = this.#recorder.hasLocatedData ? writer.pending : writer.sent.slice(sentBefore);
    for (const id of mayShow) servers.run.record({ type: 'call', method: 'write', args: [id] });
    writer.pending.clear();
    await servers.ask('end');
  }

  /** Unless the step is optional, the run then goes on without the fault, or has no verdict if the user has named it. */
  #giveUp(reason: string): void {
    const { run } = this.stage.servers;
    const { search, isOptional } = this.options;
    if (isOptional) {
      observed.unseen.record(run, { search, reason });
      return;
    }
    const failure = new MethodFailure('crashPoints', reason);
    failure.message = run.redact(`crash points cannot be judged: ${reason}`);
    throw failure;
  }

  async #crashDuring(moment: Moment): Promise<Extent> {
    if (moment === 'recovery') await this.#beginAfterPowerLoss();
    if (moment === 'first-start') await this.#beginAnew();
    const recorded = await this.#recorder.record(moment);
    const judge = this.#judgeOf(recorded);
    const endMs = performance.now() + this.options.ms;
    for (let nth = 0; nth < recorded.states; nth += 1) {
      if (nth >= recorded.suspects + LEAST_STATES && performance.now() > endMs) break;
      const judged = await judge.judge({ nth });
      if (judged !== undefined) this.#count(judged.form);
    }
    return extentOf(recorded);
  }

  /** Leaves in the folders a state of which the store has recovered once: one with a torn write, if there is any. */
  async #beginAfterPowerLoss(): Promise<void> {
    const { servers } = this.stage;
    const recorded = await this.#recorder.record('writes');
    const nth = await servers.ask('findPowerLoss', STATES_TO_RECOVER_FROM);
    const judged = nth === undefined ? undefined : await this.#judgeOf(recorded).judge({ nth });
    if (nth === undefined || judged?.outcome.is !== 'kept') return servers.ask('restore');
    const { untilMs } = await servers.ask('build', { nth });
    this.#recorder.earlier = acknowledgedBy(recorded, untilMs);
  }

  async #beginAnew(): Promise<void> {
    if (!(await this.stage.servers.ask('restoreFirst')))
      throw new NotRecorded('another program fills the folders before the first start of their servers');
    this.#recorder.earlier = [];
  }

  async #failCalls(): Promise<Extent> {
    const { servers, writer } = this.stage;
    const beganMs = performance.now();
    await this.#recorder.begin({ delayMs: 0 });
    await startAndWrite(this.stage);
    await writer.load(1, WRITES_AROUND_A_FAILURE, 1000);
    const usualMs = performance.now() - beganMs;
    await this.#recorder.findLeader();
    const clean = await this.#recorder.finish();
    await this.#recorder.expectDataInFolders(clean);
    const forms = await servers.ask('planFailures');
    const endMs = performance.now() + this.options.ms;
    for (const [point, form] of forms.entries()) {
      if (performance.now() > endMs && (this.#tried > 0 || point >= MOST_MISSES)) break;
      const recorded = await this.#recordFailure(point, clean.acknowledged.length, 1.5 * usualMs + 300);
      if (recorded === undefined) continue;
      const judge = this.#judgeOf(recorded);
      for (let nth = 0; nth < recorded.suspects; nth += 1) await judge.judge({ nth }, form);
      if (await judge.judge({ nth: 'last', rule: 'everything' }, form)) this.#count(form);
    }
    return { ...extentOf(clean), points: forms.length, forms: new Set(forms).size };
  }

  /** Runs the store from its saved folders with one call failing. Gives undefined if that call was not hit. */
  async #recordFailure(point: number, writes: number, ms: number): Promise<Recorded | undefined> {
    const { servers, writer } = this.stage;
    const { nodes } = servers.driver;
    const needed = nodes.filter((node) => nodes.length === 1 || node === asReplicated(servers.driver)?.fixedLeader);
    const hasWrittenAll = async (): Promise<boolean> => (await writer.write()) && writer.acknowledged.length >= writes;
    for (let attempt = 0; ; attempt += 1) {
      await servers.ask('restore');
      if (!(await this.#recorder.begin({ delayMs: 0, failure: { point, attempt } }))) return undefined;
      await servers.start();
      await servers.waitForService(hasWrittenAll, needed, ms);
      const recorded = await this.#recorder.finish();
      if (recorded.failures.length > 0) return recorded;
    }
  }

  #judgeOf(recorded: Recorded): Judge {
    return new Judge(this.stage, this.options, recorded, this.#limits);
  }

  #count(form: string): void {
    this.#tried += 1;
    this.#formsTried.add(form);
  }
}

/**
 * Searches the crash points of a store at rest, and leaves its nodes stopped.
 * @param stopAll stops the nodes, and tells the other checks.
 */
export async function searchCrashPoints(
  driver: Store,
  run: Run,
  stopAll: () => Promise<void>,
  options: SearchOptions,
): Promise<void> {
  const writer = Writer.of(driver, run);
  // A write that a client repeats until it succeeds must not be acknowledged by a state that the search throws away.
  const writes = run.view(Data).sets.flatMap(({ latest }) => [...latest.values()]);
  const open = writes.filter(({ answer, key }) => answer === undefined && !writer.hasSent(key));
  await run.until(() => open.every(({ answer }) => answer !== undefined), run.settleMs / 4);
  await stopAll();
  await new CrashSearch({ servers: new Servers(driver, run), writer }, options).play();
}
