import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeFolders } from '../../adapters/folders.ts';
import { openRuntime } from '../../extensions/host/containers/connection.ts';
import lock from '../../package-lock.json' with { type: 'json' };

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The image that the files beside this one name for all their containers. */
export const referenceImage = 'tabletproof-reference:local';

const PACKET_FILTER = '/usr/sbin/iptables-restore';
/** Whether this machine has iptables, which the image then gets as well. */
export const hasPacketFilter = existsSync(PACKET_FILTER);

/**
 * Makes an image of this machine's Node.js and this package, without any registry: it serves the reference as an FE or
 * a backend, and the embedded S3 endpoint as a store.
 * @throws Error where Node.js does not run on Linux
 */
export async function buildReferenceImage(): Promise<void> {
  if (process.platform !== 'linux')
    throw new Error('the image is made of the Node.js of this machine, which must be Linux');
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-image-'));
  try {
    copyNode(folder);
    copyShell(folder);
    if (hasPacketFilter) copyPacketFilter(folder);
    copyPackage(join(folder, 'app'));
    await importFolder(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The program with the libraries that it is linked to, and those that look up host names. */
function copyNode(folder: string): void {
  const libraries = librariesOf(process.execPath);
  for (const path of [...libraries, ...resolversBeside(libraries)]) copyFile(path, join(folder, path));
  copyFile(process.execPath, join(folder, 'usr/bin/node'));
  for (const name of ['etc', 'tmp']) makeFolders(join(folder, name));
  writeFileSync(join(folder, 'etc/passwd'), 'root:x:0:0:root:/:/usr/bin/node\n');
  writeFileSync(join(folder, 'etc/nsswitch.conf'), 'hosts: files dns\n');
}

/** What the commands of StarRocks' containers use, and the folder in which they expect it. */
function copyShell(folder: string): void {
  for (const program of ['bash', 'cp', 'mkdir', 'rm', 'sed', 'touch'].map((name) => `/bin/${name}`))
    for (const path of [program, ...librariesOf(program)]) copyFile(path, join(folder, path));
  makeFolders(join(folder, 'opt/starrocks'));
}

/** With the matches and targets that it loads when a rule names them. */
function copyPacketFilter(folder: string): void {
  const libraries = librariesOf(PACKET_FILTER);
  for (const path of [PACKET_FILTER, ...libraries]) copyFile(path, join(folder, path));
  const beside = libraries.map((path) => join('/usr', dirname(path).replace(/^\/usr/, ''), 'xtables'));
  for (const path of new Set(beside.filter(existsSync)))
    cpSync(path, join(folder, path), { recursive: true, dereference: true });
}

function librariesOf(program: string): readonly string[] {
  const linked = execFileSync('ldd', [program], { encoding: 'utf8' });
  return [...linked.matchAll(/(\/\S+) \(0x/g)].map(([, path = '']) => path);
}

function resolversBeside(libraries: readonly string[]): readonly string[] {
  const libc = libraries.find((path) => basename(path).startsWith('libc.so'));
  if (libc === undefined) return [];
  const names = readdirSync(dirname(libc)).filter((name) => /^libnss_(files|dns)\.so\.|^libresolv\.so\./.test(name));
  return names.map((name) => join(dirname(libc), name));
}

/** The build is brought up to date first, so that no old `dist` is taken for the program. */
function copyPackage(folder: string): void {
  execFileSync(process.execPath, [join(root, 'tools/build/build.ts')], { stdio: 'inherit' });
  for (const path of ['package.json', 'dist', ...installedPackages()]) {
    cpSync(join(root, path), join(folder, path), { recursive: true, dereference: true });
  }
  cpSync(join(root, 'tools/containers/store.mjs'), join(folder, 'store.mjs'));
}

/** Those that who installs the package gets, too. */
function installedPackages(): readonly string[] {
  const paths = Object.entries(lock.packages).filter(([path, entry]) => path !== '' && !('dev' in entry));
  // The lock file also lists those for other platforms.
  return paths.map(([path]) => path).filter((path) => existsSync(join(root, path)));
}

function copyFile(from: string, to: string): void {
  makeFolders(dirname(to));
  cpSync(realpathSync(from), to);
}

async function importFolder(folder: string): Promise<void> {
  const { dockerode } = (await openRuntime()).container;
  const [repo, tag] = referenceImage.split(':');
  const tar = spawn('tar', ['-c', '-C', folder, '.'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(tar, 'exit');
  const progress = await dockerode.importImage(tar.stdout, {
    repo,
    tag,
    changes: ['WORKDIR /app', 'ENTRYPOINT ["node"]'],
  });
  await new Promise<void>((resolve, reject) => {
    dockerode.modem.followProgress(progress, (error) => (error === null ? resolve() : reject(error)));
  });
  const [code] = await ended;
  if (code !== 0) throw new Error(`tar ended with exit code ${code}`);
}
