import { isExpired } from '../../../model/retention/rules.ts';
import { counted } from '../../../model/util/words.ts';
import type { Violation } from '../run.ts';
import type { Snapshot } from './driver.ts';

/** The listings of a store in their order, and what retention demands of the last. It has no clock. */
export class SnapshotHistory {
  /** For each snapshot, the number of the first listing in which it could be restored. */
  readonly #finishedAt = new Map<string, number>();
  #listings = 0;
  #last: readonly Snapshot[] = [];

  constructor(
    readonly keep: number,
    readonly keepAtMost = keep,
  ) {}

  add(listing: readonly Snapshot[]): void {
    this.#listings += 1;
    this.#last = listing;
    for (const id of this.#restorable) if (!this.#finishedAt.has(id)) this.#finishedAt.set(id, this.#listings);
  }

  /** How many snapshots have been finished so far. */
  get finished(): number {
    return this.#finishedAt.size;
  }

  /** Whether the store holds no more than the snapshots that may stay. */
  get isClean(): boolean {
    const newest = this.#newest(this.keepAtMost);
    return !this.#last.some(({ id }) => isExpired(id, newest));
  }

  /** The last listing in words. */
  get contents(): string {
    const told = this.#last.map(({ id, restorable, partial }) => {
      if (partial) return `${id} (partial)`;
      return restorable ? id : `${id} (not restorable)`;
    });
    return told.sort().join(', ') || 'nothing';
  }

  /** What must not be so at any moment. */
  violations(): readonly Violation[] {
    return [...this.#lost(), ...this.#damaged()];
  }

  get #restorable(): readonly string[] {
    return this.#last.filter(({ restorable, partial }) => restorable && !partial).map(({ id }) => id);
  }

  /** Of two snapshots that first appeared in one listing, the one that is still there counts as newer. */
  #newest(count: number): readonly string[] {
    const restorable = this.#restorable;
    const ranked = [...this.#finishedAt].map(([id, at]) => ({ id, at, isThere: Number(restorable.includes(id)) }));
    ranked.sort((left, right) => right.at - left.at || right.isThere - left.isThere);
    return ranked.slice(0, count).map(({ id }) => id);
  }

  #lost(): readonly Violation[] {
    const gone = this.#newest(this.keep).find((id) => !this.#restorable.includes(id));
    if (gone === undefined) return [];
    const message = `snapshot ${gone} was lost before ${counted(this.keep, 'newer snapshot')} could be restored; the store holds ${this.contents}`;
    return [{ property: 'SN-2', kind: 'snapshot lost too early', message }];
  }

  #damaged(): readonly Violation[] {
    const damaged = this.#last.find(({ restorable, partial }) => !restorable && !partial);
    if (damaged === undefined) return [];
    const how = this.#finishedAt.has(damaged.id) ? 'can no longer' : 'cannot';
    const message = `snapshot ${damaged.id} is listed, but ${how} be restored`;
    return [{ property: 'SP-3', kind: `listed snapshot ${how} be restored`, message }];
  }
}
