/**
 * Draws the trigger of a flaw from all that a driver sees: a relation of two events, or a boundary of a value. It was
 * written without a look at how the kit schedules its steps, so that it does not share the kit's blind spots. Keep it
 * so: leave a trigger out only if it cannot happen under a sound operator, and never because the kit does not make it.
 */

import * as fc from 'fast-check';
import { type Design, hasTransactions } from './design.ts';

const onKeys = ['overwrite', 'deletion'] as const;
const writes = ['write', 'transaction', 'expiring write', ...onKeys] as const;
const stops = ['crash', 'shutdown', 'power loss'] as const;
const faults = [...stops, 'freeze', 'partition', 'full disk', 'damaged file'] as const;
/** The ends of faults that take no time. */
const ends = ['resumption', 'healed partition', 'freed disk'] as const;
const onNodes = [...faults, ...ends, 'start', 'replacement', 'read of a node'] as const;
const events = ['setup', 'read', 'compaction', 'repair', ...writes, ...onNodes] as const;

/** A call or a fault. The first value of a key is a `write`, and each later one an `overwrite`. */
export type DriverEvent = (typeof events)[number];

/** `second` begins while `first` is under way or in force, or it follows `first` with no acknowledged write between. */
export interface Relation {
  readonly kind: 'overlap' | 'sequence';
  readonly first: DriverEvent;
  readonly second: DriverEvent;
  readonly on: 'any' | 'the same node' | 'the same key';
}

/** A value that belongs to an event reaches a bound. The bytes are those of a written value. */
export interface Boundary {
  readonly kind: 'nth time' | 'exactly bytes' | 'at least bytes' | 'lasts ms' | 'writes during' | 'after idle ms';
  readonly event: DriverEvent;
  readonly bound: number;
}

/** When a flaw strikes. */
export type EventCondition = Relation | Boundary;

const isAmong = (some: readonly DriverEvent[], event: DriverEvent): boolean => some.includes(event);

function eventsOf(design: Design): readonly DriverEvent[] {
  const hasDisks = !design.lacksDiskFaults;
  // An operator gives up no disk of a store that can never fill it again.
  const mayLoseDisk = design.repair !== 'lazily';
  const offers: Partial<Record<DriverEvent, boolean>> = {
    compaction: design.hasCompaction === true,
    repair: design.repair.endsWith('on demand'),
    transaction: hasTransactions(design),
    'expiring write': design.hasExpiry === true,
    overwrite: design.hasKeys,
    deletion: design.hasKeys,
    'read of a node': design.hasLocalRead,
    freeze: design.layout !== 'sharded',
    resumption: design.layout !== 'sharded',
    'power loss': hasDisks,
    'full disk': hasDisks,
    'freed disk': hasDisks,
    'damaged file': hasDisks && mayLoseDisk,
    replacement: mayLoseDisk,
  };
  return events.filter((event) => offers[event] ?? true);
}

/** Whether `second` can begin on a node on which `first` is under way or in force. */
function canShareNode(first: DriverEvent, second: DriverEvent): boolean {
  const needsNoProcess = isAmong(['partition', 'healed partition', 'full disk', 'freed disk'], second);
  if (isAmong(stops, first)) return needsNoProcess || second === 'damaged file';
  if (first === 'damaged file') return needsNoProcess || second === 'start';
  if (first === 'freeze') return needsNoProcess || isAmong(['crash', 'power loss', 'read of a node'], second);
  if (first === 'partition') return !isAmong(['partition', 'healed partition'], second);
  if (first === 'full disk') return !isAmong(['full disk', 'freed disk', 'replacement'], second);
  // The node runs during the remaining events, and these three need a stopped one.
  return !isAmong(['start', 'replacement', 'damaged file'], second);
}

function canOverlap({ layout }: Design, { first, second, on }: Relation): boolean {
  const isInstant = first === 'setup' || isAmong(ends, first) || (first === 'read of a node' && layout === 'sharded');
  const losesTwoDisks = [first, second].every((event) => isAmong(['damaged file', 'replacement'], event));
  // There is one network, and one operator who waits for a compaction or a repair to end.
  const isExclusive =
    (first === 'partition' && second === 'healed partition') ||
    (first === second && isAmong(['compaction', 'repair'], first));
  return !isInstant && !losesTwoDisks && !isExclusive && (on !== 'the same node' || canShareNode(first, second));
}

function canHappen(design: Design, relation: Relation): boolean {
  const { kind, first, second } = relation;
  if (second === 'setup') return false;
  return kind === 'overlap' ? canOverlap(design, relation) : !(first === 'setup' && isAmong(onKeys, second));
}

function relationsOf(design: Design, kind: Relation['kind'], on: Relation['on']): readonly Relation[] {
  const fitting = { any: events, 'the same node': onNodes, 'the same key': onKeys }[on];
  const offered = eventsOf(design).filter((event) => isAmong(fitting, event));
  return offered
    .flatMap((first) => offered.map((second): Relation => ({ kind, first, second, on })))
    .filter((relation) => canHappen(design, relation));
}

/** The round numbers that programmers choose. The counts are small, since these stores take few writes in a second. */
const TIMEOUTS_MS = [1000, 2000, 5000, 10_000, 15_000, 30_000];
const BUFFER_ENTRIES = [8, 10, 16, 32, 64, 100, 128, 256];
const BUFFER_BYTES = [64, 128, 256, 512, 1000, 1024, 4096];
const REPEATS = [2, 3, 4, 5];

/** The boundaries of a design, in one list for each kind of value. */
function boundariesOf(design: Design): readonly (readonly Boundary[])[] {
  const offered = eventsOf(design).filter((event) => event !== 'setup');
  const each = (kind: Boundary['kind'], some: readonly DriverEvent[], bounds: readonly number[]) =>
    offered.filter((event) => isAmong(some, event)).flatMap((event) => bounds.map((bound) => ({ kind, event, bound })));
  const sized: readonly DriverEvent[] = design.hasValues ? ['write', 'overwrite'] : [];
  const sizes = BUFFER_BYTES.filter((bytes) => bytes <= (design.largestValueBytes ?? 0));
  return [
    each('nth time', [...writes, 'read'], BUFFER_ENTRIES),
    each('nth time', [...faults, 'start', 'replacement', 'compaction', 'repair'], REPEATS),
    each('exactly bytes', sized, [0, ...sizes]),
    each('at least bytes', sized, sizes),
    each('lasts ms', faults, TIMEOUTS_MS),
    each('writes during', faults, BUFFER_ENTRIES),
    each('after idle ms', offered, TIMEOUTS_MS),
  ];
}

/** Overlaps, sequences and boundaries are about equally likely. Within a list, so is each trigger that can happen. */
export function eventConditions(design: Design): fc.Arbitrary<EventCondition> {
  const lists: readonly { readonly weight: number; readonly list: readonly EventCondition[] }[] = [
    ...(['overlap', 'sequence'] as const).flatMap((kind) => [
      { weight: 3, list: relationsOf(design, kind, 'any') },
      { weight: 3, list: relationsOf(design, kind, 'the same node') },
      { weight: 1, list: relationsOf(design, kind, 'the same key') },
    ]),
    ...boundariesOf(design).map((list) => ({ weight: 1, list })),
  ];
  const possible = lists.filter(({ list }) => list.length > 0);
  return fc.oneof(...possible.map(({ weight, list }) => ({ weight, arbitrary: fc.constantFrom(...list) })));
}
