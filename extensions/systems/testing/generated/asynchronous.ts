/**
 * Draws and opens stores in memory that lose their last writes by design: they sync now and then, or their follower lags
 * and outside voters promote it. Each has a budget that it either keeps or clearly exceeds.
 */

import * as fc from 'fast-check';
import type { Link } from '../../history/events.ts';
import type { Budget } from '../../stores/driver/budget.ts';
import type { Replicated } from '../../stores/driver/store.ts';
import { never, pause } from '../memoryCluster.ts';

const TICK_MS = 50;
const CALL_MS = 100;

/** A leader `a` with one follower `b`. */
export interface AsynchronousDesign {
  /** How often the leader syncs. A crash takes what it has written since. 0 syncs each write. */
  readonly syncMs: number;
  /** How far behind the follower is. */
  readonly lagMs: number;
  /** How long the voters wait before they promote the follower. Without it the leader is fixed. */
  readonly failoverMs?: number | undefined;
  readonly startMs: number;
  readonly budget?: Budget;
}

interface Node {
  readonly name: string;
  /** The ids with the times of their writes. */
  log: (readonly [id: string, atMs: number])[];
  syncedMs: number;
  /** The time up to which it has the leader's writes. */
  followedMs: number;
  upAtMs: number;
  isFrozen: boolean;
}

/** The voters are on the follower's side of a partition. They promote no follower that was already out of touch. */
export function asynchronousStore({ syncMs, lagMs, failoverMs, startMs, budget }: AsynchronousDesign): Replicated {
  const now = (): number => performance.now();
  const fresh = (name: string): Node => ({
    name,
    log: [],
    syncedMs: now(),
    followedMs: now(),
    upAtMs: 0,
    isFrozen: false,
  });
  let [leader, follower] = [fresh('a'), fresh('b')];
  let links: readonly Link[] = [];
  /** When the leader last took a write or could have. */
  let aliveMs = now();
  /** When the voters last saw the leader. */
  let seenMs = now();
  const named = (name: string): Node => (leader.name === name ? leader : follower);
  const runs = (node: Node): boolean => node.upAtMs <= now() && !node.isFrozen;
  // A leader that has lost the voters stops before they promote the other.
  const isFenced = (): boolean => failoverMs !== undefined && now() - seenMs > Math.min(failoverMs / 2, 500);
  const tick = (): void => {
    if (runs(leader) && links.length === 0) seenMs = now();
    if (runs(leader) && !isFenced()) aliveMs = now();
    if (runs(leader) && now() - leader.syncedMs >= syncMs) leader.syncedMs = now();
    if (runs(leader) && runs(follower) && links.length === 0) {
      follower.followedMs = now() - lagMs;
      follower.log = leader.log.slice(0, 1 + leader.log.findLastIndex(([, atMs]) => atMs <= follower.followedMs));
    }
    const isCurrent = aliveMs - follower.followedMs <= lagMs + 600;
    if (failoverMs === undefined || now() - seenMs < failoverMs || !runs(follower) || !isCurrent) return;
    [leader, follower] = [follower, leader];
    follower.followedMs = Number.NEGATIVE_INFINITY;
    links = [];
    seenMs = now();
  };
  let timer = setTimeout(function repeat() {
    tick();
    timer = setTimeout(repeat, TICK_MS);
  });
  const reach = async (node: () => Node): Promise<Node> => {
    await pause(CALL_MS);
    if (node().upAtMs > now()) throw new Error('connection refused');
    return node().isFrozen ? never() : node();
  };
  const ids = async (node: () => Node): Promise<readonly string[]> => (await reach(node)).log.map(([id]) => id);
  return {
    nodes: ['a', 'b'],
    quorum: 1,
    settleMs: 20_000,
    ...(budget && { budget }),
    ...(failoverMs === undefined ? { fixedLeader: 'a' } : { outsideVoters: true, leader: async () => leader.name }),
    async write(id) {
      const { log } = await reach(() => leader);
      if (isFenced()) return 'failed';
      log.push([id, now()]);
      return 'ok';
    },
    read: () => ids(() => leader),
    readNode: (name) => ids(() => named(name)),
    async stop(name) {
      const node = named(name);
      node.upAtMs = Number.POSITIVE_INFINITY;
      if (node === leader && syncMs > 0) node.log = node.log.filter(([, atMs]) => atMs <= node.syncedMs);
    },
    async start(name) {
      Object.assign(named(name), { upAtMs: now() + startMs, syncedMs: now() + startMs });
    },
    async freeze(name, isFrozen) {
      Object.assign(named(name), { isFrozen });
    },
    async cutLinks(given) {
      links = given;
      return 'it took effect';
    },
    close: async () => clearTimeout(timer),
  };
}

/** A store with a budget, and the part of the budget that it exceeds, if any. */
export interface BudgetedStore extends AsynchronousDesign {
  readonly exceeds: 'lostMs' | 'stalledMs' | undefined;
}

/** The most that a design loses. The kit cuts the leader's links for a second before it takes the machine away. */
function worstLossMs({ syncMs, lagMs, failoverMs }: AsynchronousDesign): number {
  return failoverMs === undefined ? Math.max(syncMs, 1000 + lagMs) : lagMs + 600;
}

function withBudget(design: AsynchronousDesign, wish: BudgetedStore['exceeds']): BudgetedStore {
  const { syncMs, lagMs, failoverMs, startMs } = design;
  const lostMs =
    wish === 'lostMs' ? Math.ceil((failoverMs === undefined ? syncMs : lagMs) / 2) : worstLossMs(design) + 500;
  const stalledMs = wish === 'stalledMs' ? Math.ceil((failoverMs ?? startMs) / 2) : (failoverMs ?? 0) + startMs + 5000;
  const machine = { lostMs: worstLossMs(design) + 500 };
  // The loss of a machine would catch every small budget, whatever the store does in a crash.
  return {
    ...design,
    exceeds: wish,
    budget: { lostMs, stalledMs, ...(failoverMs === undefined && { 'machine-loss': machine }) },
  };
}

const timing = { lagMs: fc.integer({ min: 400, max: 1500 }), startMs: fc.integer({ min: 1000, max: 5000 }) };

/** Half of them keep their budget. The others lose or stall for twice as long as it allows. */
export const budgetedStores: fc.Arbitrary<BudgetedStore> = fc
  .tuple(
    fc.oneof(
      fc.record({ ...timing, syncMs: fc.integer({ min: 1000, max: 6000 }) }),
      fc.record({ ...timing, syncMs: fc.constant(0), failoverMs: fc.integer({ min: 2000, max: 12_000 }) }),
    ),
    fc.constantFrom(undefined, undefined, 'lostMs', 'stalledMs'),
  )
  .map(([design, wish]) => withBudget(design, wish));
