import { type Adapter, carriesOut, TargetError } from '../../adapters/adapter.ts';
import { untriedRemarks } from '../../engine/running/checker/pauses.ts';
import { campaignDefaults } from '../../engine/scenarios/defaults.ts';
import { endAfter, isOver } from '../../engine/search/pacing/timeLimit.ts';
import { yielding } from '../../engine/search/pacing/yielding.ts';
import { shrinking } from '../../engine/shrinking/candidates/shrink.ts';
import { shrinkingInSteps } from '../../engine/shrinking/candidates/stepped.ts';
import { profileNamed, profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { propertiesWithSafety } from '../../properties/catalog.ts';
import { suites as allSuites } from '../../properties/questions/index.ts';
import { EVERY_STATEMENT } from '../simulation/scenarios/everyStatement.ts';
import { distinct, newCyclesIn } from './examining/counterparts.ts';
import { type Examiner, LiveExaminer, type Run, recordedExaminer } from './examining/examiner.ts';
import type { ShrinkLimits } from './examining/shrink.ts';
import { Outcomes } from './outcomes/outcomes.ts';
import { BugFixtures, FIXTURES_AT_ONCE } from './scenarios/bugFixtures.ts';
import type { ChangeCoverage } from './scenarios/changeCoverage.ts';
import { type Drawn, runNumbers, scenariosFor } from './scenarios/draw.ts';
import { type BrokenLaw, brokenLaws } from './scenarios/laws.ts';
import { Pauses } from './scenarios/pauses.ts';
import { RaceSearch } from './scenarios/raceSearch.ts';
import { Build } from './traces/build.ts';
import { OtherKit } from './traces/otherKit.ts';
import { expectRepeatable, Pair } from './traces/pair.ts';
import { recordedTrace, type Trace, timelineOf } from './traces/trace.ts';
import type { ComparisonOptions, RecordedBase, RecordedRun, SearchOptions } from './types.ts';
import { Upgrades } from './upgrades/upgrades.ts';

/** How many shorter scenarios are tried for a symptom. */
const budgets = {
  stepped: { strategy: shrinkingInSteps, executions: 70 },
  other: { strategy: shrinking, executions: 250 },
};
/** So many runs at the start of a recording are repeated. */
const REPEATED_RUNS = 3;

/** The two sides of a comparison, whether the base runs or was recorded. */
export interface Sides {
  /** Absent if it was recorded. */
  readonly base?: Build;
  readonly target: Build;
  readonly seed: number;
  /** How many runs there are, unless the options say so. */
  readonly runs?: number;
  /** Absent if the base was recorded. Its file has the fixtures among its runs. */
  readonly live?: LiveRuns;
  readonly examiner: Examiner;
  /** Absent if the base was recorded. */
  readonly outcomes?: Outcomes;
  /** Only for two frontends. */
  readonly upgrades?: Upgrades;
  readonly remarks: readonly string[];
  lawsOfBase(): Promise<readonly BrokenLaw[] | undefined>;
  /** Present if another version of the kit has recorded the base. */
  readonly otherKit?: OtherKit | undefined;
  /** Undefined if the recorded run cannot be compared any more. */
  run(number: number, coverage?: ChangeCoverage): Promise<Run | undefined>;
}

type Time = Required<Pick<ShrinkLimits, 'endMs' | 'leastMs' | 'isHurried'>>;

/** @param time that of shrinking */
export function sidesOf(options: ComparisonOptions, time: Time): Sides {
  return 'mode' in options.base ? running(options.base, options, time) : recorded(options.base, options.target);
}

function running(adapter: Adapter, options: ComparisonOptions, time: Time): Sides {
  const { profile = profiles[adapter.profile], seed = campaignDefaults.seed } = options;
  const [base, target] = [buildOf(adapter, options), buildOf(options.target, { ...options, profile })];
  const pair = new Pair(base, target);
  const { strategy, executions } = budgets[pair.isStepped ? 'stepped' : 'other'];
  const budget = { ...time, strategy, executions: options.shrinkExecutions ?? executions };
  const live = new LiveRuns(pair, { ...options, seed }, time.endMs);
  return {
    ...{ base, target, seed, live, examiner: new LiveExaminer(pair, budget), remarks: live.remarks },
    outcomes: new Outcomes(pair, time.endMs),
    ...(pair.isStepped && { upgrades: new Upgrades(pair, budget, options.accepted) }),
    lawsOfBase: () => brokenLaws(base, seed),
    run: (number, coverage) => live.search(number, coverage),
  };
}

function untriedIn(name: string, { looks }: Trace): readonly string[] {
  return untriedRemarks(
    `on the target, ${name}`,
    looks.flatMap(({ after }) => after ?? []),
  );
}

/** Runs scenarios on two builds that both run. */
class LiveRuns {
  readonly fixtures: BugFixtures;
  readonly remarks: string[] = [];
  /** How many fixtures both builds have run. */
  replayed = 0;
  readonly #pair: Pair;
  readonly #options: ComparisonOptions;
  readonly #nextScenario: ReturnType<typeof scenariosFor>;
  readonly #pauses: Pauses;
  readonly #races: RaceSearch;
  #hangs = 0;

  constructor(pair: Pair, options: ComparisonOptions & { readonly seed: number }, endMs: number) {
    this.#pair = pair;
    this.#options = options;
    this.fixtures = new BugFixtures(pair.base, options.fixedBugs);
    this.#nextScenario = scenariosFor(pair.base, options, pair.target.adapter);
    this.#pauses = new Pauses(pair.target.adapter, options.seed);
    this.#races = new RaceSearch(pair, options.seed, endMs, options.onExtra);
  }

  /** How often the search has held a thread. */
  get races(): number {
    return this.#races.count + this.#hangs;
  }

  /** The next scenario of the search, after the races that are due. */
  async search(number: number, coverage?: ChangeCoverage): Promise<Run> {
    const drawn = (await this.#races.next()) ?? this.#nextScenario(coverage);
    const scenario = expectAble(this.#pair.target, drawn.scenario);
    const traces = await this.#races.measure(scenario, coverage, (side, hits) => coverage?.add(side, drawn, hits));
    // Races wait until all statements have shown where they lead.
    if (drawn.source !== EVERY_STATEMENT) this.#races.earn(scenario, coverage?.concurrency);
    return { ...drawn, number, scenario, ...traces };
  }

  /** The next fixture; undefined if it is no regression test for this base. */
  async replay(coverage?: ChangeCoverage): Promise<Run | undefined> {
    this.#options.onExtra?.(`replaying fixture ${this.replayed + 1}`);
    const drawn = await this.fixtures.take();
    if (drawn === undefined) return undefined;
    const scenario = expectAble(this.#pair.target, drawn.scenario);
    const traces = await this.#races.measure(scenario, coverage, (side, hits) => coverage?.note(side, hits));
    this.replayed += 1;
    this.#options.onExtra?.(`examining ${drawn.source}`);
    this.remarks.push(...untriedIn(drawn.source ?? 'a fixture', traces.target));
    return { ...drawn, number: 0, ...traces };
  }

  /** The attempts to make the new cycles of a run hang: the fixtures of deadlocks, and then the run itself with pauses. */
  async *hangsAfter(run: Run, coverage?: ChangeCoverage): AsyncGenerator<Run> {
    while (newCyclesIn(run).length > 0 && this.fixtures.preferDeadlocks() > 0) {
      const known = await this.replay(coverage);
      if (known !== undefined) yield known;
    }
    const attempts = this.#pauses.after(run);
    for (let next = attempts.next(); !next.done;) {
      const scenario = next.value;
      this.#options.onExtra?.('trying to make a cycle of locks hang');
      const traces = await this.#pair.both((build) => build.judge(scenario));
      this.#hangs += 1;
      yield { ...run, ...(run.number > 0 && { source: 'cycle' }), scenario, ...traces };
      next = attempts.next(traces.target.incidents);
    }
  }
}

function recorded(recording: RecordedBase, adapter: Adapter): Sides {
  const { profile, suites, seed, runs, brokenLaws: laws, recordedBy } = recording;
  const otherKit =
    recordedBy === undefined ? undefined : new OtherKit(recordedBy, recording, adapter.stepping !== undefined);
  // The reference and its mutants are part of the kit.
  const isSameModel = recording.target === adapter.target && /^memory(?::|$)/.test(adapter.target);
  const target = buildOf(adapter, { profile: profileNamed(profile), suites });
  const remarks = [
    'the base is a recording: steps are not shrunk, deleted code is not measured, and a free choice can pass for a change',
  ];
  return {
    ...{ target, seed, runs: runs.length, examiner: recordedExaminer(target), remarks, otherKit },
    lawsOfBase: async () => laws,
    run: async (number, coverage) => {
      const run = runs[number - 1];
      if (run === undefined) return undefined;
      const trace = await target.measure(expectAble(target, run.scenario), (hits) =>
        coverage?.add('target', run, hits),
      );
      remarks.push(...untriedIn(`run ${number}`, trace));
      const [base, isSameBuild] = [recordedTrace(run), isSameModel || coverage?.files.length === 0];
      const comparable =
        otherKit === undefined ? trace : otherKit.comparable(run, { base, target: trace }, isSameBuild);
      return comparable && { number, scenario: run.scenario, base, target: comparable };
    },
  };
}

function buildOf(adapter: Adapter, { profile = profiles[adapter.profile], suites = allSuites }: SearchOptions): Build {
  return new Build(adapter, profile, propertiesWithSafety(suites));
}

/** To leave out silently what the target has lost would hide that change. */
function expectAble({ adapter }: Build, scenario: Scenario): Scenario {
  const lost = scenario.commands.find((command) => !carriesOut(adapter, command));
  if (lost === undefined) return scenario;
  throw new TargetError(
    'unable',
    `the base carries out ${lost.do}, and the target does not; --without ${lost.do} leaves it out`,
  );
}

/**
 * Runs scenarios on a build, so that later builds can be compared with it.
 * @throws TargetError when it breaks off, or differs from itself
 */
export async function recordBase(adapter: Adapter, options: SearchOptions = {}): Promise<RecordedBase> {
  const { seed = campaignDefaults.seed, suites = allSuites } = options;
  const [endMs, build, yieldNowAndThen] = [endAfter(options.timeLimitMs), buildOf(adapter, options), yielding()];
  const laws = (await brokenLaws(build, seed))?.map(({ law: _, ...promise }) => promise);
  const code = await adapter.stepping?.code?.();
  const runs: RecordedRun[] = [];
  for await (const { scenario } of scenariosToRecord(build, options, endMs)) {
    const trace = await build.judge(scenario);
    if (runs.length < REPEATED_RUNS) await expectRepeatable(build, scenario, trace);
    const incidents = distinct(trace.incidents);
    runs.push({
      scenario,
      timeline: timelineOf(trace),
      broken: trace.broken,
      ...(incidents.length > 0 && { incidents }),
    });
    await yieldNowAndThen();
  }
  return {
    target: adapter.target,
    profile: build.profile.name,
    seed,
    suites,
    ...(laws && { brokenLaws: laws }),
    ...(code && { code }),
    runs,
  };
}

async function* scenariosToRecord(build: Build, options: SearchOptions, endMs: number): AsyncGenerator<Drawn> {
  const [fixtures, nextScenario] = [new BugFixtures(build, options.fixedBugs), scenariosFor(build, options)];
  async function* someFixtures(most: number): AsyncGenerator<Drawn> {
    for (let taken = 0; taken < most && !isOver(endMs); taken += 1) {
      const fixture = await fixtures.take();
      if (fixture !== undefined) yield fixture;
    }
  }
  for (const _ of runNumbers({ ...options, runs: options.runs ?? campaignDefaults.runs }, endMs)) {
    yield* someFixtures(FIXTURES_AT_ONCE);
    yield nextScenario();
  }
  yield* someFixtures(fixtures.due - fixtures.done);
}
