import { askText } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import type { Wire } from '../connection/wire.ts';

/** The clock of a target, in milliseconds since 1970; asking it costs no statement. */
export type TargetClock = () => number;

const sql = 'SELECT UNIX_TIMESTAMP()';
/** The clock is known well enough, or has been watched for long enough to have shown a new second. */
const PRECISION_MS = 20;
const WATCHED_MS = 1_200;
/** Slow answers tell little. While the clock may be further off than this, it is watched for longer. */
const ROUGH_MS = 500;
const LONGEST_MS = 6_000;
const PAUSE_MS = 10;

/**
 * Sets a clock by that of the target, which only shows whole seconds: it is asked until a second begins.
 * Rejects with a TargetError when it shows no time.
 */
export async function readClock(wire: Wire): Promise<TargetClock> {
  // How far the target's clock is ahead of this process's, at the least and at the most.
  let leastMs = Number.NEGATIVE_INFINITY;
  let mostMs = Number.POSITIVE_INFINITY;
  const startMs = performance.now();
  const limitMs = (): number => (mostMs - leastMs > ROUGH_MS ? LONGEST_MS : WATCHED_MS);
  while (mostMs - leastMs > PRECISION_MS && performance.now() - startMs < limitMs()) {
    const askedMs = performance.now();
    const shownMs = 1000 * seconds(await askText(wire, sql));
    leastMs = Math.max(leastMs, shownMs - performance.now());
    mostMs = Math.min(mostMs, shownMs + 1000 - askedMs);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
  const aheadMs = (leastMs + mostMs) / 2;
  return () => Math.round(performance.now() + aheadMs);
}

function seconds(text: string): number {
  if (/^\d{1,12}$/.test(text)) return Number(text);
  throw unreadable(sql, `expected seconds as a whole number, got "${text.slice(0, 40)}"`);
}
