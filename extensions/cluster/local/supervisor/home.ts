import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { Disk } from '../../../host/disks/disk.ts';
import type { NodeSpec } from './orders.ts';
import { mountInMemory, run } from './system.ts';

/** What a node writes among the files of its release. A release that has run before has these already. */
const written = /^(?:[fb]e\.(?:conf|pid)|libjemalloc\.so|udf|udf-runtime|small_file)$/;

/** The journal of a frontend refuses to write with less than 5 GiB free. */
const META_BYTES = 16 * 2 ** 30;

/**
 * Makes a home of links to the user's files, so that all that a node writes stays there.
 * @param source the folder `fe` or `be` of the release
 */
export function makeHome(home: string, source: string, { disks }: NodeSpec): void {
  const link = (path: string): void => symlinkSync(join(source, path), join(home, path));
  for (const part of ['bin', 'conf', 'lib', 'log', 'meta', 'tmp']) makeFolders(join(home, part));
  for (const part of ['bin', 'conf', 'lib'])
    for (const name of readdirSync(join(source, part))) if (!written.test(name)) link(join(part, name));
  for (const part of ['webroot', 'www']) if (existsSync(join(source, part))) link(part);
  for (const nth of disks.keys()) mkdirSync(diskIn(home, nth));
}

/** Makes each disk of a backend a file system of its own, which loses nothing. */
export async function mountPlainDisks(home: string, { disks }: NodeSpec): Promise<void> {
  for (const [nth, { totalBytes }] of disks.entries()) await mountInMemory(diskIn(home, nth), totalBytes);
}

/** The same with disks that can lose power and run full. A frontend gets one for its journal. */
export function mountFaultyDisks(home: string, { kind, disks }: NodeSpec): readonly Disk[] {
  if (kind === 'fe') return [new Disk(join(home, 'meta'), META_BYTES)];
  return disks.map(({ totalBytes }, nth) => new Disk(diskIn(home, nth), totalBytes));
}

/** Writes the configuration file of a node. */
export function configureHome(home: string, { kind, host, disks, configuration }: NodeSpec): void {
  const paths = disks.map(({ medium }, nth) => `${diskIn(home, nth)},medium:${medium}`);
  const storage = kind === 'be' ? [`storage_root_path = ${paths.join(';')}`] : [];
  const lines = [...configuration, `priority_networks = ${host}/32`, ...storage, ''];
  writeFileSync(join(home, 'conf', `${kind}.conf`), lines.join('\n'));
}

/** Frees the memory that a home and its disks take. */
export async function removeHome(home: string, { disks }: NodeSpec, faulty: readonly Disk[]): Promise<void> {
  for (const disk of faulty) await disk.close();
  for (const nth of faulty.length > 0 ? [] : disks.keys())
    await run(['umount', '--no-mtab', '--lazy', diskIn(home, nth)]);
  rmSync(home, { recursive: true, force: true });
}

/** The folder of a disk. */
export function diskIn(home: string, nth: number): string {
  return join(home, `disk${nth}`);
}
