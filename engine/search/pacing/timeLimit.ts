/** Until when something may go on, as `performance.now()` counts; without a limit for ever. */
export type EndMs = number;

/** No limit. */
export const never: EndMs = Number.POSITIVE_INFINITY;

export function endAfter(limitMs: number | undefined): EndMs {
  return limitMs === undefined ? never : performance.now() + limitMs;
}

export function isOver(endMs: EndMs): boolean {
  return performance.now() >= endMs;
}

/** A part of a time limit, up to a maximum. */
export interface TimeShare {
  readonly share: number;
  readonly mostMs: number;
}

/** How long that part is; 0 without a limit. */
export function partOf(limitMs: number | undefined, { share, mostMs }: TimeShare): number {
  return Math.min(mostMs, share * (limitMs ?? 0));
}

/** When one of several pieces of work must end, so that each of them gets as much of what is left. */
export function fairEnd(endMs: EndMs, pieces: number): EndMs {
  const nowMs = performance.now();
  return nowMs + Math.max(0, endMs - nowMs) / pieces;
}

/** A timer that is set for longer fires at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** Waits for work that cannot watch the time itself; undefined if the time ends first. The work then goes on, and its errors are ignored. */
export function awaitUntil<T>(endMs: EndMs, work: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const leftMs = Math.max(0, endMs - performance.now());
    const timer = setTimeout(() => resolve(undefined), Math.min(leftMs, LONGEST_TIMER_MS));
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
