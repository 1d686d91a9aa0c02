/** Declares which nodes come back without an operator, so that reports credit a store with no act of the kit. */

import { closed, texts } from '../../../../model/util/schema.ts';

/** For each way in which a server ends, the nodes that a supervisor, such as Docker or systemd, then starts again. */
export interface Restarts {
  /** The process was killed, or has ended with an error. */
  readonly afterCrash: readonly string[];
  /** The process has ended by itself with the exit code 0. */
  readonly afterExit: readonly string[];
  /** The machine has lost its power, and has booted again. */
  readonly afterPowerLoss: readonly string[];
}

/** The schema of {@link Restarts}. */
export const restartsSchema = closed<Restarts>({ afterCrash: texts, afterExit: texts, afterPowerLoss: texts });
