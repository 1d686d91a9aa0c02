import type { BucketAccess } from '../../../../adapters/objects/signedRequest.ts';
import { statusCodes } from '../../wire/messages/common.ts';
import type { ShardPlace } from '../../wire/messages/starManager.ts';
import { given, Refusal } from '../refusal.ts';
import type { Bucket, CleanUp } from './bucket.ts';

const TIMEOUT_MS = 60_000;

/** The folder of a partition in its store, reached by the address and the keys that the star manager has reported. */
export class Folder {
  /** What the keys of its objects begin with. */
  readonly prefix: string;
  readonly #bucket: Bucket;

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
    this.prefix = `${given(/^s3:\/\/[^/]+\/(.*[^/])\/*$/.exec(path)?.[1], 'a folder')}/`;
  }

  /** What an object holds; undefined when it is not there. */
  async find<Content>(name: string): Promise<Content | undefined> {
    const text = await this.#bucket.get(this.prefix + name);
    return text === undefined ? undefined : JSON.parse(text);
  }

  /** @throws Refusal that reports an object which is not there */
  missing(name: string): never {
    throw new Refusal(`Not found: ${this.prefix}${name}`, statusCodes.notFound);
  }

  /** Stores an object. */
  async write(name: string, content: unknown): Promise<void> {
    await this.#bucket.put(this.prefix + name, JSON.stringify(content));
  }

  /** Removes objects, whether they are there or not. */
  async remove(names: readonly string[], by?: CleanUp): Promise<void> {
    for (const name of names) await this.#bucket.delete(this.prefix + name, by);
  }

  /** The names of all objects that begin so. */
  async names(start = ''): Promise<readonly string[]> {
    return (await this.#bucket.keys(this.prefix + start)).map((key) => key.slice(this.prefix.length));
  }
}
