import { crc32 } from 'node:zlib';
import type { ValueType } from './columnTypes.ts';
import type { TableDefinition } from './definition.ts';
import type { Row } from './rows.ts';

/** What NULL is hashed as: the number 0 of four bytes. */
const nullBytes = Buffer.alloc(4);

/**
 * The bucket of a row: the CRC-32 of its distribution columns, one after the other, modulo the number of buckets, as releases
 * do it; so a client can say which bucket a row goes to.
 * @param nth place of the row in its load, which decides where no column does
 */
export function bucketOf(definition: TableDefinition, row: Row, nth: number, buckets: number): number {
  const { distributionColumns, columns } = definition;
  if (distributionColumns.length === 0) return nth % buckets;
  const hash = distributionColumns.reduce((sum, at) => crc32(bytesOf(row[at] ?? null, columns[at]?.type), sum), 0);
  return hash % buckets;
}

/** A whole number as its type stores it, least byte first; everything else as its text. */
function bytesOf(cell: string | null, type: ValueType | undefined): Buffer {
  if (cell === null) return nullBytes;
  if (type?.kind !== 'integer' || type.bounds === undefined) return Buffer.from(cell);
  const width = type.bounds.greatest.toString(2).length + 1;
  const digits = BigInt.asUintN(width, BigInt(cell))
    .toString(16)
    .padStart(width / 4, '0');
  return Buffer.from(digits, 'hex').reverse();
}
