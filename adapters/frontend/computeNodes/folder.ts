import type { BucketAccess } from '../../objects/signedRequest.ts';
import { given, Refusal } from '../backends/refusal.ts';
import { statusCodes } from '../messages/common.ts';
import type { ShardPlace } from '../messages/starManager.ts';
import type { Bucket } from './bucket.ts';

const TIMEOUT_MS = 60_000;

/** The folder of a partition in its store, reached by the address and the keys that the star manager has told. */
export class Folder {
  readonly #bucket: Bucket;
  readonly #prefix: string;

  /** @throws NotOffered for anything but a folder of an S3 store with an endpoint and keys */
  constructor({ store: { s3 }, path }: ShardPlace, open: (access: BucketAccess) => Bucket) {
    const { bucket, region = '', endpoint, credential } = given(s3, 'an S3 store');
    const keys = given(credential?.keys, 'the keys of a store');
    this.#bucket = open({
      bucket,
      region,
      endpoint: given(endpoint, 'an endpoint'),
      ...keys,
      style: 'path',
      timeoutMs: TIMEOUT_MS,
    });
    this.#prefix = `${given(/^s3:\/\/[^/]+\/(.*[^/])\/*$/.exec(path)?.[1], 'a folder')}/`;
  }

  /** The text of an object; undefined when it is not there. */
  find(name: string): Promise<string | undefined> {
    return this.#bucket.get(this.#prefix + name);
  }

  /** The text of an object. @throws Refusal when it is not there */
  async read(name: string): Promise<string> {
    const text = await this.find(name);
    if (text === undefined) throw new Refusal(`Not found: ${this.#prefix}${name}`, statusCodes.notFound);
    return text;
  }

  /** Stores an object. */
  async write(name: string, text: string): Promise<void> {
    await this.#bucket.put(this.#prefix + name, text);
  }

  /** Removes objects, whether they are there or not. */
  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) await this.#bucket.delete(this.#prefix + name);
  }

  /** Removes all objects whose names begin so. */
  async clear(start: string): Promise<void> {
    const someKeys = () => this.#bucket.someKeys(this.#prefix + start);
    for (let keys = await someKeys(); keys.length > 0; keys = await someKeys())
      for (const key of keys) await this.#bucket.delete(key);
  }
}
