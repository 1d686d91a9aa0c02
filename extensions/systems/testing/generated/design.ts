/**
 * Draws random designs, such as leaderless or sharded, for the stores in memory on which the kit tests itself. Every
 * design keeps its promises unless a flaw is added, so a violation on it is a false alarm.
 */

import * as fc from 'fast-check';

/** How a store is built. */
export interface Design {
  readonly layout: 'fixed leader' | 'failover' | 'leaderless' | 'erasure-coded' | 'sharded';
  readonly size: number;
  /** `lazily` never repairs within a run, and offers no repair unless it is `lazily or on demand`. */
  readonly repair: 'at once' | 'on demand' | 'lazily' | 'lazily or on demand';
  readonly hasLocalRead: boolean;
  readonly hasKeys: boolean;
  readonly hasValues: boolean;
  /** Whether only some ids have a value, as with a built-in client of a database. */
  readonly hasFewValues?: boolean;
  /** 200 when absent. */
  readonly largestValueBytes?: number;
  readonly hasExpiry?: boolean;
  readonly hasCompaction?: boolean;
  /** `isolated` ones promise to lose no update. */
  readonly transactions?: 'none' | 'atomic' | 'isolated';
  /** Whether the driver cannot cut the power, fill a disk or damage a file, as on a machine without root. */
  readonly lacksDiskFaults?: boolean;
  /** What a write does when it cannot reach a quorum. All but `fails` leave it on the nodes that it has reached. */
  readonly withoutQuorum: 'fails' | 'times out' | 'throws' | 'hangs';
  /** A client without a leader asks the nodes in turn, or always the first that accepts its connection. */
  readonly client: 'in turn' | 'sticky';
  /** How long a call takes. It is long, so that a run makes few writes. */
  readonly callMs: number;
  /** How long a start, an election and a catch-up take. */
  readonly recoveryMs: number;
}

/** Whether one node of the design is its leader. */
export function hasLeader({ layout }: Design): boolean {
  return layout === 'fixed leader' || layout === 'failover';
}

/** Whether the design lets a node stay behind. */
export function repairsLazily({ repair }: Design): boolean {
  return repair.startsWith('lazily');
}

/** Whether a value can be fetched from a single node. A node of an erasure code has only a shard of it. */
export function hasNodeValues({ hasValues, hasLocalRead, layout }: Design): boolean {
  return hasValues && hasLocalRead && layout !== 'erasure-coded';
}

/** Whether the design has transactions. */
export function hasTransactions({ transactions = 'none' }: Design): boolean {
  return transactions !== 'none';
}

/** Sharded stores have a scheduler that repairs at once, and erasure codes need more nodes. */
function fitted(design: Design): Design {
  if (design.layout === 'sharded')
    return { ...design, repair: 'at once', hasValues: false, hasExpiry: false, transactions: 'none' };
  return design.layout === 'erasure-coded' ? { ...design, size: design.size + 1 } : design;
}

/** Each layout is as likely as the others. */
export const designs: fc.Arbitrary<Design> = fc
  .record<Required<Omit<Design, 'largestValueBytes' | 'hasCompaction'>>>({
    layout: fc.constantFrom('fixed leader', 'failover', 'leaderless', 'erasure-coded', 'sharded'),
    size: fc.constantFrom(3, 3, 5),
    repair: fc.constantFrom('at once', 'at once', 'on demand', 'lazily', 'lazily or on demand'),
    hasLocalRead: fc.boolean(),
    hasKeys: fc.boolean(),
    hasValues: fc.boolean(),
    hasFewValues: fc.boolean(),
    hasExpiry: fc.constantFrom(false, false, true),
    transactions: fc.constantFrom('none', 'none', 'atomic', 'isolated'),
    withoutQuorum: fc.constantFrom('fails', 'times out', 'throws', 'hangs'),
    client: fc.constantFrom('in turn', 'in turn', 'sticky'),
    callMs: fc.integer({ min: 100, max: 300 }),
    recoveryMs: fc.constantFrom(10, 500, 3000),
    lacksDiskFaults: fc.constantFrom(false, false, true),
  })
  .map(fitted);
