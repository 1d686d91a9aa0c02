/**
 * Classifies the S3 requests of a backup job as uploads, deletions, reads or listings, and finds the keys that they
 * touch. It also builds the XML error replies with which the proxy in `s3Gate.ts` refuses them.
 */

import type { PlainReply } from '../../../../adapters/objects/signedRequest.ts';
import { batchOf } from '../../../server/s3/batchDelete.ts';
import { errorDocument } from '../../../server/s3/errors.ts';
import { parameter, type RequestHead } from '../../../server/s3/request.ts';
import { element, xmlDocument } from '../../../server/s3/xml.ts';
import type { JobRequest } from '../driver.ts';

/** A whole request, with what it means. */
export interface S3Message extends RequestHead, Omit<JobRequest, 'serve'> {
  readonly body: Buffer;
  /** Those that it reads, writes or deletes. */
  readonly keys: readonly string[];
  readonly batch?: { readonly isQuiet: boolean };
}

type Meaning = Pick<S3Message, 'kind' | 'text' | 'keys' | 'batch'>;

const listingParameters =
  /^(list-type|prefix|delimiter|marker|max-keys|encoding-type|continuation-token|start-after|fetch-owner|x-.*)$/i;

/** A request that is not understood counts as a read, and the store answers it. */
export function s3Message(head: RequestHead, body: Buffer): S3Message {
  return { ...head, body, ...(head.key === undefined ? ofBucket(head, body) : ofObject(head, head.key)) };
}

function ofObject(head: RequestHead, key: string): Meaning {
  const { method } = head;
  const kind = method === 'DELETE' ? 'delete' : method === 'PUT' || method === 'POST' ? 'put' : 'read';
  const stage = stageOf(head);
  return { kind, keys: [key], text: `${method} ${key}${stage ? ` (${stage})` : ''}` };
}

/** Which request of a multipart upload it is, if any. */
function stageOf(head: RequestHead): string | undefined {
  if (parameter(head, 'uploads') !== undefined) return 'start of upload';
  if (parameter(head, 'uploadId') === undefined) return undefined;
  return { PUT: `part ${parameter(head, 'partNumber')}`, POST: 'completion' }[head.method] ?? 'parts';
}

function ofBucket(head: RequestHead, body: Buffer): Meaning {
  const [other] = head.query.find(([name]) => !listingParameters.test(name)) ?? [];
  if (head.method === 'GET' && head.bucket !== undefined && other === undefined)
    return { kind: 'list', keys: [], text: `LIST ${parameter(head, 'prefix') || '/'}` };
  const batch = head.method === 'POST' && other === 'delete' ? readBatch(body) : undefined;
  if (batch === undefined) return { kind: 'read', keys: [], text: `${head.method} /${other ? `?${other}` : ''}` };
  return { kind: 'delete', keys: batch.keys, batch, text: `DELETE ${batch.keys[0]} (batch of ${batch.keys.length})` };
}

function readBatch(body: Buffer): ReturnType<typeof batchOf> | undefined {
  try {
    return batchOf(body);
  } catch {
    return undefined;
  }
}

function xmlReply(status: number, document: string): PlainReply {
  return { status, headers: { 'content-type': 'application/xml' }, body: Buffer.from(document) };
}

/** S3 answers a batch with 200, and with an error for each key that it has not deleted. */
export function refusal({ batch, keys, path }: S3Message, denied = keys): PlainReply {
  if (batch === undefined) return xmlReply(403, errorDocument('AccessDenied', 'Access Denied', path, 'tabletproof'));
  const cause = [element('Code', 'AccessDenied'), element('Message', 'Access Denied')];
  const lines = keys.map((key) => {
    if (denied.includes(key)) return element('Error', [element('Key', key), ...cause]);
    return batch.isQuiet ? undefined : element('Deleted', [element('Key', key)]);
  });
  return xmlReply(200, xmlDocument(element('DeleteResult', lines)));
}

/** S3 sends the status of a copy or a completion before it does the work, so their failures come with 200. */
export function failsWith200(message: S3Message): boolean {
  return stageOf(message) === 'completion' || message.header('x-amz-copy-source') !== undefined;
}

/** The answer to a copy or a completion that has failed. */
export function lateFailure({ path }: S3Message): PlainReply {
  return xmlReply(200, errorDocument('InternalError', 'The object was not written.', path, 'tabletproof'));
}

/** A batch that deletes these keys. */
export function batchBody(keys: readonly string[]): Buffer {
  const objects = keys.map((key) => element('Object', [element('Key', key)]));
  return Buffer.from(xmlDocument(element('Delete', objects)));
}
