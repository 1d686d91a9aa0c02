import type { Row, Timeline } from '../../engine/index.ts';
import { cellsText } from './comparison.ts';
import { stillsOf } from './frames.ts';
import { naming } from './names.ts';

/** These change with every load, or repeat the time at which an event is told. */
const untold = new Set(['Used', 'Score', 'ReplicaNum', 'Created', 'Finished', 'Files', 'Path']);

/** A time as reports show it. */
export function timeText(ms: number): string {
  return `${Math.round(ms / 100) / 10} s`;
}

/** What changed during each step, in short lines. */
export function eventsByStep(timeline: Timeline | undefined): ReadonlyMap<number, readonly string[]> {
  const named = naming(timeline?.aliases ?? []);
  const stills = stillsOf(timeline);
  const events = new Map<number, string[]>();
  for (const [nth, { step, atMs, changed, gone }] of (timeline?.moments ?? []).entries()) {
    const before = stills[nth - 1];
    if (before === undefined) continue;
    const lines = [
      ...changed.flatMap((row) =>
        changeOf(before.rows.get(row.name), row).map((change) => `${row.name}: ${named(change)}`),
      ),
      ...gone.map((name) => `${name} is gone`),
    ];
    const when = timeline?.isFine && atMs > before.atMs ? `at ${timeText(atMs)}, ` : '';
    events.set(step, [...(events.get(step) ?? []), ...lines.map((line) => when + line)]);
  }
  return events;
}

/** How much one of these lines matters to a finding, given the number of its step. */
export type Weigh = (change: string, step: number) => 'essential' | 'usual' | 'unrelated';

/** Whether one of these lines is about a row, and names no other time than `atMs` if that is given. */
export function isEventOf(line: string, name: string, atMs?: number): boolean {
  const [, time, event = ''] = /^(?:at ([\d.]+ s), )?(.*)/s.exec(line) ?? [];
  const isThen = time === undefined || atMs === undefined || time === timeText(atMs);
  return isThen && (event.startsWith(`${name}: `) || event === `${name} is gone`);
}

function changeOf(was: Row | undefined, { subject, cells }: Row): string[] {
  if (was === undefined && subject === 'score') return [];
  const columns = Object.keys({ ...cells, ...was?.cells }).filter(
    (column) => !untold.has(column) && cells[column] !== was?.cells[column],
  );
  return columns.length === 0 ? [] : [`${was === undefined ? 'new, ' : ''}${cellsText(cells, columns)}`];
}
