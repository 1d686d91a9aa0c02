import { type Subject, subjects } from '../../../engine/index.ts';
import { type Bar, bar, barOf } from '../../../reports/html/bars.ts';
import { type Content, html, type Markup, table } from '../../../reports/html/markup.ts';
import { narrate } from '../../../reports/narrate.ts';
import {
  ANSWER,
  type Both,
  type CanonicalRow,
  type Difference,
  differencesOf,
  type Example,
  type State,
  statesOf,
} from '../index.ts';
import { briefOf, valueText } from './sentences.ts';

const MOST_STEPS = 12;
const MOST_LANES = 12;
/** These say most about a scenario, also where the builds agree on them. */
const background: ReadonlySet<string> = new Set(['backend', 'replica', 'task', 'job', 'folder', 'cluster']);

interface Column extends Both<State> {
  readonly head: string;
  readonly differences: readonly Difference[];
}

/** The timelines of both builds, with a column for each step and the same lanes. */
export function timelines(example: Example): Markup[] {
  const columns = columnsOf(example);
  const lanes = lanesOf(columns);
  return (['base', 'target'] as const).map((side) => {
    const rows = lanes.map((name) => [name, ...columns.map((column) => cell(column, side, name))]);
    const label = `Timeline of the ${side}`;
    return html`<h4>${label}</h4><div class="timeline">${table(label, ['Step', ...columns.map(({ head }) => head)], rows)}</div>`;
  });
}

function columnsOf({ scenario, step, base, target }: Example): Column[] {
  const [ofBase, ofTarget] = [statesOf(base.timeline), statesOf(target.timeline)];
  const columns = scenario.commands.map((command, nth) => {
    const states = { base: ofBase[nth + 1] ?? new Map(), target: ofTarget[nth + 1] ?? new Map() };
    return { ...states, head: `${nth + 1}. ${narrate(command)}`, differences: differencesOf(states) };
  });
  return columns.filter((_, nth) => nth + 1 === step || nth >= columns.length - MOST_STEPS);
}

function lanesOf(columns: readonly Column[]): string[] {
  // Whole rows of views are wide, and mostly repeat the other lanes.
  const differing = columns.flatMap(({ differences }) =>
    differences.filter(({ subject }, nth) => subject !== 'detail' || nth === 0).map(({ name }) => name),
  );
  const rows = columns.flatMap(({ base }) => [...base.values()].filter(({ subject }) => background.has(subject)));
  const isEventful = ({ name, subject, cells }: CanonicalRow): boolean =>
    subject !== 'backend' || cells.State !== 'alive' || !columns[0]?.base.has(name);
  const [, ...lanes] = [...new Set([ANSWER, ...differing, ...rows.filter(isEventful).map(({ name }) => name)])].slice(
    0,
    MOST_LANES,
  );
  return [ANSWER, ...lanes.sort()];
}

function cell(column: Column, side: 'base' | 'target', name: string): Content {
  const row = column[side].get(name);
  const difference = column.differences.find((each) => each.name === name);
  if (row === undefined) return difference !== undefined && html`<strong class="idle">not there</strong>`;
  const { text, tone } = barFor(row);
  if (difference === undefined) return html`<span class="${tone}">${text}</span>`;
  const isHidden = [column.base, column.target]
    .map((state) => state.get(name))
    .every((each) => each && barFor(each).text === text);
  return html`<strong class="${tone}">${text}${isHidden && `, ${difference.column} ${valueText(difference[side])}`}</strong>`;
}

function barFor(row: CanonicalRow): Bar {
  const { subject, cells } = row;
  if (subject === 'answer') return bar(cells.Outcome ?? '');
  return (
    (isOfTimeline(subject) ? barOf(subject, cells) : undefined) ?? {
      text: briefOf(row),
      tone: 'idle',
    }
  );
}

function isOfTimeline(subject: CanonicalRow['subject']): subject is Subject {
  return subjects.some((each) => each === subject);
}
