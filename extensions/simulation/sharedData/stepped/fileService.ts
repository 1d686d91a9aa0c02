import { plainObject, type Shelf } from '../../../../adapters/objects/shelf.ts';
import type { StoreOperation } from '../../../server/s3/faults.ts';
import type { StoreFaults } from '../storeFaults.ts';
import { opensStore } from './store.ts';

/** The first byte of a reply, as in `Store.java`. */
const statuses = { done: 0, missing: 1, denied: 2, exists: 3, timedOut: 4 } as const;
/** So many keys go in one request (`fs.s3a.bulk.delete.page.size`). */
const BATCH_KEYS = 250;

/** Ends a request with another status than `done`. */
class Failure extends Error {
  readonly status: keyof typeof statuses;

  constructor(status: keyof typeof statuses) {
    super(status);
    this.status = status;
  }
}

/** What the requests of a frontend meet. */
export interface FileContext {
  readonly shelf: Shelf;
  readonly faults: StoreFaults;
  /** Awaited before each file is fetched. */
  beforeFetch(): Promise<unknown> | undefined;
  /** Lets the time pass in which so many files are stored or deleted. */
  takeTime(files: number): Promise<unknown> | undefined;
  onNotOffered(what: string): void;
}

/** Does to the store what Hadoop's S3A would. A folder is a prefix of keys, or an empty object whose key ends with a slash. */
export class FileService {
  readonly #context: FileContext;
  readonly #shelf: Shelf;

  constructor(context: FileContext) {
    this.#context = context;
    this.#shelf = context.shelf;
  }

  /**
   * @param head operation, key, bucket, endpoint and both keys, with tabs between
   * @returns a status, and then the content of a file, or lines of a key and a size
   */
  async answer(head: string, body: Buffer): Promise<Buffer> {
    const [operation = '', key = '', bucket, endpoint, accessKey, secretKey] = head.split('\t');
    try {
      if (this.#context.faults.isBroken || !opensStore({ bucket, endpoint, accessKey, secretKey }))
        throw new Failure('denied');
      return Buffer.concat([Buffer.of(statuses.done), Buffer.from((await this.#carryOut(operation, key, body)) ?? '')]);
    } catch (error) {
      if (error instanceof Failure) return Buffer.of(statuses[error.status]);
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
        return this.#get(key);
      case 'create':
      case 'overwrite':
        return void this.#expectRoom(key, operation === 'overwrite');
      case 'put':
        return void (await this.#put(key, body));
      case 'mkdirs':
        return void this.#makeFolder(key);
      case 'delete':
      case 'deleteAll':
        return void (await this.#delete(key, operation === 'deleteAll'));
      default:
        this.#context.onNotOffered(`the file operation ${operation}`);
        throw new Failure('denied');
    }
  }

  /** What becomes of one request about so many files: how many of them it reaches, and the failure that its sender sees. */
  #fateOf(operation: StoreOperation, files: number): { readonly reached: number; readonly failure?: Failure } {
    const { faults } = this.#context;
    const before = faults.isBroken ? 0 : faults.count(operation, files);
    if (before === undefined) return { reached: files };
    return !faults.isBroken && faults.timesOut(operation)
      ? { reached: files, failure: new Failure('timedOut') }
      : { reached: before, failure: new Failure('denied') };
  }

  #expectAnswer(operation: 'get' | 'list'): void {
    const { failure } = this.#fateOf(operation, 1);
    if (failure !== undefined) throw failure;
  }

  async #get(key: string): Promise<Uint8Array> {
    await this.#context.beforeFetch();
    this.#expectAnswer('get');
    const object = this.#shelf.get(key);
    if (object === undefined) throw new Failure('missing');
    return object.bytes;
  }

  /** S3A looks when a file is opened, and not again when it is stored. It never writes in place of a folder. */
  #expectRoom(key: string, overwrites: boolean): void {
    if (this.#keysBelow(key).length > 0 || (!overwrites && this.#shelf.get(key) !== undefined))
      throw new Failure('exists');
  }

  async #put(key: string, body: Buffer): Promise<void> {
    await this.#context.takeTime(1);
    const { reached, failure } = this.#fateOf('put', 1);
    if (reached > 0) this.#shelf.put(key, plainObject(new Uint8Array(body)));
    if (failure !== undefined) throw failure;
  }

  #makeFolder(key: string): void {
    if (this.#keysBelow(key).length > 0) return;
    const parts = key.split('/');
    if (parts.some((_, nth) => this.#shelf.get(parts.slice(0, nth + 1).join('/')) !== undefined))
      throw new Failure('exists');
    this.#shelf.put(`${key}/`, plainObject(new Uint8Array()));
  }

  #keysBelow(key: string): readonly string[] {
    return this.#shelf.keys().filter((each) => each.startsWith(`${key}/`));
  }

  #keysAt(key: string): readonly string[] {
    if (this.#shelf.get(key) !== undefined) return [key];
    this.#expectAnswer('list');
    const keys = this.#keysBelow(key);
    if (keys.length === 0) throw new Failure('missing');
    return keys;
  }

  #lines(key: string, shown: (below: string) => string | readonly string[]): string {
    const entries = new Set(this.#keysAt(key).flatMap((each) => (each === key ? key : shown(each))));
    return [...entries].map((each) => `${each}\t${this.#shelf.get(each)?.bytes.length ?? 0}`).join('\n');
  }

  async #delete(key: string, isRecursive: boolean): Promise<void> {
    const keys = this.#keysAt(key);
    if (!isRecursive && keys.some(({ length }) => length > key.length + 1)) throw new Failure('denied');
    for (let from = 0; from < keys.length; from += BATCH_KEYS)
      await this.#deleteBatch(keys.slice(from, from + BATCH_KEYS));
  }

  /**
   * It takes effect at once, halfway through its time, so a frontend that dies leaves all of its files or none. Only the store can
   * leave some, since it answers for each key by itself.
   */
  async #deleteBatch(keys: readonly string[]): Promise<void> {
    const files = keys.filter((key) => !key.endsWith('/'));
    await this.#context.takeTime(Math.ceil(files.length / 2));
    const { reached, failure } = this.#fateOf('delete', files.length);
    const firstLeft = keys.indexOf(files[reached] ?? '');
    for (const key of firstLeft < 0 ? keys : keys.slice(0, firstLeft)) this.#shelf.remove(key);
    await this.#context.takeTime(Math.floor(files.length / 2));
    if (failure !== undefined) throw failure;
  }
}

function childOf(folder: string, below: string): string {
  return folder + below.slice(folder.length).replace(/\/.*/, '/');
}
