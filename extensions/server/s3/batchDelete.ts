import { givenChecksum } from './checksums.ts';
import { allowsDeletion } from './conditions.ts';
import type { S3Request } from './request.ts';
import { type Bucket, bucketOf, type Call, type S3Reply, xmlReply } from './state.ts';
import { element, type XmlOut } from './xml.ts';
import { childText, malformed, readXml, type XmlIn } from './xmlReader.ts';

/** Keys that one DeleteObjects may have. */
const MAX_BATCH_KEYS = 1000;

/** What a DeleteObjects asks for. */
export interface Batch {
  readonly keys: readonly string[];
  /** The keys that may be deleted only while they have this ETag. */
  readonly etags: ReadonlyMap<string, string | undefined>;
  readonly isQuiet: boolean;
}

/** DeleteObjects: every key gets an answer of its own; quiet batches tell the errors only. */
export function deleteObjects(call: Call): S3Reply {
  const bucket = bucketOf(call);
  givenChecksum(call.request);
  const { keys, etags, isQuiet } = batchOf(call.request.body);
  const lines = keys.map((key) => keyError(call, key) ?? deleted(bucket, key, etags.get(key)));
  return xmlReply(element('DeleteResult', isQuiet ? lines.filter(({ name }) => name === 'Error') : lines));
}

/**
 * The keys of a batch.
 * @throws S3Error `MalformedXML`
 */
export function batchKeys({ body }: Pick<S3Request, 'body'>): readonly string[] {
  return batchOf(body).keys;
}

/**
 * What a batch asks for.
 * @throws S3Error `MalformedXML`
 */
export function batchOf(body: Uint8Array): Batch {
  const root = readXml(body, 'Delete');
  const objects = root.children.filter(({ name }) => name === 'Object');
  const keys = objects.map(keyIn);
  if (keys.length < 1 || keys.length > MAX_BATCH_KEYS) {
    throw malformed(`${keys.length} objects, expected 1 to ${MAX_BATCH_KEYS}`);
  }
  const etags = new Map(objects.map((object) => [keyIn(object), childText(object, 'ETag')]));
  return { keys, etags, isQuiet: childText(root, 'Quiet')?.trim().toLowerCase() === 'true' };
}

function keyIn(object: XmlIn): string {
  const key = childText(object, 'Key');
  if (key === undefined || key === '') throw malformed('an Object without a Key');
  return key;
}

function keyError({ twist: { keyErrors } }: Call, key: string): XmlOut | undefined {
  if (!keyErrors || !key.startsWith(keyErrors.keyPrefix)) return undefined;
  return errorLine(key, keyErrors.code, 'The object was not deleted; delete it again.');
}

function errorLine(key: string, code: string, message: string): XmlOut {
  return element('Error', [element('Key', key), element('Code', code), element('Message', message)]);
}

function deleted({ shelf }: Bucket, key: string, etag: string | undefined): XmlOut {
  if (!allowsDeletion(etag, shelf.get(key)))
    return errorLine(key, 'PreconditionFailed', 'The object has another ETag.');
  shelf.remove(key);
  return element('Deleted', [element('Key', key)]);
}
