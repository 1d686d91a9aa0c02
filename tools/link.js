// @ts-check
import { readdirSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { build } from 'rolldown';

/**
 * The folders in which a campaign spends its time, by the module that they become. The adapters stand between the two. No file there may
 * ask where it lies (`import.meta`).
 */
const linked = { 'model/linked': ['model'], 'engine/linked': ['properties', 'engine'] };

/**
 * Links these folders into two modules, and replaces their compiled files by ones that only export from there.
 * Calls within a module are cheaper than calls between modules, and every thread starts sooner.
 *
 * @param {string} root where the sources are.
 * @param {string} dist where the compiler has put its output.
 */
export async function link(root, dist) {
  await Promise.all(Object.entries(linked).map(([name, folders]) => linkFolders(root, dist, name, folders)));
}

/**
 * @param {string} root
 * @param {string} dist
 * @param {string} name
 * @param {string[]} folders
 */
function linkFolders(root, dist, name, folders) {
  const modules = folders.flatMap((folder) => modulesIn(join(dist, folder)).map((each) => `${folder}/${each}`));
  /** @param {string} id */
  const isInside = (id) => folders.some((folder) => id.startsWith(join(root, folder) + sep));
  return build({
    input: Object.fromEntries(modules.map((each) => [each, join(root, `${each}.ts`)])),
    platform: 'node',
    preserveEntrySignatures: 'strict',
    external: (id, _importer, isResolved) => (isResolved ? !isInside(id) : isPackage(id)),
    output: {
      dir: dist,
      sourcemap: true,
      sourcemapExcludeSources: true,
      comments: false,
      minifyInternalExports: false,
      chunkFileNames: '[name].js',
      codeSplitting: { groups: [{ name }] },
      paths: (id) => (isPackage(id) ? id : `./${relative(root, id).replaceAll(sep, '/').replace(/\.ts$/, '.js')}`),
    },
  });
}

/** @param {string} folder */
function modulesIn(folder) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.js'))
    .map((name) => name.slice(0, -'.js'.length).replaceAll(sep, '/'))
    .sort();
}

/** @param {string} id */
function isPackage(id) {
  return !id.startsWith('.') && !isAbsolute(id);
}
