import { closeSync, fsyncSync, openSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { SchemaOf } from '../../../model/util/schema.ts';
import { TargetError } from '../../adapter.ts';
import { validatorOf } from '../../documents/schemaCompiler.ts';
import { makeFolders } from '../../folders.ts';
import { isRunning } from '../../processes.ts';

/** What a run has changed on a target and has to put back, kept on disk so that a kill does not lose it. */
export interface Manifest<T> {
  readonly path: string;
  /** What is to be put back; undefined when nothing is. */
  read(): T | undefined;
  /** Replaces it; it is on disk, whole, when this returns. */
  write(value: T): void;
  /** Everything is as it was. */
  remove(): void;
}

/** Where manifests are, and of which target. */
export interface ManifestPlace {
  /** A folder of the user; made when it is not there. */
  readonly folder: string;
  /** Host and port of the target. */
  readonly target: string;
}

const ownerOnly = 0o600;

/**
 * The manifest of one kind for one target. Its functions throw a TargetError when the disk does not play along, or when somebody
 * else has written to the file.
 */
export function manifestFor<T>({ folder, target }: ManifestPlace, kind: string, form: SchemaOf<T>): Manifest<T> {
  const path = join(folder, `${kind}-${target.replaceAll(/[^\w.-]+/g, '-')}.json`);
  const validate = validatorOf(form, 'data');
  return {
    path,
    read: () =>
      onDisk(path, () => {
        const text = textIn(path);
        if (text === undefined) return undefined;
        const read = validate(JSON.parse(text));
        if ('malformed' in read) throw new SyntaxError(read.malformed);
        return read.value;
      }),
    write: (value) => onDisk(path, () => replace(folder, path, `${JSON.stringify(value, null, 2)}\n`)),
    remove: () => onDisk(path, () => rmSync(path, { force: true })),
  };
}

/** The process that has written a manifest, if that is another one and still runs. What it has changed is then its own to put back. */
export function otherOwnerOf(written: { readonly process: number } | undefined): number | undefined {
  const owner = written?.process;
  return owner !== undefined && owner !== process.pid && isRunning(owner) ? owner : undefined;
}

function textIn(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}

/** A reader finds the old file or the new one, and so does whoever comes after a power failure. */
function replace(folder: string, path: string, text: string): void {
  makeFolders(folder);
  const written = `${path}.${process.pid}`;
  synced(written, 'w', (file) => writeSync(file, text));
  renameSync(written, path);
  synced(folder, 'r', () => {});
}

function synced(path: string, flags: string, use: (file: number) => void): void {
  const file = openSync(path, flags, ownerOnly);
  try {
    use(file);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

function onDisk<R>(path: string, action: () => R): R {
  try {
    return action();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new TargetError(
      'unable',
      `what has to be put back on the target is kept in ${path}, which does not work: ${why}; repair or remove the file`,
      error,
    );
  }
}
