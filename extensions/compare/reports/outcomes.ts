import type { MeasureName } from '../../../fixtures/documents.ts';
import { countOf } from '../../../model/util/lists.ts';
import { html, type Markup, scrolling } from '../../../reports/html/markup.ts';
import { type Point, plot } from '../../../reports/html/plot.ts';
import type { Regression } from '../index.ts';

interface Wording {
  /** What a target does that is worse in it. */
  readonly flaw: string;
  readonly total: string;
  /** What the plot shows, where that is not the total so far. */
  readonly curve?: string;
  readonly unit?: number;
}

const wordings: Record<MeasureName, Wording> = {
  unrepaired: { flaw: 'leaves repairs stuck that the base completes', total: 'replicas left to repair' },
  underReplication: {
    flaw: 'stays longer below full replication',
    total: 'replica-seconds below full replication',
    curve: 'replicas that are missing or unusable',
  },
  draining: {
    flaw: 'takes longer to empty a backend',
    total: 'replica-seconds on leaving backends',
    curve: 'replicas on leaving backends',
  },
  diskSpread: { flaw: 'leaves disks less evenly filled', total: 'spread of disk use, in percentage points' },
  replicaSpread: { flaw: 'leaves replicas less evenly spread', total: 'spread of replicas among backends' },
  returns: { flaw: 'moves more tablets back', total: 'moves back to a former disk' },
  timeToBalance: { flaw: 'takes longer to balance', total: 'seconds until the last move', curve: 'moves' },
  moves: { flaw: 'needs more moves', total: 'moves' },
  bytes: { flaw: 'copies more data', total: 'GiB copied', unit: 2 ** 30 },
};

/** What the target achieves less well, and how often. */
export function regressionTitle({ measure, most, values }: Regression): string {
  const { target = [] } = values.find((each) => each.measure === measure) ?? {};
  return `the target ${wordings[measure].flaw}, under ${countOf(target, (value) => value > most)} of ${target.length} schedules`;
}

/** The range of each measure that is not always zero, below a row of heads. */
export function regressionRows({ values, curves }: Regression): [what: string, base: string, target: string][] {
  const rows = values
    .filter(({ base, target }) => Math.max(...base, ...target) >= 1)
    .map(({ measure, base, target }): [string, string, string] => [
      wordings[measure].total,
      rangeText(measure, base),
      rangeText(measure, target),
    ]);
  return [[`under ${curves.base.length} schedules`, 'base', 'target'], ...rows];
}

function rangeText(measure: MeasureName, values: readonly number[]): string {
  const ends = [Math.min(...values), Math.max(...values)].map((value) =>
    Math.round(value / (wordings[measure].unit ?? 1)),
  );
  return [...new Set(ends)].join(' to ');
}

/** Both builds over time. */
export function regressionPlot({ measure, curves }: Regression): Markup {
  const { total, curve = total, unit = 1 } = wordings[measure];
  const series = (['base', 'target'] as const).map((side) => ({
    legend: side,
    curves: curves[side].map((points) => points.map(({ seconds, value }): Point => [seconds, value / unit])),
  }));
  const label = `Over time: ${curve}`;
  return html`<figure>${scrolling(label, plot(label, series))}<figcaption>${label}. Strong lines show the schedule of the fixture, and faint ones the others.</figcaption></figure>`;
}
