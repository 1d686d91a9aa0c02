import type { TraceStep, Witness } from '../../engine/index.ts';
import { narrate, narrateOutcome } from '../narrate.ts';
import { type Course, isCompared } from '../story/course.ts';
import { timeText, type Weigh } from '../story/events.ts';
import { weighing } from '../story/parting.ts';
import { mostRelevant, type Topic } from '../story/relevance.ts';
import { type Span, withJoinedWaits } from '../story/waits.ts';
import { plainStyle } from '../style.ts';
import { counted, plain } from '../text.ts';
import { abridged, toldSteps, topologyLine } from '../trace.ts';
import { type Content, html, type Markup } from './markup.ts';
import { raceTables } from './races.ts';
import { comparisonTable, listingTables } from './rows.ts';

const MOST_STEPS = 40;
const MOST_EVENTS = 30;
const MOST_ROWS = 16;

/** The steps of a scenario. Each opens to what happened on either side, and to the rows after it. */
export function stepList(seen: Witness, course: Course | undefined, topic: Topic, id: string): Markup {
  const { commands, topology } = seen.scenario;
  const [target, reference] = [
    toldSteps(seen),
    course === undefined || !isCompared(course) ? [] : toldSteps(course.expected),
  ];
  const parting = course?.parting?.step;
  const shown = withJoinedWaits(commands, parting).filter(
    ({ last }) => last >= commands.length - MOST_STEPS || last + 1 === parting,
  );
  const weigh = weighing(course, topic);
  const items = shown.map((span) => {
    const { command, last: nth } = span;
    const step = nth + 1;
    const tags = [
      step === parting && html` <span class="tag warn">first difference</span>`,
      step === commands.length && course && html` <span class="tag bad">violation</span>`,
    ];
    return html`<li value="${step}"><details class="step" id="${id}-step-${step}" ${course === undefined && step === commands.length && 'open'}>
      <summary>${narrate(command)}${joinedSteps(span, id)}${ending(target[nth])}${tags}</summary>
      <div class="pair">${events('On the reference', across(span, reference, weigh))}${events('On the target', across(span, target, weigh))}</div>
      ${listingTables(target[nth]?.outcome)}${course && rowsAfter(step, course, topic)}</details></li>`;
  });
  const left = shown.reduce((rest, { first, last }) => rest - (last - first + 1), commands.length);
  return html`<p class="soft" id="${id}-step-0">At the start: ${topologyLine(topology, plainStyle)}.
    ${left > 0 && `${counted(left, 'earlier step')} can be found in trace.md.`}</p><ol class="steps">${items}</ol>${raceTables(seen)}`;
}

/** Names the waits that were joined, with an anchor for each, since the timeline links to single steps. */
function joinedSteps({ first, last }: Span, id: string): Content {
  const anchors = Array.from({ length: Math.min(last - first, MOST_STEPS) }, (_, nth) => `${id}-step-${last - nth}`);
  const marks = anchors.map((anchor) => html`<span id="${anchor}"></span>`);
  return first < last && html` <span class="soft">(steps ${first + 1}-${last + 1})</span>${marks}`;
}

/** The last step of a span, with the events of all its steps. */
function across({ first, last }: Span, trace: readonly TraceStep[], weigh: Weigh): TraceStep | undefined {
  const steps = trace.slice(first, last + 1);
  const end = steps.at(-1);
  return end && abridged({ ...end, changes: steps.flatMap(({ changes }) => changes) }, last + 1, MOST_EVENTS, weigh);
}

function ending(step: TraceStep | undefined): Content {
  return (
    step !== undefined &&
    step.outcome.kind !== 'done' &&
    html` <span class="soft">→ ${plain(narrateOutcome(step.outcome), 200)}</span>`
  );
}

function events(side: string, step: TraceStep | undefined): Content {
  if (step === undefined) return false;
  const { changes, outcome, nowMs } = step;
  const lines = [...changes, `at ${timeText(nowMs)}, ${narrateOutcome(outcome)}`];
  return html`<div><b>${side}</b><ul>${lines.map((line) => html`<li>${plain(line)}</li>`)}</ul></div>`;
}

function rowsAfter(step: number, course: Course, topic: Topic): Content {
  const rows = course.frames.findLast((frame) => frame.step === step)?.comparisons ?? [];
  const ranked = mostRelevant(rows, topic, rows.length);
  const left = ranked.length - MOST_ROWS;
  return [
    comparisonTable(
      ranked.slice(0, MOST_ROWS).map((row) => ({ ...row, marked: row.differing })),
      isCompared(course),
    ),
    left > 0 && html`<p class="soft">and ${counted(left, 'less relevant row')}</p>`,
  ];
}
