/** A system whose first `open` has thrown or hung. Its verdict is unknown, as with any other method. */
import * as fc from 'fast-check';
import type { OpenCaseTarget } from '../../../reports/cases/kind.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { SystemFailure, SystemRun } from './outcome.ts';
import { OpenFailure } from './target.ts';

/** A system as a search sees it, open or not. */
export type SearchedSystem = OpenCaseTarget<SystemScenario, SystemRun, SystemFailure>;

/**
 * A target that ends every search with this `OpenFailure`. It has no properties, since only a driver tells them.
 * @throws any other error.
 */
export function unopened(error: unknown): SearchedSystem {
  if (!(error instanceof OpenFailure)) throw error;
  const fail = (): never => {
    throw error;
  };
  return {
    properties: [],
    arbitrary: fc.constant({ system: 'unopened', steps: [] }),
    sizeOf: ({ steps }) => steps.length,
    run: async () => fail(),
    check: fail,
    finish: async () => fail(),
  };
}
