/** Lets the linked modules load a library only when they first use it, although their sources import it in the usual way. */
import { createRequire } from 'node:module';
import type { Plugin } from 'rolldown';

/** These parse files, which most tests of a user never read. They are CommonJS, so they can be loaded in the middle of a call. */
const libraries = ['yaml', 'jsonc-parser'];

const PREFIX = '\0deferred:';

/** Whether an import is replaced. The replacement itself imports the library. */
export function isDeferred(id: string, importer: string | undefined) {
  return id.startsWith(PREFIX) || (libraries.includes(id) && !importer?.startsWith(PREFIX));
}

/** Replaces each library by a CommonJS module of getters. The linker reads an import from such a module at each use. */
export function deferring(): Plugin {
  return {
    name: 'deferring',
    resolveId: { filter: { id: new RegExp(`^(${libraries.join('|')})$`) }, handler: (id) => PREFIX + id },
    load: { filter: { id: new RegExp(`^${PREFIX}`) }, handler: (id) => gettersOf(id.slice(PREFIX.length)) },
  };
}

function gettersOf(library: string) {
  const names = Object.keys(createRequire(import.meta.url)(library));
  return `let loaded;
    for (const name of ${JSON.stringify(names)})
      Object.defineProperty(module.exports, name, { enumerable: true, get: () => (loaded ??= require('${library}'))[name] });`;
}
