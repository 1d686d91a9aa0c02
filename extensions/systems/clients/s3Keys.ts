/**
 * Caches the values that the built-in S3 client has fetched, so that a read of all keys need not fetch every object. An
 * object is fetched again if it was written or its ETag has changed, and a few others are in turn.
 */

import type { Answer } from '../stores/driver/store.ts';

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
 * were not written since, and are listed as they were found. An application also sees the listing, so a key that is
 * still listed after its deletion was acknowledged counts as present.
 */
export class KeyObjects {
  /** The key that was fetched longest ago comes first. */
  readonly #known = new Map<string, Known>();
  /** For each key that was ever written, how often a write has begun or ended. */
  readonly #changes = new Map<string, number>();
  /** The value of each key's last acknowledged PUT. */
  readonly #stored = new Map<string, string>();
  /** The keys whose last write was an acknowledged deletion, with what they held. Each deletion is an object of its own. */
  readonly #deleted = new Map<string, { readonly value: string }>();
  /** For each key, how many writes may still take effect. One whose outcome is unknown always may. */
  readonly #open = new Map<string, number>();

  /** Runs a write of a key: a deletion if there is no value. */
  async changing(key: string, value: string | undefined, write: () => Promise<Answer>): Promise<Answer> {
    this.#forget(key);
    this.#deleted.delete(key);
    const rivals = this.#open.get(key) ?? 0;
    const changes = this.#changes.get(key);
    this.#open.set(key, rivals + 1);
    try {
      const answer = await write();
      if (answer !== 'unknown') this.#open.set(key, (this.#open.get(key) ?? 1) - 1);
      const former = this.#stored.get(key);
      // A PUT that overlaps the deletion may rightly leave the key in the listing.
      const wasAlone = rivals === 0 && this.#changes.get(key) === changes;
      if (answer === 'ok' && value !== undefined) this.#stored.set(key, value);
      else if (answer === 'ok' && former !== undefined && wasAlone) this.#deleted.set(key, { value: former });
      return answer;
    } finally {
      this.#forget(key);
    }
  }

  /** The values of all keys that are listed or were written. */
  async valuesOf(list: () => Promise<readonly Listed[]>, fetch: Fetch): Promise<Readonly<Record<string, string>>> {
    for (const key of [...this.#known.keys()].slice(0, RECHECKS)) this.#known.delete(key);
    const deleted = new Map(this.#deleted);
    const etags = new Map((await list()).map(({ name, etag }) => [name, etag ?? 'none']));
    const waiting = new Set([...etags.keys(), ...this.#changes.keys()]).values();
    const values = new Map<string, string>();
    const fetchInTurn = async (): Promise<void> => {
      for (const key of waiting) {
        // Only a deletion that ended before the listing began, and that no write has followed, must show in it.
        const isStale = etags.has(key) && deleted.get(key) === this.#deleted.get(key);
        const value =
          (await this.#valueOf(key, etags.get(key), fetch)) ?? (isStale ? deleted.get(key)?.value : undefined);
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
