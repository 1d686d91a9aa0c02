import { md5, type ShelfObject } from '../../../adapters/objects/shelf.ts';
import { checksumHeader, givenChecksum } from './checksums.ts';
import { allowsDeletion, checkCopyConditions, checkWriteConditions, failed } from './conditions.ts';
import { noSuchBucket, S3Error } from './errors.ts';
import { storedHeaders } from './headers.ts';
import { objectAt } from './objectReads.ts';
import { addressOf, decodePart } from './request.ts';
import { bucketOf, type Call, emptyReply, isoTime, quotedEtag, requestedKey, type S3Reply, xmlReply } from './state.ts';
import { element } from './xml.ts';

/** PutObject. */
export function putObject(call: Call): S3Reply {
  const { request } = call;
  const bucket = bucketOf(call);
  const key = requestedKey(call);
  const checksum = givenChecksum(request);
  const object: ShelfObject = {
    bytes: request.body,
    etag: md5(request.body),
    modifiedMs: Date.now(),
    headers: storedHeaders(request),
    ...(checksum ? { checksum } : {}),
  };
  checkWriteConditions(request, key, bucket.shelf.get(key));
  bucket.shelf.put(key, object);
  return emptyReply(200, { etag: quotedEtag(object.etag), ...(checksum ? checksumHeader(checksum) : {}) });
}

/** CopyObject: metadata is the source's unless the request replaces it. */
export function copyObject(call: Call): S3Reply {
  const { request } = call;
  const bucket = bucketOf(call);
  const key = requestedKey(call);
  const { object: source, isSame } = copySource(call);
  const replaces = request.header('x-amz-metadata-directive') === 'REPLACE';
  if (isSame && !replaces) {
    throw new S3Error('InvalidRequest', 'A copy of an object to itself must replace its metadata.');
  }
  checkCopyConditions(request, source);
  checkWriteConditions(request, key, bucket.shelf.get(key));
  const object: ShelfObject = {
    ...source,
    modifiedMs: Date.now(),
    headers: replaces ? storedHeaders(request) : source.headers,
  };
  bucket.shelf.put(key, object);
  const lines = [element('LastModified', isoTime(object.modifiedMs)), element('ETag', quotedEtag(object.etag))];
  return xmlReply(element('CopyObjectResult', lines));
}

/** DeleteObject: a key with nothing under it counts as deleted. */
export function deleteObject(call: Call): S3Reply {
  const { shelf } = bucketOf(call);
  const key = requestedKey(call);
  if (!allowsDeletion(call.request.header('if-match'), shelf.get(key))) throw failed('If-Match');
  shelf.remove(key);
  return emptyReply(204);
}

/** The object that a copy reads. */
export function copySource({ state, request }: Call): { readonly object: ShelfObject; readonly isSame: boolean } {
  const [path = ''] = (request.header('x-amz-copy-source') ?? '').split('?');
  const { bucket, key } = addressOf(decodePart(path.startsWith('/') ? path : `/${path}`), '');
  if (bucket === undefined || key === undefined) {
    throw new S3Error('InvalidArgument', 'The header x-amz-copy-source must be of the form bucket/key.');
  }
  const source = state.buckets.get(bucket);
  if (!source) throw noSuchBucket(bucket);
  return { object: objectAt(source, key), isSame: bucket === request.bucket && key === request.key };
}
