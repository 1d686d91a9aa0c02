import { mkdtempSync } from 'node:fs';
import { sep } from 'node:path';
import { inject, onTestFinished } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    /** Made and removed by `tools/testBuild.ts`. */
    tempRoot: string;
  }
}

/** A new, empty folder. It is removed when all tests have ended. */
export function tempFolder(): string {
  return mkdtempSync(inject('tempRoot') + sep);
}

/** Closes this when the test has ended, before all that the test has opened earlier. */
export function closeAfterTest<T extends { close(): unknown }>(opened: T): T {
  onTestFinished(async () => void (await opened.close()));
  return opened;
}
