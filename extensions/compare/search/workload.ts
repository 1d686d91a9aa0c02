import type { Workload } from '../../../engine/search/index.ts';
import { never } from '../../../engine/search/pacing/timeLimit.ts';
import type { Run } from '../examining/examiner.ts';
import { FIXTURES_AT_ONCE } from '../scenarios/bugFixtures.ts';
import { runNumbers } from '../scenarios/draw.ts';
import { needsWorkloads, upgradePaceFor, upgradePointsIn } from '../scenarios/extras.ts';
import type { Attempt, Comparison } from './comparison.ts';

/** So many scenarios of the search come before the workloads, since they are the likeliest to show a change. */
const AIMED_RUNS = 5;
/** And so many before the large cluster, which costs about as much as they do. */
const RUNS_BEFORE_LARGE = 20;
/** The fixtures that are not known to reach the change may have this last share of the time limit. */
const SHARE_FOR_UNRELATED = 1 / 4;
/** So many scenarios try an upgrade where nothing else is compared, and no option says how many. */
const UPGRADE_RUNS = { replicas: 20, sharedData: 3 };

type Trials<Result = void> = Generator<readonly Attempt[], Result>;

/** Each scenario is aimed by the code that those before it have reached, so there are no jobs to divide. */
export function comparisonWorkload(comparison: Comparison): Workload<Attempt> {
  const { upgrade, runs, timeLimitMs } = comparison.options;
  const usual =
    timeLimitMs === undefined ? UPGRADE_RUNS[comparison.hasSharedData ? 'sharedData' : 'replicas'] : Infinity;
  const stages =
    upgrade === true ? [[upgrades(comparison, runs ?? usual)]] : [[scenarios(comparison)], [lastExtras(comparison)]];
  return { jobs: { count: 0 }, job: () => [], adaptive: { stages: () => stages, hasMore: false } };
}

function* scenarios(comparison: Comparison): Trials {
  const { options, sides } = comparison;
  // A busy machine must not turn a fix that was undone into "no change".
  comparison.isReplayingRequired = true;
  while (sides.live?.fixtures.hasRequired === true && !comparison.hasFoundEnough) yield* fixture(comparison);
  comparison.isReplayingRequired = false;
  for (const number of runNumbers({ ...options, runs: options.runs ?? sides.runs }, never)) {
    if (number > (sides.runs ?? number)) return;
    yield* fixturesDue(comparison);
    const run = yield* followedUp(comparison, () => runScenario(comparison, number));
    if (run !== undefined && !comparison.wasBrokenOff) yield* extras(comparison, number, run);
    if (comparison.scenarios > 0 && comparison.hasFoundEnough) return;
  }
  yield* fixtures(comparison, Infinity);
}

async function runScenario(comparison: Comparison, number: number): Promise<Run | undefined> {
  const run = await comparison.sides.run(number, comparison.coverage);
  if (run === undefined) return undefined;
  comparison.scenarios += 1;
  comparison.options.onActivity?.('examining');
  return run;
}

/** A fixture that is not known to reach the change waits until the search has tried every changed line, and has had most of the time. */
function* fixturesDue(comparison: Comparison): Trials {
  const { sides, coverage, budget, options } = comparison;
  const hasRelated = (): boolean => sides.live?.fixtures.hasRelated === true;
  for (let taken = 0; taken < FIXTURES_AT_ONCE && hasRelated() && comparison.goesOn; taken += 1)
    yield* fixture(comparison);
  const isLate = !budget.hasTimeFor(SHARE_FOR_UNRELATED * (options.timeLimitMs ?? 0));
  if (isLate && coverage?.hasUntried === false) yield* fixtures(comparison, FIXTURES_AT_ONCE);
}

function* fixtures(comparison: Comparison, most: number): Trials {
  const tally = comparison.sides.live?.fixtures ?? { due: 0, done: 0 };
  const end = Math.min(tally.due, tally.done + most);
  while (tally.done < end && comparison.goesOn) yield* fixture(comparison);
}

function* fixture(comparison: Comparison): Trials {
  yield* followedUp(comparison, async () => comparison.sides.live?.replay(comparison.coverage));
}

/** A trial, and the measurements that are due if the builds have differed in it. */
function* followedUp(comparison: Comparison, trial: Attempt): Trials<Run | undefined> {
  const runs: (Run | undefined)[] = [];
  const kept: Attempt = async () => {
    runs.push(await trial());
    return runs[0];
  };
  yield [kept];
  const [run] = runs;
  if (run === undefined || !comparison.findings.parted.has(run) || run.scenario.topology.sharedData) return run;
  yield* workloads(comparison);
  if (comparison.goesOn) yield [async () => void (await comparison.sides.outcomes?.add(run))];
  return run;
}

function* lastExtras(comparison: Comparison): Trials {
  if (!comparison.hasFoundEnough) yield* extras(comparison, Infinity);
}

/** What the changed code calls for after so many scenarios of the search, whether the builds have differed or not. */
function* extras(comparison: Comparison, runs: number, last?: Run): Trials {
  const { coverage, upgrades: tally } = comparison;
  if (coverage === undefined) return;
  const pace = upgradePaceFor(coverage, comparison.hasSharedData);
  if (runs < pace.after) return;
  if (tally.done < pace.first) yield* upgrades(comparison, pace.first);
  for (const steps of last === undefined ? [] : upgradePointsIn(last, coverage))
    if (comparison.goesOn) yield* upgrades(comparison, tally.done + 1, last, steps);
  if (runs < AIMED_RUNS) return;
  if (needsWorkloads(coverage)) yield* workloads(comparison);
  if (runs >= RUNS_BEFORE_LARGE && needsWorkloads(coverage)) yield* largeCluster(comparison);
  if (last !== undefined && runs % pace.every === 0 && comparison.goesOn)
    yield* upgrades(comparison, tally.done + 1, last);
}

function* largeCluster(comparison: Comparison): Trials {
  const { outcomes, seed } = comparison.sides;
  if (!comparison.hasFoundEnough && outcomes?.takeLarge() === true)
    yield* extra(comparison, 'measuring a large cluster', () => outcomes.measureLarge(seed));
}

function* upgrades(comparison: Comparison, count: number, run?: Run, steps?: number): Trials {
  const [{ upgrades: pair, seed }, tally] = [comparison.sides, comparison.upgrades];
  if (pair === undefined) return;
  tally.due = Number.isFinite(count) ? count : 0;
  while (tally.done < count && comparison.goesOn)
    yield* extra(comparison, `trying upgrade ${tally.done + 1}`, async () => {
      await pair.try(pair.plan(seed, tally.done, run, steps));
      tally.done += 1;
    });
}

function* workloads(comparison: Comparison): Trials {
  const [{ outcomes, seed }, tally] = [comparison.sides, comparison.workloads];
  if (outcomes === undefined || tally.done > 0) return;
  const all = outcomes.workloads(seed);
  tally.due = all.length;
  for (const workload of all)
    if (comparison.goesOn)
      yield* extra(comparison, `measuring the workload with ${workload.name}`, async () => {
        await outcomes.measure(workload);
        tally.done += 1;
      });
}

function* extra({ options }: Comparison, doing: string, work: () => Promise<void>): Trials {
  options.onExtra?.(doing);
  yield [() => work().then(() => undefined)];
}
