import type { Budget } from './budget.ts';
import { inLanes } from './pacing/lanes.ts';

/** One of several parts of a search; `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** How far a shard has come: its jobs with numbers below `next` are done, except those that are `open`. */
export interface Position {
  readonly next: number;
  readonly open: readonly number[];
}

/** Which jobs this process does. They are numbered from 0. */
export interface JobPlan {
  /** Of all shards together. May be infinite. */
  readonly count: number;
  /** Whether a further job begins although `count` have. */
  readonly goesOn?: () => boolean;
  readonly shard?: Shard | undefined;
  /** How many run at a time; 1 when absent. */
  readonly lanes?: number;
  /** So many of the first jobs run in one further lane. */
  readonly apart?: number;
  /** Work that takes the lanes before the jobs do, in the first shard. */
  readonly first?: readonly (() => Promise<void>)[] | undefined;
  /** Where an earlier process has stopped. */
  readonly resumed?: Position | undefined;
  /** Called after each job. */
  readonly onPosition?: (position: Position) => void;
}

/** Whether this process does the work that only one of all shards does. */
export function isFirstShard(shard: Shard | undefined): boolean {
  return (shard?.index ?? 1) === 1;
}

/** Does the jobs of one shard in their order, while the budget lasts. */
export async function runJobs(plan: JobPlan, budget: Budget, work: (number: number) => Promise<void>): Promise<void> {
  const { shard = { index: 1, count: 1 }, lanes = 1, apart = 0, resumed } = plan;
  const open = new Set(resumed?.open);
  let next = resumed?.next ?? shard.index - 1;
  const isApart = (number: number): boolean => number < apart;
  for (; isApart(next); next += shard.count) open.add(next);
  function* numbers(): Generator<number> {
    yield* [...open].filter((number) => !isApart(number));
    while ((next < plan.count || plan.goesOn?.() === true) && !budget.isSearchOver) {
      open.add(next);
      next += shard.count;
      yield next - shard.count;
    }
  }
  const take = async (number: number): Promise<void> => {
    if (budget.hasBailed) return;
    await work(number);
    open.delete(number);
    plan.onPosition?.({ next, open: [...open] });
  };
  function* tasks(): Generator<() => Promise<void>> {
    if (isFirstShard(shard)) yield* plan.first ?? [];
    for (const number of numbers()) yield () => take(number);
  }
  await Promise.all([inLanes(1, [...open].filter(isApart), take), inLanes(lanes, tasks(), (task) => task())]);
}
