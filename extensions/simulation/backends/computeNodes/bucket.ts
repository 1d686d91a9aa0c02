import {
  type BucketAccess,
  type PlainReply,
  type PlainRequest,
  sendSigned,
} from '../../../../adapters/objects/signedRequest.ts';
import { readXml, type XmlIn } from '../../../server/s3/xmlReader.ts';
import { Refusal } from '../refusal.ts';

const NOT_FOUND = 404;

/** The requests of a frontend that clean up. Each has its own rule for what is garbage, so it tells the causes of a loss apart. */
export type CleanUp = 'a vacuum' | 'a full vacuum' | 'a deletion of tablets' | 'a deletion of a partition';

/** A bucket as a compute node uses it. Each call rejects with a `Refusal` when the store fails. */
export interface Bucket {
  /** Undefined when nothing is stored there. */
  get(key: string): Promise<string | undefined>;
  put(key: string, text: string): Promise<unknown>;
  delete(key: string, by?: CleanUp): Promise<unknown>;
  /** All keys that begin so. */
  keys(prefix: string): Promise<readonly string[]>;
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
    keys: (prefix) => keysFrom(access, prefix),
  };
}

async function keysFrom(access: BucketAccess, prefix: string, token?: string): Promise<readonly string[]> {
  const query = Object.entries({ 'list-type': '2', prefix, ...(token && { 'continuation-token': token }) });
  const listing = readXml((await ask(access, { method: 'GET', key: '', query })).body, 'ListBucketResult');
  const keys = below(listing, 'Contents').flatMap((entry) => below(entry, 'Key').map(({ text }) => text));
  const [next] = below(listing, 'NextContinuationToken');
  return next?.text ? [...keys, ...(await keysFrom(access, prefix, next.text))] : keys;
}

function below({ children }: XmlIn, wanted: string): readonly XmlIn[] {
  return children.filter(({ name }) => name === wanted);
}

async function ask(access: BucketAccess, request: PlainRequest): Promise<PlainReply> {
  const reply = await sendSigned(access, request).catch((error: unknown) => {
    throw new Refusal(`the store does not answer: ${String(error)}`);
  });
  if (reply.status < 300 || (reply.status === NOT_FOUND && request.method !== 'PUT')) return reply;
  throw new Refusal(`the store has answered ${reply.status} to ${request.method} ${request.key}`);
}
