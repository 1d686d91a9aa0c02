/*
 * Carries out one step of the fault `crash-points`, which tests whether a store survives a crash at any of its file
 * operations. The step leaves the store as if all its nodes had been killed.
 *
 * 1. The nodes are stopped, and their folders are saved.
 * 2. They are started under strace and live through one moment (`moments.ts`), with writes of the search's own.
 * 3. State after state is built in the folders. The store is started on it, read, and stopped (`judge.ts`).
 * 4. On some of the states it must also take writes, and keep them through a power loss (`followUps.ts`).
 * 5. The saved folders are put back.
 *
 * To fail calls, steps 2 and 3 are repeated from the saved folders, each time with another call failing.
 *
 * One state or call of each form is required, however long that takes. Only a default run leaves a search out if the
 * store starts too slowly for that.
 */

import { amount } from '../../../../reports/cases/figures.ts';
import { durations } from '../../../host/durations.ts';
import { type Run, seconds, withCauses } from '../../history/run.ts';
import { adviceFor } from '../../scenarios/advice.ts';
import type { Store } from '../driver/store.ts';
import { Data } from '../state/data.ts';
import { isThorough, longestGraceMs, restartsUnaided } from './design.ts';
import { perform, plots, rehearse, type UndisturbedPace } from './failedCalls.ts';
import { Judge, SearchFindings } from './judge.ts';
import { catchUpWithClient, RESTARTED_FOR_CLIENT, remembers } from './memory.ts';
import { NotRecorded, RecordingFailed } from './moments.ts';
import {
  type CrashMoment,
  type FailureSearch,
  failsCalls,
  observed,
  type Searched,
  type StartOutcome,
} from './observations.ts';
import { NOTHING_OWED } from './owed.ts';
import { MappingsFound, owedBy, type Recorded, Recorder } from './recorder.ts';
import { ClientRemembers, Servers, Unjudgeable } from './servers.ts';
import type { Stage } from './stage.ts';
import { FAULT, type SearchOptions } from './step.ts';
import { Writer } from './writer.ts';

/** So many states are tried beside the suspects before a default run judges the pace of the store. */
const FIRST_STATES = 3;
/** Where the fault is named, a recording with few forms gets further states or calls of each, up to so many in all. */
const LEAST = { states: 40, calls: 12 };
/** Threads share their calls anew in each run, so a call may be missed. A form is given up after so many misses. */
const MOST_MISSES = 3;
/** A follow-up starts the store about so many times. */
const STARTS_PER_FOLLOW_UP = 3;
/** Among so many states, one is chosen from which a recovery is recorded. */
const STATES_TO_RECOVER_FROM = 20;

/** What there was to try. */
type Extent = Pick<Searched, 'operations' | 'acknowledged' | 'points' | 'forms' | 'withLostPage' | 'lacking'>;

function extentOf({ operations, acknowledged, states, forms, withLostPage }: Recorded): Extent {
  return { operations, acknowledged, points: states, forms, withLostPage };
}

/** The least `crashPointsMs` of 1 asks for no further state. */
function hasTimeUntil(endMs: number): boolean {
  return performance.now() + 1 < endMs;
}

class CrashSearch {
  private readonly stage: Stage;
  private readonly options: SearchOptions;
  readonly #recorder: Recorder;
  readonly #findings = new SearchFindings();
  readonly #formsTried = new Set<string>();
  #tried = 0;
  #followed = 0;
  /** Whether the kit has aimed at a call. It cannot fail the sync of a mapped file. */
  #hasAimed = false;

  constructor(stage: Stage, options: SearchOptions) {
    this.stage = stage;
    this.options = options;
    this.#recorder = new Recorder(stage, options);
  }

  async play(): Promise<void> {
    const { servers, writer } = this.stage;
    const { search, isKillOnly } = this.options;
    const { limits } = this.#findings;
    const obstacle = await servers.ask('save');
    if (obstacle !== undefined) return this.#giveUp(new NotRecorded(obstacle));
    const grace = longestGraceMs(servers.driver);
    if (grace > 0) limits.add(`by the budget, a crash could take the writes of its last ${seconds(grace)}`);
    if (isKillOnly) limits.add('only kills were tried, since the store does not promise to survive a power loss');
    const sentBefore = writer.calls.length;
    try {
      const extent = await this.#search();
      if (remembers(servers)) limits.add(RESTARTED_FOR_CLIENT);
      const tried = { tried: this.#tried, formsTried: this.#formsTried.size, followed: this.#followed };
      observed.searched.record(servers.run, { search, ...extent, ...tried, limits: [...limits] });
    } catch (error) {
      if (!(error instanceof NotRecorded)) throw error;
      this.#giveUp(error);
      await servers.stop();
    }
    // To the other checks, a write that may yet show in the store is one that was never answered.
    const mayShow = this.#recorder.hasLocatedData ? writer.pending : writer.calls.slice(sentBefore);
    for (const call of mayShow) servers.run.record({ type: 'call', ...call });
    writer.pending.clear();
    await servers.ask('end');
    await catchUpWithClient(servers);
  }

  /** A replay, or a user who has named the fault, gets no verdict on a store that does not allow a required search. */
  #giveUp(error: NotRecorded): void {
    const { driver, run } = this.stage.servers;
    const { search, isOptional, form } = this.options;
    const isFailure = error instanceof RecordingFailed;
    if (form !== undefined || (!isOptional && !isFailure && isThorough(driver))) throw new Unjudgeable(error.message);
    observed.unseen.record(run, { search, reason: error.message, ...(isFailure && { isFailure }) });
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

  /** Why a default run leaves out the rest of a search, if the pace since `beganMs` says so. */
  #reasonToLeave(beganMs: number, done: number, all: number, forms: number): string | undefined {
    if (isThorough(this.stage.servers.driver) || this.options.form !== undefined) return undefined;
    const neededMs = ((performance.now() - beganMs) * all) / done;
    if (neededMs <= durations.crashPoints.longestSearchMs) return undefined;
    const needed = `its ${amount(forms, 'form')} would take about ${amount(Math.round(neededMs / 60_000), 'minute')}`;
    return `the store starts too slowly for a default run to try each crash state and failed call (${needed}); add ${FAULT} to --nemesis`;
  }

  /** Says whether the rest of a sample is left out for lack of time, and notes that. A recording is worth one try at least. */
  #leavesSample(): boolean {
    const isLeft = this.#tried > 0 && !hasTimeUntil(this.options.sampleEndMs);
    if (isLeft)
      this.#findings.limits.add('the sample was cut short, since such samples have had their share of the run');
    return isLeft;
  }

  /** A replay looks for one finding, and not for all. */
  get #isReplayed(): boolean {
    return this.options.form !== undefined && this.stage.servers.run.isFailing;
  }

  async #crashDuring(moment: CrashMoment): Promise<Extent> {
    if (moment === 'recovery') await this.#beginAfterPowerLoss();
    if (moment === 'first-start') await this.#beginAnew();
    const recorded = await this.#recorder.record(moment);
    const lacking = (await this.#tryStates(recorded)) ?? (await this.#lackOfCompaction(recorded));
    return { ...extentOf(recorded), ...(lacking !== undefined && { lacking }) };
  }

  /** Gives the reason if it has left required states out. */
  async #tryStates(recorded: Recorded): Promise<string | undefined> {
    const { states, suspects, wanted, firstRound, forms } = recorded;
    const { sample, ms } = this.options;
    const least = isThorough(this.stage.servers.driver) ? LEAST.states : 0;
    const required = Math.min(states, sample === undefined ? Math.max(firstRound, least) : wanted + sample);
    // Each restart for such a client would end the recording of a follow-up.
    const toFollow = remembers(this.stage.servers) ? [] : recorded.toFollow.slice(0, sample && sample / 2);
    const judge = this.#judgeOf(recorded);
    const outcomes = new Map<number, StartOutcome | undefined>();
    const tryOne = async (nth: number): Promise<void> => {
      const judged = await judge.judge({ nth });
      outcomes.set(nth, judged?.outcome);
      if (judged !== undefined && nth < states) this.#count(judged.form);
    };
    const follow = async (nth: number): Promise<void> => {
      if (!outcomes.has(nth)) await tryOne(nth);
      if (outcomes.get(nth)?.is === 'kept' && (await judge.followUp(nth, this.#recorder))) this.#followed += 1;
    };
    const beganMs = performance.now();
    const starts = required + STARTS_PER_FOLLOW_UP * toFollow.length;
    const reasonToLeave = () => this.#reasonToLeave(beganMs, outcomes.size, starts, forms);
    // What a mere kill shows is graver than what takes a power loss, and a run may end at its first finding.
    for (const nth of sample === undefined && this.options.form === undefined ? recorded.kills : []) {
      if (outcomes.size === FIRST_STATES && reasonToLeave() !== undefined) break;
      await tryOne(nth);
    }
    // Single crashes come first, or a store that syncs nothing would be blamed for its recovery. A replay has its own aim.
    const followedAtOnce = this.options.form === undefined ? 0 : wanted;
    for (let nth = 0; nth < required; nth += 1) {
      if (nth >= wanted && (this.#isReplayed || this.#leavesSample())) return undefined;
      const reason = nth === Math.max(wanted, suspects + FIRST_STATES) ? reasonToLeave() : undefined;
      if (reason !== undefined) {
        for (const kill of recorded.leastKills) await tryOne(kill);
        return reason;
      }
      if (!outcomes.has(nth)) await tryOne(nth);
      if (nth < followedAtOnce && toFollow.includes(nth)) await follow(nth);
    }
    for (const nth of toFollow)
      if (nth >= followedAtOnce && !this.#isReplayed && !this.#leavesSample()) await follow(nth);
    const endMs = performance.now() + ms;
    for (let nth = required; nth < states && hasTimeUntil(endMs) && !this.#isReplayed; nth += 1) await tryOne(nth);
    return undefined;
  }

  async #lackOfCompaction({ compaction, acknowledged }: Recorded): Promise<string | undefined> {
    const { ask, driver } = this.stage.servers;
    if (compaction === undefined || (await ask('showsCompaction', compaction))) return undefined;
    const remedy = driver.compact ? 'let compact force one' : adviceFor(['compact'], driver);
    return `no log was rotated or compacted in ${amount(acknowledged, 'write')} (${remedy})`;
  }

  /** Leaves in the folders a state of which the store has recovered once: one with a torn write, if there is any. */
  async #beginAfterPowerLoss(): Promise<void> {
    const { servers } = this.stage;
    const recorded = await this.#recorder.record('writes');
    const nth = await servers.ask('findPowerLoss', STATES_TO_RECOVER_FROM);
    const judged = nth === undefined ? undefined : await this.#judgeOf(recorded).judge({ nth });
    if (nth === undefined || judged?.outcome.is !== 'kept') return this.#beginAsSaved();
    this.#recorder.earlier = owedBy(servers.driver, recorded, await servers.ask('build', { nth }));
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
    this.#recorder.earlier = NOTHING_OWED;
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
    const lacking = await this.#tryCalls(search, forms, pace);
    if (this.#tried === 0 && this.#hasAimed) throw new RecordingFailed('none of the calls could be made to fail');
    const extent = { ...extentOf(clean), points: forms.length, forms: new Set(forms).size };
    return { ...extent, ...(lacking !== undefined && { lacking }) };
  }

  /**
   * Gives the reason if it has left required calls out.
   * @param forms those of the points.
   */
  async #tryCalls(search: FailureSearch, forms: readonly string[], pace: UndisturbedPace): Promise<string | undefined> {
    const { driver } = this.stage.servers;
    const { sample = Number.POSITIVE_INFINITY, ms } = this.options;
    const distinct = new Set(forms).size;
    // Each failure has to outlast a budget.
    const least = isThorough(driver) && longestGraceMs(driver) === 0 ? LEAST.calls : 0;
    const misses = new Map<string, number>();
    const spare: number[] = [];
    const beganMs = performance.now();
    for (const [point, form] of forms.entries()) {
      if (this.#tried >= sample || this.#isReplayed || this.#leavesSample()) return undefined;
      if ((misses.get(form) ?? 0) >= MOST_MISSES) continue;
      if (this.#formsTried.has(form) && this.#tried >= least && form !== this.options.form) {
        spare.push(point);
        continue;
      }
      if (!(await this.#tryCall(search, point, form, pace))) misses.set(form, (misses.get(form) ?? 0) + 1);
      const reason = point === 1 ? this.#reasonToLeave(beganMs, point + 1, distinct, distinct) : undefined;
      if (reason !== undefined) return reason;
    }
    const endMs = performance.now() + ms;
    for (const point of spare)
      if (hasTimeUntil(endMs) && !this.#isReplayed) await this.#tryCall(search, point, forms[point] ?? '', pace);
    return undefined;
  }

  /** Says whether the call was hit. */
  async #tryCall(search: FailureSearch, point: number, form: string, pace: UndisturbedPace): Promise<boolean> {
    const recorded = await this.#recordFailure(search, point, pace);
    if (recorded === undefined) return false;
    const judge = this.#judgeOf(recorded);
    for (let nth = 0; nth < recorded.suspects; nth += 1) await judge.judge({ nth }, form);
    // A power loss would undo the damage that a store has done after the failure, and has not synced.
    if (recorded.endsUnsynced) await judge.judge({ nth: 'last' }, form);
    const rule = this.options.isKillOnly ? 'nothing' : 'everything';
    if (await judge.judge({ nth: 'last', rule }, form)) this.#count(form);
    return true;
  }

  /** Runs the store again with one call failing. Gives undefined if that call was not hit. */
  async #recordFailure(search: FailureSearch, point: number, pace: UndisturbedPace): Promise<Recorded | undefined> {
    const { servers } = this.stage;
    for (let attempt = 0; await servers.ask('rewind', { point, attempt }); attempt += 1) {
      this.#hasAimed = true;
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
  const writes = run.view(Data).sets.flatMap((set) => [...set.latest.keys()].flatMap((key) => set.writesOf(key)));
  const open = writes.filter(({ answer, key }) => answer === undefined && !writer.hasSent(key));
  await run.until(
    () => open.every(({ answer }) => answer !== undefined),
    durations.crashPoints.questionMs(run.settleMs),
  );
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
  const { is } = await new Servers(driver, run).waitUntil(
    answers,
    driver.nodes,
    durations.crashPoints.startMs(run.settleMs),
  );
  if (is === 'late') throw new ClientRemembers(refusal);
}
