// @ts-check
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { build } from 'rolldown';

/**
 * The folders in which a campaign spends its time, by the module that they become. The adapters stand between the two. No file there may
 * ask where it lies (`import.meta`).
 */
const linked = { 'model/linked': ['model'], 'engine/linked': ['properties', 'engine'] };

/** Without comments: editors show those of the declarations. */
const output = { sourcemap: true, sourcemapExcludeSources: true, comments: false };

/**
 * Compiles each source to a module at the same path. Those of the linked folders only export from one of two large modules:
 * calls within a module are cheaper than calls between modules, and every thread starts sooner.
 *
 * @param {string} root where the sources are.
 * @param {string} dist where the output goes.
 * @param {string[]} sources the TypeScript files, relative to `root`.
 */
export async function link(root, dist, sources) {
  /** @param {string | undefined} name */
  const entriesOf = (name) =>
    Object.fromEntries(
      sources
        .filter((path) => linkedNameOf(path) === name)
        .map((path) => [path.replaceAll(sep, '/').replace(/\.ts$/, ''), join(root, path)]),
    );
  const builds = await Promise.all([
    compileEach(dist, entriesOf(undefined)),
    ...Object.keys(linked).map((name) => linkInto(root, dist, name, entriesOf(name))),
  ]);
  const chunks = builds.flatMap((each) => each.output).filter((each) => each.type === 'chunk');
  for (const { fileName, code } of chunks)
    for (const [, path = ''] of code.matchAll(/(?:from |import\()"(\.[^"]+\.json)"/g))
      copyJson(join(root, dirname(fileName), path), join(dist, dirname(fileName), path));
}

/**
 * Copies an imported file without its white space.
 *
 * @param {string} from
 * @param {string} to
 */
function copyJson(from, to) {
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(to, JSON.stringify(JSON.parse(readFileSync(from, 'utf8'))));
}

/**
 * @param {string} dist
 * @param {Record<string, string>} input
 */
function compileEach(dist, input) {
  return build({
    input,
    platform: 'node',
    external: (id, importer) => importer !== undefined && !isRuntime(id),
    makeAbsoluteExternalsRelative: false,
    output: { ...output, dir: dist, paths: (id) => id.replace(/\.ts$/, '.js') },
  });
}

/**
 * @param {string} root
 * @param {string} dist
 * @param {string} name
 * @param {Record<string, string>} input
 */
function linkInto(root, dist, name, input) {
  return build({
    input,
    platform: 'node',
    preserveEntrySignatures: 'strict',
    external: (id, _importer, isResolved) =>
      !isRuntime(id) && (isResolved ? linkedNameOf(relative(root, id)) !== name : isPackage(id)),
    output: {
      ...output,
      dir: dist,
      // Each use of a module's `const` would check that it has been initialised.
      topLevelVar: true,
      minifyInternalExports: false,
      chunkFileNames: '[name].js',
      codeSplitting: { groups: [{ name }] },
      paths: (id) => (isPackage(id) ? id : `./${relative(root, id).replaceAll(sep, '/').replace(/\.ts$/, '.js')}`),
    },
  });
}

/** @param {string} path of a source, relative to the root. */
function linkedNameOf(path) {
  return Object.entries(linked).find(([, folders]) => folders.some((folder) => path.startsWith(folder + sep)))?.[0];
}

/** @param {string} id */
function isPackage(id) {
  return !id.startsWith('.') && !isAbsolute(id);
}

/**
 * Whether it is a function that the compiler itself adds. Users do not have its package.
 *
 * @param {string} id
 */
function isRuntime(id) {
  return id.includes('@oxc-project');
}
