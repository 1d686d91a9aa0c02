import { spawnSync } from 'node:child_process';
import { constants, existsSync, realpathSync } from 'node:fs';
import { freemem } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outerNamespaces } from '../../host/network/namespaces.ts';
import { supervisorEnvironment } from '../../simulation/launching/environment.ts';
import { firstUsable } from '../../simulation/launching/preflight/choice.ts';
import { anyJava, javas } from '../../simulation/launching/preflight/javas.ts';
import { isAllowed } from '../../simulation/supervisor/home.ts';
import { GIB, gibText, memoryBytes } from '../../simulation/supervisor/memory.ts';

/** How a supervisor is started on this machine. */
export interface Launch {
  /** The release, as an absolute path. */
  readonly folder: string;
  /** The words before a command that give it its own namespaces. */
  readonly confinement: readonly string[];
  readonly mountPoint: string;
  readonly env: NodeJS.ProcessEnv;
}

/** How many nodes a cluster has. */
export interface Size {
  readonly frontends: number;
  readonly backends: number;
}

/** The programs that a cluster needs, with their packages on Debian. */
const programs = {
  unshare: 'util-linux',
  nsenter: 'util-linux',
  mount: 'mount',
  ip: 'iproute2',
  nft: 'nftables',
  bash: 'bash',
  ps: 'procps',
};
const parts = ['fe/bin/start_fe.sh', 'fe/conf', 'fe/lib', 'be/bin/start_be.sh', 'be/conf', 'be/lib/starrocks_be'];
const namespaces = ['--net', '--mount', '--pid', '--kill-child', '--mount-proc'];
const gibOf = { frontend: 1.25, backend: 0.6 };

/**
 * Finds out how a cluster can run here.
 * @throws Error with the cause and the cure when it cannot
 */
export function launchFor(
  named: string,
  size: Size,
  logFiles: readonly string[],
  tell: (line: string) => void,
): Launch {
  const folder = size.frontends > 0 ? releaseIn(named) : backendIn(named);
  if (process.platform !== 'linux')
    throw new Error('a cluster is started only on Linux; with Docker, use containers:FOLDER');
  const lacking = whyLacking(programs);
  if (lacking !== undefined) throw new Error(`a cluster ${lacking}`);
  expectMemory(size);
  const JAVA_HOME = firstUsable(
    size.frontends > 0 ? javas(join(folder, 'fe'), { clock: 'real' }, process.env) : anyJava(process.env),
    tell,
  );
  const used = [folder, JAVA_HOME, process.execPath, fileURLToPath(import.meta.url), ...logFiles];
  const mountPoint = mountPointBeside(used);
  const env = {
    ...supervisorEnvironment(process.env),
    ...outerNamespaces(),
    PATH: systemPath(),
    JAVA_HOME,
    TMPDIR: mountPoint,
    TZ: 'UTC',
  };
  return { folder, mountPoint, env, confinement: confinementBy(env) };
}

/**
 * The absolute path of a release or build.
 * @throws Error when it lacks a part
 */
export function releaseIn(named: string): string {
  if (!existsSync(named)) throw new Error(`there is no folder ${named}`);
  const missing = parts.find((part) => !isAllowed(join(named, part), constants.R_OK));
  if (missing === undefined) return resolve(named);
  const cure =
    'name an unpacked release, or the output of build.sh --fe --be; for a frontend alone use frontend:FOLDER';
  throw new Error(`${named} has no readable ${missing}: ${cure}`);
}

/** The same where only backends run. Their own folder `be` may be named too. */
function backendIn(named: string): string {
  if (!existsSync(named)) throw new Error(`there is no folder ${named}`);
  const isOwn = basename(resolve(named)) === 'be' && !existsSync(join(named, 'be'));
  const folder = resolve(named, isOwn ? '..' : '.');
  const missing = parts.find((part) => part.startsWith('be/') && !isAllowed(join(folder, part), constants.R_OK));
  if (missing === undefined) return folder;
  throw new Error(`${folder} has no readable ${missing}: name an unpacked release, or the output of build.sh --be`);
}

/** Which of these programs are missing, and their packages, as the rest of a sentence; undefined when none is. */
export function whyLacking(packages: Readonly<Record<string, string>>, path = systemPath()): string | undefined {
  const isThere = (name: string) => path.split(delimiter).some((each) => isAllowed(join(each, name), constants.X_OK));
  const missing = Object.entries(packages).filter(([name]) => !isThere(name));
  if (missing.length === 0) return undefined;
  const cure = [...new Set(missing.map(([, from]) => from))].join(' and ');
  return `needs ${missing.map(([name]) => name).join(', ')}: install ${cure}`;
}

function systemPath(): string {
  return [process.env.PATH, '/usr/sbin', '/sbin'].join(delimiter);
}

/** Whether the nodes fit into the free memory. */
export function hasMemoryFor(size: Size): boolean {
  return freeMemory() >= bytesFor(size);
}

function freeMemory(): number {
  return Math.min(freemem(), memoryBytes());
}

function bytesFor({ frontends, backends }: Size): number {
  return GIB * (frontends * gibOf.frontend + backends * gibOf.backend);
}

/** @throws Error when the nodes do not fit into the free memory */
export function expectMemory(size: Size, freeBytes = freeMemory()): void {
  if (freeBytes >= bytesFor(size)) return;
  const need = `a cluster of ${size.frontends + size.backends} nodes needs ${gibText(bytesFor(size))} of memory`;
  throw new Error(`${need}, and only ${gibText(freeBytes)} is free here; frontend:FOLDER needs 2 GiB`);
}

/** A temporary folder would outlast a kill. So one that every system has is covered, in the cluster's namespace alone. */
function mountPointBeside(used: readonly string[]): string {
  const paths = used.flatMap((path) => [path, realpathSync(path)]);
  const flawOf = (candidate: string): string | undefined => {
    if (!existsSync(candidate)) return 'does not exist';
    const hidden = paths.find((path) => `${path}/`.startsWith(`${realpathSync(candidate)}/`));
    return hidden && `holds ${hidden}`;
  };
  const candidates = ['/srv', '/mnt', '/media', '/var/tmp'];
  return firstUsable({ what: 'mount point', candidates, flawOf, cure: 'create one of these' }, () => {});
}

function confinementBy(env: NodeJS.ProcessEnv): readonly string[] {
  const trial = (flags: readonly string[]) =>
    spawnSync('unshare', [...flags, 'ip', 'link', 'set', 'lo', 'up'], { env });
  const found = [namespaces, ['--user', '--map-root-user', ...namespaces]].find((each) => trial(each).status === 0);
  if (found !== undefined) return ['unshare', ...found];
  throw new Error(
    'this user may not create namespaces: on Ubuntu run "sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0", ' +
      'in Docker add --privileged, and elsewhere allow user namespaces',
  );
}
