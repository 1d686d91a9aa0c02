/**
 * Loads what a target `system:...` names, and gives the function that opens a new system. The name may be that of a
 * driver module, a compose file, the YAML file of a store's commands or of a backup job, or a program after `stdio:`.
 */

import { existsSync } from 'node:fs';
import { topOfYaml } from '../../../adapters/documents/yaml.ts';
import { argvOf, withoutOurs } from '../../../adapters/stdio/commandLine.ts';
import { UsageError } from '../../../adapters/usageError.ts';
import { readTextFile } from '../../../fixtures/fileForm.ts';
import { loadModule } from '../../../fixtures/loadModule.ts';
import { isStoreFile } from '../commands/names.ts';
import { isComposeTarget, namedFiles } from '../compose/file/names.ts';
import type { ComposeApplication } from '../compose/open.ts';
import type { DriverFile } from '../drivers/channel.ts';
import { stdioSystem } from '../drivers/stdio/open.ts';
import type { OpenSystem } from '../scenarios/driver.ts';

/** The function that opens a system, and the file that has it. */
export interface LoadedDriver {
  readonly open: (size?: number) => unknown;
  /** Its backup job and its other stores, if it is a compose file. */
  readonly further?: Pick<OpenSystem, 'backups' | 'stores'>;
  readonly source?: string;
  readonly functionName?: string;
  /** How many systems may be open at once, if that is known before one is open. */
  readonly jobs?: number;
  /** What the stores of a compose file have shown of themselves. */
  readonly seen?: ComposeApplication['seenOfStores'];
}

function loadProgram(command: string): LoadedDriver {
  return { open: stdioSystem(argvOf(command), { env: withoutOurs(process.env) }) };
}

async function loadYaml(name: string, isForDoctor: boolean): Promise<LoadedDriver> {
  if (existsSync(name) && isStoreFile(topOfYaml(readTextFile(name))))
    return { open: (await import('../commands/open.ts')).commandStore(name), source: name };
  if (!isComposeTarget(name)) return { open: (await import('../backups/job/open.ts')).backupJob(name), source: name };
  const { loadCompose, preparedEngine } = await import('../compose/open.ts');
  if (isForDoctor) {
    // This takes seconds, whereas pulling the images and trying the faults on the cluster takes minutes.
    const { faultsAllowedBy } = await import('../compose/abilities.ts');
    for (const line of faultsAllowedBy((await preparedEngine()).obstacles)) process.stderr.write(`${line}\n`);
  }
  const open = await loadCompose(name);
  return {
    open,
    further: open,
    source: namedFiles(name)[0] ?? name,
    jobs: open.jobs,
    seen: open.seenOfStores,
  };
}

/**
 * Loads what follows `system:`.
 *
 * @throws MissingInputError if there is no such file.
 * @throws UsageError if it exports no such function.
 */
export async function loadDriver(name: string, { isForDoctor = false } = {}): Promise<LoadedDriver> {
  if (name.startsWith('stdio:')) return loadProgram(name.slice('stdio:'.length));
  if (/\.ya?ml$/i.test(name)) return loadYaml(name, isForDoctor);
  if (/\.(ba)?sh$/.test(name))
    throw new UsageError('a backup script needs a job file; `tabletproof init backup` writes one');
  return loadExport(name, loadModule);
}

/**
 * Loads a driver that is a module, with an export of its name after `#`.
 * @throws UsageError if it exports no such function.
 */
export async function loadExport(name: string, load: (path: string) => Promise<object>): Promise<LoadedDriver> {
  const [, source = name, exported = 'default'] = /^(.+)#(\w+)$/.exec(name) ?? [];
  const open: unknown = Reflect.get(await load(source), exported);
  if (typeof open !== 'function')
    throw new UsageError(`the ${exported} export of ${source} must be a function that opens a new system`);
  return { open: (...size) => open(...size), source, functionName: open.name };
}

/**
 * A test that wraps the file's driver would otherwise get a verdict on another system.
 * @param loader completes "... the driver from its file".
 */
export function expectExported({ target, functionName }: DriverFile, found: string | undefined, loader: string): void {
  // Each compiler has its own name for an anonymous default export.
  const [given, exported] = [functionName, found].map((name) => (name?.includes('default') ? '' : name));
  if (given !== undefined && given !== exported)
    throw new Error(`${loader} the driver from ${target}, so the system must be the very function that it exports`);
}
