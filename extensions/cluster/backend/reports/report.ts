import { join } from 'node:path';
import type { PropertyResult } from '../../../../engine/index.ts';
import { overallVerdict } from '../../../../engine/index.ts';
import { kitCommand } from '../../../../reports/namedTarget.ts';
import { foldersOf, type Report, type ReportedCounterexample } from '../../../../reports/report.ts';
import { counted } from '../../../../reports/text.ts';
import { type BackendProperty, backendProperties } from '../properties/index.ts';
import { type BackendFinding, type BackendResult, standingOf } from '../search/search.ts';
import { lengthOf } from '../search/shrink.ts';
import { operationText, stepRows, tableText } from './steps.ts';

/** What a report on backends needs to know beside the result. */
export interface BackendSetting {
  readonly target: string;
  /** Of the backends. */
  readonly version: string;
  readonly seed: number;
  readonly out: string;
  readonly complete: boolean;
}

/** A finding as every format tells it. */
export interface Told {
  readonly finding: BackendFinding;
  readonly standing: ReturnType<typeof standingOf>;
  /** Within the report. */
  readonly folder: string;
  readonly heading: string;
  readonly expected: string;
  /** The table, and how it was found. */
  readonly about: string;
  readonly rows: readonly (readonly string[])[];
  readonly command: string;
}

/** What every format is made from. */
export interface BackendReport {
  readonly report: Report;
  readonly told: readonly Told[];
  readonly extent: string;
  readonly verdict: string;
}

/** In the order of reports. */
const labels = {
  violation: 'Violation',
  untried: 'Not run again',
  old: 'old',
  unconfirmed: 'Did not come again',
  known: 'Known bug',
  note: 'Note',
};

/** Tells the result of a search. */
export function backendReport(result: BackendResult, setting: BackendSetting): BackendReport {
  const { runs, operations, alike, interrupted } = result;
  const { target, seed, complete, version } = setting;
  const findings = Object.keys(labels).flatMap((label) => result.findings.filter((each) => standingOf(each) === label));
  const folders = foldersOf(findings);
  const told = findings.map((each, nth) => toldOf(each, folders[nth] ?? '', setting));
  const having = (...standings: readonly Told['standing'][]) =>
    told.filter((each) => standings.includes(each.standing));
  const open = interrupted?.message ?? (complete ? undefined : 'the run has not ended');
  const properties = backendProperties.map((each) => propertyResult(each, result, told, open));
  const extent = `${counted(operations, 'operation')} on ${counted(runs, 'tablet')}, with seed ${seed}${version && `, on backends of ${version}`}. The simulator agrees in ${alike}; it is not compared after a race or a difference.`;
  const report: Report = {
    ...{ kind: 'tabletproof-report', version: 1, verdict: overallVerdict({ properties }), complete, target },
    ...{ profile: 'documented', seed, runs, commands: operations, properties, ...(interrupted && { interrupted }) },
    counterexamples: having('violation', 'known').map(counterexampleOf),
    unconfirmed: having('untried', 'unconfirmed').map(
      ({ finding: { property, kind, message, foundRun, repetition } }) => ({
        ...{ property, kind, message, foundRun, repetitions: repetition?.runs ?? 0 },
      }),
    ),
    remarks: [extent, ...having('note').map(({ finding, folder }) => `${finding.message} (${folder})`)],
  };
  return { report, told, extent, verdict: verdictText(report, having('violation').length, having('known').length) };
}

function verdictText({ verdict, properties }: Report, violations: number, known: number): string {
  if (verdict === 'violates') return `violates: ${counted(violations, 'finding')}`;
  if (verdict === 'conforms') return known === 0 ? verdict : `conforms apart from ${counted(known, 'known bug')}`;
  const open = properties.find((each) => each.verdict === 'unknown' || each.verdict === 'vacuous');
  return `unknown: ${open?.id}: ${open?.reason}`;
}

function propertyResult(
  { id, title }: BackendProperty,
  result: BackendResult,
  told: readonly Told[],
  open: string | undefined,
): PropertyResult {
  const exercised = result.exercised.get(id) ?? 0;
  const common = { id, title, clauses: [], level: 'must', suite: 'replication', exercised } as const;
  const first = (standing: Told['standing']) =>
    told.find((each) => each.finding.property === id && each.standing === standing)?.finding;
  const [violation, untried, known] = [first('violation'), first('untried'), first('known')];
  if (violation) return { ...common, verdict: 'fail', reason: violation.message };
  const reason = open ?? (untried && `there was no time to run a failure again: ${untried.message}`);
  if (reason) return { ...common, verdict: 'unknown', reason };
  if (known) return { ...common, verdict: 'fail', tolerated: true, reason: known.message };
  if (exercised > 0) return { ...common, verdict: 'pass', ...(first('unconfirmed') && { unconfirmed: true }) };
  return { ...common, verdict: 'vacuous', reason: 'no sequence exercised it; give it more --runs or --time' };
}

function counterexampleOf({ finding, folder, standing }: Told): ReportedCounterexample {
  const { property, kind, message, foundRun, foundLength, shrinkExecutions, repetition } = finding;
  return {
    ...{ property, clauses: [], kind, message, commands: lengthOf(finding), foundCommands: foundLength, foundRun },
    ...{ shrinkExecutions, path: `${folder}/fixture.json`, ...(repetition && { repetition }) },
    ...(standing === 'known' && { tolerated: true }),
  };
}

function toldOf(finding: BackendFinding, folder: string, { out, target }: BackendSetting): Told {
  const { property, kind, known, sequences, steps } = finding;
  const standing = standingOf(finding);
  const [only] = sequences.length === 1 ? sequences : [];
  const unanswered = only?.operations.map((each, nth) => [String(nth + 1), operationText(only, each), '', '']) ?? [];
  const table = only
    ? tableText(
        only,
        only.operations.some((each) => each.do === 'alter'),
      )
    : `One of the fixture's ${sequences.length} sequences has caused it.`;
  return {
    ...{ finding, standing, folder, heading: `${labels[standing]}: ${property}, ${known ?? kind}` },
    expected: backendProperties.find(({ id }) => id === property)?.title ?? 'the backend does what the simulator does',
    about: `${table} ${originText(finding)}`,
    rows: only && steps.length > 0 ? stepRows(only, steps) : unanswered,
    command: kitCommand(['replay', join(out, folder, 'fixture.json'), '--target', target]),
  };
}

function originText({ times, foundLength, shrinkExecutions, repetition }: BackendFinding): string {
  const shrunk = shrinkExecutions === 0 ? 'not shrunk' : `shrunk from ${counted(foundLength, 'operation')}`;
  const again = repetition?.runs
    ? ` It came again in ${repetition.failures} of ${counted(repetition.runs, 'run')}.`
    : '';
  return `Seen ${counted(times, 'time')}, and ${shrunk}.${again}`;
}
