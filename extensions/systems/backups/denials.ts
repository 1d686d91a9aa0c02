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

  /** Notes a request. One for several keys is refused as a whole if any of them is denied. */
  refuses(request: StoreRequest, keys: readonly string[]): boolean {
    const rule = this.#rules.get(request);
    if (rule === undefined) return false;
    rule.keys.push(...keys.filter((key) => !rule.keys.includes(key)));
    const isRefused = rule.keys.slice(rule.after, rule.after + rule.count).some((key) => keys.includes(key));
    if (isRefused) this.#denied += 1;
    return isRefused;
  }
}
