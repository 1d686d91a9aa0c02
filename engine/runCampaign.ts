import type { SyncAdapter } from '../adapters/adapter.ts';
import { Baseline } from '../extensions/compare/baseline/baseline.ts';
import { isCorePromise } from '../properties/incidents.ts';
import { bailing, briefIfBailed, tellingAccusations } from './campaign/bail.ts';
import { examineConfirmed } from './campaign/confirmed.ts';
import { addEarlier, tryEarlier } from './campaign/earlier.ts';
import { fittedToTarget } from './campaign/fitted.ts';
import { runFixedScenarios } from './campaign/fixedScenarios.ts';
import { type Jobs, jobsOf, judgedOf } from './campaign/jobs.ts';
import type { CampaignOptions, Job } from './campaign/options.ts';
import { keep, shrinkFindings } from './campaign/shrinkFindings.ts';
import { confirmAfresh, withSteppedJobs } from './campaign/stepped.ts';
import { repeatDoubts, scenariosEnd, shrinkingEnd, tellProgress, type Underway } from './campaign/underway.ts';
import { work } from './campaign/work.ts';
import { AuditedSearch, openWithAudits } from './realTime/auditedSearch.ts';
import { LiveSearch } from './realTime/liveScenarios.ts';
import { interruption } from './running/execute.ts';
import { isInDoubt } from './running/findings.ts';
import { inLanes } from './running/pacing/lanes.ts';
import { type EndMs, endAfter, fairEnd, isOver } from './running/pacing/timeLimit.ts';
import { areSettled } from './verdict/goals.ts';
import { nothingGathered, resultOf } from './verdict/result.ts';
import { addTally, putInOrder, tallyOf } from './verdict/tally.ts';
import type { CampaignResult, Tally } from './verdict/types.ts';

/**
 * Judges a target: the fixed scenarios of its main promises, its pure decisions, then random scenarios until their number or the time is reached; then each failure is
 * shrunk. A property that fails keeps its first failure of each kind, and the others go on being judged.
 */
export async function runCampaign(given: CampaignOptions): Promise<CampaignResult> {
  const gathered = nothingGathered();
  const endMs = endAfter(given.timeLimitMs);
  const fitted = bailing(tellingAccusations(fittedToTarget(given)), gathered);
  const baseline = given.baseline && new Baseline(fitted, given.baseline, endMs);
  const options = withSteppedJobs(baseline?.options ?? fitted, gathered);
  const { reference, resumed } = options;
  const tried = new Set<string>();
  const underway = { options, judged: judgedOf(options), gathered, tried, endMs };
  if (resumed !== undefined) receive(underway, resumed.tally);
  const earlier = await tryEarlier(options, underway.endMs, gathered);
  const jobs = jobsOf(options);
  const search = reference !== undefined && jobs.count > jobs.laws ? searchInRealTime(underway, reference) : undefined;
  await openWithFixedScenarios(underway, search instanceof LiveSearch && search.runsFixedScenarios);
  // Where time passes by itself, each scenario depends on all before it, and so they are not cut into jobs.
  await workThrough(underway, reference === undefined ? jobs : { ...jobs, count: jobs.laws });
  if (search !== undefined) gathered.interrupted ??= await interruption(() => openWithAudits(underway));
  // Without `bail` a finding does not end the search: what shrinking leaves of the time goes to more scenarios.
  do {
    if (search !== undefined) gathered.interrupted ??= (await interruption(() => search.run())) ?? gathered.interrupted;
    addEarlier(gathered, earlier);
    await baseline?.conclude(underway, tried);
    await followUp(underway, tried);
  } while (search?.isOpen === true && gathered.interrupted === undefined);
  await confirmAfresh(underway);
  await examineConfirmed(underway);
  return baseline?.resultOf(gathered) ?? resultOf(options, gathered, search?.account);
}

/**
 * The fixed scenarios belong to the first shard, and a campaign that is resumed may have run them already. One of no runs only asks about laws
 * and replays earlier cases, by which no main promise can pass.
 */
async function openWithFixedScenarios(underway: Underway, areLeftToSearch: boolean): Promise<void> {
  const { options, gathered } = underway;
  const { shard, resumed = { next: 0, open: [] } } = options;
  if (options.runs === 0) return;
  gathered.goals ??= [];
  if (areLeftToSearch || (shard?.index ?? 1) > 1 || areSettled(gathered.goals)) return;
  await runFixedScenarios(underway);
  if (gathered.interrupted === undefined)
    options.onCheckpoint?.({ next: resumed.next, open: resumed.open, tally: tallyOf(gathered) });
}

function searchInRealTime(underway: Underway, reference: SyncAdapter): LiveSearch | AuditedSearch {
  const isAudited =
    underway.options.adapter.capabilities.has('inspection') &&
    underway.judged.some(({ check }) => isCorePromise(check));
  return isAudited ? new AuditedSearch(underway) : new LiveSearch(underway, reference);
}

/** Repeats what is in doubt, and shrinks what counts. Shrinking meets further failures, which are followed up in their turn. */
async function followUp(underway: Underway, tried: Set<string>): Promise<void> {
  const { options, judged, gathered } = underway;
  let known: ReadonlySet<string>;
  do {
    gathered.interrupted ??= await interruption(() => repeatDoubts(underway));
    known = new Set(gathered.found.keys());
    putInOrder(gathered);
    await shrinkFindings(options, judged, gathered, briefIfBailed(options, gathered, shrinkingEnd(underway)), tried);
  } while ([...gathered.found].some(([key, found]) => !known.has(key) && isInDoubt(found)));
}

async function workThrough(underway: Underway, jobs: Jobs): Promise<void> {
  const { options, gathered } = underway;
  const { pool, resumed, shard = { index: 1, count: 1 } } = options;
  const lawsEndMs = fairEnd(underway.endMs, 4);
  const open = new Set(resumed?.open);
  let next = resumed?.next ?? shard.index - 1;
  const isApart = (number: number): boolean => pool?.keepsOneForLaws === true && number < jobs.laws;
  for (; isApart(next); next += shard.count) open.add(next);
  function* numbers(): Generator<number> {
    yield* [...open].filter((number) => !isApart(number));
    while (next < jobs.count && gathered.interrupted === undefined && !isOver(scenariosEnd(underway))) {
      open.add(next);
      next += shard.count;
      yield next - shard.count;
    }
  }
  const take = async (number: number): Promise<void> => {
    if (gathered.bailed) return;
    const job = inTime(jobs.at(number), lawsEndMs);
    if (pool === undefined) await work(underway, job);
    else receive(underway, await pool.run(job, scenariosEnd(underway)));
    open.delete(number);
    options.onCheckpoint?.({ next, open: [...open], tally: tallyOf(gathered) });
  };
  const lanes = (pool?.size ?? 1) - (pool?.keepsOneForLaws ? 1 : 0);
  await Promise.all([inLanes(1, [...open].filter(isApart), take), inLanes(lanes, numbers(), take)]);
}

/** Laws come first, and must not use up a short time: after their part of it, each is asked only a few questions. */
function inTime(job: Job, lawsEndMs: EndMs): Job {
  return job.do === 'law' && isOver(lawsEndMs) ? { ...job, isHurried: true } : job;
}

/** Adds what was gathered elsewhere, and tells of it as if it had happened here. */
function receive(underway: Underway, tally: Tally): void {
  const { options, gathered } = underway;
  for (const broken of tally.counterexamples) options.onCounterexample?.(broken);
  for (const found of tally.found) keep(options, gathered, found);
  addTally(gathered, tally);
  tellProgress(underway);
}
