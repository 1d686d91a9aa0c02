/** The tables and lists that the screen and the article of a search share. */

import { dirname, join } from 'node:path';
import type { EventInWords } from '../../engine/search/index.ts';
import { type Block, type Blocks, onPage, section, tableBlock } from '../document/blocks.ts';
import { folded, html } from '../html/markup.ts';
import { LONGEST_TEXT, plain } from '../text.ts';
import { changeText, PATCH_LEAD, patchLines, scriptsIn } from './changes.ts';
import { diagramLines, diagramTable } from './diagram.ts';
import { afterViolationText, citationText, durationText, figure, unprovenText } from './figures.ts';
import { changesFileUse } from './firstScreen.ts';
import type { Table } from './incidents.ts';
import type { CaseDescription, ListedProperty } from './kind.ts';
import { inOwnWords } from './ownWords.ts';
import type { CaseRecord } from './record.ts';
import type { CaseReport, ReportedFinding } from './report.ts';

/** The file beside a fixture that names all lost writes. */
export const LOST_FILE = 'lost.txt';

/** A row for each step. */
export function stepTable({ steps, columns }: CaseDescription): Table {
  const heads = columns ?? (steps.some(([, answer]) => answer) ? ['action', 'answer'] : ['action']);
  return [['step', ...heads], steps.map((cells, nth) => [String(nth + 1), ...heads.map((_, at) => cells[at] ?? '')])];
}

/** A row for each event of a history. */
export function eventTable(events: readonly EventInWords[]): Table {
  return [['line', 'time', 'event'], events.map(({ line, atMs, text }) => [String(line), secondsText(atMs), text])];
}

/** A row for each run of a scenario. */
export function scenarioTable({ record: { result } }: CaseReport): Table {
  const counts = result.totals?.attempted ? (['attempted', 'acknowledged', 'lost'] as const) : [];
  const rows = (result.summaries ?? []).map(({ name, purpose, outcome, plot, totals, file, lines }, nth) => [
    ...[String(nth + 1), purpose === 'search' ? name : `${name} (to ${purpose})`, outcome, durationText(plot.ms)],
    ...counts.map((each) => figure(totals[each])),
    `${file}:${lines.join('-')}`,
  ]);
  return [['no.', 'scenario', 'result', 'time', ...counts, 'history'], rows];
}

/** What the steps start from, and the cases that run before them. */
export function setupLines({ setup, earlier = [] }: CaseDescription): readonly string[] {
  const before = `These scenarios ran first, on the same system: ${earlier.map((each) => `"${each}"`).join(', ')}.`;
  return [...(setup ? [setup] : []), ...(earlier.length > 0 ? [before] : [])];
}

/** A row for each event of a run. */
export function timelineTable({ timeline = [] }: CaseDescription): Table {
  return [['time', 'where', 'event'], timeline.map(({ atMs, lane, text }) => [secondsText(atMs), lane, text])];
}

/** The steps, the timeline and the diagram, as far as a case has them. */
export function caseTables(scenario: CaseDescription): readonly Table[] {
  return [stepTable(scenario), timelineTable(scenario), diagramTable(scenario.diagram)].filter(
    ([, rows]) => rows.length > 0,
  );
}

/** A moment of a timeline. */
export function secondsText(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

/** The properties that the user has not selected. Under `--scenario`, a record also lists those that were checked in part. */
function leftOut({ notSelected = [], properties }: CaseRecord): readonly ListedProperty[] {
  return notSelected.filter(({ id }) => !properties.some((each) => each.id === id));
}

/** What the verdict does not cover, beside the promises that were not checked. */
export function limitLists({
  record,
  unproven,
  notTried,
}: CaseReport): readonly (readonly [title: string, lines: readonly string[]])[] {
  const lists = {
    'Not selected': leftOut(record).map(({ id, title }) => `${title} (${id})`),
    'Not seen': unproven.map(unprovenText),
    'Not tried': record.result.bailed && notTried.length > 0 ? [afterViolationText(record.result)] : notTried,
  };
  return Object.entries(lists).map(([title, lines]) => [title, lines.map((line) => inOwnWords(record, line))]);
}

/** What happened in each fixed scenario, with the lines of its history. */
export function claimLines({ claims, record }: CaseReport): readonly string[] {
  return claims.map(({ bug, evidence }) => {
    const fact = inOwnWords(record, bug);
    return evidence.length === 0 ? fact : `${fact} (${citationText(evidence)})`;
  });
}

/** What the driver has thrown, the most frequent first. */
export function errorLines({ record }: CaseReport): readonly string[] {
  return (record.result.totals?.errors ?? []).map(({ name, count }) => `${figure(count)} × ${name}`);
}

/** The events that prove a finding. */
export function proofLines({ scenario: { proof }, path }: ReportedFinding): readonly string[] {
  return [
    ...(proof?.events ?? []).map(({ line, atMs, text }) => `${proof?.file}:${line} at ${secondsText(atMs)}: ${text}`),
    ...(proof?.lost?.length ? [`all lost writes: ${join(dirname(path), LOST_FILE)}`] : []),
  ];
}

/** Lines with a label in a column before them, as the reports of the reference have them. */
function labelled(label: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, nth) => `${(nth === 0 ? label : '').padEnd(10)}${plain(line, LONGEST_TEXT)}`);
}

export function stepLines({ steps }: CaseDescription): readonly string[] {
  return steps.map(([action, answer], nth) => `${nth + 1}. ${action}${answer ? ` -> ${answer}` : ''}`);
}

/** A finding as plain text. */
export function findingText(finding: ReportedFinding): string {
  const { heading, expected, failure, about, scenario, command, debugging } = finding;
  const lines = [
    ...labelled('expected', [expected]),
    ...labelled('seen', failure.message.split('\n')),
    ...labelled('steps', [...stepLines(scenario), ...setupLines(scenario)]),
    ...labelled('evidence', proofLines(finding)),
    ...diagramLines(scenario.diagram).map((line, nth) => `${(nth === 0 ? 'events' : '').padEnd(10)}${line}`),
    ...labelled('origin', [about]),
    ...labelled('replay', [command]),
    ...labelled('debug', debugging === undefined ? [] : [debugging]),
  ];
  return [plain(heading), ...lines.map((line) => `  ${line}`)].join('\n');
}

/** A finding that decides no verdict, in brief. */
export function noteText({ heading, failure, command }: ReportedFinding): string {
  const lines = [...labelled('seen', failure.message.split('\n', 1)), ...labelled('replay', [command])];
  return [plain(heading), ...lines.map((line) => `  ${line}`)].join('\n');
}

/** What to change, its trial, and the scripts that make the change. Only a page has room for their texts. */
export function changeSection(report: CaseReport): Blocks {
  if (report.changes === undefined) return false;
  const { proposed, trial: [heads, ...rows] = [], remarks, migration, file } = report.changes;
  const use = changesFileUse(report);
  const content = ({ name, text }: { readonly name: string; readonly text: string }): Block =>
    onPage(() => folded(name, html`<pre>${text}</pre>`));
  return section(
    'What to change',
    { is: 'list', items: [...proposed.map(changeText), ...(heads === undefined ? remarks : [])] },
    heads && [
      { ...tableBlock('The trial', heads, rows), isFitted: true },
      { is: 'list', items: remarks },
    ],
    migration && { is: 'code', lead: PATCH_LEAD, language: 'diff', lines: patchLines(migration) },
    scriptsIn(report.changes, report.out).map((script): Blocks => [{ is: 'command', ...script }, content(script)]),
    file && content(file),
    use && { is: 'command', ...use },
  );
}
