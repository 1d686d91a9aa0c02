/** Lists the checks that judge the history of a replicated store. */

import { crashStates } from '../crashPoints/check.ts';
import type { ReplicatedCheck } from '../goals/shorthands.ts';
import { observers } from '../members.ts';
import { keptWrites } from './keptWrites.ts';
import { ownWrites } from './ownWrites.ts';
import { acknowledgements } from './quorum/acknowledgements.ts';
import { availability } from './quorum/availability.ts';
import { convergence } from './quorum/convergence.ts';
import { coverage } from './quorum/coverage.ts';
import { fullCopies } from './quorum/fullCopies.ts';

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
