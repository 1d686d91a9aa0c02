import { givenChecksum } from './checksums.ts';
import type { S3Request } from './request.ts';
import { type Bucket, bucketOf, type Call, type S3Reply, xmlReply } from './state.ts';
import { element, type XmlOut } from './xml.ts';
import { childText, malformed, readXml, type XmlIn } from './xmlReader.ts';

/** Keys that one DeleteObjects may have. */
const MAX_BATCH_KEYS = 1000;

/** DeleteObjects: every key gets an answer of its own; quiet batches tell the errors only. */
export function deleteObjects(call: Call): S3Reply {
  const bucket = bucketOf(call);
  givenChecksum(call.request);
  const { keys, isQuiet } = batchOf(call.request.body);
  const lines = keys.map((key) => keyError(call, key) ?? deleted(bucket, key));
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
export function batchOf(body: Uint8Array): { readonly keys: readonly string[]; readonly isQuiet: boolean } {
  const root = readXml(body, 'Delete');
  const keys = root.children.filter(({ name }) => name === 'Object').map(keyIn);
  if (keys.length < 1 || keys.length > MAX_BATCH_KEYS) {
    throw malformed(`${keys.length} objects, expected 1 to ${MAX_BATCH_KEYS}`);
  }
  return { keys, isQuiet: childText(root, 'Quiet')?.trim().toLowerCase() === 'true' };
}

function keyIn(object: XmlIn): string {
  const key = childText(object, 'Key');
  if (key === undefined || key === '') throw malformed('an Object without a Key');
  return key;
}

function keyError({ twist: { keyErrors } }: Call, key: string): XmlOut | undefined {
  if (!keyErrors || !key.startsWith(keyErrors.keyPrefix)) return undefined;
  return element('Error', [
    element('Key', key),
    element('Code', keyErrors.code),
    element('Message', 'The object was not deleted; delete it again.'),
  ]);
}

function deleted({ shelf }: Bucket, key: string): XmlOut {
  shelf.remove(key);
  return element('Deleted', [element('Key', key)]);
}
