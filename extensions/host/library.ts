/**
 * Imports an optional npm package, such as `pg` or `ioredis`, and tells the user how to install it if it is missing.
 */

import { codeOf } from '../../fixtures/errors.ts';

/** An optional peer dependency. */
export interface Library<Exports> {
  /** As for `npm install`. */
  readonly name: string;
  /** @throws Error that says what to install. */
  load(): Promise<Exports>;
}

/** Declares an optional peer dependency, without importing it yet. */
export function optionalLibrary<Exports>(name: string, load: () => Promise<Exports>): Library<Exports> {
  const explain = (error: unknown): never => {
    if (!['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(codeOf(error) ?? '')) throw error;
    throw new Error(`the package ${name} is missing: npm install --save-dev ${name}`);
  };
  return { name, load: () => load().catch(explain) };
}
