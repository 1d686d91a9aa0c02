import { join } from 'node:path';

/** `referenceProgram.ts`, as it is built before the tests. They start it dozens of times, and each start from the sources takes seconds. */
export const builtReference: string = join(
  import.meta.dirname,
  '../../../node_modules/.cache/tabletproof-reference.mjs',
);
