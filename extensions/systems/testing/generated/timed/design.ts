/**
 * Draws stores whose losses and stalls follow from their timers, and computes from those timers what a fault can cost
 * at worst. The kit's table is tested against these stores.
 */

import * as fc from 'fast-check';
import type { Budget } from '../../../stores/driver/budget.ts';
import type { FaultKind, Role } from '../account.ts';

/**
 * What else decides when a node saves. It saves every `saveWrites` writes by `count`, or by that and its timer, whichever
 * is first. It looks at its timer only at the `next write`. Or its timer grows with its `age`.
 */
export type SaveHabit = 'count' | 'count or timer' | 'next write' | 'age';

/** How a store is built. Each shard has one leader, which takes its writes and serves its reads. */
export interface TimedDesign {
  readonly size: 1 | 3;
  /** With several shards, each node leads one of them at first. */
  readonly shards: 1 | 3;
  /** Whether every node has a copy of every shard. */
  readonly isReplicated: boolean;
  /** Whether the driver declares a quorum and a leader. A file of two commands cannot. */
  readonly showsRoles: boolean;
  /** The place of the node that leads the first shard at first. */
  readonly firstLeader: number;
  /** How long the others wait before they replace a leader. Without it the leaders are fixed. */
  readonly electionMs?: number | undefined;
  /** Each election draws a further time up to this. */
  readonly electionSpreadMs?: number;
  /** How often a node saves. A crash takes what it has got since. 0 saves each write. */
  readonly saveMs: number;
  /** Without it, only the timer decides. */
  readonly savesBy?: SaveHabit | undefined;
  readonly saveWrites?: number;
  /** How often a leader ships its log. With 0, a majority holds each write before it is acknowledged. */
  readonly shipMs: number;
  /** For how long a leader that ships its log goes on taking writes without a majority. Without it, it never stops. */
  readonly stepDownMs?: number | undefined;
  /** For how long writes wait for a follower that is gone, until the leader evicts it. */
  readonly evictionMs?: number | undefined;
  /** For how long a leader refuses writes when it is asked to shut down. */
  readonly handoverMs: number;
  readonly startMs: number;
  /** The part of their first period that saving and shipping have behind them when the store opens, from 0 to 1. */
  readonly phase: number;
  /** What a former leader does with the writes that only it holds. */
  readonly rejoin: 'discards' | 'merges' | 'diverges';
  /** Whether a call to a frozen node hangs, as over TCP, or fails at once. */
  readonly hangs: boolean;
  /** Whether the driver can cut the power and fill disks. A leader with a full disk refuses writes, and stays the leader. */
  readonly hasDiskFaults: boolean;
  readonly budget?: Budget;
}

/** The most that one fault can cost, however its moment and its length are chosen. */
export interface Worst {
  /** Infinite if a slower load or an older store always loses more. */
  readonly lostMs: number;
  /** Infinite if writes stall for as long as the fault lasts. */
  readonly stalledMs: number;
}

const FOREVER = Number.POSITIVE_INFINITY;

/** A deadline that the store keeps, as its owner would choose it. */
export function settleMsOf({ electionMs = 0, evictionMs = 0, shipMs, handoverMs, startMs }: TimedDesign): number {
  return Math.max(10_000, Math.ceil(1.5 * (Math.max(electionMs, evictionMs, handoverMs) + shipMs + startMs)));
}

function unsavedMs({ saveMs, savesBy = 'count or timer' }: TimedDesign): number {
  return savesBy === 'count or timer' ? saveMs : FOREVER;
}

function worstOnLeader(design: TimedDesign, fault: FaultKind): Worst {
  const { electionMs, shipMs, stepDownMs = FOREVER, handoverMs, isReplicated } = design;
  if (fault === 'shutdown') return { lostMs: 0, stalledMs: handoverMs };
  if (fault === 'full disk') return { lostMs: 0, stalledMs: FOREVER };
  if (fault === 'partition' && (shipMs > 0 || !isReplicated)) {
    if (electionMs === undefined) return { lostMs: 0, stalledMs: 0 };
    return { lostMs: shipMs + Math.min(stepDownMs, electionMs), stalledMs: Math.max(0, electionMs - stepDownMs) };
  }
  if (electionMs !== undefined) return { lostMs: shipMs, stalledMs: electionMs };
  if (fault === 'machine loss') return { lostMs: shipMs, stalledMs: FOREVER };
  return { lostMs: fault === 'crash' || fault === 'power' ? unsavedMs(design) : 0, stalledMs: FOREVER };
}

/** A node of unknown role may be a leader or a follower. A former leader that merges brings its writes back. */
export function worstOf(design: TimedDesign, fault: FaultKind, role: Role): Worst {
  const comesBack = design.rejoin === 'merges' && design.electionMs !== undefined && fault !== 'machine loss';
  const onLeader = { ...worstOnLeader(design, fault), ...(comesBack && { lostMs: 0 }) };
  const onFollower = {
    lostMs: 0,
    stalledMs: fault === 'shutdown' || fault === 'full disk' ? 0 : (design.evictionMs ?? 0),
  };
  switch (role) {
    case 'the leader':
    case 'the node':
      return onLeader;
    case 'a follower':
      return onFollower;
    case 'one node':
      return { lostMs: onLeader.lostMs, stalledMs: Math.max(onLeader.stalledMs, onFollower.stalledMs) };
    case 'a majority':
      return { lostMs: 0, stalledMs: 0 };
    case 'all nodes':
      return { lostMs: fault === 'crash' || fault === 'power' ? unsavedMs(design) : 0, stalledMs: FOREVER };
  }
}

/** From 100 ms to the longest time. It is as likely to lie between 100 ms and 1 s as between 1 s and 10 s. */
function timerUpTo(longestMs: number): fc.Arbitrary<number> {
  return fc.integer({ min: 0, max: 1000 }).map((step) => Math.round(100 * (longestMs / 100) ** (step / 1000)));
}

const timer = timerUpTo(60_000);
const sometimes = <Absent>(absent: Absent) => fc.oneof(fc.constant(absent), timer);

/** A leader is either fixed or elected, and its followers get each write either at once or at intervals. */
const replication = fc.oneof(
  fc.record({ saveMs: fc.constant(0), shipMs: fc.constant(0), evictionMs: sometimes(undefined) }),
  fc.record({ saveMs: sometimes(0), shipMs: timer }),
);
const failover = replication.chain((drawn) =>
  fc
    .record({ electionMs: timer, stepDownMs: drawn.shipMs > 0 ? sometimes(undefined) : fc.constant(undefined) })
    .map((election) => ({ ...drawn, ...election })),
);
const unreplicated = fc.record({ saveMs: fc.oneof(fc.constant(0), timer, timer), shipMs: fc.constant(0) });
/** A saving that depends on the load or on the age of the store. Under the kit's load it comes every few seconds or sooner. */
const unsteady = fc.record({
  saveMs: timerUpTo(3000),
  shipMs: fc.constant(0),
  savesBy: fc.constantFrom<SaveHabit>('count', 'count or timer', 'next write', 'age'),
  saveWrites: fc.integer({ min: 5, max: 100 }),
});

const three = { size: 3, shards: 1, isReplicated: true, showsRoles: true } as const;
const one = { size: 1, shards: 1, isReplicated: false, showsRoles: false } as const;
const layouts = fc.oneof(
  unreplicated.map((timers) => ({ ...one, ...timers })),
  unsteady.map((timers) => ({ ...one, ...timers })),
  unreplicated.map((timers) => ({ ...three, ...timers, shards: 3, isReplicated: false, showsRoles: false }) as const),
  replication.map((timers) => ({ ...three, ...timers })),
  { weight: 3, arbitrary: failover.map((timers) => ({ ...three, ...timers })) },
  failover.map((timers) => ({ ...three, ...timers, showsRoles: false })),
  failover.map((timers) => ({ ...three, ...timers, shards: 3, showsRoles: false }) as const),
);

const habits = fc.record({
  firstLeader: fc.nat(2),
  handoverMs: sometimes(0),
  startMs: timerUpTo(5000),
  phase: fc.nat(99).map((percent) => percent / 100),
  rejoin: fc.constantFrom('discards', 'discards', 'merges', 'diverges'),
  hangs: fc.boolean(),
  hasDiskFaults: fc.boolean(),
});

/** More than such a store loses while it is young and under the kit's load. */
const LOOSE_BUDGET = { lostMs: 4000 };

/** The store does not keep its budget. That is half of what the slowest timer of its sort takes, if a timer bounds the loss. */
function withTightBudget(design: TimedDesign, key: 'lostMs' | 'stalledMs' | undefined): TimedDesign {
  const { saveMs, shipMs, electionMs = 0, handoverMs, showsRoles } = design;
  if (unsavedMs(design) === FOREVER && (key || design.savesBy === 'age')) return { ...design, budget: LOOSE_BUDGET };
  if (key === 'lostMs' && Math.max(saveMs, shipMs) >= 1000)
    return { ...design, budget: { lostMs: Math.ceil(Math.max(saveMs, shipMs) / 2) } };
  const slowestMs = electionMs > 0 && showsRoles ? Math.max(electionMs, handoverMs) : 0;
  return key === 'stalledMs' && slowestMs >= 1000
    ? { ...design, budget: { stalledMs: Math.ceil(slowestMs / 2) } }
    : design;
}

/** Single nodes, shards with and without replicas, and clusters with a fixed, an elected or a hidden leader. */
export const timedDesigns: fc.Arbitrary<TimedDesign> = fc
  .tuple(layouts, habits, fc.constantFrom(undefined, 'lostMs', 'stalledMs'))
  .map(([layout, drawn, key]) => withTightBudget({ ...layout, ...drawn }, key));

/** Whether the store keeps every promise that the kit checks. */
export function isSound({ saveMs, shipMs, electionMs, budget }: TimedDesign): boolean {
  return saveMs === 0 && budget === undefined && (shipMs === 0 || electionMs === undefined);
}
