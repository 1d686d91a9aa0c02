import { type Adapter, carriesOut, TargetError } from '../../adapters/adapter.ts';
import { profileNamed, profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { propertiesWithSafety } from '../../properties/catalog.ts';
import { suites as allSuites } from '../../properties/questions/index.ts';
import { untriedRemarks } from '../running/checker/pauses.ts';
import { endAfter } from '../running/pacing/timeLimit.ts';
import { yielding } from '../running/pacing/yielding.ts';
import { campaignDefaults } from '../scenarios/defaults.ts';
import { EVERY_STATEMENT } from '../scenarios/swarm/everyStatement.ts';
import { shrinking } from '../shrinking/candidates/shrink.ts';
import { shrinkingInSteps } from '../shrinking/candidates/stepped.ts';
import { distinct } from './examining/counterparts.ts';
import { type Examiner, LiveExaminer, type Run, recordedExaminer } from './examining/examiner.ts';
import type { Budget } from './examining/shrink.ts';
import { Outcomes } from './outcomes/outcomes.ts';
import type { ChangeCoverage } from './scenarios/changeCoverage.ts';
import { type Drawn, replayedFirst, runNumbers, scenariosFor } from './scenarios/draw.ts';
import { type BrokenLaw, brokenLaws } from './scenarios/laws.ts';
import { Pauses } from './scenarios/pauses.ts';
import { RACE_SOURCE, RaceSearch } from './scenarios/raceSearch.ts';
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
  /** How many come before those. */
  readonly replayed?: number;
  readonly examiner: Examiner;
  /** Absent if the base was recorded. */
  readonly outcomes?: Outcomes;
  /** Only for two frontends. */
  readonly upgrades?: Upgrades;
  readonly remarks: readonly string[];
  lawsOfBase(): Promise<readonly BrokenLaw[] | undefined>;
  /** Present if another version of the kit has recorded the base. */
  readonly otherKit?: OtherKit | undefined;
  /** Undefined when there are no more. */
  run(number: number, coverage?: ChangeCoverage): Promise<Run | 'incomparable' | undefined>;
}

type Time = Required<Pick<Budget, 'endMs' | 'leastMs'>>;

/** @param time that of shrinking */
export function sidesOf(options: ComparisonOptions, time: Time): Sides {
  return 'mode' in options.base ? running(options.base, options, time) : recorded(options.base, options.target);
}

function running(adapter: Adapter, options: ComparisonOptions, { endMs, leastMs }: Time): Sides {
  const { profile = profiles[adapter.profile], seed = campaignDefaults.seed } = options;
  const [base, target] = [buildOf(adapter, options), buildOf(options.target, { ...options, profile })];
  const pair = new Pair(base, target);
  const { strategy, executions } = budgets[pair.isStepped ? 'stepped' : 'other'];
  const budget = { strategy, endMs, leastMs, executions: options.shrinkExecutions ?? executions };
  const first = replayedFirst(base, options);
  const remarks: string[] = [];
  const races = new RaceSearch(pair, seed, endMs, options.onExtra);
  const search = runsOn(pair, scenariosFor(base, options, target.adapter), new Pauses(target.adapter, seed), races);
  return {
    ...{ base, target, seed, replayed: first.length, examiner: new LiveExaminer(pair, budget), remarks },
    outcomes: new Outcomes(pair, endMs),
    ...(pair.isStepped && { upgrades: new Upgrades(pair, budget, options.accepted) }),
    lawsOfBase: () => brokenLaws(base, seed),
    run: async (number, coverage) => {
      const fixed = first[number - 1];
      if (fixed === undefined) return search(number, coverage);
      options.onExtra?.(`replaying fixed bug ${number} of ${first.length}`);
      const traces = await races.measure(expectAble(target, fixed.scenario), coverage, (side, hits) =>
        coverage?.note(side, hits),
      );
      remarks.push(...untriedIn(fixed.source ?? `run ${number}`, traces.target));
      return { ...fixed, number, ...traces };
    },
  };
}

function untriedIn(name: string, { looks }: Trace): readonly string[] {
  return untriedRemarks(
    `on the target, ${name}`,
    looks.flatMap(({ after }) => after ?? []),
  );
}

function runsOn(
  pair: Pair,
  nextScenario: ReturnType<typeof scenariosFor>,
  pauses: Pauses,
  races: RaceSearch,
): Sides['run'] {
  let paused: Drawn | undefined;
  return async (number, coverage) => {
    const drawn = paused ?? (await races.next()) ?? nextScenario(coverage);
    const scenario = expectAble(pair.target, drawn.scenario);
    const traces = await races.measure(scenario, coverage, (side, hits) => coverage?.add(side, drawn, hits));
    // Races wait until all statements have shown where they lead.
    if (drawn.source !== EVERY_STATEMENT) races.earn(scenario);
    if (drawn.source !== RACE_SOURCE) paused = pauses.after({ scenario, ...traces });
    return { ...drawn, number, scenario, ...traces };
  };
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
      return comparable === undefined ? 'incomparable' : { number, scenario: run.scenario, base, target: comparable };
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
  const [first, nextScenario] = [replayedFirst(build, options), scenariosFor(build, options)];
  const laws = (await brokenLaws(build, seed))?.map(({ law: _, ...promise }) => promise);
  const code = await adapter.stepping?.code?.();
  const runs: RecordedRun[] = [];
  for (const number of runNumbers({ ...options, runs: options.runs ?? campaignDefaults.runs }, endMs, first.length)) {
    const { scenario } = first[number - 1] ?? nextScenario();
    const trace = await build.judge(scenario);
    if (number <= REPEATED_RUNS) await expectRepeatable(build, scenario, trace);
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
