/** The parts of `report.html` that come from histories. */
import type { Citation, Claim, Cost, Evidence, Incident, RunSummary, Totals } from '../../engine/search/index.ts';
import { partNamedBy } from '../../engine/search/index.ts';
import { distinctBy, sumOf } from '../../model/util/lists.ts';
import { type Content, folded, html, table } from '../html/markup.ts';
import { isOpen } from '../summary.ts';
import { capitalized } from '../text.ts';
import { amount, citationText, durationText, figure } from './figures.ts';
import { cellsOf, foldedRows, headsOf } from './incidents.ts';
import { inOwnWords } from './ownWords.ts';
import { partNamed, violatingParts } from './parts.ts';
import { latencyPlot } from './plot.ts';
import type { CaseReport, ReportedFinding } from './report.ts';
import { eventTable, LOST_FILE, scenarioTable } from './text.ts';

const outcomeTones = { pass: 'good', fail: 'bad', late: 'warn', 'cut short': 'idle' };

/** Long runs remove old histories, and a shard may come without its own. */
function linked({ record }: CaseReport, { file }: Pick<Citation, 'file'>, text = file): Content {
  return record.histories?.includes(file) ? html`<a href="${file}">${text}</a>` : `${text} (not kept)`;
}

/** The main figures, side by side. */
export function figureTiles({ attempted, acknowledged, lost, scenarios, faults, longestOutageMs }: Totals): Content {
  const tile = (value: string, name: string, tone = 'idle') => html`<p class="${tone}"><b>${value}</b> ${name}</p>`;
  const writes = [
    tile(figure(attempted), 'writes attempted'),
    tile(figure(acknowledged), 'acknowledged'),
    lost > 0 && tile(figure(lost), "lost in the table's cases", 'bad'),
  ];
  return html`<div class="tiles">${attempted > 0 && writes}${tile(figure(scenarios), 'scenarios run')}
    ${tile(figure(sumOf(faults.map(({ count }) => count))), 'faults')}${longestOutageMs > 0 && tile(durationText(longestOutageMs), 'longest outage')}</div>`;
}

/** All scenarios of the search in one plot. Their numbers are those of the table. */
export function overviewPlot(summaries: readonly RunSummary[]): Content {
  const runs = summaries.flatMap(({ plot, name, purpose }, nth) =>
    purpose === 'search' ? { plot, label: String(nth + 1), title: name } : [],
  );
  const plot = runs.length > 1 && latencyPlot('Latency in the numbered scenarios, end to end.', runs);
  return plot && html`<h2>Calls and faults</h2>${plot}`;
}

/** The plot of a finding's run, and the events that prove it. */
export function proofSection(report: CaseReport, { scenario: { proof }, folder }: ReportedFinding): Content {
  if (proof === undefined) return false;
  const marks = proof.events.filter(({ isCited }) => isCited).slice(-2);
  const [heads, rows] = eventTable(proof.events);
  const stressed = rows.map((cells, nth) =>
    cells.map((cell, at) => (at === 2 && proof.events[nth]?.isCited ? html`<b>${cell}</b>` : cell)),
  );
  const lost = proof.lost?.length
    ? html` <a href="${folder}/${LOST_FILE}">${LOST_FILE}</a> lists ${amount(proof.lost.length, 'lost write')}.`
    : false;
  return html`${latencyPlot('Latency up to the failure.', [proof], marks)}
    <div class="proof">${table('Evidence', heads, stressed)}</div><p class="soft">Lines of ${linked(report, proof)}.${lost}</p>`;
}

/** A sentence with the events that it cites. */
export function evidenceBlock(report: CaseReport, { situation, file, lines, events }: Evidence): Content {
  const source = html`<p class="soft">From ${linked(report, { file }, `${file}:${lines.join(',')}`)}</p>`;
  return html`<div class="proof fact"><p><b>${situation}</b></p>${events && table('Events', ...eventTable(events))}${source}</div>`;
}

/** The facts of each fixed scenario. Each fact opens to the events that it cites. */
export function claimList(report: CaseReport): Content {
  const fact = (evidence: Evidence): Content => evidenceBlock(report, evidence);
  const item = ({ bug, evidence }: Claim): Content =>
    evidence.length === 0
      ? html`<p>${inOwnWords(report.record, bug)}</p>`
      : folded(
          html`${inOwnWords(report.record, bug)} <span class="soft">${citationText(evidence)}</span>`,
          evidence.map(fact),
        );
  return report.claims.length > 0 && html`<h2>What the histories show</h2>${report.claims.map(item)}`;
}

/** A row for each scenario, and their plots. */
export function scenarioSection(report: CaseReport): Content {
  const { summaries = [], totals } = report.record.result;
  const [heads, rows] = scenarioTable(report);
  const marked = summaries.map((run, nth) => {
    const [number, name, outcome, ...rest] = rows[nth] ?? [];
    return [
      number,
      name,
      html`<span class="tag ${outcomeTones[run.outcome]}">${outcome}</span>`,
      ...rest.slice(0, -1),
      linked(report, run, rest.at(-1)),
    ];
  });
  const plots = summaries.flatMap((run, nth) => {
    const plot = latencyPlot(`Latency in scenario ${nth + 1}.`, [run]);
    return plot ? html`<h3>${nth + 1}. ${rows[nth]?.[1]}</h3>${plot}` : [];
  });
  const unlisted = (totals?.scenarios ?? 0) - sumOf(summaries.map((each) => each.totals.scenarios));
  return (
    summaries.length > 0 &&
    html`<h2>Scenarios</h2>${table('Scenarios', heads, marked)}
    ${unlisted > 0 && html`<p class="soft">${figure(unlisted)} more are counted, but not listed.</p>`}${plots.length > 0 && folded('A plot of each scenario', plots)}`
  );
}

function runOf({ evidence }: Cost, summaries: readonly RunSummary[]): RunSummary | undefined {
  const last = Math.max(...evidence.lines);
  return summaries.find(({ file, lines: [from = 0, to = 0] }) => file === evidence.file && from <= last && last <= to);
}

/** What stands above the rows of one of several stores: what it is, and its own verdict. */
function partHeading({ record, result }: CaseReport, part: string): Content {
  const own = result.properties.filter(({ id }) => partNamedBy(id) === part);
  const verdicts = [
    { isSo: violatingParts(record).includes(part), tone: 'bad', text: 'violation' },
    { isSo: own.some(isOpen), tone: 'warn', text: 'no verdict' },
    { isSo: own.some(({ verdict }) => verdict === 'fail'), tone: 'warn', text: 'known bugs' },
    { isSo: record.notSelected?.some(({ id }) => partNamedBy(id) === part), tone: 'good', text: 'conforms in part' },
  ];
  const { tone, text } = verdicts.find(({ isSo }) => isSo) ?? { tone: 'good', text: 'conforms' };
  return html`<h3>${capitalized(partNamed(record, part).title)} <span class="tag ${tone}">${text}</span></h3>`;
}

/** The table of `report.html`. Each row opens to the plots and the events of its worst cases, or to the rows that it stands for. */
export function incidentSection(report: CaseReport): Content {
  const { record } = report;
  const folds = foldedRows(record);
  if (folds.length === 0) return false;
  const heads = headsOf(record);
  const spans = (cells: readonly string[]): Content => cells.map((cell) => html`<span>${cell}</span>`);
  const row = (incident: Incident): Content => {
    const measured = incident.costs.filter(({ harm }) => harm >= 0);
    const runs = measured.flatMap((cost) => runOf(cost, record.result.summaries ?? []) ?? []);
    const plots = distinctBy(runs, ({ file, lines }) => `${file} ${lines}`).map((run) =>
      latencyPlot(`Latency in "${run.name}".`, [run]),
    );
    const proofs = measured.map(({ evidence }) => evidenceBlock(report, evidence));
    return folded(spans(cellsOf(record, [incident], heads.slice(1))), [plots, proofs]);
  };
  const rows = folds.map(({ incidents, cells }, nth) => {
    const part = incidents[0]?.part;
    return [
      part !== undefined && part !== folds[nth - 1]?.incidents[0]?.part && partHeading(report, part),
      incidents.length === 1 ? incidents.map(row) : folded(spans(cells), incidents.map(row)),
    ];
  });
  return html`<section class="incidents" aria-label="What happened, and what it cost">
    <div class="heads">${spans(heads)}</div>${rows}
    <p class="soft">Each cell shows the worst case that clients saw. A row opens to its evidence.</p></section>`;
}
