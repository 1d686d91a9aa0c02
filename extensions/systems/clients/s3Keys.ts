/**
 * Caches the values that the built-in S3 client has fetched, so that a read of all keys need not fetch every object. An
 * object is fetched again if it was written or its ETag has changed, and a few others are in turn.
 */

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

/** What a key was found to hold. A key that was not found has neither value nor ETag. */
interface Known {
  readonly value: string | undefined;
  readonly etag: string | undefined;
}

/**
 * Reads each key by GET, as an application does. The listing only tells which need not be fetched again: those that
 * were not written since, and are listed as they were found.
 */
export class KeyObjects {
  /** The key that was fetched longest ago comes first. */
  readonly #known = new Map<string, Known>();
  /** For each key that was ever written, how often a write has begun or ended. */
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

  /** The values of all keys that are listed or were written. */
  async valuesOf(listed: readonly Listed[], fetch: Fetch): Promise<Readonly<Record<string, string>>> {
    for (const key of [...this.#known.keys()].slice(0, RECHECKS)) this.#known.delete(key);
    const etags = new Map(listed.map(({ name, etag }) => [name, etag ?? 'none']));
    const waiting = new Set([...etags.keys(), ...this.#changes.keys()]).values();
    const values = new Map<string, string>();
    const fetchInTurn = async (): Promise<void> => {
      for (const key of waiting) {
        const value = await this.#valueOf(key, etags.get(key), fetch);
        if (value !== undefined) values.set(key, value);
      }
    };
    await Promise.all(Array.from({ length: FETCHES }, fetchInTurn));
    return Object.fromEntries(values);
  }

  async #valueOf(key: string, listedEtag: string | undefined, fetch: Fetch): Promise<string | undefined> {
    const known = this.#known.get(key);
    if (known !== undefined && known.etag === listedEtag) return known.value;
    const changes = this.#changes.get(key);
    const fetched = await fetch(key);
    const value = fetched && Buffer.from(fetched.bytes).toString();
    if (this.#changes.get(key) === changes) this.#known.set(key, { value, etag: fetched && (fetched.etag ?? '') });
    return value;
  }

  #forget(key: string): void {
    this.#known.delete(key);
    this.#changes.set(key, (this.#changes.get(key) ?? 0) + 1);
  }
}
