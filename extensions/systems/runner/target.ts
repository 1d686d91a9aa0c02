/**
 * Provides `SystemTarget`, through which the kit's engine runs, replays and shrinks scenarios on a real store or backup
 * job. It reuses an open system while scenarios pass, opens a new one after a failure, and can keep several open at
 * once.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import { type CaseLimits, type RunSummary, SpentShare } from '../../../engine/search/index.ts';
import type { OpenCaseTarget } from '../../../reports/cases/kind.ts';
import { durations } from '../../host/durations.ts';
import { InvalidDriver } from '../drivers/validate.ts';
import { DriverError } from '../history/run.ts';
import { inOwnersWords } from '../scenarios/advice.ts';
import { type SystemScenario, unnamed } from '../scenarios/kind.ts';
import { withEarlier } from './earlierScenarios.ts';
import { headerOf } from './header.ts';
import { Instance } from './instance.ts';
import { type Lane as LaneOf, Lanes, type Need } from './lanes.ts';
import { ATTEMPTS, type SystemFailure, type SystemRun } from './outcome.ts';
import { checkedJobs, PlannedTarget, type TargetOptions } from './plannedTarget.ts';
import { expectPlayable, lacksStore, sizeToOpen } from './playable.ts';
import { type Playing, RecordedSystem, recordProblem, unplayed } from './recordedSystem.ts';
import { withId } from './storedPlan.ts';
import { UncaughtErrors } from './uncaught.ts';

/** The time limit unless the user sets one. It ends only shrinking, and the random scenarios beyond their usual number. */
export const USUAL_TIME_MS = durations.runner.usualTimeMs;

/** The share of a run for the samples of crash states with which random scenarios may end. Each restarts all nodes many times. */
const SAMPLING_SHARE = 0.1;

/** The first `open` of a driver has thrown or hung. */
export class OpenFailure extends TargetError {}

const asTargetError = (error: unknown): unknown =>
  error instanceof DriverError ? new TargetError('unable', error.message) : error;

const ENDED_FIRST = 'the run ended first';

/** How a scenario is run, and on what system. */
interface Wish extends Playing {
  readonly nodes: number | undefined;
  readonly only: SystemScenario['only'];
  readonly needsFresh: boolean;
}

type Lane = LaneOf<RecordedSystem>;

/** A system that is opened beside the first. */
interface Spare {
  readonly opening: Promise<Instance>;
  /** Says whether to give it up. */
  isOver(): boolean;
}

function fits(system: RecordedSystem | undefined, { purpose, nodes, only, needsFresh }: Wish): boolean {
  if (system?.serves(purpose) !== true) return false;
  return system.nodes === nodes && system.hasChecked(only) && (!needsFresh || system.instance.isFresh);
}

/** Keeps a system open in each lane while its scenarios pass, and opens another after a failure or to confirm one. */
export class SystemTarget extends PlannedTarget implements OpenCaseTarget<SystemScenario, SystemRun, SystemFailure> {
  private readonly openSystem: (nodes?: number) => unknown;
  private readonly uncaught: UncaughtErrors;
  readonly attempts = ATTEMPTS;
  readonly defaults: CaseLimits;
  readonly lanes: number;
  readonly withEarlier = withEarlier;
  readonly #lanes: Lanes<RecordedSystem>;
  readonly #sampling: SpentShare;
  readonly #running = new Set<Promise<SystemRun>>();
  /** The longest that a system has taken to start, and that a scenario with a violation has taken. */
  readonly #longestMs = { start: 0, failure: 0 };
  /** The first error that has ended a run. */
  #problem: DriverError | undefined;
  /** The same, once `finish` has ended the systems. */
  #lastProblem: DriverError | undefined;
  #isClosed = false;

  private constructor(
    openSystem: (nodes?: number) => unknown,
    uncaught: UncaughtErrors,
    first: Instance,
    options: TargetOptions,
  ) {
    super(first.kind, first.driver, options);
    this.openSystem = openSystem;
    this.uncaught = uncaught;
    this.defaults = {
      runs: options.scenarios?.length ? 0 : this.arbitrary.usualRuns(options.seed),
      generatedShare: first.kind.generatedShare,
      // Few, since each run that fails costs a new system.
      shrinkExecutions: 50,
      timeLimitMs: USUAL_TIME_MS,
      isTimeUsual: true,
      afterViolationMs: first.kind.afterViolationMs,
      isBrief: true,
    };
    this.lanes = checkedJobs(options.jobs ?? first.driver.jobs ?? 1);
    this.#sampling = new SpentShare(SAMPLING_SHARE, this.lanes);
    this.#lanes = new Lanes(new RecordedSystem(first, undefined, this.recording));
  }

  /**
   * Opens the first system, since only its driver tells what can be checked.
   *
   * @throws OpenFailure
   * @throws TargetError if the driver is invalid.
   * @throws SelectionError
   */
  static async open(open: (nodes?: number) => unknown, options: TargetOptions = {}): Promise<SystemTarget> {
    const uncaught = new UncaughtErrors();
    const isOver = (): boolean => uncaught.first !== undefined || options.isOver?.() === true;
    let hasGivenUp = false;
    const openings = Array.from({ length: options.firstSystems ?? 1 }, () => {
      const spare: Spare = {
        isOver: () => hasGivenUp || isOver(),
        opening: Instance.open(open, () => spare.isOver(), { out: options.out }),
      };
      return spare;
    });
    try {
      const [first, quickest] = await Promise.race(openings.map(async (each) => [await each.opening, each] as const));
      uncaught.isFromFile = first.driver.isFromFile === true;
      const target = new SystemTarget(open, uncaught, first, options);
      for (const spare of openings) if (spare !== quickest) target.#adopt(spare);
      return target;
    } catch (error) {
      hasGivenUp = true;
      const hasFailed = error instanceof DriverError && !(error instanceof InvalidDriver);
      const cause = hasFailed ? new OpenFailure('unable', (uncaught.first ?? error).message) : asTargetError(error);
      await Promise.allSettled(openings.map(async ({ opening }) => (await opening).close()));
      uncaught.release();
      throw cause;
    }
  }

  async run(scenario: SystemScenario, options: Playing): Promise<SystemRun> {
    if (!this.isStore(scenario.part)) throw lacksStore(scenario.part);
    const nodes = sizeToOpen(scenario, this.driver);
    const isOver = (): boolean => this.#isClosed || this.#brokenOff !== undefined || options.isOver();
    const isRerun = options.purpose === 'confirm' || options.purpose === 'replay';
    const needsFresh = isRerun || this.#alwaysNeedsFresh(scenario);
    // A finding must get all of its sample again.
    const sampling = options.purpose === 'search' && options.run !== undefined ? this.#sampling : undefined;
    const wish = { ...options, isOver, nodes, only: scenario.only, needsFresh, sampling };
    const running = this.#playInLane(scenario, wish).catch((error: unknown) => {
      if (!(error instanceof DriverError)) throw error;
      if (isOver()) return unplayed(ENDED_FIRST);
      this.#problem ??= error;
      throw asTargetError(error);
    });
    this.#running.add(running);
    const run = await running.finally(() => this.#running.delete(running));
    if (this.#brokenOff === undefined) return run;
    this.recording.strays.push({ scenario, run });
    throw this.#brokenOff;
  }

  /**
   * The usual number of random scenarios gives each pair its turn, and a library has no roles or elections that further
   * ones could vary. Most of its run goes to the search of crash states, and a share of that time would only repeat them.
   */
  hasHadEnough(): boolean {
    return this.isLibrary === true;
  }

  rerunMs(): number {
    return this.#longestMs.start + this.#longestMs.failure;
  }

  async planAgain(): Promise<boolean> {
    return this.#brokenOff === undefined && !this.#isClosed && this.giveUpMethod(this.#lastProblem);
  }

  /** A `close` that fails amid faults is excused, and must not keep a finding from being confirmed. */
  async finish(): Promise<void> {
    const known = (this.#brokenOff ?? this.#problem)?.message;
    await this.#lanes.endStarts();
    const closing = this.#lanes.all.map(({ system }) => {
      const isHealthy = system?.instance.isReusable;
      const told = (problem: string) => inOwnersWords(new DriverError('close', problem), this.driver);
      return system?.close((problem) => known ?? (isHealthy && problem ? told(problem) : undefined));
    });
    const stored = (await Promise.all(closing)).find((each) => each !== undefined);
    if (known !== undefined && stored === undefined) {
      const { driver, recording } = this;
      const header = headerOf(this.kind, driver, { checked: recording.checked, settleMs: driver.settleMs });
      recordProblem(recording, header, known);
    }
    const problem = stored ?? this.recording.files.problem;
    this.#lastProblem = this.#problem;
    this.#problem = undefined;
    for (const lane of this.#lanes.all) delete lane.system;
    if (problem !== undefined) throw new TargetError('unable', problem);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const interrupted = this.#lanes.all.map(({ system }) => system?.close(() => 'the run was interrupted'));
    await Promise.allSettled([...interrupted, ...this.#running, this.#lanes.endStarts()]);
    await Promise.all(this.#lanes.all.map(({ system }) => system?.close()));
    this.uncaught.release();
  }

  get #brokenOff(): TargetError | undefined {
    const { problem } = this.recording.files;
    return this.uncaught.first ?? (problem === undefined ? undefined : new TargetError('unable', problem));
  }

  #adopt(spare: Spare): void {
    this.#lanes.startAhead(async (lane, isOver) => {
      spare.isOver = isOver;
      lane.system = new RecordedSystem(await spare.opening, undefined, this.recording);
    });
  }

  #alwaysNeedsFresh({ earlier, steps }: SystemScenario): boolean {
    return earlier !== undefined || this.kind.needsFresh?.(steps) === true;
  }

  async #playInLane(scenario: SystemScenario, wish: Wish): Promise<SystemRun> {
    const { purpose, nodes, isOver } = wish;
    // A missed deadline may need its fault more than once, so the attempts to confirm it share one fresh system.
    const isConfirming = (system: RecordedSystem): boolean =>
      purpose === 'confirm' && system.serves(purpose) && system.hasOnlyPlayed(scenario);
    const need: Need<RecordedSystem> = {
      prefers: isConfirming,
      fits: (system) => fits(system, wish),
      isWorthKeeping: (system) => system.serves('search'),
      renew: (lane, isInVain) => this.#renew(lane, nodes, isInVain),
      isOver,
    };
    const lane = await this.#lanes.take(need);
    const isAgain = lane.system !== undefined && isConfirming(lane.system);
    const needsFresh = isAgain ? this.#alwaysNeedsFresh(scenario) : wish.needsFresh;
    return this.#playAll(lane, scenario, { ...wish, needsFresh }).finally(() =>
      this.#lanes.release(lane, purpose !== 'confirm'),
    );
  }

  /** Opens no new system if the run is over first. */
  async #renew(lane: Lane, nodes: number | undefined, isOver: () => boolean): Promise<void> {
    await lane.system?.close();
    if (isOver()) return;
    const open = () => (nodes === undefined ? this.openSystem() : this.openSystem(nodes));
    const instance = await Instance.open(open, isOver, { failedMethods: this.failedMethods, out: this.options.out });
    lane.system = new RecordedSystem(instance, nodes, this.recording);
  }

  /** Plays the earlier scenarios and then the scenario itself, until one does not pass. */
  async #playAll(lane: Lane, { earlier = [], ...last }: SystemScenario, wish: Wish): Promise<SystemRun> {
    const common = unnamed(last);
    const before: RunSummary[] = [];
    const play = (scenario: SystemScenario) =>
      this.#play(lane, withId(this.plan, scenario), { ...wish, needsFresh: wish.needsFresh && before.length === 0 });
    for (const each of earlier) {
      const run = await play({ ...common, ...each });
      if (run.obstacle !== undefined || run.account === undefined) return { ...run, before };
      before.push(run.account.summary);
    }
    return { ...(await play(last)), before };
  }

  async #play(lane: Lane, scenario: SystemScenario, wish: Wish): Promise<SystemRun> {
    const { nodes, isOver } = wish;
    if (!fits(lane.system, wish)) await this.#renew(lane, nodes, isOver);
    const { system } = lane;
    if (system === undefined || !fits(system, wish)) return unplayed(ENDED_FIRST);
    expectPlayable(scenario, system.instance);
    if (isOver()) return unplayed(ENDED_FIRST);
    const beganMs = performance.now();
    const run = await system.play(scenario, wish);
    const longest = this.#longestMs;
    longest.start = Math.max(longest.start, system.instance.startMs);
    if (run?.violations.length) longest.failure = Math.max(longest.failure, performance.now() - beganMs);
    return run ?? this.#play(lane, scenario, wish);
  }
}
