/** Tells the findings and the histories of a search, on its page and in Markdown. */

import {
  type Block,
  type Blocks,
  foldedBlocks,
  listSection,
  onPage,
  paragraphs,
  section,
  tableBlock,
  tableSection,
} from '../document/blocks.ts';
import type { ArticleParts } from '../document/document.ts';
import { blocksMarkdown } from '../document/markdown.ts';
import { blocksMarkup } from '../document/page.ts';
import { html, type Markup, scrolling } from '../html/markup.ts';
import { LONGEST_TEXT, plain } from '../text.ts';
import { madeBy, version } from '../version.ts';
import { diagramSection } from './diagram.ts';
import { writeLines } from './figures.ts';
import { briefOf, changesComeFirst, gapLines } from './firstScreen.ts';
import { gridSection } from './grid.ts';
import {
  claimList,
  figureTiles,
  incidentSection,
  overviewPlot,
  proofSection,
  scenarioSection,
} from './historySections.ts';
import { HIT_LEGEND, hitTable } from './hits.ts';
import { incidentTables } from './incidents.ts';
import type { TimelineEntry } from './kind.ts';
import { PAIR_LEGEND, pairTable } from './pairs.ts';
import type { CaseReport, ReportedFinding } from './report.ts';
import {
  changeSection,
  claimLines,
  errorLines,
  limitLists,
  proofLines,
  scenarioTable,
  secondsText,
  setupLines,
  stepTable,
  timelineTable,
} from './text.ts';

/** A timeline with more events is closed at first. */
const MOST_OPEN_EVENTS = 60;

/** For a target with histories, a page folds all but the first screen. */
export function articleParts(report: CaseReport): ArticleParts {
  const { record, findings, totals } = report;
  const told = findings.map((each) => findingSection(report, each));
  const details = detailsOf(report);
  if (totals === undefined)
    return { lead: paragraphs(runLines(report)), findings: told, details: Object.values(details) };
  const tables = incidentTables(record, 'whole').map((table) => tableBlock('Incidents', ...table));
  const harms = [onPage(() => incidentSection(report), tables), told];
  const changes =
    report.changes &&
    onPage(
      () => html`<section class="changes">${blocksMarkup(changeSection(report))}</section>`,
      changeSection(report),
    );
  return {
    lead: [],
    findings: [
      changesComeFirst(report) ? [changes, harms] : [harms, changes],
      onPage(() => blocksMarkup(paragraphs(gapLines(report), 'aside'))),
    ],
    details: Object.entries(details).map(([name, blocks]) => foldedBlocks(name, blocks)),
  };
}

function detailsOf(report: CaseReport): Readonly<Record<string, Blocks>> {
  const { record, totals } = report;
  const { summaries = [] } = record.result;
  const inTiles = totals ? writeLines(totals) : [];
  const hits = hitTable(record.faults, totals?.hits);
  const pairs = pairTable(record.pairs, totals);
  const errors = errorLines(report);
  return {
    'All that the verdict does not cover': limitLists(report).map((list) => listSection(...list)),
    'What was run': [
      totals &&
        section(
          'The run',
          paragraphs(
            runLines(report).filter((line) => !inTiles.includes(line)),
            'aside',
          ),
          onPage(() => figureTiles(totals), paragraphs(inTiles)),
        ),
      onPage(() => [gridSection(summaries), overviewPlot(summaries)]),
      hits[1].length > 0 && section('Faults', paragraphs([HIT_LEGEND], 'aside'), tableBlock('Faults', ...hits)),
      pairs[1].length > 0 &&
        section('Pairs of an operation and a fault', paragraphs([PAIR_LEGEND], 'aside'), tableBlock('Pairs', ...pairs)),
    ],
    'The histories': [
      onPage(() => claimList(report), listSection('What the histories show', claimLines(report))),
      onPage(() => scenarioSection(report), tableSection('Scenarios', ...scenarioTable(report))),
      errors.length > 0 &&
        section('Errors of calls', paragraphs(['Errors are expected while nodes start or have a fault.'], 'aside'), {
          is: 'list',
          items: errors,
        }),
    ],
  };
}

/** The verdict in short, how much was run, when, and on what. */
function runLines({ verdict, verdictLine, extent, facts, totals, record }: CaseReport): readonly string[] {
  // Only a run with histories has facts. They name the kit that ran it, which may be older than this one.
  const origin = totals !== undefined && record.kit === version ? facts : [...facts, madeBy];
  // Where there is no verdict, the headline has already said why.
  return [verdict === 'unknown' ? extent : `${verdictLine}. ${extent}`, ...origin];
}

/** `trace.md`. Timelines and logs are long, so `report.md` leaves them to this file. */
export function findingMarkdown(report: CaseReport, finding: ReportedFinding): string {
  return blocksMarkdown(section(finding.heading, claimOf(finding), proofOf(report, finding, true)), 2);
}

function findingSection(report: CaseReport, finding: ReportedFinding): Block {
  const inMarkdown = section(finding.heading, claimOf(finding), proofOf(report, finding, false));
  return onPage(() => html`<section class="finding">${findingMarkup(report, finding)}</section>`, inMarkdown);
}

/** On a first screen, a finding is a few lines that open to its proof. */
function findingMarkup(report: CaseReport, finding: ReportedFinding): Markup {
  const { heading, expected, failure } = finding;
  const [firstLine, ...log] = failure.message.split('\n');
  const proof: Blocks = [{ is: 'code', language: 'text', lines: log }, proofOf(report, finding, true)];
  const expectation = html`<p class="claim good"><b>Expected</b>${expected}</p>`;
  if (report.totals === undefined)
    return html`<h2>${heading}</h2><div class="pair">${expectation}<p class="claim bad"><b>Seen</b>${firstLine}</p></div>${blocksMarkup(proof, 3)}`;
  const { title, seen } = briefOf(report, finding);
  const whole = [onPage(() => expectation), proof];
  // The diagram of the first finding is what a reader of a simulated run has come for.
  const isOpen = finding.scenario.diagram !== undefined && finding === report.findings[0];
  const details = isOpen ? whole : foldedBlocks('Steps, evidence, and how to see it again', whole);
  return html`${title !== undefined && html`<h3>${title}</h3>`}<p>${seen}</p>${blocksMarkup(details, 3)}`;
}

function quotedLines(lines: readonly string[], lead?: string): Block {
  return { is: 'code', language: 'text', lines: lines.map((line) => plain(line, LONGEST_TEXT)), ...(lead && { lead }) };
}

function claimOf({ expected, failure }: ReportedFinding): Block {
  return quotedLines(failure.message.split('\n'), `Expected: ${expected}. Seen:`);
}

/** @param isWhole whether it has the timeline and the logs. */
function proofOf(report: CaseReport, finding: ReportedFinding, isWhole: boolean): Blocks {
  const { status, about, scenario, command, debugging, promotion } = finding;
  const { proof, proofCommand, timeline: events = [], logs = [] } = scenario;
  const evidence = [
    section('Steps', paragraphs(setupLines(scenario)), tableBlock('Steps', ...stepTable(scenario))),
    isWhole && diagramSection(scenario.diagram),
    proof &&
      section(
        'Evidence',
        onPage(() => proofSection(report, finding), quotedLines(proofLines(finding))),
      ),
    isWhole && [
      events.length > 0 &&
        onPage(() => timeline(events, proof === undefined), tableSection('Timeline', ...timelineTable(scenario))),
      logs.map(({ name, text }) => {
        const [title, log] = [
          `End of the log of ${name}`,
          { is: 'code', language: 'text', lines: text.split('\n') } as const,
        ];
        return onPage(() => blocksMarkup(foldedBlocks(title, log)), section(title, log));
      }),
    ],
  ];
  return [
    status === 'violation' ? evidence : foldedBlocks('Steps and evidence', evidence),
    section(
      'Reproduce',
      paragraphs([about], 'aside'),
      { is: 'command', purpose: 'See it again', line: command },
      debugging !== undefined && { is: 'command', purpose: 'See it in a debugger', line: debugging },
      proofCommand !== undefined && { is: 'command', purpose: 'See it without the kit', line: proofCommand },
      promotion !== undefined && { is: 'command', purpose: 'Keep it as a regression test', line: promotion },
    ),
  ];
}

/** Time runs down, with a column for each lane. */
function timeline(events: readonly TimelineEntry[], mayBeOpen: boolean): Markup {
  const lanes = [...new Set(events.map(({ lane }) => lane))].sort();
  const faulty = new Set<string>();
  const rows = events.map(({ atMs, lane, text, fault }) => {
    if (fault === 'begins') faulty.add(lane);
    if (fault === 'ends') faulty.delete(lane);
    const shade = (name: string) => faulty.has(name) && html` style="background: var(--bad)"`;
    const cells = lanes.map((name) => html`<td${shade(name)}>${name === lane && text}</td>`);
    return html`<tr><th scope="row">${secondsText(atMs)}</th>${cells}</tr>`;
  });
  const heads = ['time', ...lanes].map((name) => html`<th scope="col">${name}</th>`);
  const body = scrolling('Timeline', html`<table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`);
  return html`<details ${mayBeOpen && events.length <= MOST_OPEN_EVENTS && 'open'}><summary><b>Timeline</b> <span class="soft">A column is shaded while it has a fault.</span></summary>${body}</details>`;
}
