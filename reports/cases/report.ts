import { join } from 'node:path';
import { type SubjectResult, subjectVerdict } from '../../engine/index.ts';
import {
  type CaseFinding,
  type CaseProperty,
  type CaseVerdict,
  caseVerdict,
  type FindingStatus,
  findingStatuses,
} from '../../engine/search/index.ts';
import { subjectNames } from '../../properties/questions/index.ts';
import { kitCommand } from '../namedTarget.ts';
import { foldersOf } from '../report.ts';
import { counted } from '../text.ts';
import type { CaseKind } from './kind.ts';
import type { CaseRecord, DescribedCase } from './record.ts';

/** Where a report goes, and whether its search has ended. */
export interface CaseSetting {
  readonly out: string;
  readonly complete: boolean;
}

/** A finding with its words and its place in a report. */
export interface ReportedFinding extends CaseFinding<DescribedCase> {
  /** Within the report. */
  readonly folder: string;
  /** Of its fixture, from the working directory. */
  readonly path: string;
  readonly heading: string;
  readonly expected: string;
  /** Its setup, and how it was found. */
  readonly about: string;
  /** The line for a shell that replays it. */
  readonly command: string;
}

/** A record with its verdicts, in words. Its properties include those that are not checked. */
export interface CaseReport extends CaseSetting, CaseVerdict {
  readonly record: CaseRecord;
  readonly verdictLine: string;
  readonly extent: string;
  /** Those that the target's properties name. */
  readonly subjects: readonly SubjectResult[];
  /** The gravest first. */
  readonly findings: readonly ReportedFinding[];
}

type Wording = Pick<CaseKind, 'stepNoun' | 'extent'>;

const labels: Record<FindingStatus, string> = {
  violation: 'Violation',
  untried: 'Not run again',
  old: 'Also on the baseline',
  unconfirmed: 'Did not come again',
  known: 'Known bug',
  note: 'Note',
};

const notEnded = { fault: 'unable', message: 'the run has not ended' };

/** Gives the verdict on a record, and puts its findings into words. */
export function caseReport(kind: Wording, record: CaseRecord, { out, complete }: CaseSetting): CaseReport {
  const { result, baseline, seed } = record;
  const { stepNoun = 'step' } = kind;
  const interrupted = result.interrupted ?? (complete ? undefined : notEnded);
  const verdict = caseVerdict(record.properties, { ...result, interrupted });
  const left = record.notChecked.map(
    ({ id, title, reason }): CaseProperty => ({ id, title, exercised: 0, verdict: 'unknown', tolerated: true, reason }),
  );
  const properties = [...verdict.properties, ...left];
  const cases = `${result.goals.length > 0 ? 'the fixed cases and ' : ''}${counted(result.runs, 'generated case')}`;
  const extent = kind.extent?.(result, record) ?? `${counted(result.steps, stepNoun)} in ${cases}, with seed ${seed}.`;
  return {
    ...{ ...verdict, properties, record, out, complete },
    verdictLine: verdictLine(verdict, record),
    extent: baseline === undefined ? extent : `${extent} The baseline is ${baseline}.`,
    subjects: subjectVerdicts(record, properties),
    findings: reportedFindings(record, out, stepNoun),
  };
}

function verdictLine({ verdict, properties }: CaseVerdict, { result, baseline, notChecked }: CaseRecord): string {
  const count = (status: FindingStatus): number => result.findings.filter((each) => each.status === status).length;
  if (verdict === 'violates')
    return `${baseline === undefined ? verdict : 'worse than the baseline'}: ${counted(count('violation'), 'finding')}`;
  if (verdict === 'unknown') {
    const open = properties.find(isOpen);
    return `unknown: ${result.interrupted?.message ?? (open ? `${open.id}: ${open.reason}` : 'too little was checked')}`;
  }
  if (baseline !== undefined) return `no worse than the baseline: ${counted(count('old') + count('known'), 'old bug')}`;
  const known = count('known') === 0 ? '' : ` apart from ${counted(count('known'), 'known bug')}`;
  const left = notChecked.length === 0 ? '' : `; not checked: ${notChecked.map(({ id }) => id).join(', ')}`;
  return `conforms${known}${left}`;
}

/** Whether a property keeps the target from conforming although it has not failed. */
export function isOpen({ verdict, tolerated }: CaseProperty): boolean {
  return (verdict === 'unknown' || verdict === 'vacuous') && !tolerated;
}

function subjectVerdicts(record: CaseRecord, properties: readonly CaseProperty[]): SubjectResult[] {
  const listed = [...record.properties, ...record.notChecked];
  const promised = record.notChecked.filter(({ isPromised }) => isPromised).map(({ id }) => id);
  return subjectNames.flatMap((subject) => {
    const own = properties.filter(({ id }) =>
      listed.some((each) => each.id === id && each.subjects?.includes(subject)),
    );
    const checked = own.filter(({ verdict }) => verdict === 'pass' || verdict === 'fail');
    const failed = checked.filter((each) => each.verdict === 'fail' && !each.tolerated).map(({ id }) => id);
    const unchecked = own.filter((each) => isOpen(each) || promised.includes(each.id)).map(({ id }) => id);
    const counts = { properties: own.length, checked: checked.length, failed, unchecked };
    return own.length === 0
      ? []
      : { subject, verdict: subjectVerdict(unchecked.length > 0 ? own : checked, counts), ...counts };
  });
}

function reportedFindings({ result, properties, target }: CaseRecord, out: string, noun: string): ReportedFinding[] {
  const findings = findingStatuses.flatMap((status) => result.findings.filter((each) => each.status === status));
  const folders = foldersOf(findings.map(({ failure }) => failure));
  return findings.map((finding, nth) => {
    const { scenario, status, failure } = finding;
    const folder = folders[nth] ?? '';
    const path = join(out, folder, 'fixture.json');
    return {
      ...{ ...finding, folder, path },
      heading: `${labels[status]}: ${failure.property}, ${failure.known ?? failure.kind}`,
      expected: scenario.expected ?? properties.find(({ id }) => id === failure.property)?.title ?? failure.property,
      about: `${scenario.setup ?? ''} ${originText(finding, noun)}`.trim(),
      command: kitCommand(['replay', path, '--target', target]),
    };
  });
}

function originText({ times, foundSize, shrinkExecutions, repetition, source }: CaseFinding, noun: string): string {
  const shrunk = shrinkExecutions === 0 ? 'not shrunk' : `shrunk from ${counted(foundSize, noun)}`;
  const again = repetition?.runs
    ? ` Repeated afterwards, it failed in ${repetition.failures} of ${counted(repetition.runs, 'run')}.`
    : '';
  return `${source === undefined ? '' : `Found by "${source}". `}Seen ${counted(times, 'time')}, and ${shrunk}.${again}`;
}
