/**
 * Puts objects that seem to belong to other backup jobs into a job's bucket: beside `db1/`, copies of its objects under
 * `db10/` and `db1-old/`. They show whether the job's clean-up deletes more than its own prefix.
 */

import { parameter } from '../../../../server/s3/request.ts';
import type { JobBucket } from './bucket.ts';

/**
 * The prefix that a job has to itself, with the separator that ends it; empty if that is the whole bucket.
 * It is the deepest folder with all its keys and listings. A name such as `db1-` counts only if the job lists `db1`.
 */
export function ownPrefix(written: readonly string[], listed: readonly string[]): string {
  const [first = ''] = written;
  const shared = [...first.matchAll(/[-_./]/g)]
    .map(({ index }) => first.slice(0, index + 1))
    .filter((prefix) => written.every((key) => key.startsWith(prefix)))
    .filter((prefix) => prefix.endsWith('/') || listed.includes(prefix.slice(0, -1)))
    // A folder that is named by a date or a number is not the job's only one.
    .filter((prefix) => !/(^|\/)\d|\d{4}/.test(prefix));
  return shared.findLast((prefix) => listed.every((each) => each.startsWith(prefix.slice(0, -1)))) ?? shared[0] ?? '';
}

/** Watches a job's requests, and stores or removes its neighbours. */
export class Neighbours {
  private readonly bucket: JobBucket;
  private readonly declared: string | undefined;
  readonly #written = new Set<string>();
  readonly #listed = new Set<string>();
  #keys: string[] = [];

  constructor(bucket: JobBucket, declared: string | undefined) {
    this.bucket = bucket;
    this.declared = declared;
    bucket.watchers.push((message) => {
      if (message.kind === 'put') this.#written.add(message.key ?? '');
      if (message.kind === 'list') this.#listed.add(parameter(message, 'prefix') ?? '');
    });
  }

  /** Gives the keys of the neighbours that are there afterwards. */
  readonly set = async (on: boolean): Promise<readonly string[]> => {
    for (const key of this.#keys) await this.bucket.remove(key);
    this.#keys = [];
    const stem = (this.declared ?? ownPrefix([...this.#written], [...this.#listed])).replace(/[-_./]$/, '');
    if (!on || stem === '') return [];
    for (const key of await this.bucket.keys()) {
      const rest = key.slice(stem.length);
      if (!key.startsWith(stem) || !/^[-_./].*[^/]$/.test(rest)) continue;
      // One sorts after the job's keys, and one before.
      const copies = (rest.startsWith('/') ? ['0', '-old'] : ['0']).map((suffix) => stem + suffix + rest);
      for (const copy of copies) await this.bucket.copy(key, copy);
      this.#keys.push(...copies);
    }
    const stored = await this.bucket.keys();
    if (this.#keys.length > 0 && !this.#keys.some((key) => stored.includes(key)))
      throw new Error('the bucket has kept no object of a neighbour');
    return this.#keys;
  };
}
