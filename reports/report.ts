import { join } from 'node:path';
import type {
  CampaignResult,
  Counterexample,
  JudgedDeviations,
  PropertyResult,
  RunFinding,
  RunResult,
  SessionAccount,
  SituationResult,
} from '../engine/index.ts';
import { type SubjectResult, subjectResults, unconfirmedIn } from '../engine/index.ts';
import type {
  CaseFinding,
  Citation,
  Claim,
  Failure,
  FailureKind,
  RunSummary,
  Totals,
  UnprovenClaim,
} from '../engine/search/index.ts';
import type { Changes } from './cases/changes.ts';
import { clip } from './text.ts';
import { type ReportedSubject, reportedSubject, type ToleratedFailure, toleratedIn } from './tolerated.ts';
import { version as kit } from './version.ts';

/** Longest message of a target that is kept, in UTF-16 units. */
export const MESSAGE_LENGTH = 20_000;

type Origin = Pick<Counterexample, 'foundRun' | 'foundSource'>;
type Effort = Pick<Counterexample, 'foundCommands' | 'shrinkExecutions'>;
type Details = Pick<
  Counterexample,
  'clauses' | 'basis' | 'excusedBy' | 'stacks' | 'facts' | 'harm' | 'exceptions' | 'tolerated'
>;

/** One counterexample as the report lists it. */
export interface ReportedCounterexample extends Failure, Origin, Effort, Details {
  /** What it is about; absent for the cluster as a whole. */
  readonly subject?: ReportedSubject;
  /** Length of the shrunk scenario; 0 for a law. */
  readonly commands: number;
  readonly repetition?: Counterexample['repetition'];
  /** Whether it shows on a frontend with StarRocks' default timings; absent if that was not tried. */
  readonly showsWithDefaultTimings?: boolean;
  readonly replay?: CaseFinding['replay'];
  /** The events that prove it. */
  readonly evidence?: Citation;
  /** How many acknowledged writes are gone. */
  readonly lost?: number;
  /** The file that replays it, within the report's folder. */
  readonly path: string;
}

/** What the histories of a run on a system show. */
export interface RecordedRun {
  readonly kit?: string | undefined;
  readonly serverVersion?: string | undefined;
  readonly histories: readonly string[];
  readonly totals: Totals;
  readonly claims: readonly Claim[];
  readonly scenarios: readonly (Pick<RunSummary, 'name' | 'purpose' | 'outcome' | 'file' | 'lines'> &
    Pick<Totals, 'attempted' | 'acknowledged' | 'lost'> & { readonly ms: number })[];
}

/** A failure that may be an accident of timing, and has not come again. */
export interface UnconfirmedFailure extends Failure, Origin {
  /** How often its scenario was played again; with 0 the verdict is not `conforms`. */
  readonly repetitions: number;
}

/**
 * What a certification found, as `report.json` holds it (`schemas/report.schema.json`). It has no times, durations, host
 * names or secrets, so that the same seed gives the same bytes. Only `recorded` differs, since a real system never repeats a run.
 */
export interface Report
  extends Pick<CampaignResult, 'design' | 'baseline' | 'bailed' | 'list' | 'leftOut' | 'remarks' | 'log'> {
  readonly kind: 'tabletproof-report';
  readonly version: 1;
  /** The version of the kit that wrote it. Absent in older files. */
  readonly kit?: string;
  /** The version that has run the scenarios, if that is an earlier one. */
  readonly checkedBy?: string;
  /** Never `conforms` with a `baseline`, which shows only that the target is no worse: see its own verdict. */
  readonly verdict: CampaignResult['verdict'];
  /** False while the run goes on, and for ever when it was killed. */
  readonly complete: boolean;
  readonly target: string;
  readonly profile: string;
  readonly seed: number;
  readonly runs: number;
  readonly commands: number;
  /** Absent in older files. */
  readonly subjects?: readonly SubjectResult[];
  readonly properties: readonly PropertyResult[];
  readonly counterexamples: readonly ReportedCounterexample[];
  readonly unconfirmed?: readonly UnconfirmedFailure[];
  /** Each kind of failure that is not held against the target, with the rule that has applied. */
  readonly tolerated?: readonly ToleratedFailure[];
  readonly interrupted?: { readonly fault: string; readonly message: string };
  /** What became of the known deviations; absent when none were given. */
  readonly deviations?: JudgedDeviations;
  /** How much of a recorded session was read and judged; absent for other targets. */
  readonly session?: SessionAccount;
  /** What became of the plan of core promises; only a running cluster has one. */
  readonly situations?: readonly SituationResult[];
  readonly reach?: CampaignResult['reach'];
  readonly goals?: CampaignResult['goals'];
  /** What happened in each fixed scenario, on a target with its own kind of case. Released reports named bugs here. */
  readonly wouldCatch?: readonly string[];
  readonly notRuledOut?: readonly UnprovenClaim[];
  readonly notTried?: readonly string[];
  readonly recorded?: RecordedRun;
  /** What to change in a system, and what the trial of that has shown. */
  readonly changes?: Changes;
  readonly races?: CampaignResult['races'];
  readonly overlaps?: CampaignResult['overlaps'];
  readonly branches?: CampaignResult['branches'];
}

/**
 * The report of a campaign.
 *
 * @param result what the campaign gave.
 * @param complete whether the campaign has ended.
 */
export function reportOf(result: CampaignResult, complete: boolean): Report {
  const folders = foldersOf(result.counterexamples);
  return runReport(result, complete, (counterexample, nth) => ({
    commands: counterexample.evidence.form === 'law' ? 0 : counterexample.evidence.scenario.commands.length,
    path: `${folders[nth]}/${replayFileOf(counterexample)}`,
  }));
}

/** What only the workload knows of a counterexample. */
type CaseDetails = Pick<ReportedCounterexample, 'commands' | 'path' | 'replay' | 'evidence' | 'lost'>;

/** The report of a search on any target. */
export function runReport<Found extends RunFinding>(
  result: RunResult<Found>,
  complete: boolean,
  detailsOf: (found: Found, nth: number) => CaseDetails,
): Report {
  const { verdict, target, profile, seed, runs, commands, interrupted, deviations } = result;
  const { bailed, leftOut, remarks, log, baseline } = result;
  const unconfirmed = unconfirmedIn(result).map(reportedUnconfirmed);
  const tolerated = toleratedIn(result);
  return {
    kind: 'tabletproof-report',
    version: 1,
    kit,
    ...(result.checkedBy !== undefined && { checkedBy: result.checkedBy }),
    verdict,
    complete,
    target,
    profile,
    ...(result.design && { design: result.design }),
    seed,
    runs,
    commands,
    subjects: subjectResults(result),
    properties: result.properties.map(reportedProperty),
    counterexamples: result.counterexamples.map((counterexample, nth) =>
      reportedCounterexample(counterexample, detailsOf(counterexample, nth)),
    ),
    ...(unconfirmed.length === 0 ? {} : { unconfirmed }),
    ...(tolerated.length === 0 ? {} : { tolerated }),
    ...(interrupted === undefined
      ? {}
      : { interrupted: { fault: interrupted.fault, message: clip(interrupted.message, MESSAGE_LENGTH) } }),
    ...(deviations === undefined ? {} : { deviations: reportedDeviations(deviations) }),
    ...(result.session === undefined ? {} : { session: result.session }),
    ...(result.goals && { goals: result.goals }),
    ...(result.situations === undefined ? {} : { situations: result.situations }),
    ...(result.reach === undefined ? {} : { reach: result.reach }),
    ...(result.races && { races: result.races }),
    ...(result.overlaps && { overlaps: result.overlaps }),
    ...(result.branches === undefined ? {} : { branches: result.branches }),
    ...(baseline && { baseline }),
    ...(result.list && { list: result.list }),
    ...(bailed === undefined ? {} : { bailed }),
    ...(leftOut === undefined ? {} : { leftOut }),
    ...(remarks === undefined ? {} : { remarks: remarks.map((remark) => clip(remark, MESSAGE_LENGTH)) }),
    ...(log === undefined ? {} : { log }),
  };
}

/** A report as `--format json` prints it: its paths start at the working directory. */
export function printedReport(report: Report, out: string): Report {
  return {
    ...report,
    counterexamples: report.counterexamples.map((each) => ({ ...each, path: join(out, each.path) })),
  };
}

/**
 * The folders of counterexamples within a report, one each: named after the property, and after the kind of divergence too
 * where one property broke in several ways.
 */
export function foldersOf(counterexamples: readonly FailureKind[]): readonly string[] {
  const taken = new Set<string>();
  return counterexamples.map(({ property, kind }) => {
    const name = [slug(property), `${slug(property)}-${slug(kind)}`].find((candidate) => !taken.has(candidate));
    const free = name ?? firstFree(`${slug(property)}-${slug(kind)}`, taken);
    taken.add(free);
    return `counterexamples/${free}`;
  });
}

/** The file by which a counterexample is replayed. */
export function replayFileOf(counterexample: Counterexample): 'fixture.json' | 'law.json' {
  return counterexample.evidence.form === 'law' ? 'law.json' : 'fixture.json';
}

/** A name as part of a file name. */
export function slug(name: string): string {
  return (
    name
      .replace(/[^A-Za-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 60) || 'unnamed'
  );
}

function firstFree(name: string, taken: ReadonlySet<string>): string {
  let nth = 2;
  while (taken.has(`${name}-${nth}`)) nth += 1;
  return `${name}-${nth}`;
}

function reportedProperty(property: PropertyResult): PropertyResult {
  const { id, title, clauses, level, suite, verdict, exercised, skipped, notes, reason, unable, tolerated } = property;
  return {
    ...{ id, title, clauses, level, suite, verdict, exercised },
    ...(property.unconfirmed === true ? { unconfirmed: true } : {}),
    ...(reason === undefined ? {} : { reason: clip(reason, MESSAGE_LENGTH) }),
    ...(property.reasonId && { reasonId: property.reasonId }),
    ...(skipped === undefined ? {} : { skipped }),
    ...(notes === undefined
      ? {}
      : {
          notes: notes.map(({ kind, message, basis, stacks, needsShortTimings }) => ({
            kind,
            message: clip(message, MESSAGE_LENGTH),
            basis,
            ...(stacks && { stacks }),
            ...(needsShortTimings && { needsShortTimings }),
          })),
        }),
    ...(unable === undefined ? {} : { unable }),
    ...(tolerated === undefined ? {} : { tolerated }),
  };
}

function reportedUnconfirmed({
  property,
  kind,
  message,
  foundRun,
  foundSource,
  repetition,
}: RunFinding): UnconfirmedFailure {
  return {
    property,
    kind,
    message: clip(message, MESSAGE_LENGTH),
    foundRun,
    ...(foundSource === undefined ? {} : { foundSource }),
    repetitions: repetition?.runs ?? 0,
  };
}

/** What a campaign has refuted may quote the target. */
function reportedDeviations({ known, notJudged, outdated }: JudgedDeviations): JudgedDeviations {
  return { known, notJudged, outdated: outdated.map((sentence) => clip(sentence, MESSAGE_LENGTH)) };
}

function reportedCounterexample(
  counterexample: RunFinding,
  { commands, ...details }: CaseDetails,
): ReportedCounterexample {
  const { property, clauses, kind, message, foundCommands, foundRun, shrinkExecutions } = counterexample;
  const { foundSource, repetition, basis, exceptions, harm, withDefaultTimings, stacks, facts } = counterexample;
  return {
    property,
    clauses,
    kind,
    message: clip(message, MESSAGE_LENGTH),
    ...reportedSubject(counterexample),
    ...(basis === undefined ? {} : { basis }),
    ...(counterexample.excusedBy && { excusedBy: counterexample.excusedBy }),
    ...(stacks && { stacks }),
    ...(facts && { facts }),
    commands,
    foundCommands,
    foundRun,
    ...(foundSource === undefined ? {} : { foundSource }),
    shrinkExecutions,
    ...(repetition === undefined ? {} : { repetition }),
    ...(exceptions === undefined ? {} : { exceptions }),
    ...(harm === undefined
      ? {}
      : { harm: { ...harm, symptoms: harm.symptoms.map((each) => clip(each, MESSAGE_LENGTH)) } }),
    ...(withDefaultTimings === undefined || withDefaultTimings.wasUnchecked
      ? {}
      : { showsWithDefaultTimings: withDefaultTimings.scenario !== undefined }),
    ...details,
    ...(counterexample.tolerated === undefined ? {} : { tolerated: counterexample.tolerated }),
  };
}
