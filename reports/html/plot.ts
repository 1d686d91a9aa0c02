import { curveStepAfter, line, scaleLinear } from '../libraries/bundled.ts';
import { html, type Markup } from './markup.ts';

/** A value from a moment on. */
export type Point = [seconds: number, value: number];

/** Curves that are drawn alike. All but the first are faint. */
export interface Series {
  readonly legend: string;
  readonly curves: readonly (readonly Point[])[];
}

/** Up to eight series over time. */
export function plot(label: string, series: readonly Series[]): Markup {
  const points = series.flatMap(({ curves }) => curves.flat());
  const times = points.map(([seconds]) => seconds);
  const end = Math.max(1, ...times) * 1.05;
  const x = scaleLinear([Math.min(...times), end], [60, 860]);
  const y = scaleLinear([0, Math.max(1, ...points.map(([, value]) => value))], [130, 10]).nice(4);
  const path = line<Point>(
    ([seconds]) => x(seconds),
    ([, value]) => y(value),
  )
    .curve(curveStepAfter)
    .digits(1);
  const drawn = (curve: readonly Point[]): Markup => ({
    markup: path([...curve, [end, curve.at(-1)?.[1] ?? 0]]) ?? '',
  });
  const lines = series.map(({ legend, curves: [first = [], ...others] }, nth) => [
    others.map((curve) => html`<path class="series s${nth}" opacity=".25" d="${drawn(curve)}"/>`),
    html`<path class="series s${nth}" d="${drawn(first)}M880 ${12 + 17 * nth}h30"/><text x="918" y="${16 + 17 * nth}">${legend}</text>`,
  ]);
  return html`<svg class="wide" viewBox="0 0 1120 152" role="img" aria-label="${label}">
    ${y.ticks(4).map((tick) => html`<path class="rule" d="M60 ${y(tick)}H860"/><text class="soft" x="52" y="${y(tick) + 4}" text-anchor="end">${tick}</text>`)}
    ${x.ticks(8).map((tick) => html`<text class="soft" x="${x(tick)}" y="147" text-anchor="middle">${tick} s</text>`)}${lines}</svg>`;
}
