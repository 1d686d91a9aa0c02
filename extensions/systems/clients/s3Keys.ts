/** Reads all keys of an object store without fetching every object each time. */

/** How many objects are fetched at once. */
const FETCHES = 8;
/** How many unchanged objects each read fetches again, in turn. */
const RECHECKS = 2;

/** An object in a listing. */
export interface Listed {
  readonly name: string;
  readonly etag: string | undefined;
}

/** An object that was fetched. */
export interface Fetched {
  readonly bytes: Uint8Array;
  readonly etag: string | undefined;
}

type Fetch = (key: string) => Promise<Fetched | undefined>;

/** Remembers each value that was fetched, for as long as its key is not written and is listed with the same ETag. */
export class KeyObjects {
  /** The value that was fetched longest ago comes first. */
  readonly #known = new Map<string, { readonly etag: string; readonly value: string }>();
  /** For each key, how often a write has begun or ended. */
  readonly #changes = new Map<string, number>();

  /** Runs a write of a key. */
  async changing<Reply>(key: string, write: () => Promise<Reply>): Promise<Reply> {
    this.#forget(key);
    try {
      return await write();
    } finally {
      this.#forget(key);
    }
  }

  /** The values of the listed keys. A key that is listed but not found has none. */
  async valuesOf(listed: readonly Listed[], fetch: Fetch): Promise<Readonly<Record<string, string>>> {
    for (const key of [...this.#known.keys()].slice(0, RECHECKS)) this.#known.delete(key);
    const values = new Map<string, string>();
    const waiting = listed.values();
    const fetchInTurn = async (): Promise<void> => {
      for (const each of waiting) {
        const value = await this.#valueOf(each, fetch);
        if (value !== undefined) values.set(each.name, value);
      }
    };
    await Promise.all(Array.from({ length: FETCHES }, fetchInTurn));
    return Object.fromEntries(values);
  }

  async #valueOf({ name, etag }: Listed, fetch: Fetch): Promise<string | undefined> {
    const known = this.#known.get(name);
    if (known !== undefined && known.etag === etag) return known.value;
    const changes = this.#changes.get(name);
    const fetched = await fetch(name);
    if (fetched === undefined) return undefined;
    const value = Buffer.from(fetched.bytes).toString();
    const isCurrent = this.#changes.get(name) === changes;
    if (isCurrent && fetched.etag !== undefined) this.#known.set(name, { etag: fetched.etag, value });
    return value;
  }

  #forget(key: string): void {
    this.#known.delete(key);
    this.#changes.set(key, (this.#changes.get(key) ?? 0) + 1);
  }
}
