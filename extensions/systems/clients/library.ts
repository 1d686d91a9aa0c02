/**
 * Imports an optional npm package, such as `pg` or `ioredis`, and tells the user how to install it if it is missing.
 */

import { codeOf } from '../../../fixtures/errors.ts';

/**
 * Imports an optional peer dependency.
 * @throws Error that says what to install.
 */
export async function optionalLibrary<Library>(name: string, load: () => Promise<Library>): Promise<Library> {
  try {
    return await load();
  } catch (error) {
    if (!['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(codeOf(error) ?? '')) throw error;
    throw new Error(`the package ${name} is missing: npm install --save-dev ${name}`);
  }
}
