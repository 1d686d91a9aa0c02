import type { Adapter } from '../../adapters/adapter.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { isBaseSuite, isInSuites } from '../../properties/subjects.ts';
import type { Judge } from '../running/checker/judge.ts';
import { isUnconfirmed, type ScenarioFinding } from '../running/findings.ts';
import { Attempt, type Counts, type FixedScenario } from '../scenarios/fixed/attempt.ts';
import { fixedScenarios } from '../scenarios/fixed/catalog.ts';
import { FIXED_SOURCE, type Goal, type Obstacle, ObstacleError, type Setup } from '../scenarios/fixed/definition.ts';
import { findingKey } from '../search/finding.ts';
import { type EndMs, isOver } from '../search/pacing/timeLimit.ts';
import { testAll } from '../search/search.ts';
import { type GoalResult, outOfTime } from '../verdict/goals.ts';
import { tallyOf } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import type { CampaignContext } from './context.ts';
import { newContext } from './context.ts';
import { withSeed } from './determinism.ts';
import { isNew } from './findings.ts';
import type { CampaignOptions } from './options.ts';
import { noteAbsence, scenarioTester } from './tester.ts';
import type { ScenarioRun, ScenarioTrial, Steer } from './trial.ts';

/** In real time a scenario can miss its moment, and a failure counts only when it recurs. On either clock an answer can get lost. */
const ATTEMPTS = 3;

const lostAnswer: Obstacle = { reason: 'the outcome of a command is unknown' };

const FEWEST_BACKENDS = 3;

/** Runs the fixed scenarios of a campaign apart from its jobs, as a worker of a queue does. */
export async function tallyFixedScenarios(options: CampaignOptions): Promise<Tally> {
  const context = newContext(options);
  await testAll(scenarioTester(context), fixedTrials(context));
  return tallyOf(context.totals);
}

/** As much of a campaign as its fixed scenarios need. */
export type FixedRun = Pick<CampaignOptions, 'adapter' | 'profile' | 'suites' | 'properties' | 'timeLimitMs'>;

/** What fixed scenarios have shown, as plain data. */
export interface FixedOutcome {
  readonly goals: readonly GoalResult[];
  /** The properties that have failed. */
  readonly failed: readonly string[];
}

/** Runs the fixed scenarios, or the one at this place of their catalog, outside any campaign. */
export async function runFixedScenarios(run: FixedRun, place?: number, endMs?: EndMs): Promise<FixedOutcome> {
  const { adapter, profile, suites, properties, timeLimitMs } = run;
  const noSearch = { seed: 1, runs: 0, length: 0, shrinkExecutions: 0 };
  const context = newContext({ adapter, profile, suites, properties, timeLimitMs, ...noSearch }, endMs);
  const among = fixedScenarios.filter((_, nth) => place === undefined || nth === place);
  await testAll(scenarioTester(context), fixedTrials(context, undefined, among));
  const { goals = [], found } = context.totals;
  const failures = [...found.values()].filter((each) => isNew(context.options, each));
  return { goals, failed: [...new Set(failures.map(({ failure }) => failure.property))] };
}

/**
 * The fixed scenarios of the main promises that a campaign is about. It enters what became of their goals, also if it is cut short.
 *
 * @param start gives the cluster that they run on.
 */
export async function* fixedTrials(
  context: CampaignContext,
  start = async () => context.options.adapter,
  among = fixedScenarios,
): AsyncGenerator<readonly ScenarioTrial[]> {
  const { options, judged, totals, budget } = context;
  const setup = setupOf(context);
  const promises = judged.filter((each) => isInSuites(each, options.suites)).map(({ id }) => id);
  const isWanted = ({ decides }: Goal): boolean => decides.some((id) => promises.includes(id));
  const scenarios = among
    .filter((each) => !(each.isOnlyForModels && options.adapter.stepping))
    .filter((each) => !(each.isWaivedByDesign && each.whyImpossible?.(setup.profile)))
    .map((whole) => ({ ...whole, place: fixedScenarios.indexOf(whole), goals: whole.goals.filter(isWanted) }))
    .filter(
      (each) => each.goals.length > 0 && !(each.isAdditional && (unfitness(each, setup) || isRunningCluster(setup))),
    );
  const results = scenarios.map((each) => resultsOf(each, unfitness(each, setup) ?? outOfTime));
  try {
    for (const [nth, each] of scenarios.entries())
      if (unfitness(each, setup) === undefined && !budget.isSearchOver) {
        const goals = yield* attemptsAt(context, each, await start());
        results[nth] = (await options.triage?.markBlocked(goals, each.place)) ?? goals;
      }
  } finally {
    totals.goals = results.flat();
  }
}

function setupOf({ options: { adapter, profile }, policy: { longestWaitMs } }: CampaignContext): Setup {
  const { capabilities, topology } = adapter;
  return { capabilities, profile, longestWaitMs, ...(topology && { topology }) };
}

/** The additional scenarios need other backends than such a cluster has, and more time. Its scripted scenarios stand in for them. */
function isRunningCluster({ topology, capabilities }: Setup): boolean {
  return topology !== undefined && (topology.sharedData === undefined || !capabilities.has('virtualTime'));
}

/** Why a target cannot run a scenario at all. */
function unfitness(scenario: FixedScenario, setup: Setup): Obstacle | undefined {
  const { capabilities, topology } = setup;
  const impossible = scenario.whyImpossible?.(setup.profile);
  if (impossible !== undefined) return { reason: impossible };
  const unable = scenario.needs(setup).filter((need) => !capabilities.has(need));
  if (unable.length > 0) return { reason: 'the target lacks commands for it', unable };
  if (topology === undefined) return undefined;
  if (scenario.topology.sharedData !== undefined)
    return topology.sharedData ? undefined : { reason: 'it takes shared data' };
  return topology.backends.length < FEWEST_BACKENDS ? { reason: `it takes ${FEWEST_BACKENDS} backends` } : undefined;
}

/** What became of the goals of a scenario: by an attempt that has ended, or by what has kept it from ending. */
function resultsOf({ name, goals }: FixedScenario, end: Attempt | Obstacle): readonly GoalResult[] {
  return goals.map((goal) => {
    const obstacle = end instanceof Attempt ? end.obstacleTo(goal) : end;
    return {
      ...{ id: goal.id, scenario: name, situation: goal.situation, decides: goal.decides },
      exposes: goal.exposes.map(({ name, property }) => ({ name, property })),
      ...(obstacle && { reason: obstacle.reason }),
      ...(obstacle?.unable && { unable: obstacle.unable }),
      ...(obstacle?.isOutOfTime && { isOutOfTime: true }),
      ...(goal.isOptional && end instanceof Attempt && { isOptional: true }),
    };
  });
}

/** In real time a scenario is repeated while it misses a goal or has a failure in doubt, unless it has proved a failure. */
function* attemptsAt(
  context: CampaignContext,
  scenario: FixedScenario,
  adapter: Adapter,
): Generator<readonly ScenarioTrial[], readonly GoalResult[]> {
  let results = resultsOf(scenario, outOfTime);
  let unconfirmed: readonly ScenarioFinding[] = [];
  for (let nth = 0; nth < ATTEMPTS && !context.budget.isSearchOver; nth += 1) {
    const { end, failures } = yield* attemptAt(context, scenario, adapter, nth > 0);
    if (end instanceof Attempt) noteAbsence(context, unconfirmed);
    if (nth === 0 || (end !== outOfTime && results.some(isMissed))) results = resultsOf(scenario, end);
    if (context.policy.repeatsExactly && end !== lostAnswer) break;
    unconfirmed = failures.filter(isUnconfirmed);
    if (failures.length > unconfirmed.length || (unconfirmed.length === 0 && !results.some(isMissed))) break;
  }
  return results;
}

/** Whether another attempt could reach a goal that a promise needs. */
export function isMissed({ reason, unable, isOptional }: GoalResult): boolean {
  return reason !== undefined && unable === undefined && isOptional !== true;
}

/** Runs a script once. The commands that it has sent are an ordinary scenario, which can be shrunk and replayed. */
function* attemptAt(
  context: CampaignContext,
  fixed: FixedScenario,
  adapter: Adapter,
  isRetry: boolean,
): Generator<readonly ScenarioTrial[], { end: Attempt | Obstacle; failures: readonly ScenarioFinding[] }> {
  const { options, totals } = context;
  const topology = adapter.topology ?? fixed.topologyFor?.(options.profile) ?? fixed.topology;
  const attempt = new Attempt(setupOf(context), topology, isRetry);
  const sent: { commands: Command[]; choices: number[][] } = { commands: [], choices: [] };
  const scenario: Scenario = { profile: options.profile.name, suite: suiteOf(context, fixed), topology, ...sent };
  const endMs = context.budget.searchEndMs;
  let end: Attempt | Obstacle | undefined;
  function* script(): Generator<Command> {
    try {
      for (const command of fixed.script(attempt)) {
        sent.commands.push(command);
        sent.choices.push([]);
        yield command;
      }
      // The time limit shortens the wait into which it falls.
      end = isOver(endMs) ? outOfTime : attempt;
    } catch (error) {
      if (!(error instanceof ObstacleError)) throw error;
      end = error;
    }
  }
  const origin = { scenario: withSeed(options, scenario, 0), run: 0, source: FIXED_SOURCE };
  const newIn = ({ failures }: Judge) => failures.filter((failure) => isNew(options, { failure, ...origin }));
  const steer: Steer = (judge, before, after, _, outcome) => {
    attempt.enter({ outcome, before, after, counts: countsOf(context, judge) });
    // After a failure the script may wait for minutes in vain, and the time is better spent on confirming it.
    const failure =
      attempt.isRealTime && newIn(judge).find(({ property }) => options.triage === undefined && isDecided(property));
    if (failure) end = { reason: `${failure.property} failed before the scenario had ended` };
    return failure ? 'stop' : undefined;
  };
  let failures: readonly ScenarioFinding[] = [];
  const onChecked = ({ judge, error }: ScenarioRun): void => {
    const broken = error ?? judge.failures.find(isBreakdown);
    if (broken !== undefined) end = { reason: broken.message };
    if (error === undefined) failures = newIn(judge).flatMap((each) => totals.found.get(findingKey(each)) ?? []);
  };
  yield [{ origin, adapter, script: script(), isFurther: true, survivesUnrest: true, steer, onChecked }];
  return { end: end ?? (isOver(endMs) || context.budget.isSearchOver ? outOfTime : lostAnswer), failures };
}

function isDecided(property: string): boolean {
  return fixedScenarios.some(({ goals }) => goals.some(({ decides }) => decides.includes(property)));
}

function suiteOf({ options, judged }: CampaignContext, { goals }: FixedScenario): string {
  const own = judged.find(({ id }) => goals.some(({ decides }) => decides.includes(id)));
  return options.suites.every(isBaseSuite) && own !== undefined ? own.suite : options.suites.join();
}

function countsOf({ judged }: CampaignContext, { exercised, skipped }: Judge): Counts {
  return { checked: (id) => exercised[judged.findIndex((each) => each.id === id)], skipped: (id) => skipped.get(id) };
}
