import { readXml, type XmlIn } from '../../objects/endpoint/xmlReader.ts';
import { type BucketAccess, type PlainReply, type PlainRequest, sendSigned } from '../../objects/signedRequest.ts';
import { given, Refusal } from '../backends/refusal.ts';
import { statusCodes } from '../messages/common.ts';
import type { ShardPlace } from '../messages/starManager.ts';

const TIMEOUT_MS = 60_000;
const NOT_FOUND = 404;

/** The folder of a partition in its store, reached by the address and the keys that the star manager has told. */
export class Folder {
  readonly #access: BucketAccess;
  readonly #prefix: string;

  /** @throws NotOffered for anything but a folder of an S3 store with an endpoint and keys */
  constructor({ store: { s3 }, path }: ShardPlace) {
    const { bucket, region = '', endpoint, credential } = given(s3, 'an S3 store');
    const keys = given(credential?.keys, 'the keys of a store');
    this.#access = {
      bucket,
      region,
      endpoint: given(endpoint, 'an endpoint'),
      ...keys,
      style: 'path',
      timeoutMs: TIMEOUT_MS,
    };
    this.#prefix = `${given(/^s3:\/\/[^/]+\/(.*[^/])\/*$/.exec(path)?.[1], 'a folder')}/`;
  }

  /** The text of an object; undefined when it is not there. */
  async find(name: string): Promise<string | undefined> {
    const { status, body } = await this.#ask({ method: 'GET', key: this.#prefix + name });
    return status === NOT_FOUND ? undefined : body.toString();
  }

  /** The text of an object. @throws Refusal when it is not there */
  async read(name: string): Promise<string> {
    const text = await this.find(name);
    if (text === undefined) throw new Refusal(`Not found: ${this.#prefix}${name}`, statusCodes.notFound);
    return text;
  }

  /** Stores an object. */
  async write(name: string, text: string): Promise<void> {
    await this.#ask({ method: 'PUT', key: this.#prefix + name, body: Buffer.from(text) });
  }

  /** Removes objects, whether they are there or not. */
  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) await this.#ask({ method: 'DELETE', key: this.#prefix + name });
  }

  /** Removes all objects whose names begin so. */
  async clear(start: string): Promise<void> {
    for (let names = await this.#someNames(start); names.length > 0; names = await this.#someNames(start))
      await this.remove(names);
  }

  async #someNames(start: string): Promise<readonly string[]> {
    const query = [['list-type', '2'] as const, ['prefix', this.#prefix + start] as const];
    const { body } = await this.#ask({ method: 'GET', key: '', query });
    const below = ({ children }: XmlIn, wanted: string) => children.filter(({ name }) => name === wanted);
    const keys = below(readXml(body, 'ListBucketResult'), 'Contents').flatMap((entry) => below(entry, 'Key'));
    return keys.map(({ text }) => text.slice(this.#prefix.length));
  }

  async #ask(request: PlainRequest): Promise<PlainReply> {
    const reply = await sendSigned(this.#access, request).catch((error: unknown) => {
      throw new Refusal(`the store does not answer: ${String(error)}`);
    });
    if (reply.status < 300 || (reply.status === NOT_FOUND && request.method !== 'PUT')) return reply;
    throw new Refusal(`the store has answered ${reply.status} to ${request.method} ${request.key}`);
  }
}
