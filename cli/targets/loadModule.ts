import { existsSync, mkdirSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as threads from 'node:worker_threads';
import { MissingInputError, messageOf } from '../../fixtures/errors.ts';
import { nearFile } from '../../fixtures/nearFile.ts';
import { UsageError } from '../errors.ts';
import { watchChildren } from '../strayHandles.ts';

/**
 * What a file of the user's own exports, in JavaScript or TypeScript.
 *
 * @throws MissingInputError when there is no such file.
 * @throws UsageError when it cannot be loaded.
 */
export async function loadModule(path: string): Promise<object> {
  const file = resolve(path);
  if (!existsSync(file)) throw new MissingInputError(path, `there is no such file${nearFile(path)}`);
  watchChildren();
  try {
    return exportsOf(/\.[cm]?tsx?$/.test(file) ? await importTypeScript(file) : await import(pathToFileURL(file).href));
  } catch (error) {
    throw new UsageError(`${path} cannot be loaded: ${messageOf(error)}`);
  }
}

/** CommonJS comes as a whole under the name `default`, also if it has a `default` of its own or was compiled from `export` statements. */
function exportsOf(loaded: object): object {
  const inner: unknown = 'default' in loaded ? loaded.default : undefined;
  return typeof inner === 'object' && inner !== null && ('__esModule' in inner || 'default' in inner) ? inner : loaded;
}

/**
 * Node.js reads no TypeScript before 22.18, and later only a part of it, without enums or imports that leave out the extension. A
 * project that has tsx is read by that, with its `tsconfig.json`; any other by jiti, which comes with the kit.
 */
async function importTypeScript(file: string): Promise<object> {
  const tsx = resolvedFrom(file, 'tsx');
  if (tsx === undefined) {
    const { createJiti } = await import('jiti');
    // The kit must be loaded once only: a second copy would have a `TargetError` of its own. Its examples still need translating.
    return createJiti(file, {
      fsCache: cacheFolder(),
      interopDefault: false,
      nativeModules: ['tabletproof/dist'],
    }).import<object>(file);
  }
  await registerTsx(pathToFileURL(tsx));
  return await import(pathToFileURL(file).href);
}

/**
 * Where translations are kept, since translating takes longer than a replay. jiti's own choice may be the folder for temporary files,
 * in which others could read or replace them. Under `sudo` nothing is kept, because the project's owner could not remove it.
 */
function cacheFolder(): string | false {
  try {
    const packages = resolve('node_modules');
    if (statSync(packages).uid !== process.getuid?.()) return false;
    const folder = join(packages, '.cache', 'tabletproof');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folder;
  } catch {
    return false;
  }
}

/** It stays registered: an adapter may import more files while it is judged. */
async function registerTsx(loader: URL): Promise<void> {
  await import(loader.href);
  // Where Node.js cannot tell its own threads from others, tsx registers itself only in the main one.
  if (threads.isMainThread || 'isInternalThread' in threads) return;
  const api: { register(): unknown } = await import(new URL('./esm/api/index.mjs', loader).href);
  api.register();
}

function resolvedFrom(place: string, name: string): string | undefined {
  try {
    return createRequire(place).resolve(name);
  } catch {
    return undefined;
  }
}
