/** Short scenarios in which snapshots are switched, and the store fails, while a snapshot is uploaded or an older one is deleted. */
import { carriesOut } from '../../../adapters/adapter.ts';
import { crashFrontend, heal, restartFrontend, snapshotsOff, wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { sharedDataTopology } from '../sharedData/topologies.ts';
import type { PlanOptions } from '../walking/plan.ts';
import { together, untilChange, watching } from './timing.ts';

const on: Command = { do: 'enableSnapshots', volume: 'v1' };

export function raceOnSnapshots(options: PlanOptions, random: Random): Pick<Scenario, 'topology' | 'commands'> {
  const isAble = (command: Command): boolean => carriesOut(options, command);
  const intervalSeconds = Math.ceil(options.profile.snapshotIntervalMs / 1000);
  const breaks: Command = { do: 'breakStore', on: true };
  const fails: Command = { do: 'failStore', request: oneOf(random, ['put', 'delete'] as const), nth: 1 };
  const meetings: readonly (readonly Command[])[] = [
    [snapshotsOff],
    [snapshotsOff],
    [snapshotsOff, on],
    [snapshotsOff, on],
    [on, snapshotsOff],
    [snapshotsOff, snapshotsOff],
    [snapshotsOff, on, snapshotsOff],
    [breaks],
    [fails],
    [snapshotsOff, breaks],
    [crashFrontend, restartFrontend],
  ];
  const meeting = oneOf(random, [[], ...meetings.filter((each) => each.every(isAble))]);
  const commands = [
    ...together(random, oneIn(random, 6) ? [on, on] : [on]),
    // The second job has an older snapshot to delete.
    untilChange(random, 2 * intervalSeconds + 60, 10),
    ...(oneIn(random, 3) ? meeting : together(random, meeting)),
    watching(60, 6),
    ...(meeting.includes(breaks) || meeting.includes(fails) ? [isAble(heal) ? heal : { ...breaks, on: false }] : []),
    ...(oneIn(random, 4) ? [on] : []),
    watching(intervalSeconds + 60, 8),
    ...(oneIn(random, 2) ? [snapshotsOff] : []),
    wait(1000 * (intervalSeconds + 300)),
  ];
  return { topology: sharedDataTopology(random), commands: commands.filter(isAble) };
}
