/**
 * Turns of the real event loop. Node.js runs all ticks and promises, and reports unhandled rejections, between any two immediates. So each
 * turn is a real immediate, but many of them share one pass through the loop, which costs system calls.
 */
import { AsyncResource } from 'node:async_hooks';
import { realSetImmediate } from '../realTime.ts';

const MOST_TURNS_OF_A_PASS = 64;

/** The context of no simulated process. */
const outside = new AsyncResource('SimulatorTurn', { requireManualDestroy: true });

const waiting: (() => void)[] = [];
/** The immediates that are set and have not run. */
let planned = 0;
/** How many turns have been used since the last one that nobody wanted. So many more are likely to follow. */
let streak = 0;

/** Calls back, outside any process, when no tick or promise has anything left to do. */
export function onTurn(callback: () => void): void {
  if (waiting.push(callback) > planned) outside.runInAsyncScope(planPass);
}

/** Calls back after a whole pass, in which native code, other threads and real timers have had their turn too. */
export function afterPass(callback: () => void): void {
  outside.runInAsyncScope(() => realSetImmediate(() => realSetImmediate(callback)));
}

function planPass(): void {
  const count = Math.min(MOST_TURNS_OF_A_PASS, 1 + streak);
  planned += count;
  for (let nth = 0; nth < count; nth += 1) realSetImmediate(turn);
}

function turn(): void {
  planned -= 1;
  const callback = waiting.shift();
  streak = callback === undefined ? 0 : streak + 1;
  callback?.();
}
