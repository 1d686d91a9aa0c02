import type { Scenario } from '../../../model/scenario.ts';
import { findingKey } from '../../running/findings.ts';
import { isOver } from '../../running/pacing/timeLimit.ts';
import { cutAfter } from '../../scenarios/edits.ts';
import { failsOnSoundSystem } from '../../tolerating/accusations.ts';
import type { Build } from '../traces/build.ts';
import { aspectOf } from '../traces/differences.ts';
import { type Divergence, divergenceOf } from '../traces/divergence.ts';
import { expectRepeatable, type Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { endingWith, followedBy, lastWait } from '../traces/waits.ts';
import type { Both, Broken, Symptom } from '../types.ts';
import { exampleOf, withEnding } from './example.ts';
import { asRecorded, examined, type Suspicion, type Upheld } from './incidents.ts';
import { breaking, brokenOnlyBy, brokenUnder, isAmong, opposite, type Side } from './promises.ts';
import { isWithinBase, schedulesFor } from './schedules.ts';
import { type Budget, shrunk, usesOnly } from './shrink.ts';
import { isTie } from './ties.ts';

/** A scenario of the search, and what both builds did in it. */
export interface Run extends Both<Trace> {
  readonly number: number;
  /** The name of the source that has made the scenario; absent if it was recorded. */
  readonly source?: string;
  readonly scenario: Scenario;
}

/** A promise that only one build breaks, and how the builds have parted before that. */
export interface Accusation {
  readonly symptom: Symptom;
  readonly after: 'change' | 'choice' | 'nothing';
}

/** Decides whether a difference is a change. It can find out more where the base runs than where it was recorded. */
export interface Examiner {
  /** @throws UnreliableError if a build does not repeat the start of a run */
  expectRepeatable(run: Run, start: Scenario): Promise<void>;
  /** The first moment of a divergence. */
  narrowed(found: Divergence): Promise<Divergence>;
  /** Whether the builds have chosen among equals. */
  isTie(found: Divergence): boolean;
  /** Whether a scenario has every kind of command that an example is known to need. */
  covers(example: Scenario, scenario: Scenario): boolean;
  /** Undefined if it is a free choice after all. */
  symptomOf(run: Run, found: Divergence): Promise<Symptom | undefined>;
  /** Undefined if the other build can break it too. */
  accusationOf(run: Run, side: Side, promise: Broken): Promise<Accusation | undefined>;
  /** Undefined if the other build may have the same bug. */
  incidentOf(suspicion: Suspicion): Promise<Upheld | undefined>;
}

/** How many schedules are tried before shrinking, after it, and for a promise. */
const schedules = { first: 5, last: 28, promise: 8 };

/** Under so many of those a frontend must break the promise again. Bad luck alone leads it to the bugs that both builds have. */
const RECURRENCES = 4;

/** Examines with a base that runs. */
export class LiveExaminer implements Examiner {
  readonly #pair: Pair;
  readonly #budget: Budget;

  constructor(pair: Pair, budget: Budget) {
    this.#pair = pair;
    this.#budget = budget;
  }

  async expectRepeatable(traces: Both<Trace>, start: Scenario): Promise<void> {
    await this.#pair.both((build) =>
      expectRepeatable(build, start, build === this.#pair.base ? traces.base : traces.target),
    );
  }

  narrowed(found: Divergence): Promise<Divergence> {
    return this.#pair.narrowed(found);
  }

  /** Where the base can show what it regards as equal, little needs to be assumed. */
  isTie(found: Divergence): boolean {
    return isTie(found, this.#pair.isStepped);
  }

  covers(example: Scenario, scenario: Scenario): boolean {
    return this.#budget.executions === 0 || usesOnly(example, scenario);
  }

  async symptomOf(run: Run, found: Divergence): Promise<Symptom | undefined> {
    if (await isWithinBase(this.#pair, found, schedules.first)) return undefined;
    const best = await shrunk(found, (candidate) => this.#divergingAs(found, candidate), this.#budget);
    if (await isWithinBase(this.#pair, best, schedules.last)) return undefined;
    return this.#told(run, best.scenario, best, best.step - 1);
  }

  async accusationOf(run: Run, side: Side, promise: Broken): Promise<Accusation | undefined> {
    if (isOver(this.#budget.endMs)) return undefined;
    const show = async (candidate: Scenario) =>
      breaking(side, promise, candidate, await this.#pair.both((build) => build.judge(this.#settling(candidate))));
    const { scenario } = await shrunk({ scenario: cutAfter(run.scenario, promise.index) }, show, this.#budget);
    const found = await this.#pair.diverge(scenario, []);
    const isChange =
      found !== undefined && !this.isTie(found) && !(await isWithinBase(this.#pair, found, schedules.last));
    if (!isChange && !(await this.#isUsual(side, promise, scenario))) return undefined;
    const symptom = await this.#told(run, scenario, found, isChange ? found.step - 1 : 0);
    if (!isAmong(side === 'target' ? symptom.breaks : symptom.fixes, promise)) return undefined;
    return { symptom, after: isChange ? 'change' : found === undefined ? 'nothing' : 'choice' };
  }

  incidentOf(suspicion: Suspicion): Promise<Upheld | undefined> {
    return examined(this.#pair, this.#budget, suspicion);
  }

  /** Without some of its commands, a scenario may need longer to come to the same point. */
  async #divergingAs({ kind, ignored }: Divergence, candidate: Scenario): Promise<Divergence | undefined> {
    const seconds = lastWait(candidate);
    const patient = seconds === 0 ? candidate : endingWith(candidate, [seconds + this.#pair.settlingSeconds]);
    const found = await this.#pair.diverge(patient, ignored);
    return found?.kind === kind && !this.isTie(found) ? found : undefined;
  }

  /** A build that breaks the same promise a moment later does not keep it. */
  #settling(scenario: Scenario): Scenario {
    return followedBy(scenario, [{ do: 'advance', seconds: this.#pair.settlingSeconds }]);
  }

  /** Bad luck can lead either build to a bug that both have. It does not under most schedules of one, and none of the other. */
  async #isUsual(side: Side, promise: Broken, scenario: Scenario): Promise<boolean> {
    if (!this.#pair.isStepped) return true;
    const lists = await this.#pair.both((build) =>
      brokenUnder(build, this.#settling(scenario), schedulesFor(0, schedules.last)),
    );
    const count = (of: Side): number => lists[of].filter((broken) => isAmong(broken, promise)).length;
    return count(opposite[side]) === 0 && 2 * count(side) > schedules.last;
  }

  /** @param from the index of the command from which on other schedules may lead the other build to break the same promises */
  async #told(
    { number, source }: Run,
    scenario: Scenario,
    found: Divergence | undefined,
    from: number,
  ): Promise<Symptom> {
    const whole = withEnding(this.#pair, scenario);
    const traces = await this.#pair.both((build) => build.judge(whole));
    await this.expectRepeatable(traces, scenario);
    const upheld = async (side: Side): Promise<Broken[]> => {
      const own = accusing(this.#pair[side], scenario, brokenOnlyBy(side, traces, scenario.commands.length));
      const tried =
        own.length === 0
          ? []
          : schedulesFor(0, schedules.promise).map((each) => ({ ...each, from: Math.max(0, from) }));
      const lists = await this.#pair.both((build) => brokenUnder(build, this.#settling(scenario), tried));
      const count = (of: Side, promise: Broken): number =>
        lists[of].filter((broken) => isAmong(broken, promise)).length;
      const least = this.#pair.isStepped ? Math.min(RECURRENCES, lists[side].length) : 0;
      return own.filter((each) => count(opposite[side], each) === 0 && count(side, each) >= least);
    };
    const promises = { breaks: await upheld('target'), fixes: await upheld('base') };
    return {
      ...labelled(found, promises),
      run: number,
      ...(source === undefined ? {} : { source }),
      example: exampleOf(scenario, whole, traces, found?.ignored ?? []),
    };
  }
}

/** Examines with a base that was recorded: scenarios are only cut, and ties are told by the model alone. */
export function recordedExaminer(target: Build): Examiner {
  const told = (run: Run, scenario: Scenario, found: Divergence | undefined): Symptom => {
    const only = (side: Side): Broken[] => brokenOnlyBy(side, run, scenario.commands.length);
    const promises = { breaks: accusing(target, scenario, only('target')), fixes: only('base') };
    return {
      ...labelled(found, promises),
      run: run.number,
      example: exampleOf(scenario, scenario, run, found?.ignored ?? []),
    };
  };
  return {
    expectRepeatable: (run, start) => expectRepeatable(target, start, run.target),
    narrowed: async (found) => found,
    isTie: (found) => isTie(found, false),
    covers: () => true,
    incidentOf: async (suspicion) => asRecorded(suspicion),
    symptomOf: async (run, found) => told(run, found.scenario, found),
    accusationOf: async (run, _, promise) => {
      const scenario = cutAfter(run.scenario, promise.index);
      const found = divergenceOf(scenario, run);
      const symptom = told(run, scenario, found);
      // No other schedule can show here that a promise which is broken some steps later is more than bad luck.
      return isAmong([...symptom.breaks, ...symptom.fixes], promise) ? { symptom, after: 'nothing' } : undefined;
    },
  };
}

/** What a sound system fails alike is a mistake of the kit. */
function accusing(build: Build, scenario: Scenario, broken: readonly Broken[]): Broken[] {
  return broken.filter((each) => !failsOnSoundSystem(build, each, scenario));
}

function labelled(found: Divergence | undefined, promises: Pick<Symptom, 'breaks' | 'fixes'>): Omit<Symptom, 'run'> {
  if (found === undefined)
    return { ...promises, kind: [...promises.breaks, ...promises.fixes].map(findingKey).join(', '), aspects: [] };
  return {
    ...promises,
    kind: found.kind,
    aspects: [...new Set([...found.differences.map(aspectOf), ...found.passed])],
  };
}
