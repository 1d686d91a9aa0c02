import { corruption } from './corruption.ts';
import { crash } from './crash.ts';
import { diskFull } from './diskFull.ts';
import type { Fault } from './fault.ts';
import { freeze } from './freeze.ts';
import { partition } from './partition.ts';
import { power } from './power.ts';
import { rollingRestart } from './rollingRestart.ts';

/** Every fault, in the order in which they are ended. `crash` is last, since it starts what the others leave stopped. */
export const faults: readonly Fault[] = [partition, power, diskFull, corruption, rollingRestart, freeze, crash];
