/** Lists the checks that judge the history of a sharded store. */

import { crashStates } from '../../crashPoints/check.ts';
import type { ShardCheck } from '../../goals/placementScenarios.ts';
import { observers } from '../../members.ts';
import { catchUp } from './catchUp.ts';
import { contents } from './contents.ts';
import { moves, slots } from './copies.ts';
import { keptWrites, ownWrites } from './data.ts';
import { recovery } from './recovery.ts';

/** All that judges the history of a sharded store. Of the violations at one event, the first here leads the report. */
export const checks: readonly ShardCheck[] = [
  ...observers,
  ownWrites,
  keptWrites,
  contents,
  recovery,
  catchUp,
  moves,
  slots,
  crashStates,
];
