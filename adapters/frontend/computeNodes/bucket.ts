import { readXml, type XmlIn } from '../../objects/endpoint/xmlReader.ts';
import { type BucketAccess, type PlainReply, type PlainRequest, sendSigned } from '../../objects/signedRequest.ts';
import { Refusal } from '../backends/refusal.ts';

const NOT_FOUND = 404;

/** A bucket as a compute node uses it. Each call rejects with a `Refusal` when the store fails. */
export interface Bucket {
  /** Undefined when nothing is stored there. */
  get(key: string): Promise<string | undefined>;
  put(key: string, text: string): Promise<unknown>;
  delete(key: string): Promise<unknown>;
  /** The first page of the keys that begin so. */
  someKeys(prefix: string): Promise<readonly string[]>;
}

/** One that is reached by the S3 API. */
export function s3Bucket(access: BucketAccess): Bucket {
  return {
    get: async (key) => {
      const { status, body } = await ask(access, { method: 'GET', key });
      return status === NOT_FOUND ? undefined : body.toString();
    },
    put: (key, text) => ask(access, { method: 'PUT', key, body: Buffer.from(text) }),
    delete: (key) => ask(access, { method: 'DELETE', key }),
    someKeys: async (prefix) => {
      const query = [['list-type', '2'] as const, ['prefix', prefix] as const];
      return keysIn((await ask(access, { method: 'GET', key: '', query })).body);
    },
  };
}

function keysIn(listing: Buffer): readonly string[] {
  const below = ({ children }: XmlIn, wanted: string) => children.filter(({ name }) => name === wanted);
  return below(readXml(listing, 'ListBucketResult'), 'Contents')
    .flatMap((entry) => below(entry, 'Key'))
    .map(({ text }) => text);
}

async function ask(access: BucketAccess, request: PlainRequest): Promise<PlainReply> {
  const reply = await sendSigned(access, request).catch((error: unknown) => {
    throw new Refusal(`the store does not answer: ${String(error)}`);
  });
  if (reply.status < 300 || (reply.status === NOT_FOUND && request.method !== 'PUT')) return reply;
  throw new Refusal(`the store has answered ${reply.status} to ${request.method} ${request.key}`);
}
