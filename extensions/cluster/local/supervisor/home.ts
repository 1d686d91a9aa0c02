import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeSpec } from './orders.ts';
import { mountInMemory, run } from './system.ts';

/** What a node writes among the files of its release. A release that has run before has these already. */
const written = /^(?:[fb]e\.(?:conf|pid)|libjemalloc\.so|udf|udf-runtime|small_file)$/;

/**
 * Makes a home of links to the user's files, so that all that a node writes stays there. Each disk is a file system of its own.
 * @param source the folder `fe` or `be` of the release
 */
export async function makeHome(home: string, source: string, { disks }: NodeSpec): Promise<void> {
  const link = (path: string): void => symlinkSync(join(source, path), join(home, path));
  for (const part of ['bin', 'conf', 'lib', 'log', 'meta', 'tmp']) mkdirSync(join(home, part), { recursive: true });
  for (const part of ['bin', 'conf', 'lib'])
    for (const name of readdirSync(join(source, part))) if (!written.test(name)) link(join(part, name));
  for (const part of ['webroot', 'www']) if (existsSync(join(source, part))) link(part);
  for (const [nth, { totalBytes }] of disks.entries()) {
    mkdirSync(diskIn(home, nth));
    await mountInMemory(diskIn(home, nth), totalBytes);
  }
}

/** Writes the configuration file of a node. */
export function configureHome(home: string, { kind, host, disks, configuration }: NodeSpec): void {
  const paths = disks.map(({ medium }, nth) => `${diskIn(home, nth)},medium:${medium}`);
  const storage = kind === 'be' ? [`storage_root_path = ${paths.join(';')}`] : [];
  const lines = [...configuration, `priority_networks = ${host}/32`, ...storage, ''];
  writeFileSync(join(home, 'conf', `${kind}.conf`), lines.join('\n'));
}

/** Frees the memory that a home and its disks take. */
export async function removeHome(home: string, { disks }: NodeSpec): Promise<void> {
  for (const nth of disks.keys()) await run(['umount', '--no-mtab', '--lazy', diskIn(home, nth)]);
  rmSync(home, { recursive: true, force: true });
}

/** The folder of a disk. */
export function diskIn(home: string, nth: number): string {
  return join(home, `disk${nth}`);
}
