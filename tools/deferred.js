// @ts-check
/** Lets the linked modules load a library only when they first use it, although their sources import it in the usual way. */
import { createRequire } from 'node:module';

/** These parse files, which most tests of a user never read. They are CommonJS, so they can be loaded in the middle of a call. */
const libraries = ['yaml', 'jsonc-parser'];

const PREFIX = '\0deferred:';

/**
 * Whether an import is replaced. The replacement itself imports the library.
 *
 * @param {string} id
 * @param {string | undefined} importer
 */
export function isDeferred(id, importer) {
  return id.startsWith(PREFIX) || (libraries.includes(id) && !importer?.startsWith(PREFIX));
}

/**
 * Replaces each library by a CommonJS module of getters. The linker reads an import from such a module at each use.
 *
 * @returns {import('rolldown').Plugin}
 */
export function deferring() {
  return {
    name: 'deferring',
    resolveId: { filter: { id: new RegExp(`^(${libraries.join('|')})$`) }, handler: (id) => PREFIX + id },
    load: { filter: { id: new RegExp(`^${PREFIX}`) }, handler: (id) => gettersOf(id.slice(PREFIX.length)) },
  };
}

/** @param {string} library */
function gettersOf(library) {
  const names = Object.keys(createRequire(import.meta.url)(library));
  return `let loaded;
    for (const name of ${JSON.stringify(names)})
      Object.defineProperty(module.exports, name, { enumerable: true, get: () => (loaded ??= require('${library}'))[name] });`;
}
