/** Lists the checks that judge the history of a replicated store. */

import { crashStates } from '../../crashPoints/check.ts';
import { observers } from '../../store/kind.ts';
import type { ReplicatedCheck } from '../scenario.ts';
import { acknowledgements } from './acknowledgements.ts';
import { availability } from './availability.ts';
import { convergence } from './convergence.ts';
import { coverage } from './coverage.ts';
import { fullCopies } from './fullCopies.ts';
import { keptWrites } from './keptWrites.ts';
import { ownWrites } from './ownWrites.ts';

/** All that judges the history of a replicated store. Of the violations at one event, the first here leads the report. */
export const checks: readonly ReplicatedCheck[] = [
  ...observers,
  acknowledgements,
  // Before `keptWrites`, to which a driver that mangles its ids would seem to lose them.
  ownWrites,
  keptWrites,
  availability,
  convergence,
  fullCopies,
  coverage,
  crashStates,
];
