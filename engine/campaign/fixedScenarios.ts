import { type Adapter, UnrestError } from '../../adapters/adapter.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { isBaseSuite, isInSuites } from '../../properties/subjects.ts';
import type { Judge } from '../running/checker/judge.ts';
import { interruption } from '../running/execute.ts';
import { type Found, findingKey, isInDoubt } from '../running/findings.ts';
import { isOver, never } from '../running/pacing/timeLimit.ts';
import { Attempt, type Counts, type FixedScenario } from '../scenarios/fixed/attempt.ts';
import { fixedScenarios } from '../scenarios/fixed/catalog.ts';
import { FIXED_SOURCE, type Goal, type Obstacle, ObstacleError, type Setup } from '../scenarios/fixed/definition.ts';
import { afterRun } from '../tolerating/doubts.ts';
import { type GoalResult, outOfTime } from '../verdict/goals.ts';
import { nothingGathered } from '../verdict/result.ts';
import { tallyOf } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import { judgedOf } from './jobs.ts';
import type { CampaignOptions } from './options.ts';
import { isNew } from './shrinkFindings.ts';
import { play, type Steer, scenariosEnd, type Underway } from './underway.ts';

/** In real time a scenario can miss its moment, and a failure counts only when it recurs. On either clock an answer can get lost. */
const ATTEMPTS = 3;

/** In real time one step may take so long, or this share of a longer time limit. */
const LONGEST_WAIT = { ms: 300_000, share: 1 / 12 };

const lostAnswer: Obstacle = { reason: 'the outcome of a command is unknown' };

const FEWEST_BACKENDS = 3;

/** Runs the fixed scenarios of a campaign apart from its jobs, as a worker of a queue does. */
export async function tallyFixedScenarios(options: CampaignOptions): Promise<Tally> {
  const gathered = nothingGathered();
  await runFixedScenarios({ options, judged: judgedOf(options), gathered, endMs: never });
  return tallyOf(gathered);
}

/**
 * Runs the fixed scenarios of the main promises that a campaign is about, and enters what became of their goals.
 *
 * @param start gives the cluster that they run on.
 */
export async function runFixedScenarios(
  underway: Underway,
  start = async () => underway.options.adapter,
): Promise<void> {
  const { options, judged, gathered } = underway;
  const setup = setupOf(options);
  const promises = judged.filter((each) => isInSuites(each, options.suites)).map(({ id }) => id);
  const isWanted = ({ decides }: Goal): boolean => decides.some((id) => promises.includes(id));
  const results: GoalResult[] = [];
  for (const whole of fixedScenarios) {
    const scenario = { ...whole, goals: whole.goals.filter(isWanted) };
    const unfit = unfitness(scenario, setup);
    if (scenario.goals.length === 0 || (scenario.isAdditional && (unfit || isRunningCluster(setup)))) continue;
    let own = resultsOf(scenario, unfit ?? outOfTime);
    if (unfit === undefined)
      gathered.interrupted ??= await interruption(async () => {
        own = isOver(scenariosEnd(underway)) ? own : await attemptsAt(underway, scenario, await start());
      });
    results.push(...own);
  }
  gathered.goals = results;
}

function setupOf({ adapter: { capabilities, topology }, profile, timeLimitMs = 0 }: CampaignOptions): Setup {
  const longestWaitMs = capabilities.has('virtualTime')
    ? never
    : Math.max(LONGEST_WAIT.ms, LONGEST_WAIT.share * timeLimitMs);
  return { capabilities, profile, longestWaitMs, ...(topology && { topology }) };
}

/** The additional scenarios need other backends than such a cluster has, and more time. Its scripted scenarios stand in for them. */
function isRunningCluster({ topology, capabilities }: Setup): boolean {
  return topology !== undefined && (topology.sharedData === undefined || !capabilities.has('virtualTime'));
}

/** Why a target cannot run a scenario at all. */
function unfitness(scenario: FixedScenario, setup: Setup): Obstacle | undefined {
  const { capabilities, topology } = setup;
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
      ...{ scenario: name, situation: goal.situation, decides: goal.decides },
      exposes: goal.exposes.map(({ name, property }) => ({ name, property })),
      ...(obstacle && { reason: obstacle.reason }),
      ...(obstacle?.unable && { unable: obstacle.unable }),
      ...(goal.isOptional && end instanceof Attempt && { isOptional: true }),
    };
  });
}

/** In real time a scenario is repeated while it misses a goal or has a failure in doubt, unless it has proved a failure. */
async function attemptsAt(
  underway: Underway,
  scenario: FixedScenario,
  adapter: Adapter,
): Promise<readonly GoalResult[]> {
  let results = resultsOf(scenario, outOfTime);
  let doubts: readonly Found[] = [];
  for (let nth = 0; nth < ATTEMPTS && !isOver(scenariosEnd(underway)); nth += 1) {
    const { end, failures } = await attemptAt(underway, scenario, adapter, nth > 0);
    if (end instanceof Attempt) noteAbsence(underway, doubts);
    if (nth === 0 || (end !== outOfTime && results.some(isMissed))) results = resultsOf(scenario, end);
    if (adapter.capabilities.has('virtualTime') && end !== lostAnswer) break;
    doubts = failures.filter(isInDoubt);
    if (failures.length > doubts.length || (doubts.length === 0 && !results.some(isMissed))) break;
  }
  return results;
}

/** Whether another attempt could reach a goal that a promise needs. */
function isMissed({ reason, unable, isOptional }: GoalResult): boolean {
  return reason !== undefined && unable === undefined && isOptional !== true;
}

/** A whole attempt was the chance of these failures to recur. */
function noteAbsence({ gathered }: Underway, doubts: readonly Found[]): void {
  for (const key of doubts.map(({ failure }) => findingKey(failure))) {
    const found = gathered.found.get(key);
    if (found !== undefined && isInDoubt(found)) gathered.found.set(key, afterRun(found, false));
  }
}

/** Runs a script once. The commands that it has sent are an ordinary scenario, which can be shrunk and replayed. */
async function attemptAt(underway: Underway, fixed: FixedScenario, adapter: Adapter, isRetry: boolean) {
  const { options, gathered } = underway;
  const topology = adapter.topology ?? fixed.topology;
  const attempt = new Attempt(setupOf(options), topology, isRetry);
  const sent: { commands: Command[]; choices: number[][] } = { commands: [], choices: [] };
  const scenario: Scenario = { profile: options.profile.name, suite: suiteOf(underway, fixed), topology, ...sent };
  const endMs = scenariosEnd(underway);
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
  const played = { scenario, run: 0, source: FIXED_SOURCE };
  const newIn = ({ failures }: Judge) => failures.filter((failure) => isNew(options, { failure, ...played }));
  const follow: Steer = (judge, before, after, _, outcome) => {
    attempt.enter({ outcome, before, after, counts: countsOf(underway, judge) });
    // After a failure the script may wait for minutes in vain, and the time is better spent on confirming it.
    const failure =
      attempt.isRealTime && newIn(judge).find(({ property }) => options.triage === undefined && isDecided(property));
    if (failure) end = { reason: `${failure.property} failed before the scenario had ended` };
    return failure ? 'stop' : undefined;
  };
  const judge = await play(underway, played, endMs, follow, { adapter, isFurther: true, script: script() }).catch(
    (error: unknown) => {
      if (!(error instanceof UnrestError)) throw error;
      end = { reason: error.message };
    },
  );
  const isCutShort = isOver(endMs) || gathered.bailed;
  end ??= isCutShort ? outOfTime : lostAnswer;
  return { end, failures: (judge ? newIn(judge) : []).flatMap((each) => gathered.found.get(findingKey(each)) ?? []) };
}

function isDecided(property: string): boolean {
  return fixedScenarios.some(({ goals }) => goals.some(({ decides }) => decides.includes(property)));
}

function suiteOf({ options, judged }: Underway, { goals }: FixedScenario): string {
  const own = judged.find(({ id }) => goals.some(({ decides }) => decides.includes(id)));
  return options.suites.every(isBaseSuite) && own !== undefined ? own.suite : options.suites.join();
}

function countsOf({ judged }: Underway, { exercised, skipped }: Judge): Counts {
  return { checked: (id) => exercised[judged.findIndex((each) => each.id === id)], skipped: (id) => skipped.get(id) };
}
