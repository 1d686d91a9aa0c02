import { join } from 'node:path';
import type { Command } from 'commander';
import { type CampaignResult, gateVerdict } from '../../engine/index.ts';
import { OutputError } from '../../fixtures/errors.ts';
import type { FolderContent } from '../../fixtures/files.ts';
import type { Recording } from '../../fixtures/runs/read.ts';
import type { Profile } from '../../model/profile.ts';
import { countEarlier } from '../../reports/earlier.ts';
import { type Findings, findingsOf } from '../../reports/findings.ts';
import { writeFindings } from '../../reports/folder.ts';
import { annotations, jobSummary } from '../../reports/formats/github.ts';
import type { NamedTarget } from '../../reports/namedTarget.ts';
import { bugReports } from '../../reports/recorded/bugReport.ts';
import { type Report, reportOf } from '../../reports/report.ts';
import { type ReporterName, reporterFiles, reporterNames } from '../../reports/reporters.ts';
import { causesOf } from '../../reports/story/causes.ts';
import { version } from '../../reports/version.ts';
import { type Context, type Io, print } from '../context.ts';
import type { Custom } from '../customProperties.ts';
import { exitOf } from '../exits.ts';
import { isOnGitHub, tellGitHub } from '../github.ts';
import { unknownName } from '../names.ts';
import { defaultReportFolder, type OutputOptions, withFormat } from '../options.ts';
import { colorsOf } from '../terminal.ts';
import { certificateText, type Verbosity } from './certificate.ts';

/** Options of every command that ends with a certificate. */
export type ReportingOptions = OutputOptions &
  Verbosity & { readonly out: string; readonly reporter?: readonly ReporterName[] };

/** Adds the options that say where a certificate goes and in which forms. */
export function withReporting(command: Command): Command {
  const formats = `formats to write, separated by commas: ${reporterNames.join(', ')} (default: html; in GitHub Actions also junit, sarif and github)`;
  return withFormat(command)
    .option('--out <dir>', 'folder of the report', defaultReportFolder)
    .option('--reporter <names>', formats, reportersValue)
    .option('--verbose', 'print every finding in full, and the table of all properties')
    .option('--quiet', 'print only the verdict');
}

/** The option may be repeated. */
function reportersValue(text: string, before: readonly ReporterName[] = []): readonly ReporterName[] {
  const names = text.split(',').map((name) => {
    const known = reporterNames.find((each) => each === name.trim());
    if (known === undefined) throw unknownName('reporter', name, reporterNames);
    return known;
  });
  return [...new Set([...before, ...names])];
}

/** A finished run. */
export interface Finished extends Custom {
  /** Without secrets, and with the known deviations applied. */
  readonly result: CampaignResult;
  readonly named: NamedTarget;
  /** The recording that this run has made; it becomes part of the report. */
  readonly recording?: string | undefined;
  /** The recording by which findings are told, where they cannot simply be run again. */
  readonly evidence?: Recording | undefined;
  /** The numbers by which the target was judged; those of the named profile when absent. */
  readonly inForce?: Profile;
}

/**
 * Writes all reports of a run and prints its certificate.
 *
 * @returns the exit code.
 */
export async function publish(run: Finished, options: ReportingOptions, context: Context): Promise<number> {
  const { format, out, reporter = usualReporters(context) } = options;
  const findings = { ...(await findingsIn(run, out)), date: context.now?.() ?? new Date() };
  const root = context.env.GITHUB_WORKSPACE ?? '.';
  const files = new Map([...(await reporterFiles(reporter, findings, { root, version })), ...bugReports(findings)]);
  const report = written(findings, files, run, options, context);
  if (reporter.includes('github'))
    tellGitHub({ annotations: annotations(findings, root), summary: jobSummary(findings) }, context);
  const counterexamples = report.counterexamples.map((each) => ({ ...each, path: join(out, each.path) }));
  const page = files.has('report.html') ? 'report.html' : 'report.md';
  print(context, format, { ...report, counterexamples }, () =>
    certificateText(findings, { ...options, page, earlier: countEarlier(out), colors: colorsOf(context) }),
  );
  return exitOf(gateVerdict(findings.result));
}

/** A disk that is full must not cost the findings: they are printed all the same. */
function written(findings: Findings, files: FolderContent, run: Finished, options: ReportingOptions, io: Io): Report {
  try {
    return writeFindings(findings, files, run.recording);
  } catch (error) {
    if (error instanceof OutputError) printFindings(findings, false, options, io);
    throw error;
  }
}

/**
 * Prints what a run has found that ends before its time.
 *
 * @param isSaved whether the report on the disk has all of it.
 */
export function printSoFar({ result, named }: Finished, isSaved: boolean, options: ReportingOptions, io: Io): void {
  const findings = findingsOf(result, { out: options.out, named, complete: false, date: io.now?.() ?? new Date() });
  printFindings(findings, isSaved, options, io);
}

function printFindings(findings: Findings, isSaved: boolean, options: ReportingOptions, io: Io): void {
  const stories = findings.stories.map((story) => (isSaved ? story : { ...story, commands: [] }));
  const printing = { ...options, page: isSaved ? 'report.md' : undefined, earlier: 0, colors: colorsOf(io) };
  print(io, options.format, reportOf(findings.result, findings.complete), () =>
    certificateText({ ...findings, stories, causes: causesOf(stories) }, printing),
  );
}

function usualReporters(io: Io): readonly ReporterName[] {
  return isOnGitHub(io) ? ['html', 'junit', 'sarif', 'github'] : ['html'];
}

async function findingsIn({ result, named, evidence, inForce, custom }: Finished, out: string): Promise<Findings> {
  const setting = { out, named, inForce, complete: true };
  if (evidence?.form !== 'campaign' || result.counterexamples.length === 0) return findingsOf(result, setting);
  const { withRecordedEvidence } = await import('../../reports/recorded/evidence.ts');
  const recorded = await withRecordedEvidence(result, evidence, inForce ?? evidence.profile, custom);
  return findingsOf(recorded.result, { ...setting, sessions: recorded.sessions });
}
