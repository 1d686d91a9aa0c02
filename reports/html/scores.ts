import type { Course } from '../story/course.ts';
import { html, type Markup, scrolling } from './markup.ts';
import { type Point, plot } from './plot.ts';

const MOST_SERIES = 8;

/** The load score of each backend over time; nothing where the target has shown none. */
export function scorePlot({ frames }: Course): Markup | undefined {
  const series = [...seriesOf(frames)].slice(0, MOST_SERIES);
  if (series.length === 0) return undefined;
  const named = series.map(([name, points]) => ({ legend: `${name}: ${points.at(-1)?.[1]}`, curves: [points] }));
  const svg = plot(`Load scores over time. At the end: ${named.map(({ legend }) => legend).join(', ')}`, named);
  return html`<figure>${scrolling('Load scores', svg)}<figcaption>Load scores on the target. Replicas should move from high scores to low ones.</figcaption></figure>`;
}

function seriesOf(frames: Course['frames']): ReadonlyMap<string, Point[]> {
  const series = new Map<string, Point[]>();
  for (const { atMs, rows } of frames) {
    for (const { subject, name, cells } of rows.values()) {
      const score = Number(cells.Score);
      if (subject === 'score' && Number.isFinite(score))
        series.set(name, [...(series.get(name) ?? []), [atMs / 1000, score]]);
    }
  }
  return series;
}
