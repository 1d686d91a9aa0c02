import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { GivenChecksum } from '../../../adapters/objects/shelf.ts';
import { S3Error } from './errors.ts';
import type { S3Request } from './request.ts';

type Algorithm = GivenChecksum['algorithm'];

const algorithms: readonly Algorithm[] = ['crc32', 'crc32c', 'crc64nvme', 'sha1', 'sha256'];

/**
 * The checksum that came with a body, in a header before or after it, verified.
 * @throws S3Error `BadDigest` when it is not the one of the body
 */
export function givenChecksum(request: S3Request): GivenChecksum | undefined {
  const givenAs = (name: string) =>
    request.header(`x-amz-checksum-${name}`) ?? request.trailers.get(`x-amz-checksum-${name}`);
  const given = algorithms.flatMap((algorithm) => {
    const value = givenAs(algorithm);
    return value === undefined ? [] : [{ algorithm, value }];
  });
  if (given.length > 1) throw new S3Error('InvalidRequest', 'A request must have one checksum, not several.');
  const [checksum] = given;
  if (checksum) verify(checksum, request.body);
  return checksum;
}

/** The header that tells a checksum. */
export function checksumHeader({ algorithm, value }: GivenChecksum): Readonly<Record<string, string>> {
  return { [`x-amz-checksum-${algorithm}`]: value };
}

function verify({ algorithm, value }: GivenChecksum, bytes: Uint8Array): void {
  const found = checksumOf(algorithm, bytes);
  if (found === value) return;
  throw new S3Error('BadDigest', `The ${algorithm} of the body is ${found}, not the given ${value}.`);
}

function checksumOf(algorithm: Algorithm, bytes: Uint8Array): string {
  switch (algorithm) {
    case 'crc32':
      return base64OfWord(crc32(bytes));
    case 'crc32c':
      return base64OfWord(crc32c(bytes));
    case 'crc64nvme':
      return crc64nvme(bytes).toString('base64');
    case 'sha1':
    case 'sha256':
      return createHash(algorithm).update(bytes).digest('base64');
  }
}

function base64OfWord(word: number): string {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(word >>> 0);
  return bytes.toString('base64');
}

/** The polynomial of Castagnoli, bits reversed. */
const CASTAGNOLI = 0x82f63b78;

const remainders = Uint32Array.from({ length: 256 }, (_, byte) => {
  let word = byte;
  for (let bit = 0; bit < 8; bit += 1) word = word & 1 ? (word >>> 1) ^ CASTAGNOLI : word >>> 1;
  return word;
});

function crc32c(bytes: Uint8Array): number {
  let word = 0xffffffff;
  for (const byte of bytes) word = (word >>> 8) ^ (remainders[(word ^ byte) & 0xff] ?? 0);
  return word ^ 0xffffffff;
}

/** The polynomial of NVMe, bits reversed. Version 2 of the AWS CLI uses it by default. */
const NVME = 0x9a6c9329ac4bc9b5n;

const longRemainders = Array.from({ length: 256 }, (_, byte) => {
  let word = BigInt(byte);
  for (let bit = 0; bit < 8; bit += 1) word = word & 1n ? (word >> 1n) ^ NVME : word >> 1n;
  return word;
});
const highRemainders = Uint32Array.from(longRemainders, (word) => Number(word >> 32n));
const lowRemainders = Uint32Array.from(longRemainders, (word) => Number(word & 0xffffffffn));

/** Computes in two halves, since a bigint for each byte would be slow. */
function crc64nvme(bytes: Uint8Array): Buffer {
  let high = -1;
  let low = -1;
  for (const byte of bytes) {
    const index = (low ^ byte) & 0xff;
    low = ((low >>> 8) | (high << 24)) ^ (lowRemainders[index] ?? 0);
    high = (high >>> 8) ^ (highRemainders[index] ?? 0);
  }
  const checksum = Buffer.alloc(8);
  checksum.writeInt32BE(~high, 0);
  checksum.writeInt32BE(~low, 4);
  return checksum;
}
