import type { Incident } from '../../adapters/adapter.ts';
import { profileNamed } from '../../model/profile.ts';
import { essenceOf } from '../../properties/questions/index.ts';
import { inScopeOf } from '../../properties/subjects.ts';
import { branchesOf, probed } from '../running/coverage.ts';
import type { Follow } from '../running/execute.ts';
import { interruption } from '../running/execute.ts';
import { judgeLaw } from '../running/laws.ts';
import { type EndMs, isOver, never } from '../running/pacing/timeLimit.ts';
import { yielding } from '../running/pacing/yielding.ts';
import { checked } from '../tolerating/accusations.ts';
import { releaseOf } from '../tolerating/release.ts';
import { nothingGathered } from '../verdict/result.ts';
import { addCoverage, addReach, tallyOf } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import { judgedOf, lawsOf } from './jobs.ts';
import type { CampaignOptions, Job } from './options.ts';
import { shrunk } from './shrinkFindings.ts';
import { naming } from './steering/circumstances.ts';
import { coverageFirst } from './steering/coverageFirst.ts';
import { type Ended, Pausing } from './steering/pauses.ts';
import { sampleFor } from './steering/sample.ts';
import { judgeScenario, type Played, play, scenariosEnd, type Underway, walkOptionsOf } from './underway.ts';

/** As many questions are asked about a law as scenarios are run, within these bounds: whoever wants a short look gets one. */
const lawSamples = { fewest: 20, most: 300 };

/** Behind a wire a question costs a thousand times as much as in memory. */
export const wireLawSamples = 60;

const yieldNowAndThen = yielding();

/** Does one job of a campaign apart from all others, as a thread or a worker of a queue does. Doing it again gives the same tally. */
export async function runJob(options: CampaignOptions, job: Job, endMs: EndMs = never): Promise<Tally> {
  const gathered = nothingGathered();
  await work({ options, judged: judgedOf(options), gathered, endMs }, job);
  return tallyOf(gathered);
}

/** Does a job, and adds what it shows to what was gathered. */
export async function work(underway: Underway, job: Job): Promise<void> {
  const { options, judged, gathered, endMs } = underway;
  if (job.do === 'law') await askAbout(underway, job.property, job.isHurried ? lawSamples.fewest : samplesOf(options));
  else if (job.do === 'shrink')
    gathered.counterexamples.push(await shrunk(options, judged, gathered, job.found, endMs));
  else gathered.interrupted ??= await interruption(() => judgeRuns(underway, job));
}

async function askAbout({ options, gathered, endMs }: Underway, id: string, samples: number): Promise<void> {
  const laws = lawsOf(options);
  const law = laws.find((each) => each.id === id);
  if (law === undefined) throw new RangeError(`the campaign has no law ${id}`);
  const result = await judgeLaw(law, options.adapter, options.profile, options.seed, samples, endMs, options.triage);
  gathered.exercised.set(id, result.exercised);
  const results = [result];
  const mayBeBroken = result.counterexample !== undefined || options.triage !== undefined;
  for (const essence of mayBeBroken ? essenceOf(law) : [])
    results.push(
      await judgeLaw(essence, options.adapter, options.profile, options.seed, samples, endMs, options.triage),
    );
  for (const broken of results.flatMap(({ counterexample }) => counterexample ?? [])) {
    const counterexample = checked(options, broken);
    gathered.counterexamples.push(counterexample);
    options.onCounterexample?.(counterexample);
  }
  gathered.interrupted ??= result.interrupted;
  if (result.unanswered !== undefined) gathered.unanswered.set(id, result.unanswered);
  const failures = gathered.counterexamples.length;
  options.onProgress?.({ phase: 'laws', done: laws.indexOf(law) + 1, of: laws.length, commands: 0, failures });
}

function samplesOf({ adapter, runs }: CampaignOptions): number {
  const { fewest, most } = lawSamples;
  return adapter.mode === 'sync' ? Math.min(most, Math.max(fewest, runs)) : wireLawSamples;
}

async function judgeRuns(underway: Underway, { first, last }: Extract<Job, { do: 'scenarios' }>): Promise<void> {
  const { options, judged, gathered } = underway;
  const sample = options.adapter.isSteered === true ? sampleFor(options.adapter, walkOptionsOf(options)) : undefined;
  const likely = releaseOf(options.known ?? [])?.name ?? options.adapter.profile;
  const named = likely === options.profile.name ? undefined : profileNamed(likely);
  const behaviour = options.adapter.stepping === undefined ? named : options.adapter.behaviour;
  const chooser = coverageFirst(
    { ...walkOptionsOf(options), ownCommands: options.ownCommands },
    options.coverageFirst === false ? [] : judged,
    options.seed,
    behaviour,
    options.runs,
    sample && ((draw) => sample.choose(draw)),
  );
  const pausing = new Pausing(options);
  for (let run = first; run <= last && !isOver(scenariosEnd(underway)); run += 1) {
    const met = new Set<string>();
    const scenario = inScopeOf(options.suites, chooser.scenarioOf(run));
    let reached: Ended['reached'];
    const adapter = probed(pausing.adapter, (hits, code) => {
      reached = { hits, code };
      addCoverage(
        gathered,
        branchesOf(code).length,
        branchesOf(code).filter((probe) => hits.has(probe)),
      );
    });
    const played = { scenario, run, source: chooser.sourceOf(run) };
    const judge = await judgeScenario(underway, played, sample && following(met), adapter);
    chooser.note(judge);
    addReach(gathered, sample?.reachOf(met));
    await pausing.after({ ...played, incidents: judge.incidents, reached }, (paused, source) =>
      incidentsOf(underway, { scenario: paused, run, source }),
    );
    await yieldNowAndThen();
  }
}

/** Plays a further scenario of a run, while there is time. */
async function incidentsOf(underway: Underway, played: Played): Promise<readonly Incident[]> {
  const endMs = scenariosEnd(underway);
  return isOver(endMs) ? [] : (await play(underway, played, endMs, () => undefined, { isFurther: true })).incidents;
}

function following(met: Set<string>): Follow {
  const step = naming((name) => met.add(name));
  return (_, before, after, command) => step(command, before, after);
}
