/** Provides `SimulatedTarget`, through which the engine runs, replays and shrinks scenarios in simulated worlds, on all cores. */

import { url as inspectorUrl } from 'node:inspector';
import { availableParallelism } from 'node:os';
import { TargetError } from '../../../../adapters/adapter.ts';

import { areTimersFaked } from '../../../../adapters/realTime.ts';
import { type CaseLimits, chanceFor } from '../../../../engine/search/index.ts';
import type { OpenCaseTarget } from '../../../../reports/cases/kind.ts';
import { durations } from '../../../host/durations.ts';
import type { DriverFile } from '../../drivers/channel.ts';
import type { Opened } from '../../history/events.ts';
import { LARGEST_SEED } from '../../scenarios/arbitrary.ts';
import { namesIn } from '../../scenarios/faultSelection.ts';
import { type SystemScenario, unnamed } from '../../scenarios/kind.ts';
import { promisesIn } from '../header.ts';
import type { SystemFailure, SystemRun } from '../outcome.ts';
import { checkedJobs, PlannedTarget, type TargetOptions } from '../plannedTarget.ts';
import { sizeToOpen } from '../playable.ts';
import { type Playing, unplayed } from '../recordedSystem.ts';
import { withId } from '../storedPlan.ts';
import { OpenFailure, USUAL_TIME_MS } from '../target.ts';
import { LoopGuard } from './loopGuard.ts';
import { failedMethodIn, type PlayResult, type Simulation, type WorldProblem } from './orders.ts';
import { SimulationThread } from './threads.ts';
import { type OpenInWorld, Worlds } from './worlds.ts';

/** What is simulated. */
export interface SimulatedDriver {
  readonly open: OpenInWorld;
  /** From where other threads can load it. Without that, all worlds run in this thread. */
  readonly file?: DriverFile | undefined;
}

type Lane = Simulation & { close?(): Promise<void> };

/** A fixed scenario gets so many seeds to show its situation, and a fixture without a seed so many to fail. */
const SEEDS = { ofGoal: 5, ofFixture: 20 };

/** A debugger stops only in the thread to which it is attached. */
function fileForThreads({ file }: SimulatedDriver): DriverFile | undefined {
  return inspectorUrl() === undefined ? file : undefined;
}

function newLane(driver: SimulatedDriver): Lane {
  const file = fileForThreads(driver);
  if (file !== undefined) return new SimulationThread(file);
  // Code that stands at a breakpoint is not stuck.
  return new Worlds(driver.open, inspectorUrl() === undefined ? new LoopGuard() : undefined);
}

/** The search needs real timers, and so do worlds in this thread. Only a test of vitest's can load what pauses its fakes. */
async function pauseFakeTimers(): Promise<Disposable | undefined> {
  if (!areTimersFaked() || process.env.VITEST === undefined) return undefined;
  return (await import('../../../../reports/vitest/realTimers.ts')).realTimers();
}

/** Each scenario gets a new system in a new world, so that its steps and its seed are all that a replay needs. */
export class SimulatedTarget extends PlannedTarget implements OpenCaseTarget<SystemScenario, SystemRun, SystemFailure> {
  readonly isSimulated = true;
  readonly attempts = SEEDS.ofGoal;
  readonly defaults: CaseLimits;
  readonly lanes: number;
  readonly #driver: SimulatedDriver;
  readonly #all: Lane[];
  readonly #free: Lane[];
  /** How often each scenario without a seed has run. */
  readonly #times = new Map<string, number>();
  readonly #usedBefore = process.cpuUsage();
  readonly #date = new Date().toISOString();
  #problem: WorldProblem | undefined;
  #pause: Disposable | undefined;

  private constructor(driver: SimulatedDriver, lanes: readonly Lane[], header: Opened, options: TargetOptions) {
    const described = promisesIn(header);
    super(described.kind, described.driver, options);
    this.#driver = driver;
    this.#all = [...lanes];
    this.#free = lanes.toReversed();
    this.lanes = SimulatedTarget.#lanesFor(driver, options);
    this.defaults = {
      runs: options.scenarios?.length ? 0 : this.arbitrary.usualRuns(options.seed),
      generatedShare: 1,
      shrinkExecutions: 200,
      bail: true,
      timeLimitMs: USUAL_TIME_MS,
      isTimeUsual: true,
      isBrief: true,
    };
  }

  static #lanesFor(driver: SimulatedDriver, { jobs }: TargetOptions): number {
    const wanted = checkedJobs(jobs ?? availableParallelism());
    return fileForThreads(driver) === undefined ? 1 : wanted;
  }

  /**
   * @param options `firstSystems` is the most threads that start before they are needed.
   * @throws OpenFailure
   * @throws SelectionError
   */
  static async open(driver: SimulatedDriver, options: TargetOptions): Promise<SimulatedTarget> {
    using opening = new DisposableStack();
    opening.use(await pauseFakeTimers());
    const ahead = Math.min(options.firstSystems ?? 1, SimulatedTarget.#lanesFor(driver, options));
    const first = newLane(driver);
    const lanes = [first, ...Array.from({ length: ahead - 1 }, () => newLane(driver))];
    try {
      const described = await first.describe({ seed: 0, nemesis: namesIn(options.nemesis), failedMethods: new Map() });
      if ('problem' in described) throw new OpenFailure('unable', described.problem.message);
      const target = new SimulatedTarget(driver, lanes, described.header, options);
      target.#pause = opening.move();
      return target;
    } catch (error) {
      await Promise.all(lanes.map((lane) => lane.close?.()));
      throw error;
    }
  }

  override canRun(scenario: SystemScenario): boolean {
    return scenario.earlier === undefined && super.canRun(scenario);
  }

  replayAttempts({ seed }: SystemScenario): number {
    return seed === undefined ? SEEDS.ofFixture : 1;
  }

  /** Processor time buys the same number of scenarios on a busy machine as on an idle one. */
  hasHadEnough(): boolean {
    const { user, system } = process.cpuUsage(this.#usedBefore);
    return (user + system) / 1000 >= this.lanes * durations.simulation.processorMs;
  }

  async run(given: SystemScenario, { purpose, run, isMeasurement, isOver }: Playing): Promise<SystemRun> {
    if (given.earlier !== undefined)
      throw new TargetError('unable', 'a scenario with earlier ones cannot be simulated; leave out --simulate');
    if (isOver()) return unplayed('the run ended first');
    const { files, checked, origin } = this.recording;
    const scenario = withId(this.plan, given);
    const order = {
      scenario,
      seed: scenario.seed ?? this.#nextSeedOf(scenario),
      nodes: sizeToOpen(scenario, this.driver),
      nemesis: namesIn(this.options.nemesis),
      failedMethods: this.failedMethods,
      checked,
      origin: { ...origin, date: this.#date },
      playing: { purpose, ...(run && { run }), ...(isMeasurement && { isMeasurement }) },
      file: files.begin(),
    };
    const lane = this.#free.pop() ?? this.#added();
    const result = await lane.play(order).finally(() => this.#free.push(lane));
    return this.#take(order.file, result);
  }

  /** A fixed scenario is shrunk like any other, since its seed keeps it failing. */
  override cut(scenario: SystemScenario, failure: SystemFailure): SystemScenario {
    return { ...super.cut(unnamed(scenario), failure), ...(failure.seed !== undefined && { seed: failure.seed }) };
  }

  async planAgain(): Promise<boolean> {
    const problem = this.#problem;
    this.#problem = undefined;
    return problem !== undefined && this.giveUpMethod(failedMethodIn(problem));
  }

  async close(): Promise<void> {
    using _ = this.#pause;
    await Promise.all(this.#all.map((lane) => lane.close?.()));
  }

  #added(): Lane {
    const lane = newLane(this.#driver);
    this.#all.push(lane);
    return lane;
  }

  #nextSeedOf({ id, steps }: SystemScenario): number {
    const key = id ?? JSON.stringify(steps);
    const times = this.#times.get(key) ?? 0;
    this.#times.set(key, times + 1);
    return chanceFor(this.options.seed ?? 1, key, times).nextInt(0, LARGEST_SEED);
  }

  #take(file: string, { run, problem, strays, history, shown, working }: PlayResult): SystemRun {
    const { recording } = this;
    recording.files.storeIfFirst(file, history, problem ? [problem.message] : shown);
    recording.strays.push(...strays);
    for (const method of working) recording.working.add(method);
    this.#problem ??= problem;
    const message = problem?.message ?? recording.files.problem;
    if (message !== undefined) throw new TargetError('unable', message);
    return run ?? unplayed('it did not begin');
  }
}
