/** The tables and lists that all layouts share, and the layouts in plain text and Markdown. */
import type { SubjectResult } from '../../engine/index.ts';
import type { CaseProperty } from '../../engine/search/index.ts';
import { grouped } from '../../model/util/lists.ts';
import { listBlocks } from '../markdown.ts';
import { subjectExtent } from '../subjects.ts';
import { codeBlock, markdown, markdownTable, plain } from '../text.ts';
import type { CaseDescription } from './kind.ts';
import { type CaseReport, isOpen, type ReportedFinding } from './report.ts';

type Table = readonly [heads: readonly string[], rows: readonly (readonly string[])[]];

/** A row for each property. */
export function propertyTable({ properties }: CaseReport): Table {
  const shown = ({ verdict, tolerated }: CaseProperty): string =>
    tolerated ? (verdict === 'fail' ? 'known bug' : 'not checked') : verdict;
  const rows = properties.map((each) => [each.id, shown(each), String(each.exercised), each.title]);
  return [['property', 'verdict', 'cases', 'promise'], rows];
}

/** A row for each step. */
export function stepTable({ steps, columns }: CaseDescription): Table {
  const heads = columns ?? (steps.some(([, answer]) => answer) ? ['action', 'answer'] : ['action']);
  return [['step', ...heads], steps.map((cells, nth) => [String(nth + 1), ...heads.map((_, at) => cells[at] ?? '')])];
}

/** The steps and the timeline, as far as a case has them. */
export function caseTables(scenario: CaseDescription): readonly Table[] {
  const events = (scenario.timeline ?? []).map(({ atMs, lane, text }) => [secondsText(atMs), lane, text]);
  const timeline: Table = [['time', 'where', 'event'], events];
  return [stepTable(scenario), timeline].filter(([, rows]) => rows.length > 0);
}

/** A moment of a timeline. */
export function secondsText(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

/** The heading of a program's log. */
export function logTitle(name: string): string {
  return `End of the log of ${name}`;
}

/** Every property of such a target is a main promise, and one may have cases but no verdict. */
function subjectLine(result: SubjectResult): string {
  const { subject, verdict, unchecked } = result;
  const isUndecided = verdict === 'unknown' && unchecked.length > 0;
  const extent = isUndecided ? `no verdict on ${unchecked.join(', ')}` : subjectExtent(result);
  return [`${subject}: ${verdict}`, extent].filter(Boolean).join(', ');
}

/** What the verdict covers, and what it does not. */
export function scopeLists(report: CaseReport): readonly (readonly [title: string, lines: readonly string[]])[] {
  const { record, verdict, properties, caught, subjects } = report;
  const byReason = (all: readonly Pick<CaseProperty, 'id' | 'reason'>[]): string[] =>
    [...grouped(all, ({ reason }) => reason)].map(([why, same]) => `${same.map(({ id }) => id).join(', ')}: ${why}`);
  const isExplained = verdict === 'violates' && record.result.interrupted === undefined;
  const lists = {
    'No verdict': isExplained ? [] : byReason(properties.filter(isOpen)),
    'Not checked': byReason(record.notChecked),
    'This run would have caught': caught,
    Subjects: subjects.map(subjectLine),
  };
  return Object.entries(lists).filter(([, lines]) => lines.length > 0);
}

/** A heading and its indented lines. */
export function listText(heading: string, lines: readonly string[]): string {
  return [plain(heading), ...lines.map((line) => `  ${plain(line)}`)].join('\n');
}

/** A finding as plain text. */
export function findingText({ heading, expected, failure, about, scenario, command }: ReportedFinding): string {
  const steps = scenario.steps.map(([action, answer], nth) => `${nth + 1}. ${action}${answer ? ` -> ${answer}` : ''}`);
  return listText(heading, [
    `expected: ${expected}`,
    ...`seen: ${failure.message}`.split('\n'),
    about,
    ...steps,
    command,
  ]);
}

/** `report.md`. Timelines and logs are long, so only the `trace.md` of each finding has them. */
export function caseMarkdown(report: CaseReport): string {
  const blocks = [
    `# ${markdown(report.record.target)}: ${markdown(report.verdictLine)}`,
    markdown(report.extent),
    tableMarkdown(propertyTable(report)),
    ...report.findings.map((each) =>
      findingMarkdown({ ...each, scenario: { ...each.scenario, timeline: [], logs: [] } }),
    ),
    ...scopeLists(report).flatMap((list) => listBlocks(...list)),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** A finding as Markdown. */
export function findingMarkdown({ heading, expected, failure, about, scenario, command }: ReportedFinding): string {
  const seen = failure.message.split('\n').map((line) => plain(line));
  return [
    `## ${markdown(heading)}`,
    `Expected: ${markdown(expected)}. Seen:`,
    codeBlock('text', seen),
    markdown(about),
    ...caseTables(scenario).map(tableMarkdown),
    codeBlock('sh', [command]),
    ...(scenario.logs ?? []).flatMap(({ name, text }) => [
      `### ${markdown(logTitle(name))}`,
      codeBlock('text', text.split('\n')),
    ]),
  ].join('\n\n');
}

function tableMarkdown([heads, rows]: Table): string {
  const escaped = (cells: readonly string[]): string[] => cells.map(markdown);
  return markdownTable(escaped(heads), rows.map(escaped));
}
