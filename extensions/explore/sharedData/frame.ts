import type { Command } from '../../../model/scenario.ts';
import { clockOf, measureOf } from '../../../model/snapshot/draft.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { commandsIn, type Scope } from '../breadthFirst/scope.ts';
import { Digest, type KeyContext } from '../keys/digest.ts';
import { type Fingerprint, mix, mixWord, restart } from '../keys/fingerprint.ts';

/** Kinds of numbers that are only compared with others of their kind, so that their rank can stand for them. */
export const scales = {
  /** The FE's wall clock, on the scale of the rows' times; snapshots are named by it. */
  clock: 0,
  feJournal: 1,
  starmgrJournal: 2,
  /** Ids of the catalog, those of jobs among them. */
  id: 3,
  /** Numbers that never come again: records of the journals, transactions. */
  serial: 4,
  /** When jobs started and when ON was said, on the clock by which garbage is measured. */
  measured: 5,
} as const;

/** Where the keys of a scope are made. */
export class SharedDataFrame implements KeyContext {
  state: SharedDataState;
  /** The longest interval between snapshots that the scope sets. */
  readonly intervalMs: number;
  /** By scale, the numbers that were met, in that order. */
  met: readonly number[][] = [];
  /** When data was committed or dropped. */
  garbageMs: number[] = [];
  private readonly key = new Digest<SharedDataFrame>(this);

  constructor(scope: Scope, first: SharedDataState) {
    this.state = first;
    this.intervalMs = Math.max(0, ...commandsIn(scope).map(intervalIn));
  }

  /** Begins the key of a state, which overwrites the one before. */
  begin(state: SharedDataState): Digest<SharedDataFrame> {
    this.state = state;
    this.met = Object.values(scales).map(() => []);
    this.garbageMs = [];
    restart(this.key);
    return this.key;
  }

  /** Completes the key with the ranks, now that all numbers are known. */
  finish(): Fingerprint {
    const { key, met } = this;
    for (const values of met) {
      const sorted = [...new Set(values)].sort((one, other) => one - other);
      for (const value of values) mixWord(key, sorted.indexOf(value));
    }
    // Once the clock was set back, it matters how long it takes until names come again.
    const clockMs = clockOf(this.state);
    for (const instant of met[scales.clock] ?? []) mix(key, Math.max(0, instant - clockMs));
    for (const ms of this.garbageMs) {
      mix(key, met[scales.measured]?.filter((startMs) => ms < startMs).length);
      mix(key, Math.max(0, ms - measureOf(this.state)));
    }
    return key;
  }
}

function intervalIn(command: Command): number {
  const isInterval = command.do === 'setConfig' && command.name === 'automated_cluster_snapshot_interval_seconds';
  return isInterval ? Number(command.value) * 1000 : 0;
}
