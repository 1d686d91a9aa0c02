import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { decodeText } from '../../../adapters/documents/decode.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { InvalidRecordingError } from './errors.ts';

const unzip = promisify(gunzip);

/** Longest text of one recording, in bytes: a small file must not unpack to more than fits into memory. */
const TEXT_LIMIT_BYTES = 256 * 1024 * 1024;

/**
 * The text of a recording, unpacked when its name ends in `.gz`.
 *
 * @throws InvalidRecordingError when it cannot be read, is not gzip, no text, or too long.
 */
export async function readText(path: string): Promise<string> {
  const stored = await load(path);
  return decode(path, path.endsWith('.gz') ? await unpack(path, stored) : stored);
}

async function load(path: string): Promise<Buffer> {
  try {
    return await readFile(path);
  } catch (error) {
    throw invalid(path, `it cannot be read (${messageOf(error)})`, 'a readable file');
  }
}

async function unpack(path: string, stored: Buffer): Promise<Buffer> {
  try {
    return await unzip(stored, { maxOutputLength: TEXT_LIMIT_BYTES });
  } catch (error) {
    throw invalid(path, `it does not unpack (${messageOf(error)})`, `gzip data of at most ${TEXT_LIMIT_BYTES} bytes`);
  }
}

function decode(path: string, bytes: Buffer): string {
  if (bytes.length > TEXT_LIMIT_BYTES) {
    throw invalid(path, `it has ${bytes.length} bytes`, `at most ${TEXT_LIMIT_BYTES} bytes: split the file`);
  }
  const decoded = decodeText(bytes);
  if ('text' in decoded) return decoded.text;
  const { line, found, expected } = decoded.flaws[0] ?? { found: 'it is no text', expected: 'UTF-8 text' };
  throw new InvalidRecordingError(basename(path), line, found, expected);
}

function invalid(path: string, found: string, expected: string): InvalidRecordingError {
  return new InvalidRecordingError(basename(path), undefined, found, expected);
}
