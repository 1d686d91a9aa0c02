import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The jar with most of a frontend's code, by its names in different releases. */
const OWN_JAR = /^(starrocks-fe|fe-core.*)\.jar$/;

/** Signatures, and offsets of fields, in the central directory of a ZIP file. */
const end = { signature: 'PK\x05\x06', firstEntry: 16 };
const entry = { signature: 0x02014b50, checksum: 16, nameLength: 28, extraLength: 30, commentLength: 32, name: 46 };

/**
 * The source files whose classes differ between two folders of frontends, without starting either. It is only a guess: shifted lines
 * count too, and nothing is found if a jar cannot be read.
 */
export function differingFiles(base: string, target: string): readonly string[] {
  try {
    const [one, other] = [checksumsIn(base), checksumsIn(target)];
    if (one.size === 0 || other.size === 0) return [];
    const names = [...one.keys(), ...other.keys()].filter((name) => one.get(name) !== other.get(name));
    return [...new Set(names.filter((name) => name.endsWith('.class')).map((name) => name.replace(/[$.].*/, '.java')))];
  } catch {
    // The start of the frontend says what is wrong with its folder.
    return [];
  }
}

function checksumsIn(folder: string): ReadonlyMap<string, number> {
  const jars = readdirSync(join(folder, 'lib')).filter((name) => OWN_JAR.test(name));
  return new Map(jars.flatMap((name) => [...entriesOf(readFileSync(join(folder, 'lib', name)))]));
}

function* entriesOf(jar: Buffer): Generator<[name: string, checksum: number]> {
  let at = jar.readUInt32LE(jar.lastIndexOf(end.signature) + end.firstEntry);
  const short = (offset: number): number => jar.readUInt16LE(at + offset);
  while (jar.readUInt32LE(at) === entry.signature) {
    const afterName = at + entry.name + short(entry.nameLength);
    yield [jar.toString('utf8', at + entry.name, afterName), jar.readUInt32LE(at + entry.checksum)];
    at = afterName + short(entry.extraLength) + short(entry.commentLength);
  }
}
