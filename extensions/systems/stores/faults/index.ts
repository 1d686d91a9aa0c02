/** Lists all faults that the kit can inject into a store. */

import { diskError, slowDisk } from './badDisk.ts';
import { clock } from './clock.ts';
import { corruption } from './corruption.ts';
import { crash } from './crash.ts';
import { crashPoints } from './crashPoints.ts';
import { diskFull } from './diskFull.ts';
import { emptyDisk } from './emptyDisk.ts';
import type { Fault } from './fault.ts';
import { firstStart } from './firstStart.ts';
import { freeze } from './freeze.ts';
import { delay, reset } from './lateLinks.ts';
import { partition } from './partition.ts';
import { power } from './power.ts';
import { recreate } from './recreate.ts';
import { rollingRestart } from './rollingRestart.ts';
import { secondProcess } from './secondProcess.ts';

/** Every fault. Those that most often lose data come first, and are tried first. `crash` must stay the first, since it is ended last. */
export const faults: readonly Fault[] = [
  crash,
  recreate,
  secondProcess,
  power,
  partition,
  freeze,
  diskFull,
  corruption,
  emptyDisk,
  rollingRestart,
  firstStart,
  crashPoints,
  delay,
  reset,
  slowDisk,
  diskError,
  clock,
];

/**
 * The faults of a store. One with a placement may rely on at most one node being down
 * unless `--nemesis` selects a fault, so the kit crashes its nodes by the placement's own steps, and freezes none.
 */
export function faultsFor(hasPlacement: boolean): readonly Fault[] {
  return faults.filter(({ title }) => title !== undefined || !hasPlacement);
}

/** The faults under which a node stores nothing, each with the words for that. */
export const absences: ReadonlyMap<string, string> = new Map([
  [crash.name, 'down'],
  [freeze.name, 'frozen'],
  [partition.name, 'cut off'],
]);
