import { command } from '../html/finding.ts';
import { keptSection, pageHeader } from '../html/layout.ts';
import { folded, html, type Markup, scrolling, table } from '../html/markup.ts';
import { listOverview } from '../html/overview.ts';
import { pageOf } from '../html/page.ts';
import { plain } from '../text.ts';
import { verdictTones } from '../view.ts';
import { writeLines } from './figures.ts';
import { gridSection } from './grid.ts';
import {
  claimList,
  errorSection,
  figureTiles,
  hitSection,
  incidentSection,
  overviewPlot,
  proofSection,
  scenarioSection,
} from './historySections.ts';
import type { TimelineEntry } from './kind.ts';
import type { CaseReport, ReportedFinding } from './report.ts';
import {
  keptGroups,
  limitLists,
  logTitle,
  propertyTable,
  runLines,
  secondsText,
  setupLines,
  stepTable,
  subjectLines,
} from './text.ts';

/** A timeline with more events is closed at first. */
const MOST_OPEN_EVENTS = 60;

/** `report.html`. */
export function casePage(report: CaseReport): string {
  const { record, verdict, headline, verdictLine, findings } = report;
  const { summaries = [] } = record.result;
  const { totals } = report;
  const inTiles = totals ? writeLines(totals) : [];
  const lines = runLines(report).filter((line) => !inTiles.includes(line));
  const incidents = incidentSection(report);
  const sections = [
    incidents && [incidents, lines.map((line) => html`<p class="soft">${line}</p>`)],
    findings.map((each) => section(report, each)),
    totals && figureTiles(totals),
    keptSection(keptGroups(report)),
    claimList(report),
    limitLists(report).map((list) => listOverview(...list)),
    gridSection(summaries),
    overviewPlot(summaries),
    hitSection(report),
    listOverview('Subjects', subjectLines(report)),
    propertySection(report),
    scenarioSection(report),
    totals && errorSection(totals),
  ];
  return pageOf(
    `${record.baseline === undefined ? verdict : verdictLine.split(':')[0]}: ${plain(record.target)}`,
    html`${pageHeader(verdictTones[verdict], headline, incidents ? [] : lines)}<main>${sections}</main>`,
  );
}

function propertySection(report: CaseReport): Markup {
  const [heads, rows] = propertyTable(report);
  const tones: Record<string, string> = { pass: 'good', fail: 'bad', 'not checked': 'idle' };
  const marked = rows.map(([id, verdict = '', ...rest]) => [
    id,
    html`<span class="tag ${tones[verdict] ?? 'warn'}">${verdict}</span>`,
    ...rest,
  ]);
  return html`<section><h2>Properties</h2>${table('Properties', heads, marked)}</section>`;
}

function section(report: CaseReport, finding: ReportedFinding): Markup {
  const { heading, status, expected, failure, about, scenario, command: line, promotion } = finding;
  const [seen, ...log] = failure.message.split('\n');
  const steps = [
    ...setupLines(scenario).map((text) => html`<p>${text}</p>`),
    ...(scenario.steps.length > 0 ? [table('Steps', ...stepTable(scenario))] : []),
    ...(scenario.proof ? [html`<h3>Evidence</h3>${proofSection(report, finding)}`] : []),
    ...(scenario.timeline?.length ? [timeline(scenario.timeline, scenario.proof === undefined)] : []),
    ...(scenario.logs ?? []).map(({ name, text }) => folded(logTitle(name), html`<pre>${text}</pre>`)),
  ];
  return html`<section class="finding"><h2>${heading}</h2>
    <div class="pair"><p class="claim good"><b>Expected</b>${expected}</p><p class="claim bad"><b>Seen</b>${seen}</p></div>
    ${log.length > 0 && html`<pre>${log.join('\n')}</pre>`}${steps.length > 0 && (status === 'violation' ? html`<h3>Steps</h3>${steps}` : folded('Steps', steps))}
    <h3>Reproduce</h3><p class="soft">${about}</p>${command({ purpose: 'See it again', line })}
    ${promotion !== undefined && command({ purpose: 'Keep it as a regression test', line: promotion })}</section>`;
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
