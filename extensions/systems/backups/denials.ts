import type { StoreFaults, StoreRequest } from './driver.ts';

interface Rule {
  readonly after: number;
  readonly count: number;
  /** Keys in the order of their first request. A retry thus gets the same answer. */
  readonly keys: string[];
}

/** Decides which requests a store refuses. */
export class Denials {
  readonly #rules = new Map<StoreRequest, Rule>();
  #denied = 0;

  readonly faults: Required<StoreFaults> = {
    deny: async (request, on) => (on ? this.faults.denySome(request, 0) : this.#rules.delete(request)),
    denySome: async (request, after, count = Infinity) => void this.#rules.set(request, { after, count, keys: [] }),
    denied: () => this.#denied,
  };

  /** Notes a request, and gives those of its keys that are denied. */
  deniedOf(request: StoreRequest, keys: readonly string[]): readonly string[] {
    const rule = this.#rules.get(request);
    if (rule === undefined) return [];
    rule.keys.push(...keys.filter((key) => !rule.keys.includes(key)));
    const denied = rule.keys.slice(rule.after, rule.after + rule.count).filter((key) => keys.includes(key));
    if (denied.length > 0) this.#denied += 1;
    return denied;
  }

  /** Notes a request, and says whether any of its keys is denied. */
  refuses(request: StoreRequest, keys: readonly string[]): boolean {
    return this.deniedOf(request, keys).length > 0;
  }
}
