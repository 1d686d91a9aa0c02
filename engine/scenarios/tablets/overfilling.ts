/** The model takes a write whatever room its disks have, since the documentation sets no limit. No real disk does. */

import { referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { step } from '../../../model/replication/step.ts';
import { usedShareOf } from '../../../model/replication/usage.ts';
import type { Command } from '../../../model/scenario.ts';

/** Whether the command is a write that puts more on a disk than it holds. */
export function overfills(command: Command, before: State, after: State): boolean {
  // A write that has begun must be able to end, so it is weighed at its beginning.
  if (command.do === 'beginLoad') {
    const whole: Command = { do: 'load', load: command.load, table: command.table, partitions: command.partitions };
    return overfills(whole, before, step(referenceRules, before, whole, () => 0).state);
  }
  if (command.do !== 'load') return false;
  return after.backends.some(({ disks }) =>
    disks.some((disk) => usedShareOf(after, disk) > Math.max(1, usedShareOf(before, disk))),
  );
}
