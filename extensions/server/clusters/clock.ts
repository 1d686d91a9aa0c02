import { randomInt } from 'node:crypto';
import type { Choose } from '../../../model/replication/draft.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';

/** Tells the time in milliseconds, on the scale of the model. */
export type Clock = () => number;

/** The time of day as it was when the process started, and from then on without steps. */
export function wallClock(): Clock {
  const startMs = Date.now() - EPOCH_MS - performance.now();
  return () => Math.floor(startMs + performance.now());
}

/** Decides what the specification leaves open as a system would that nobody steers. */
export const byChance: Choose = (count) => randomInt(count);
