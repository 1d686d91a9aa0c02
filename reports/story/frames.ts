import type { Row, Timeline } from '../../engine/index.ts';
import type { Rows } from './comparison.ts';

/** All rows at one moment. */
export interface Still {
  readonly step: number;
  readonly atMs: number;
  readonly rows: Rows;
}

/** One moment on the target and on the reference. */
export interface Frame extends Still {
  readonly expected: Rows;
  /** Whether the step is over. */
  readonly isEnd: boolean;
}

/** Adds up the changes of a timeline. */
export function stillsOf(timeline: Timeline | undefined): Still[] {
  const rows = new Map<string, Row>();
  return (timeline?.moments ?? []).map(({ step, atMs, changed, gone }) => {
    for (const name of gone) rows.delete(name);
    for (const row of changed) rows.set(row.name, row);
    return { step, atMs, rows: new Map(rows) };
  });
}

/** Lays two timelines side by side: at the end of each step, and where they are fine, whenever either of them changes. */
export function framesOf(seen: Timeline | undefined, expected: Timeline | undefined): Frame[] {
  const [target, reference] = [stillsOf(seen), stillsOf(expected)];
  const ends = target.filter(({ step }, nth) => target[nth + 1]?.step !== step);
  return ends.flatMap((end): Frame[] => {
    const { step } = end;
    const within = seen?.isFine
      ? [...target, ...reference].filter((each) => each.step === step && each.atMs < end.atMs)
      : [];
    const times = [...new Set(within.map(({ atMs }) => atMs))].sort((left, right) => left - right);
    return [
      ...times.map((atMs) => ({
        step,
        atMs,
        rows: rowsAt(target, step, atMs),
        expected: rowsAt(reference, step, atMs),
        isEnd: false,
      })),
      { ...end, expected: rowsAt(reference, step, Number.POSITIVE_INFINITY), isEnd: true },
    ];
  });
}

function rowsAt(stills: readonly Still[], step: number, atMs: number): Rows {
  return stills.findLast((each) => each.step < step || (each.step === step && each.atMs <= atMs))?.rows ?? new Map();
}
