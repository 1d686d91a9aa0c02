/**
 * Finds the file that a specifier names, by the rules of Node.js. The loader of the thread is not asked: it has the hooks of the kit's
 * process, such as those of tsx, and would find files that a program cannot load.
 */
import { statSync } from 'node:fs';
import Module, { createRequire, isBuiltin } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { moduleResolve } from 'import-meta-resolve';
import { unsimulated } from '../../process.ts';

/** How a module is asked for. It decides among the `exports` of a package, and whether an extension may be left out. */
export type Means = 'import' | 'require';

/** The TypeScript of tsx and jiti, which goes beyond what Node.js reads: enums, imports without an extension, and so on. */
export interface Dialect {
  /** The URL of a module that Node.js does not find. */
  resolve(specifier: string, parentUrl: string): string | undefined;
  /** Gives CommonJS. For `import` that is the body of an async function, which gets its imports from `jitiImport`. */
  translate(source: string, file: string, means: Means): string;
}

type Outcome = { readonly url: string } | { readonly error: unknown };

/** Real files do not change during a run. A failure is kept too, since packages look for optional ones at each start. */
const outcomes = new Map<string, Outcome>();
/** The folders of nodes have new names in each scenario, so what is asked from there would fill the map. */
const MOST_OUTCOMES = 100_000;

/**
 * Gives the URL of a module. It is called within a simulated process.
 *
 * @throws the error of Node.js if there is no such module.
 */
export function resolveModule(specifier: string, parentUrl: string, means: Means, dialect?: Dialect): string {
  if (isBuiltin(specifier)) return specifier.startsWith('node:') ? specifier : `node:${specifier}`;
  const key = `${means} ${dialect !== undefined} ${parentUrl} ${specifier}`;
  const outcome = outcomes.get(key) ?? unsimulated(() => onRealDisk(specifier, parentUrl, means, dialect));
  if (outcomes.size >= MOST_OUTCOMES) outcomes.clear();
  if ('url' in outcome) {
    outcomes.set(key, outcome);
    return outcome.url;
  }
  const written = onSimulatedDisk(specifier, parentUrl, means);
  if (written !== undefined) return written;
  outcomes.set(key, outcome);
  throw outcome.error;
}

function onRealDisk(specifier: string, parentUrl: string, means: Means, dialect: Dialect | undefined): Outcome {
  try {
    return { url: means === 'import' ? resolveImport(specifier, parentUrl) : resolveRequire(specifier, parentUrl) };
  } catch (error) {
    const url = dialect?.resolve(specifier, parentUrl);
    return url === undefined ? { error } : { url };
  }
}

function resolveImport(specifier: string, parentUrl: string): string {
  return moduleResolve(specifier, new URL(parentUrl), conditionsOf('import')).href;
}

function resolveRequire(specifier: string, parentUrl: string): string {
  const file = findPath(specifier, createRequire(parentUrl).resolve.paths(specifier));
  if (typeof file === 'string') return pathToFileURL(file).href;
  try {
    // What is left are the `imports` of a package and its own name, which both means look up alike.
    return moduleResolve(specifier, new URL(parentUrl), conditionsOf('require')).href;
  } catch {
    const message = `Cannot find module '${specifier}'\nRequire stack:\n- ${fileURLToPath(parentUrl)}`;
    throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
  }
}

/** Node.js tries every extension that has a handler, and tsx adds some. */
function findPath(specifier: string, folders: string[] | null): unknown {
  const handlers: unknown = Reflect.get(Module, '_extensions');
  using restoring = new DisposableStack();
  restoring.defer(() => Reflect.set(Module, '_extensions', handlers));
  Reflect.set(Module, '_extensions', { '.js': undefined, '.json': undefined, '.node': undefined });
  return Reflect.apply(Reflect.get(Module, '_findPath'), Module, [specifier, folders]);
}

function conditionsOf(means: Means): Set<string> {
  return new Set(['node', means, 'module-sync', 'node-addons']);
}

/** A driver may write a script or its settings into the folder of a node, where Node.js cannot see them. */
function onSimulatedDisk(specifier: string, parentUrl: string, means: Means): string | undefined {
  if (!/^(\.{0,2}\/|file:)/.test(specifier) || !parentUrl.startsWith('file:')) return undefined;
  const endings = means === 'import' ? [''] : ['', '.js', '.json', '/index.js'];
  const urls = endings.map((ending) => new URL(specifier + ending, parentUrl));
  return urls.find((url) => statSync(fileURLToPath(url), { throwIfNoEntry: false })?.isFile())?.href;
}
