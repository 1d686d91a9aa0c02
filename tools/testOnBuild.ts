import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { Plugin } from 'vitest/config';

const root = join(import.meta.dirname, '..');

/** Where the build puts a source file. */
export function builtPathOf(source: string): string {
  return join(root, 'dist', relative(root, source).replace(/\.ts$/, '.js'));
}

/**
 * Gives tests the built module for each source that they import. Vitest would translate all sources again, and turn every call
 * between modules into the call of a getter. It keeps the `vitest` folders, whose tests mock vitest itself.
 */
export const testOnBuild: Plugin = {
  name: 'test on the build',
  enforce: 'pre',
  // The global setup has another environment, and runs before there is a build.
  applyToEnvironment: ({ name }) => name === 'ssr',
  resolveId(name, importer = root) {
    const built = builtPathOf(resolve(importer, '..', name));
    return name.endsWith('.ts') && !relative(root, built).includes('vitest') && existsSync(built) ? built : null;
  },
};
