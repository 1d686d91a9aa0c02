/**
 * Flips a bit in a node's data file or truncates the file, for the fault `corruption`. It chooses a place that holds
 * data, since most bytes of a fresh store are preallocated zeros, which nothing reads.
 */

import { createReadStream, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { chmod, open, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { unlessGone } from '../processes/processTree.ts';

const SECTOR = 512;
const CHUNK = 2048 * SECTOR;
const zeros = Buffer.alloc(SECTOR);
/** What servers unpack or note for themselves. */
export const NO_DATA = /\.(jar|so|pid)$/;
/** The ids and values of the kit's workloads. */
export const RECORD = /[wv]\d{2}/;

/** For each sector that is not empty the offset of a byte that is not zero, and of a record if it has one. */
export interface Contents {
  readonly file: string;
  readonly used: number[];
  readonly records: number[];
}

/** The files below a folder that are not empty and were last changed at an accepted time. No link is followed. */
export function dataFiles(folder: string, accepts: (changedMs: number) => boolean): readonly string[] {
  return unlessGone(() => readdirSync(folder).sort()).flatMap((name) =>
    unlessGone(() => {
      const path = join(folder, name);
      const stats = lstatSync(path);
      if (stats.isDirectory()) return dataFiles(path, accepts);
      return stats.isFile() && stats.size > 0 && accepts(stats.mtimeMs) && !NO_DATA.test(name) ? [path] : [];
    }),
  );
}

const at = <Item>(items: readonly Item[], share: number): Item | undefined => items[Math.floor(share * items.length)];

async function contentsOf(file: string, skip: number): Promise<Contents> {
  const contents: Contents = { file, used: [], records: [] };
  // A database may have a thousand small files, and a stream for each would take seconds.
  const chunks: Iterable<Buffer> | AsyncIterable<Buffer> =
    lstatSync(file).size <= CHUNK ? [readFileSync(file)] : createReadStream(file, { highWaterMark: CHUNK });
  let position = 0;
  for await (const chunk of chunks) {
    for (let start = 0; start < chunk.length; start += SECTOR) {
      const sector = chunk.subarray(start, start + SECTOR);
      if (sector.compare(zeros, 0, sector.length) === 0) continue;
      const from = skip % sector.length;
      const later = sector.subarray(from).findIndex(Boolean);
      contents.used.push(position + start + (later < 0 ? sector.findIndex(Boolean) : from + later));
      const record = sector.toString('latin1').search(RECORD);
      if (record >= 0) contents.records.push(position + start + record);
    }
    position += chunk.length;
  }
  return contents;
}

/** A third of all picks hit a record, a third any data of a file with records, and a third any data of any file. */
export function placeOf(
  all: readonly Contents[],
  pick: number,
): { readonly file: string; readonly offset: number } | undefined {
  // Steps of irrational length spread even the small picks that shrinking prefers.
  const [ofFiles, ofBytes] = [(0.5 + pick * Math.SQRT2) % 1, (0.5 + pick * Math.E) % 1];
  const most = all.reduce((count, { records }) => Math.max(count, records.length), 0);
  // Any binary file has a few bytes that look like a record.
  const chosen = at(
    all.filter(({ used, records }) => used.length > 0 && (pick % 3 === 1 || records.length >= most / 10)),
    ofFiles,
  );
  return (
    chosen && { file: chosen.file, offset: at(pick % 3 === 2 && most > 0 ? chosen.records : chosen.used, ofBytes) ?? 0 }
  );
}

/** The proof of a damage, for a file that had this size. */
export function describeDamage(
  name: string,
  { size, offset }: { readonly size: number; readonly offset: number },
  how: 'flip' | 'truncate',
  pick: number,
): string {
  return how === 'truncate'
    ? `${name} was cut from ${size} to ${offset} bytes`
    : `bit ${pick % 8} at offset ${offset} of ${name} was flipped`;
}

/** Flips a bit of one of these files or cuts it short, durably. Says where, or nothing if none holds data. */
export async function damage(
  folder: string,
  files: readonly string[],
  how: 'flip' | 'truncate',
  pick: number,
): Promise<string | undefined> {
  const all: Contents[] = [];
  for (const file of files) all.push(await contentsOf(file, pick));
  const place = placeOf(all, pick);
  if (place === undefined) return undefined;
  const { size, mode, atime, mtime } = await stat(place.file);
  // Some stores make their finished files read-only.
  await chmod(place.file, mode | 0o600);
  const [{ offset }, name, handle] = [place, relative(folder, place.file), await open(place.file, 'r+')];
  try {
    const { buffer } = await handle.read(Buffer.alloc(1), 0, 1, offset);
    if (how === 'truncate') await handle.truncate(offset);
    else await handle.write(Buffer.of(buffer.readUInt8() ^ (1 << (pick % 8))), 0, 1, offset);
    await handle.chmod(mode);
    await handle.utimes(atime, mtime);
    await handle.sync();
    return describeDamage(name, { size, offset }, how, pick);
  } finally {
    await handle.close();
  }
}
