import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { version } from '../../../reports/version.ts';
import { readBaseFile, writeBaseFile } from '../files/recordedBase.ts';
import type { RecordedBase } from '../index.ts';
import { BACKENDS_REVISION } from '../types.ts';

/**
 * Writes what `recordBase` has given, compressed.
 * @throws OutputError when the file cannot be written
 */
export function writeRecordedBase(path: string, base: RecordedBase): void {
  writeBaseFile(path, base, exactVersion());
}

/**
 * Reads what `writeRecordedBase` or `compare --record` has written.
 *
 * @throws MissingInputError when there is no such file or it cannot be read.
 * @throws DataError when it is damaged, or has an unknown format.
 */
export function readRecordedBase(path: string): RecordedBase {
  return readBaseFile(path, exactVersion());
}

/** The kit is packed from any commit under one number, so a hash of the code that runs and judges scenarios is added. */
function exactVersion(): string {
  const hash = createHash('sha256');
  for (const name of ['model', 'adapters', 'properties', 'extensions/simulation']) {
    const folder = fileURLToPath(new URL(`../../../${name}`, import.meta.url));
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /(?<!\.d|\.test)\.([jt]s|java)$/.test(file),
    );
    for (const file of files.sort()) hash.update(readFileSync(join(folder, file)));
  }
  return `${version}+${hash.digest('hex').slice(0, 8)}${BACKENDS_REVISION}`;
}
