import {
  type CampaignResult,
  type Counterexample,
  cutAfter,
  type Failure,
  interruption,
  isTolerated,
  judgeOf,
  type KnownDeviation,
  neededFor,
  newJudge,
  runAsync,
  witness,
} from '../../engine/index.ts';
import type { RecordedCampaign } from '../../fixtures/runs/read.ts';
import type { Profile } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import type { Property } from '../../properties/questions/index.ts';
import { replayingAdapter, scenarioOf } from '../recordings/runs/adapter.ts';
import { type Session, sessionsIn } from './sessions.ts';

/** A result whose findings are told by the recording. */
export interface Evidenced {
  readonly result: CampaignResult;
  readonly sessions: ReadonlyMap<Counterexample, Session>;
}

/** A failure in the nth run of a recording, and the others of that run. */
interface FailedRun {
  readonly nth: number;
  readonly failure: Failure;
  readonly failures: readonly Failure[];
}

/**
 * Tells each finding by the shortest recorded run that really showed it. On a running cluster one more execution may go
 * differently, and known deviations are not run again at all.
 */
export async function withRecordedEvidence(
  result: CampaignResult,
  recording: RecordedCampaign,
  profile: Profile,
  custom: readonly Property[] = [],
): Promise<Evidenced> {
  const known = result.deviations?.known;
  const needed = new Set(result.counterexamples.flatMap(({ property }) => [...neededFor(property, known)]));
  const failed = [...properties, ...custom].filter(({ id }) => needed.has(id));
  const sightings = await sightingsIn(recording, failed, profile, known);
  const chosen = result.counterexamples.map((each) => shortestOf(each, sightings, known));
  const isReal = !recording.capabilities.has('virtualTime');
  const recorded = isReal ? sessionsIn(recording, new Set(chosen.flatMap((each) => each?.nth ?? []))) : undefined;
  const sessions = new Map<Counterexample, Session>();
  const counterexamples: Counterexample[] = [];
  for (const [place, counterexample] of result.counterexamples.entries()) {
    const sighting = chosen[place];
    const told =
      sighting === undefined ? counterexample : { ...counterexample, ...(await evidenceOf(sighting, recording)) };
    const session = sighting && recorded?.get(sighting.nth);
    // A recording may have been stripped of its statements, or have had no room for them.
    if (session?.exchanges.some(({ sent }) => sent.length > 0)) sessions.set(told, session);
    counterexamples.push(told);
  }
  return { result: { ...result, counterexamples }, sessions };
}

async function sightingsIn(
  recording: RecordedCampaign,
  judged: readonly Property[],
  profile: Profile,
  known: readonly KnownDeviation[] | undefined,
): Promise<FailedRun[]> {
  const adapter = replayingAdapter(recording);
  const sightings: FailedRun[] = [];
  for (const [nth, run] of recording.runs.entries()) {
    const judge = judgeOf({ adapter, profile, known }, judged);
    await interruption(() => runAsync(adapter, scenarioOf(recording, run), judge));
    sightings.push(...judge.failures.map((failure) => ({ nth, failure, failures: judge.failures })));
  }
  return sightings;
}

/** Of equally short ones the last, which shrinking has made the simplest. A violation is not told by a known deviation. */
function shortestOf(
  counterexample: Counterexample,
  sightings: readonly FailedRun[],
  known: readonly KnownDeviation[] = [],
): FailedRun | undefined {
  const { property, kind } = counterexample;
  const own = sightings
    .filter(({ failure }) => failure.property === property && failure.kind === kind)
    .filter(({ failure }) => failure.isKnown !== true || isTolerated(known, counterexample));
  return own.sort((left, right) => left.failure.index - right.failure.index || right.nth - left.nth)[0];
}

async function evidenceOf(
  { nth, failure, failures }: FailedRun,
  recording: RecordedCampaign,
): Promise<Partial<Counterexample>> {
  const run = recording.runs[nth];
  if (run === undefined) return {};
  const steps = Math.max(1, failure.index + 1);
  // The failure may have been seen in the look that comes before the next command.
  const oneMore = cutAfter(scenarioOf(recording, run), steps);
  const { trace, timeline } = await witness(
    replayingAdapter({ ...recording, runs: [run] }),
    oneMore,
    newJudge([], recording.profile),
  );
  const moments = timeline.moments.filter(({ step }) => step <= steps);
  const tries = recording.runs.filter(
    ({ isDrawn, finding }) => !isDrawn && finding?.property === failure.property && finding.kind === failure.kind,
  );
  return {
    message: failure.message,
    // A run that was not drawn is one of shrinking. Older recordings do not say for which finding.
    ...(run.isDrawn ? {} : { shrinkExecutions: Math.max(1, tries.length) }),
    evidence: {
      form: 'scenario',
      scenario: cutAfter(oneMore, steps - 1),
      trace: trace.slice(0, steps),
      timeline: { ...timeline, moments },
    },
    alsoShows: failures
      .filter((other) => other !== failure && other.index === failure.index)
      .map(({ property, kind }) => ({ property, kind })),
  };
}
