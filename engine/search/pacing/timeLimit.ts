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

/** When one of several pieces of work must end, so that each of them gets as much of what is left. */
export function fairEnd(endMs: EndMs, pieces: number): EndMs {
  const nowMs = performance.now();
  return nowMs + Math.max(0, endMs - nowMs) / pieces;
}
