import { MessageChannel } from 'node:worker_threads';
import { inLanes } from '../../engine/index.ts';
import { pins, type SearchResult } from '../../extensions/explore/index.ts';
import { type Threads, withThreads } from '../threads/threads.ts';
import { type OnDepth, type SearchOrder, searchAsOrdered } from './order.ts';

/** A thread has to be started and to get up to speed, which takes as long as to search about so many states. */
const FEW_STATES = 50_000;

/** How many threads are worth their while, of as many as are allowed. */
export function threadsFor(orders: readonly SearchOrder[], jobs: number): number {
  const states = orders.reduce((sum, order) => sum + mostStatesOf(order), 0);
  return states < FEW_STATES ? 1 : Math.min(jobs, orders.length);
}

/**
 * Searches scopes, several at the same time. What is found does not depend on how many.
 *
 * @param threads how many threads search; with 1 it is this one.
 * @returns the results in the order of `orders`.
 * @throws whatever goes wrong in a thread, for example when its memory is full.
 */
export async function searchAll(
  orders: readonly SearchOrder[],
  threads: number,
  onDepth: OnDepth,
): Promise<readonly SearchResult[]> {
  if (threads < 2) return orders.map((order) => searchAsOrdered(order, onDepth));
  const results = new Map<SearchOrder, SearchResult>();
  // The largest come first, so that no thread is left with one of them when the others have ended.
  const open = [...orders].sort((one, other) => mostStatesOf(other) - mostStatesOf(one));
  await withThreads(threads, (pool) =>
    inLanes(threads, open, async (order) => void results.set(order, await searchIn(pool, order, onDepth))),
  );
  return orders.flatMap((order) => results.get(order) ?? []);
}

function mostStatesOf({ scope, maxStates }: SearchOrder): number {
  return Math.min(maxStates, pins.get(scope)?.states ?? maxStates);
}

function searchIn(threads: Threads, order: SearchOrder, onDepth: OnDepth): Promise<SearchResult> {
  const { port1: own, port2: port } = new MessageChannel();
  own.on('message', (depth: Parameters<OnDepth>) => onDepth(...depth)).unref();
  return threads.run('searchWithProgress', { order, port }, [port]);
}
