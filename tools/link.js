// @ts-check
import { readdirSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { build } from 'rolldown';

/** The folders in which a campaign spends its time. No file there may ask where it lies (`import.meta`). */
const linked = ['model', 'properties', 'engine'];

/**
 * Links each of these folders into one module, `linked.js`, and replaces its compiled files by ones that only export from there.
 * Calls within a module are cheaper than calls between modules, and every thread starts sooner.
 *
 * @param {string} root where the sources are.
 * @param {string} dist where the compiler has put its output.
 */
export async function link(root, dist) {
  await Promise.all(linked.map((folder) => linkFolder(join(root, folder), join(dist, folder))));
}

/**
 * @param {string} sources
 * @param {string} dir
 */
function linkFolder(sources, dir) {
  return build({
    input: Object.fromEntries(modulesIn(dir).map((name) => [name, join(sources, `${name}.ts`)])),
    platform: 'node',
    preserveEntrySignatures: 'strict',
    external: (id, _importer, isResolved) => (isResolved ? !id.startsWith(sources + sep) : isPackage(id)),
    output: {
      dir,
      sourcemap: true,
      minifyInternalExports: false,
      chunkFileNames: '[name].js',
      codeSplitting: { groups: [{ name: 'linked' }] },
      paths: (id) => (isPackage(id) ? id : relative(sources, id).replaceAll(sep, '/').replace(/\.ts$/, '.js')),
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
