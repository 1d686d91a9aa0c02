/** Lists all faults that the kit can inject into a replicated or sharded store. */

import { corruption } from './corruption.ts';
import { crash } from './crash.ts';
import { crashPoints } from './crashPoints.ts';
import { diskFull } from './diskFull.ts';
import type { Fault } from './fault.ts';
import { freeze } from './freeze.ts';
import { partition } from './partition.ts';
import { power } from './power.ts';
import { rollingRestart } from './rollingRestart.ts';

/**
 * Every fault. Those that most often lose data come first, and are tried first. Faults are ended in the reverse order,
 * so that `crash` starts the nodes which the others have left stopped.
 */
export const faults: readonly Fault[] = [
  crash,
  power,
  partition,
  freeze,
  diskFull,
  corruption,
  rollingRestart,
  crashPoints,
];
