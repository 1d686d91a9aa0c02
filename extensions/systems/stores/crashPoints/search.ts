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

import { type Run, seconds, withCauses } from '../../history/run.ts';
import type { Store } from '../driver/store.ts';
import { Data } from '../state/data.ts';
import { graceMs, restartsUnaided } from './design.ts';
import { type Pace, perform, plots, rehearse } from './failedCalls.ts';
import { Findings, Judge } from './judge.ts';
import { catchUpWithClient, RESTARTED_FOR_CLIENT, remembers } from './memory.ts';
import { NotRecorded, type Stage } from './moments.ts';
import { type FailureSearch, failsCalls, type Moment, observed, type Searched } from './observations.ts';
import { acknowledgedBy, MappingsFound, type Recorded, Recorder } from './recorder.ts';
import { ClientRemembers, Servers, Unjudgeable } from './servers.ts';
import type { SearchOptions } from './step.ts';
import { Writer } from './writer.ts';

/** So many states are tried beside the suspects, however slow the store is. */
const LEAST_STATES = 3;
/** Threads share their calls anew in each run, so a call may be missed. So many are aimed at until one is hit. */
const MOST_MISSES = 20;
/** A search takes up to so many times its time, if it can then try each form once. */
const OVERTIME = 6;
/** Among so many states, one is chosen from which a recovery is recorded. */
const STATES_TO_RECOVER_FROM = 20;

/** What there was to try. */
type Extent = Pick<Searched, 'operations' | 'acknowledged' | 'points' | 'forms' | 'withLostPage'>;

function extentOf({ operations, acknowledged, states, forms, withLostPage }: Recorded): Extent {
  return { operations, acknowledged: acknowledged.length, points: states, forms, withLostPage };
}

class CrashSearch {
  readonly #recorder: Recorder;
  readonly #findings = new Findings();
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
    const grace = graceMs(servers.driver, true);
    if (grace > 0)
      this.#findings.limits.add(`by the budget, a power loss could take the writes of its last ${seconds(grace)}`);
    const sentBefore = writer.sent.length;
    try {
      const extent = await this.#search();
      if (remembers(servers)) this.#findings.limits.add(RESTARTED_FOR_CLIENT);
      const tried = { tried: this.#tried, formsTried: this.#formsTried.size, limits: [...this.#findings.limits] };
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
    await catchUpWithClient(servers);
  }

  /** Unless the step is optional, the run then goes on without the fault, or has no verdict if the user has named it. */
  #giveUp(reason: string): void {
    const { run } = this.stage.servers;
    const { search, isOptional } = this.options;
    if (!isOptional) throw new Unjudgeable(run, reason);
    observed.unseen.record(run, { search, reason });
  }

  async #search(): Promise<Extent> {
    const { search } = this.options;
    await this.#recorder.takeStock();
    try {
      return await (failsCalls(search) ? this.#failCalls(search) : this.#crashDuring(search));
    } catch (error) {
      if (!(error instanceof MappingsFound)) throw error;
      await this.stage.servers.ask('restore');
      return this.#search();
    }
  }

  /**
   * Gives the test of whether there is time for a further point.
   * @param firstRound how many points have one of each form among them.
   */
  #clock(firstRound: number): (done: number) => boolean {
    const beganMs = performance.now();
    const { ms } = this.options;
    return (done) => {
      const spentMs = performance.now() - beganMs;
      return spentMs <= ms || (done < firstRound && (spentMs * firstRound) / done <= OVERTIME * ms);
    };
  }

  async #crashDuring(moment: Moment): Promise<Extent> {
    if (moment === 'recovery') await this.#beginAfterPowerLoss();
    if (moment === 'first-start') await this.#beginAnew();
    const recorded = await this.#recorder.record(moment);
    const judge = this.#judgeOf(recorded);
    const hasTime = this.#clock(recorded.firstRound);
    for (let nth = 0; nth < recorded.states; nth += 1) {
      if (nth >= recorded.suspects + LEAST_STATES && !hasTime(nth)) break;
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
    if (nth === undefined || judged?.outcome.is !== 'kept') return this.#beginAsSaved();
    this.#recorder.earlier = acknowledgedBy(servers.driver, recorded, await servers.ask('build', { nth }));
  }

  async #beginAsSaved(): Promise<void> {
    await this.stage.servers.ask('restore');
    await catchUpWithClient(this.stage.servers);
  }

  /** For a recording that needs the folders exactly as they were, and so no restart before it. */
  #expectNoMemory(): void {
    if (remembers(this.stage.servers)) throw new NotRecorded('the client refuses a store that was set back');
  }

  async #beginAnew(): Promise<void> {
    this.#expectNoMemory();
    if (!(await this.stage.servers.ask('restoreFirst')))
      throw new NotRecorded('another program fills the folders before the first start of their servers');
    this.#recorder.earlier = [];
  }

  async #failCalls(search: FailureSearch): Promise<Extent> {
    if (search === 'failed-recovery') await this.#beginAfterPowerLoss();
    await this.#recorder.begin({ delayMs: 0 });
    const pace = await rehearse(this.stage, search);
    await this.#recorder.findLeader();
    const clean = await this.#recorder.finish();
    await this.#recorder.expectDataInFolders(clean);
    if (search === 'failed-recovery') this.#expectNoMemory();
    const forms = await this.stage.servers.ask('planFailures', plots[search].period(pace));
    const distinct = new Set(forms);
    const hasTime = this.#clock(forms.findLastIndex((form, point) => forms.indexOf(form) === point) + 1);
    for (const [point, form] of forms.entries()) {
      if (!hasTime(point) && (this.#tried > 0 || point >= MOST_MISSES)) break;
      const recorded = await this.#recordFailure(search, point, pace);
      if (recorded === undefined) continue;
      const judge = this.#judgeOf(recorded);
      for (let nth = 0; nth < recorded.suspects; nth += 1) await judge.judge({ nth }, form);
      // A power loss would undo the damage that a store has done after the failure, and has not synced.
      if (recorded.endsUnsynced) await judge.judge({ nth: 'last' }, form);
      if (await judge.judge({ nth: 'last', rule: 'everything' }, form)) this.#count(form);
    }
    return { ...extentOf(clean), points: forms.length, forms: distinct.size };
  }

  /** Runs the store again with one call failing. Gives undefined if that call was not hit. */
  async #recordFailure(search: FailureSearch, point: number, pace: Pace): Promise<Recorded | undefined> {
    const { servers } = this.stage;
    for (let attempt = 0; await servers.ask('rewind', { point, attempt }); attempt += 1) {
      await catchUpWithClient(servers);
      await this.#recorder.begin({ delayMs: 0, failure: { point, attempt } });
      await perform(this.stage, search, pace);
      const recorded = await this.#recorder.finish();
      if (recorded.failures.length > 0) return recorded;
    }
    return undefined;
  }

  #judgeOf(recorded: Recorded): Judge {
    return new Judge(this.stage, this.options, recorded, this.#findings);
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

/**
 * Waits until a store serves again on the folders that a search has put back.
 * @throws ClientRemembers if its servers run and no read is answered, of which the other checks would accuse the store.
 */
export async function expectService(driver: Store, run: Run): Promise<void> {
  if (!restartsUnaided(driver)) return;
  let refusal: string | undefined;
  const answers = async (): Promise<boolean> => {
    try {
      await driver.read();
      return true;
    } catch (error) {
      refusal = withCauses(error);
      return false;
    }
  };
  const { is } = await new Servers(driver, run).waitUntil(answers, driver.nodes, 2 * run.settleMs);
  if (is === 'late') throw new ClientRemembers(run, refusal);
}
