/** Notices real I/O that the user's code has begun. Simulated time would outrun that, and make a hang or a timeout of it. */
import { createHook } from 'node:async_hooks';

/** They are counted apart, or a timer of the test runner that ends would hide a request that the system has begun. */
const listedKinds = [/Req/, /^Timeout/, /^TCP/, /^Process/];

/** Node.js does not list these among its active resources: reads and writes of whole files, and digests of WebCrypto. */
const unlistedTypes = ['FSREQCALLBACK', 'HASHREQUEST'];

export class RealWork {
  #listedBefore: readonly number[] = [];
  readonly #unlisted = new Set<number>();
  readonly #hook = createHook({
    init: (id, type) => {
      if (unlistedTypes.includes(type)) this.#unlisted.add(id);
    },
    before: (id) => void this.#unlisted.delete(id),
    trackPromises: false,
  });

  /** What is under way by now is not that of the user's code. */
  watch(): void {
    this.#listedBefore = listed();
    this.#hook.enable();
  }

  stopWatching(): void {
    this.#hook.disable();
    this.#unlisted.clear();
  }

  get isUnderWay(): boolean {
    return this.#unlisted.size > 0 || listed().some((count, kind) => count > (this.#listedBefore[kind] ?? 0));
  }
}

/** How many of each kind the process waits for. */
function listed(): readonly number[] {
  const active = process.getActiveResourcesInfo();
  return listedKinds.map((kind) => active.filter((name) => kind.test(name)).length);
}
