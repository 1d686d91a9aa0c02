import * as fc from 'fast-check';
import type * as Lake from '../../extensions/simulation/wire/messages/lake.ts';

/** The tablets of the one partition that all operations concern. */
export const tabletIds = [1, 2] as const;

/** A request to a compute node. */
export type Operation =
  | { readonly do: 'create'; readonly isShared: boolean }
  | { readonly do: 'write'; readonly id: number; readonly withRows: readonly number[] }
  | { readonly do: 'compact'; readonly id: number; readonly version: number }
  | { readonly do: 'abort'; readonly id: number }
  | { readonly do: 'publish'; readonly request: Lake.LakePublishRequest }
  | { readonly do: 'vacuum'; readonly request: Lake.VacuumRequest; readonly remembersOldest: boolean }
  | { readonly do: 'vacuumFully'; readonly request: Lake.FullVacuumRequest };

const weights = { load: 5, write: 3, compact: 3, publish: 4, repeat: 1, abort: 1, snapshot: 1, vacuum: 4, full: 1 };
const choice = fc.record({
  kind: fc.oneof(...Object.entries(weights).map(([kind, weight]) => ({ arbitrary: fc.constant(kind), weight }))),
  versionsBack: fc.nat(3),
  secondsBack: fc.nat(12),
  isUnusual: fc.constantFrom(false, false, false, true),
});
type Choice = typeof choice extends fc.Arbitrary<infer Value> ? Value : never;

/**
 * The life of a partition.
 * @param firstId above the ids of all earlier transactions
 * @param loads how many loads come before the first choice
 */
export function sequences(firstId: number, isBundled: boolean, loads: number): fc.Arbitrary<readonly Operation[]> {
  const load: Choice = { kind: 'load', versionsBack: 0, secondsBack: 0, isUnusual: false };
  return fc.array(choice, { minLength: 40, maxLength: 40 }).map((choices) => {
    const partition = new Partition(firstId, isBundled);
    const all = [...Array.from({ length: loads }, () => load), ...choices];
    return [{ do: 'create', isShared: isBundled }, ...all.flatMap((each) => partition.next(each))];
  });
}

/** What a frontend knows of a partition. Its clock advances by a second with each choice. */
class Partition {
  readonly #isBundled: boolean;
  readonly #open: number[] = [];
  #nextId: number;
  #seconds = 100;
  #version = 1;
  #compaction = 0;
  #retained: readonly number[] = [];
  #lastPublication: readonly Operation[] = [];

  constructor(firstId: number, isBundled: boolean) {
    this.#nextId = firstId;
    this.#isBundled = isBundled;
  }

  next(choice: Choice): readonly Operation[] {
    this.#seconds += 1;
    switch (choice.kind) {
      case 'load':
        return [this.#write(choice), ...this.#publish(1)];
      case 'write':
        return [this.#write(choice)];
      case 'compact':
        if (this.#open.includes(this.#compaction)) return this.#publish(1);
        this.#compaction = this.#begin();
        return [{ do: 'compact', id: this.#compaction, version: this.#version }];
      case 'publish':
        return this.#publish(choice.isUnusual ? 3 : 1);
      case 'repeat':
        return this.#lastPublication;
      case 'abort':
        return this.#open.splice(-1).map((id) => ({ do: 'abort', id }));
      case 'snapshot':
        this.#retained = choice.isUnusual ? [] : [...this.#retained.slice(-1), this.#version];
        return [];
      default:
        return [this.#vacuum(choice)];
    }
  }

  #begin(): number {
    this.#open.push(this.#nextId);
    return this.#nextId++;
  }

  #write({ isUnusual }: Choice): Operation {
    return { do: 'write', id: this.#begin(), withRows: isUnusual ? tabletIds.slice(1) : tabletIds };
  }

  #publish(most: number): readonly Operation[] {
    const transactions = this.#open.splice(0, most).map((id) => ({ id, commitSeconds: this.#seconds }));
    if (transactions.length === 0) return [];
    const baseVersion = this.#version;
    this.#version += transactions.length;
    const request = { tabletIds, transactions, baseVersion, newVersion: this.#version, isAggregated: this.#isBundled };
    this.#lastPublication = [{ do: 'publish', request }];
    return this.#lastPublication;
  }

  #vacuum({ kind, versionsBack, secondsBack, isUnusual }: Choice): Operation {
    const version = Math.max(1, this.#version - versionsBack);
    const oldestActiveId = this.#open[0] ?? this.#nextId;
    const common = { graceSeconds: this.#seconds - secondsBack, retained: this.#retained, oldestActiveId };
    if (kind === 'full') {
      const range = { fromVersion: isUnusual ? 3 : 0, belowVersion: version };
      return { do: 'vacuumFully', request: { ...common, ...range, partitionId: 1, tabletId: tabletIds[0] } };
    }
    const request = { ...common, minRetainVersion: version, deletesLogs: !isUnusual, isBundled: this.#isBundled };
    return { do: 'vacuum', request, remembersOldest: !isUnusual };
  }
}
