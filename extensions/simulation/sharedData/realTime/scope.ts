import { createHash } from 'node:crypto';
import { uriEncode } from '../../../../adapters/objects/signature.ts';
import type { PlainRequest } from '../../../../adapters/objects/signedRequest.ts';
import { batchOf } from '../../../server/s3/batchDelete.ts';
import { S3Error } from '../../../server/s3/errors.ts';
import { addressOf, decodePart, parameter, type S3Request } from '../../../server/s3/request.ts';
import { element, xmlDocument } from '../../../server/s3/xml.ts';

/** The part of a store that a cluster may use. */
export interface Scope {
  readonly bucket: string;
  /** Ends with a slash. */
  readonly folder: string;
}

/** A request asks for more than the objects of the scenario's folder. */
export class OutOfScope extends S3Error {
  /** @param what it has asked for */
  constructor(what: string) {
    super('AccessDenied', `only objects in the scenario's folder may be used, not ${what}`);
  }
}

const COPY_SOURCE = 'x-amz-copy-source';

/** What a request says beside its signature and the form of its body. */
const passedOn =
  /^(?:content-(?:type|md5)|range|if-(?:none-)?match|x-amz-(?:meta-|copy-source-|checksum-|metadata-).*)$/;

/** Any other parameter may turn a request into another operation, as `acl` or `lifecycle` do. */
const objectParameters = ['uploads', 'uploadId', 'partNumber', 'versionId'];
const listParameters = [
  ...['prefix', 'delimiter', 'encoding-type', 'list-type', 'max-keys', 'fetch-owner'],
  ...['marker', 'start-after', 'continuation-token', 'uploads', 'max-uploads', 'key-marker', 'upload-id-marker'],
];

/** A store, or a proxy before it, may resolve these or decode them once more, and so leave the folder. */
const ambiguous = /\.\.|[%\\\p{Cc}]/u;

/**
 * The request that the store gets. Every name in it is written anew from what was checked, so the store cannot read it in another way.
 * @throws OutOfScope for anything but the known operations on objects of the folder
 */
export function scopedRequest(request: S3Request, scope: Scope): PlainRequest {
  if (request.bucket !== scope.bucket) throw new OutOfScope('other buckets');
  return request.key === undefined ? bucketRequest(request, scope) : objectRequest(request, request.key, scope);
}

function objectRequest(request: S3Request, key: string, scope: Scope): PlainRequest {
  const { method, body } = request;
  // Hadoop's S3A asks of each parent of a new folder whether it is a file.
  if (method === 'HEAD' && `${key}/` === scope.folder) throw new S3Error('NoSuchKey', 'This is a folder.');
  if (!['GET', 'HEAD', 'PUT', 'POST', 'DELETE'].includes(method)) throw new OutOfScope('this method');
  const headers = headersOf(request, scope);
  return { method, key: inside(key, scope), query: queryOf(request, objectParameters), headers, body };
}

function bucketRequest(request: S3Request, scope: Scope): PlainRequest {
  const { method } = request;
  const has = (name: string): boolean => parameter(request, name) !== undefined;
  const taking = (names: readonly string[]): PlainRequest => ({ method, key: '', query: queryOf(request, names) });
  if (method === 'POST' && has('delete')) return { ...taking(['delete']), ...bulkDeletion(request, scope) };
  // Clients ask whether the bucket is there, and in which region.
  if (method === 'HEAD' || (method === 'GET' && has('location'))) return taking(['location']);
  if (method !== 'GET') throw new OutOfScope('the bucket itself');
  inside(parameter(request, 'prefix') ?? '', scope);
  return taking(listParameters);
}

function bulkDeletion(request: S3Request, scope: Scope): Pick<PlainRequest, 'headers' | 'body'> {
  const { keys, isQuiet } = batchOf(request.body);
  const objects = keys.map((key) => element('Object', [element('Key', inside(key, scope))]));
  const body = Buffer.from(xmlDocument(element('Delete', [...objects, element('Quiet', isQuiet)])));
  const digest = createHash('md5').update(body).digest('base64');
  return { headers: { 'content-type': 'application/xml', 'content-md5': digest }, body };
}

/** Stores differ in which of two equal parameters they take. `x-id` is a label that some SDKs add. */
function queryOf(request: S3Request, allowed: readonly string[]): S3Request['query'] {
  const query = request.query.filter(([name]) => name !== 'x-id');
  const odd = query.map(([name]) => name).find((name, nth, all) => !allowed.includes(name) || all.indexOf(name) < nth);
  if (odd !== undefined) throw new OutOfScope(`the parameter ${shown(odd)}`);
  return query;
}

function headersOf({ headerNames, header }: S3Request, scope: Scope): Readonly<Record<string, string>> {
  const kept = headerNames.filter((name) => passedOn.test(name)).map((name) => [name, header(name) ?? ''] as const);
  const source = header(COPY_SOURCE);
  return { ...Object.fromEntries(kept), ...(source === undefined ? {} : { [COPY_SOURCE]: copySource(source, scope) }) };
}

function copySource(given: string, scope: Scope): string {
  const [path = '', version] = given.split('?versionId=');
  const { bucket, key = '' } = addressOf(decodePart(path).replace(/^\/?/, '/'), '');
  if (bucket !== scope.bucket) throw new OutOfScope('other buckets');
  const source = `${bucket}/${inside(key, scope)}`.split('/').map(uriEncode).join('/');
  return version === undefined ? source : `${source}?versionId=${uriEncode(decodePart(version))}`;
}

function inside(key: string, { folder }: Scope): string {
  if (key.startsWith(folder) && !ambiguous.test(key)) return key;
  throw new OutOfScope(key === '' ? 'the whole bucket' : shown(key));
}

function shown(text: string): string {
  return JSON.stringify(text.slice(0, 120));
}
