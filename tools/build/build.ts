import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const dist = join(root, 'dist');
const project = join(root, 'tsconfig.build.json');
/** Where a build is put together; the name ends with the process that does it. */
const assembled = '.dist-';
/** Not in `dist`, which is packed. */
const stamp = join(root, 'node_modules', '.cache', 'tabletproof-build');

/**
 * Builds `dist` from nothing, so that no file of an earlier build stays, and swaps it in as a whole, so that programs that run
 * from it meanwhile find every file. Does nothing when no source has changed since. Types are checked by `npm run typecheck`.
 *
 * @returns the compiler's exit code.
 */
export async function build(): Promise<number> {
  const sources = fingerprint();
  if (existsSync(dist) && existsSync(stamp) && readFileSync(stamp, 'utf8') === sources) return 0;
  removeAbandoned();
  const fresh = join(root, `${assembled}${process.pid}`);
  try {
    const status = writeDeclarations(fresh);
    if (status !== 0) return status;
    await finish(fresh);
    rmSync(stamp, { force: true });
    swapIn(fresh);
    mkdirSync(dirname(stamp), { recursive: true });
    writeFileSync(stamp, sources);
    return 0;
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

/** @returns the compiler's exit code. */
function writeDeclarations(folder: string): number {
  const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');
  const options = ['-p', project, '--noCheck', '--declaration', '--emitDeclarationOnly', '--outDir', folder];
  // Standard output belongs to the program that is started after the build.
  const { status, error } = spawnSync(process.execPath, [compiler, ...options], { stdio: ['ignore', 2, 2] });
  if (error !== undefined) throw error;
  return status ?? 1;
}

/** Adds all that is packed beside the declarations. The tools are loaded only now, since most calls have nothing to build. */
async function finish(fresh: string) {
  const sources = sourceFiles();
  const modules = sources.filter((path) => path.endsWith('.ts') && !path.startsWith(join('fixtures', 'released')));
  await (await import('./link.ts')).link(root, fresh, modules);
  const { bundle } = await import('./bundle.ts');
  for (const path of sources) {
    if (basename(path) === 'bundled.ts') await bundle(join(root, path), join(fresh, dirname(path), 'bundled.js'));
    if (basename(path) === 'precompiled.ts')
      (await import('./precompile.ts')).precompile(join(root, dirname(path)), join(fresh, dirname(path)));
    // The user's JDK compiles the Java, and the user's engine builds the image.
    if (/\.(java|groovy|gz|Dockerfile|sh)$/.test(path)) cpSync(join(root, path), join(fresh, path));
  }
  (await import('./trim.ts')).trim(root, fresh);
  (await import('./words.ts')).listWords(root, fresh);
  // npm makes programs executable for installed packages only.
  chmodSync(join(fresh, 'cli', 'main.js'), 0o755);
}

function swapIn(fresh: string) {
  const old = `${fresh}-old`;
  if (existsSync(dist)) renameSync(dist, old);
  renameSync(fresh, dist);
  rmSync(old, { recursive: true, force: true });
}

/** Removes what builds have left that were interrupted. */
function removeAbandoned() {
  for (const name of readdirSync(root)) {
    if (name.startsWith(assembled) && !isRunning(Number.parseInt(name.slice(assembled.length), 10))) {
      rmSync(join(root, name), { recursive: true, force: true });
    }
  }
}

function isRunning(processId: number) {
  try {
    return process.kill(processId, 0);
  } catch {
    return false;
  }
}

function sourceFiles() {
  const { include }: { include: string[] } = JSON.parse(readFileSync(project, 'utf8'));
  return include.flatMap(filesIn);
}

/** Changes with every source, and with how they are compiled. */
function fingerprint() {
  const hash = createHash('sha256');
  const settings = ['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
  for (const path of [...settings, ...filesIn(join('tools', 'build')), ...sourceFiles()]) {
    hash
      .update(`${path}\0`)
      .update(readFileSync(join(root, path)))
      .update('\0');
  }
  return hash.digest('hex');
}

/**
 * @param place a folder or a file.
 * @returns the sources there.
 */
function filesIn(place: string): string[] {
  if (/\.ts$/.test(place)) return [place];
  return readdirSync(join(root, place), { recursive: true, encoding: 'utf8' })
    .filter(
      (name) =>
        /\.(?:ts|json|java|groovy|Dockerfile|sh)$|seedCorpus\.json\.gz$/.test(name) &&
        !/\.test\.ts$|\btesting\b/.test(name),
    )
    .map((name) => join(place, name))
    .sort();
}

if (import.meta.main) process.exitCode = await build();
