/**
 * Remembers the results of restoring a backup job's snapshots, so that a listing need not restore every snapshot anew.
 * A snapshot is restored again when something that its restore has read in the store changes, and now and then anyway.
 */

import type { ComparedSnapshot } from '../driver.ts';
import type { Comparison } from './sources/source.ts';

/** What a restore has given, and the prefixes of all that it has read or listed in the store. */
export interface Restored {
  readonly result: Comparison;
  readonly prefixes: readonly string[];
}

/** A restore may also depend on local files, so one is repeated at the second new snapshot, and then after so many. */
const REPEAT_EVERY = 8;

/** Restores the snapshots of each listing. A good restore is not repeated while nothing that it has read has changed. */
export class Restores {
  private readonly restore: (id: string) => Promise<Restored>;
  /** The one that has waited longest comes first. */
  readonly #good = new Map<string, Restored>();
  #growths = 0;

  constructor(restore: (id: string) => Promise<Restored>) {
    this.restore = restore;
  }

  /** Takes the keys or files that have changed. */
  notice(changed: readonly string[]): void {
    for (const [id, { prefixes }] of this.#good)
      if (changed.some((name) => prefixes.some((prefix) => name.startsWith(prefix)))) this.#good.delete(id);
  }

  /** Whether a snapshot was restored from the store, and nothing that this has read has changed. */
  knows(id: string): boolean {
    return this.#good.has(id);
  }

  /** Has all snapshots restored again. */
  repeatAll(): void {
    this.#good.clear();
  }

  /** Has the snapshot restored again that has waited longest. */
  repeatOne(): void {
    const [longest = ''] = this.#good.keys();
    this.#good.delete(longest);
  }

  async of(ids: readonly string[]): Promise<readonly ComparedSnapshot[]> {
    for (const id of this.#good.keys()) if (!ids.includes(id)) this.#good.delete(id);
    const hasGrown = this.#good.size > 0 && this.#good.size < ids.length;
    if (hasGrown && this.#growths++ % REPEAT_EVERY === 0) this.repeatOne();
    const snapshots: ComparedSnapshot[] = [];
    for (const id of ids) snapshots.push({ id, ...(this.#good.get(id) ?? (await this.#restored(id))).result });
    return snapshots;
  }

  async #restored(id: string): Promise<Restored> {
    const restored = await this.restore(id);
    if (restored.result.restorable && restored.prefixes.length > 0) this.#good.set(id, restored);
    return restored;
  }
}
