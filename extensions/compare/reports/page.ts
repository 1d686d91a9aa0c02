import { command } from '../../../reports/html/finding.ts';
import { folded, html, type Markup, table } from '../../../reports/html/markup.ts';
import { pageOf } from '../../../reports/html/page.ts';
import { stackMarkup } from '../../../reports/stacks.ts';
import { plain } from '../../../reports/text.ts';
import { madeBy } from '../../../reports/version.ts';
import { type ComparisonResult, isUnchecked, type SetAside } from '../index.ts';
import { type Entry, OTHERS, otherLine, type SymptomText, stepsOf } from './entries.ts';
import { regressionPlot } from './outcomes.ts';
import { timelines } from './timelines.ts';
import { SCOPE, scopeLines, verdictLine, verdictTone } from './words.ts';

/** `comparison.html`. */
export function comparisonPage(result: ComparisonResult, entries: readonly Entry[]): string {
  return pageOf(
    `${isUnchecked(result) ? 'not checked' : result.verdict}: ${plain(result.target)}`,
    html`<header class="claim ${verdictTone(result)}"><h1>${verdictLine(result)}</h1>${entries.length > 1 && entries.map(({ number, heading }) => html`<p><a href="#change-${number}">${heading}</a></p>`)}</header>
    <main>${entries.map(section)}<section><h2>${SCOPE}</h2>${list(scopeLines(result))}</section>${result.setAside && html`<h2>Incidents that were set aside</h2>${result.setAside.map(setAside)}`}</main><footer class="soft"><p>${madeBy} In a timeline, a frame marks what differs.</p></footer>`,
  );
}

function section(entry: Entry): Markup {
  const others = entry.others.map((other) => folded(otherLine(other), body(other)));
  return html`<section class="finding" id="change-${entry.number}"><h2>${entry.heading}</h2>${body(entry)}
    ${others.length > 0 && html`<h3>${OTHERS}</h3>${others}`}</section>`;
}

function body({
  symptom,
  summary,
  messages,
  stacks,
  steps,
  table: [heads, ...rows],
  promises,
  commands,
}: SymptomText): Markup {
  return html`${summary.length > 0 && list(summary)}${steps.length > 0 && html`<h3>Steps</h3>${stepList(steps)}`}
    ${symptom.regression && regressionPlot(symptom.regression)}${heads && html`<div class="compared">${table('Differences', heads, rows)}</div>`}
    ${promises.map((promise, nth) => html`<p class="claim ${nth < symptom.breaks.length ? 'bad' : symptom.fixes.length > 0 ? 'good' : 'warn'}">${promise}</p>`)}
    ${messages.map((message) => html`<p>${message}</p>`)}${stackMarkup(stacks)}${symptom.example && !symptom.regression && timelines(symptom.example)}${commands.map(command)}`;
}

function setAside({ incident: { kind, message, stacks }, scenario, reason }: SetAside): Markup {
  return folded(`${kind}: ${reason}`, html`<p>${message}</p>${stepList(stepsOf({ scenario }))}${stackMarkup(stacks)}`);
}

function stepList(steps: readonly string[]): Markup {
  return html`<ol class="steps">${steps.map((step) => html`<li>${step}</li>`)}</ol>`;
}

function list(lines: readonly string[]): Markup {
  return html`<ul>${lines.map((line) => html`<li>${line}</li>`)}</ul>`;
}
