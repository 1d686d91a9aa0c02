/** Reads the TypeScript of a driver, and of a program that asks for tsx. */

import type { Jiti } from 'jiti';
import type { Dialect } from '../../../../adapters/simulator/programs/modules/resolve.ts';
import { jitiOptionsFor, newJiti } from '../../../../fixtures/jitiOptions.ts';

/** tsx itself hooks into the loader of the whole thread, so jiti does its work. */
function jitiAt(url: string): Jiti {
  return newJiti(url, { ...jitiOptionsFor(url), jsx: false });
}

export const jitiDialect: Dialect = {
  resolve: (specifier, parentUrl) => jitiAt(parentUrl).esmResolve(specifier, { try: true }),
  translate: (source, filename, means) =>
    jitiAt(filename).transform({ source, filename, ts: true, async: means === 'import' }),
};
