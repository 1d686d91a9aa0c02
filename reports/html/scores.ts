import { scaleLinear } from 'd3-scale';
import { curveStepAfter, line } from 'd3-shape';
import type { Course } from '../story/course.ts';
import { html, type Markup, scrolling } from './markup.ts';

const MOST_SERIES = 8;

type Point = [seconds: number, score: number];

/** The load score of each backend over time; nothing where the target has shown none. */
export function scorePlot({ frames }: Course): Markup | undefined {
  const series = [...seriesOf(frames)].slice(0, MOST_SERIES);
  const points = series.flatMap(([, each]) => each);
  if (points.length === 0) return undefined;
  const times = points.map(([seconds]) => seconds);
  const end = Math.max(1, ...times) * 1.05;
  const x = scaleLinear([Math.min(...times), end], [60, 860]);
  const y = scaleLinear([0, Math.max(1, ...points.map(([, score]) => score))], [130, 10]).nice(4);
  const path = line<Point>(
    ([seconds]) => x(seconds),
    ([, score]) => y(score),
  )
    .curve(curveStepAfter)
    .digits(1);
  const legends = series.map(([name, each]) => `${name}: ${each.at(-1)?.[1]}`);
  const lines = series.map(([, each], nth) => {
    const drawn = path([...each, [end, each.at(-1)?.[1] ?? 0]]);
    return html`<path class="series s${nth}" d="${{ markup: drawn ?? '' }}M880 ${12 + 17 * nth}h30"/><text x="918" y="${16 + 17 * nth}">${legends[nth]}</text>`;
  });
  const svg = html`<svg class="wide" viewBox="0 0 1120 152" role="img" aria-label="Load scores over time. At the end: ${legends.join(', ')}">
    ${y.ticks(4).map((tick) => html`<path class="rule" d="M60 ${y(tick)}H860"/><text class="soft" x="52" y="${y(tick) + 4}" text-anchor="end">${tick}</text>`)}
    ${x.ticks(8).map((tick) => html`<text class="soft" x="${x(tick)}" y="147" text-anchor="middle">${tick} s</text>`)}${lines}</svg>`;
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
