import type { StoreOperation } from '../../objects/endpoint/faults.ts';
import { plainObject, type Shelf } from '../../objects/shelf.ts';
import type { StoreFaults } from '../sharedData/storeFaults.ts';
import { opensStore } from './store.ts';

/** The first byte of a reply, as in `Store.java`. */
const statuses = { done: 0, missing: 1, denied: 2 } as const;

class Denied extends Error {}

/** What the requests of a frontend meet. */
export interface FileSurroundings {
  readonly shelf: Shelf;
  readonly faults: StoreFaults;
  /** Awaited before each file is stored, fetched or deleted, and before each listing. */
  before(operation: StoreOperation): Promise<unknown> | undefined;
  onNotOffered(what: string): void;
}

/** Does to the store what Hadoop's S3A would. A folder is a prefix of keys, or an empty object whose key ends with a slash. */
export class FileService {
  readonly #surroundings: FileSurroundings;
  readonly #shelf: Shelf;

  constructor(surroundings: FileSurroundings) {
    this.#surroundings = surroundings;
    this.#shelf = surroundings.shelf;
  }

  /**
   * @param head operation, key, bucket, endpoint and both keys, with tabs between
   * @returns a status, and then the content of a file, or lines of a key and a size
   */
  async answer(head: string, body: Buffer): Promise<Buffer> {
    const [operation = '', key = '', bucket, endpoint, accessKey, secretKey] = head.split('\t');
    try {
      if (this.#surroundings.faults.isBroken || !opensStore({ bucket, endpoint, accessKey, secretKey }))
        throw new Denied();
      const result = await this.#carryOut(operation, key, body);
      return result === undefined
        ? Buffer.of(statuses.missing)
        : Buffer.concat([Buffer.of(statuses.done), Buffer.from(result)]);
    } catch (error) {
      if (error instanceof Denied) return Buffer.of(statuses.denied);
      throw error;
    }
  }

  async #carryOut(operation: string, key: string, body: Buffer): Promise<Uint8Array | string | undefined> {
    switch (operation) {
      case 'stat':
        return this.#lines(key, () => `${key}/`);
      case 'list':
        return this.#lines(key, (below) => (below === `${key}/` ? [] : childOf(`${key}/`, below)));
      case 'get':
        return this.#request('get').then(() => this.#shelf.get(key)?.bytes);
      case 'put':
        return this.#request('put').then(() => this.#put(key, body));
      case 'mkdirs':
        return this.#put(`${key}/`, body);
      case 'delete':
      case 'deleteAll':
        return this.#delete(key, operation === 'deleteAll');
      default:
        this.#surroundings.onNotOffered(`the file operation ${operation}`);
        throw new Denied();
    }
  }

  async #request(operation: StoreOperation): Promise<void> {
    const { faults } = this.#surroundings;
    await this.#surroundings.before(operation);
    if (faults.isBroken || faults.count(operation, 1) !== undefined) throw new Denied();
  }

  #put(key: string, body: Buffer): string {
    this.#shelf.put(key, plainObject(new Uint8Array(body)));
    return '';
  }

  async #keysAt(key: string): Promise<readonly string[]> {
    if (this.#shelf.get(key) !== undefined) return [key];
    await this.#request('list');
    return this.#shelf.keys().filter((each) => each.startsWith(`${key}/`));
  }

  async #lines(key: string, shown: (below: string) => string | readonly string[]): Promise<string | undefined> {
    const keys = await this.#keysAt(key);
    const entries = new Set(keys.flatMap((each) => (each === key ? key : shown(each))));
    return keys.length === 0
      ? undefined
      : [...entries].map((each) => `${each}\t${this.#shelf.get(each)?.bytes.length ?? 0}`).join('\n');
  }

  /** Files go one by one, so a deletion can end after any of them. */
  async #delete(key: string, isRecursive: boolean): Promise<string | undefined> {
    const keys = await this.#keysAt(key);
    if (!isRecursive && keys.some(({ length }) => length > key.length + 1)) throw new Denied();
    for (const each of keys) {
      if (!each.endsWith('/')) await this.#request('delete');
      this.#shelf.remove(each);
    }
    return keys.length === 0 ? undefined : '';
  }
}

function childOf(folder: string, below: string): string {
  return folder + below.slice(folder.length).replace(/\/.*/, '/');
}
