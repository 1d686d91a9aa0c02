/**
 * Declares what a kind of system gives to the generator in `schedule.ts`: its operations and its faults, each with
 * the steps that carry it out. The kind also says here which of them cannot meet, and why.
 */

import type * as fc from 'fast-check';
import type { Step } from './check.ts';

/** Something that a schedule can hold. */
interface Choice {
  /** Tells it from others of its name, such as a crash of the leader from one of all nodes. */
  readonly variant?: string;
  /** How often it is drawn among its equals, apart from the steering. */
  readonly weight: number;
  /** Set for what histories do not record under this name. It is steered towards, but not counted. */
  readonly isUncounted?: boolean;
  /** Whether it makes no write, and so can be part of a silence. */
  readonly isSilent?: boolean;
}

/** A use of the system, which can come just before a fault or under one. */
export interface Operation<S extends Step> extends Choice {
  /** Without a name it only varies the others, as a wait does. It is then neither steered towards nor counted. */
  readonly name?: string;
  /** Where it can stand, if not in both places. A `first` one comes before the first fault, on a new system. */
  readonly place?: 'first' | 'before' | 'under';
  /** Whether it is taken only while the background runs. */
  readonly needsBackground?: boolean;
  /** Whether steering brings it once under each role of a fault, and not just under the fault. */
  readonly isForEachRole?: boolean;
  /** Whether it can meet a fault; true when absent. */
  meets?(fault: ScheduledFault<S>): boolean;
  /** @param begun the steps that have begun the latest fault in force. */
  steps(begun: readonly S[]): fc.Arbitrary<readonly S[]>;
}

/** The steps of one fault. Those that end it may be missing, since every scenario ends all faults. */
export interface FaultSteps<S extends Step> {
  readonly begin: readonly S[];
  readonly end: readonly S[];
}

/** A fault with one aim. */
export interface ScheduledFault<S extends Step> extends Choice {
  readonly name: string;
  /** Whether it stays in force after its steps, so that operations and other faults can run under it. */
  readonly lasts: boolean;
  /** Whether the background begins before it, if that is not running yet. */
  readonly startsBackground?: boolean;
  readonly steps: fc.Arbitrary<FaultSteps<S>>;
  /** What it hits, if steering is to bring it there. The usual steps may stray from that, and these are sure to hit it. */
  readonly role?: { readonly name: string; readonly steps: fc.Arbitrary<FaultSteps<S>> };
}

/** An operation together with a fault in its midst, where one step or a fixed order of steps carries out both. */
export interface Interruption<S extends Step> extends Choice {
  readonly operation: string;
  readonly fault: string;
  /** Whether it needs a new system. */
  readonly isFirst?: boolean;
  readonly steps: fc.Arbitrary<readonly S[]>;
}

/** Operations that begin at some point of a scenario, and go on beside all else until it ends. */
export interface Background<S extends Step> {
  readonly operations: readonly string[];
  readonly steps: readonly S[];
}

/** All that random scenarios on one system are made of. */
export interface Repertoire<S extends Step> {
  /** The size of the cluster, if it is not the usual one. */
  readonly nodes?: number;
  /** The most steps of a scenario, and how many scenarios run at least, unless the user says so. */
  readonly length: number;
  readonly runs: number;
  readonly operations: readonly Operation<S>[];
  readonly faults: readonly ScheduledFault<S>[];
  readonly interruptions: readonly Interruption<S>[];
  readonly background?: Background<S>;
  /** The operation that shows whether the system keeps its promises under a fault. */
  readonly probe?: Operation<S>;
  /** The steps that leave the system idle for long. Faults then follow each other without any write between them. */
  readonly silence?: { readonly longest: readonly S[]; readonly drawn: fc.Arbitrary<readonly S[]> };
  /** How many faults may be in force at once. */
  readonly mostAtOnce: number;
  /** Steps that stand before and after the schedule. Only what needs a new system comes before the opening. */
  readonly opening?: fc.Arbitrary<readonly S[]>;
  readonly closing?: fc.Arbitrary<readonly S[]>;
  /** For steps that search by themselves: whole scenarios of them, and the percentage of all that those make up. */
  readonly searches?: { readonly percent: number; steps(length: number): fc.Arbitrary<readonly S[]> };
}

/** The id under which reports count that an operation has met a fault. */
export function pairOf(operation: string, fault: string): string {
  return `${operation}/${fault}`;
}

/** The operations that can come just before a fault or under it. */
export function partnersOf<S extends Step>(
  fault: ScheduledFault<S>,
  operations: readonly Operation<S>[],
): readonly Operation<S>[] {
  return operations.filter((each) => (fault.lasts || each.place !== 'under') && each.meets?.(fault) !== false);
}

/** The ids of all pairs that a schedule can bring about, in the order of the alphabet. */
export function possiblePairs<S extends Step>(repertoire: Repertoire<S>): readonly string[] {
  const { operations, faults, interruptions, background } = repertoire;
  const ofFaults = faults
    .filter(({ isUncounted }) => !isUncounted)
    .flatMap((fault) => {
      const names = partnersOf(fault, operations).flatMap(({ name, isUncounted }) => (isUncounted ? [] : (name ?? [])));
      return [...names, ...(background?.operations ?? [])].map((name) => pairOf(name, fault.name));
    });
  return [...new Set([...ofFaults, ...interruptions.map(({ operation, fault }) => pairOf(operation, fault))])].sort();
}
