import { request as http, type IncomingHttpHeaders } from 'node:http';
import { request as https } from 'node:https';
import { buffer } from 'node:stream/consumers';
import type { S3StoreOptions } from './s3/options.ts';
import * as Signature from './signature.ts';

/** A bucket, and the keys that open it. */
export type BucketAccess = Omit<S3StoreOptions, 'prefix' | 'attempts'>;

/** One request of the S3 API. */
export interface PlainRequest {
  readonly method: string;
  /** Empty when it is about the bucket. */
  readonly key: string;
  readonly query?: readonly Signature.QueryPair[];
  /** By their names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer;
}

/** What a store has answered. */
export interface PlainReply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/**
 * Signs a request and sends it once. It is for those who cannot use the SDK: the supervisor has no packages, and a request that is passed on
 * must stay what it is. Rejects when no answer comes.
 */
export function sendSigned(access: BucketAccess, plain: PlainRequest): Promise<PlainReply> {
  const { method, key, query = [], body = Buffer.alloc(0) } = plain;
  const url = new URL(access.endpoint);
  if (access.style === 'virtual') url.hostname = `${access.bucket}.${url.hostname}`;
  const path = access.style === 'virtual' ? `/${key}` : `/${access.bucket}${key === '' ? '' : `/${key}`}`;
  const headers = signed(access, { method, path, query }, { ...plain.headers, host: url.host }, body);
  const search = query.map((pair) => pair.map(Signature.uriEncode).join('=')).join('&');
  const options = {
    method,
    path: path.split('/').map(Signature.uriEncode).join('/') + (search === '' ? '' : `?${search}`),
    headers: { ...headers, 'content-length': body.length },
    signal: AbortSignal.timeout(access.timeoutMs),
  };
  return new Promise((resolve, reject) => {
    const sent = (url.protocol === 'https:' ? https : http)(url, options, (reply) =>
      buffer(reply).then(
        (all) => resolve({ status: reply.statusCode ?? 0, headers: reply.headers, body: all }),
        reject,
      ),
    );
    sent.on('error', reject).end(body);
  });
}

function signed(
  { region, accessKey, secretKey, sessionToken }: BucketAccess,
  target: Pick<Signature.SignedRequest, 'method' | 'path' | 'query'>,
  given: Readonly<Record<string, string>>,
  body: Buffer,
): Readonly<Record<string, string>> {
  const timestamp = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const scope = { day: timestamp.slice(0, 8), region, service: 's3' };
  const payloadHash = Signature.sha256(body);
  const token = sessionToken === undefined ? {} : { 'x-amz-security-token': sessionToken };
  const headers = { ...given, ...token, 'x-amz-date': timestamp, 'x-amz-content-sha256': payloadHash };
  const signedHeaders = Object.entries(headers).sort(([left], [right]) => (left < right ? -1 : 1));
  const canonical = Signature.canonicalRequest({ ...target, signedHeaders, payloadHash });
  const text = Signature.stringToSign(timestamp, scope, canonical);
  const parts = [
    `Credential=${accessKey}/${Signature.scopeText(scope)}`,
    `SignedHeaders=${signedHeaders.map(([name]) => name).join(';')}`,
    `Signature=${Signature.signatureOf(Signature.signingKey(secretKey, scope), text)}`,
  ];
  return { ...headers, authorization: `${Signature.ALGORITHM} ${parts.join(', ')}` };
}
