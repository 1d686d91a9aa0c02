import type { Incident } from '../../adapters/adapter.ts';
import { profileNamed } from '../../model/profile.ts';
import { essenceOf } from '../../properties/questions/index.ts';
import { inScopeOf } from '../../properties/subjects.ts';
import { branchesOf, probed } from '../running/coverage.ts';
import type { Follow } from '../running/execute.ts';
import { judgeLaw } from '../running/laws.ts';
import { OPENING_RUNS } from '../scenarios/sources.ts';
import { type EndMs, never } from '../search/pacing/timeLimit.ts';
import { testAll, testOnce } from '../search/search.ts';
import { checked } from '../tolerating/accusations.ts';
import { releaseOf } from '../tolerating/release.ts';
import { emptyTotals } from '../verdict/result.ts';
import { addCoverage, addReach, tallyOf } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import type { CampaignContext } from './context.ts';
import { newContext } from './context.ts';
import { withSeed } from './determinism.ts';
import { lawsOf } from './jobs.ts';
import type { CampaignOptions, Job } from './options.ts';
import { racesOf } from './races.ts';
import { shrinkWithRival } from './shrinkFirst.ts';
import { naming } from './steering/circumstances.ts';
import { chooserOf, type Generation } from './steering/generation.ts';
import { type Ended, Pausing } from './steering/pauses.ts';
import { sampleFor } from './steering/sample.ts';
import { reachAmong } from './steering/steering.ts';
import { scenarioTester } from './tester.ts';
import type { Origin, ScenarioRun, ScenarioTrial } from './trial.ts';
import { walkOptionsOf } from './walkOptions.ts';

/** So many questions are asked about a law once the laws have used up their part of the time. */
const HURRIED_SAMPLES = 20;

/** Does one job of a campaign apart from all others, as a thread or a worker of a queue does. Doing it again gives the same tally. */
export async function runJob(
  options: CampaignOptions,
  job: Job,
  endMs: EndMs = never,
  totals = emptyTotals(),
): Promise<Tally> {
  const isOnlyFirst = job.do === 'shrink' && job.shrinksOnlyFirst === true;
  const context = newContext(isOnlyFirst ? { ...options, shrinksOnlyFirst: true } : options, endMs, totals);
  if (job.do === 'shrink') totals.counterexamples.push(...(await shrinkWithRival(context, job.found, endMs)));
  else if (job.do === 'law') await askAboutLaw(context, job);
  else await testAll(scenarioTester(context), generatedScenarios(context, job));
  return tallyOf(totals);
}

/** Has fast-check ask the questions of a law, and adds what they show. */
export async function askAboutLaw(
  { options, policy, totals, budget: { endMs } }: CampaignContext,
  { property: id, isHurried }: Extract<Job, { do: 'law' }>,
): Promise<void> {
  const samples = isHurried ? HURRIED_SAMPLES : policy.lawSamples;
  const laws = lawsOf(options);
  const law = laws.find((each) => each.id === id);
  if (law === undefined) throw new RangeError(`the campaign has no law ${id}`);
  const result = await judgeLaw(law, options.adapter, options.profile, options.seed, samples, endMs, options.triage);
  totals.exercised.set(id, result.exercised);
  const results = [result];
  const mayBeBroken = result.counterexample !== undefined || options.triage !== undefined;
  for (const essence of mayBeBroken ? essenceOf(law) : [])
    results.push(
      await judgeLaw(essence, options.adapter, options.profile, options.seed, samples, endMs, options.triage),
    );
  // A law and its essence have the same kind of failure if the target breaks down over both.
  const found = results.flatMap(({ counterexample }) => counterexample ?? []);
  for (const broken of found.filter(({ kind }, nth) => found.findIndex((each) => each.kind === kind) === nth)) {
    const counterexample = checked(options, broken);
    totals.counterexamples.push(counterexample);
    options.onCounterexample?.(counterexample);
  }
  totals.interrupted ??= result.interrupted;
  if (result.unanswered !== undefined) totals.unanswered.set(id, result.unanswered);
  const failures = totals.counterexamples.length;
  options.onProgress?.({ phase: 'laws', done: laws.indexOf(law) + 1, of: laws.length, commands: 0, failures });
}

/** What the scenarios of a campaign are generated from. */
export function generationOf(options: CampaignOptions): Generation {
  const { adapter, profile, known = [], ownCommands, seed, runs } = options;
  const likely = releaseOf(known)?.name ?? adapter.profile;
  const named = likely === profile.name ? undefined : profileNamed(likely);
  const behaviour = adapter.stepping === undefined ? named : adapter.behaviour;
  return { options: { ...walkOptionsOf(options), ownCommands }, seed, runs, behaviour };
}

/** The scenarios of a job. Each is chosen by what those before it in the job have exercised. */
export async function* generatedScenarios(
  context: CampaignContext,
  { first, last, part }: Extract<Job, { do: 'scenarios' }>,
): AsyncGenerator<readonly ScenarioTrial[]> {
  const { options, judged, totals } = context;
  const {
    generator,
    adapter: { isSteered },
  } = options;
  const sample = isSteered && !generator ? sampleFor(options.adapter, walkOptionsOf(options)) : undefined;
  const chooser = chooserOf(generationOf(options), options.coverageFirst === false ? [] : judged, sample);
  const pausing = new Pausing(options);
  for (let run = first; run <= last && !context.budget.isSearchOver; run += 1) {
    if (part !== undefined && chooser.hasSharedData(run) !== (part === 'sharedData')) continue;
    yield* racesOf(context, run);
    const met = new Set<string>();
    const generated = generator && run > OPENING_RUNS ? await generator.scenarioOf(run) : chooser.scenarioOf(run);
    const scenario = withSeed(options, inScopeOf(options.suites, generated), run);
    let reached: Ended['reached'];
    const adapter = probed(pausing.adapter, (hits, code) => {
      reached = { hits, code };
      addCoverage(
        totals,
        branchesOf(code).length,
        branchesOf(code).filter((probe) => hits.has(probe)),
      );
    });
    const origin = { scenario, run, source: chooser.sourceOf(run) };
    let incidents: readonly Incident[] = [];
    const onChecked = ({ judge }: ScenarioRun): void => {
      chooser.note(judge);
      incidents = judge.incidents;
    };
    yield [{ origin, adapter, follow: isSteered ? following(met) : undefined, onChecked }];
    addReach(totals, generator ? reachAmong(await generator.combinations, met) : sample?.reachOf(met));
    await pausing.after({ ...origin, incidents, reached }, (paused, source) =>
      incidentsOf(context, { scenario: paused, run, source }),
    );
  }
}

/** Runs a further scenario of a run, while there is time. */
async function incidentsOf(context: CampaignContext, origin: Origin): Promise<readonly Incident[]> {
  const { isSearchOver, searchEndMs } = context.budget;
  return isSearchOver
    ? []
    : (await testOnce(scenarioTester(context), { origin, isFurther: true }, searchEndMs)).judge.incidents;
}

function following(met: Set<string>): Follow {
  const step = naming((name) => met.add(name));
  return (_, before, after, command) => step(command, before, after);
}
