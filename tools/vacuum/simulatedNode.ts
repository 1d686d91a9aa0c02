import type { Bucket } from '../../extensions/simulation/backends/computeNodes/bucket.ts';
import { Folder } from '../../extensions/simulation/backends/computeNodes/folder.ts';
import { LakeService } from '../../extensions/simulation/backends/computeNodes/lakeService.ts';
import { storeRows } from '../../extensions/simulation/backends/computeNodes/load.ts';
import { LakeTablet } from '../../extensions/simulation/backends/computeNodes/tablet.ts';
import { tabletIds } from './operations.ts';
import type { ComputeNode } from './play.ts';

const s3 = { bucket: 'lake', endpoint: 'memory', credential: { keys: { accessKey: '', secretKey: '' } } };

/** The simulated compute node, on a store in memory. */
export class SimulatedNode implements ComputeNode {
  readonly address = { host: '', port: 0 };
  /** The order in which files are listed. A full vacuum depends on it, and a local folder is not sorted as S3 is. */
  listingOrder: readonly string[] = [];
  readonly #objects = new Map<string, string>();
  readonly #folder: Folder = new Folder({ store: { s3 }, path: 's3://lake/partition' }, () => this.#bucket());
  readonly #worker = {
    tablet: async (id: number) => new LakeTablet(id, this.#folder),
    turnToPublish: async () => {},
    noteMiss: () => {},
  };
  readonly #service = new LakeService(this.#worker, { log: () => {}, onNotOffered: () => {} });

  async create(isShared: boolean): Promise<void> {
    this.#objects.clear();
    for (const id of tabletIds) await new LakeTablet(id, this.#folder).create(isShared);
  }

  write(id: number, withRows: readonly number[]): Promise<void> {
    const rows = new Map(tabletIds.map((each) => [each, withRows.includes(each) ? [`${id}`] : []]));
    return storeRows(this.#worker, { id }, rows);
  }

  async ask(method: string, body: Buffer): Promise<Buffer> {
    return (await this.#service.answer(method, body)) ?? Promise.reject(new Error(`${method} is not offered`));
  }

  files(): Promise<readonly string[]> {
    return this.#folder.names();
  }

  async readable(tabletId: number, newest: number): Promise<readonly number[]> {
    const versions: number[] = [];
    for (let version = 1; version <= newest; version += 1) {
      const metadata = await new LakeTablet(tabletId, this.#folder).find(version);
      if (metadata?.segments.every((name) => this.#objects.has(this.#folder.prefix + name))) versions.push(version);
    }
    return versions;
  }

  #bucket(): Bucket {
    const objects = this.#objects;
    return {
      get: async (key) => objects.get(key),
      put: async (key, text) => objects.set(key, text),
      delete: async (key) => objects.delete(key),
      keys: async (prefix) => {
        const ranks = new Map(this.listingOrder.map((name, nth) => [this.#folder.prefix + name, nth]));
        const rank = (key: string) => ranks.get(key.toLowerCase()) ?? 0;
        return [...objects.keys()].filter((key) => key.startsWith(prefix)).sort((a, b) => rank(a) - rank(b));
      },
    };
  }
}
