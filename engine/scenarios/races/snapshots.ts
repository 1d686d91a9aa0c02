/** Short scenarios in which snapshots are switched, and the store fails, while a snapshot is uploaded or an older one is deleted. */
import { carriesOut } from '../../../adapters/adapter.ts';
import { crashFrontend, heal, restartFrontend, snapshotsOff, wait } from '../../../model/commands/script.ts';
import type { Command } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { sharedDataTopology } from '../sharedData/topologies.ts';
import type { PlanOptions } from '../walking/plan.ts';
import { type Series, Sight } from './scouting.ts';
import { drawShuffle, together, watching } from './timing.ts';

const on: Command = { do: 'enableSnapshots', volume: 'v1' };
const breaks = { do: 'breakStore', on: true } as const;

/** A scout, and then races without end. */
export function* racesOnSnapshots(options: PlanOptions, random: Random): Series {
  const isAble = (command: Command): boolean => carriesOut(options, command);
  const topology = sharedDataTopology(random);
  // After a failed request, the commands meet the clearing up or the retry.
  const opening = [...(oneIn(random, 4) ? [failure(random)] : []), on].filter(isAble);
  // The second job has an older snapshot to delete.
  const watch = watching(2 * intervalSecondsOf(options) + 60, 16, drawShuffle(random));
  const sight = new Sight(watch, yield { topology, commands: [...opening, watch, snapshotsOff].filter(isAble) });
  for (;;) {
    const moment = oneIn(random, 6) ? undefined : sight.drawMoment(random);
    const meeting = drawMeeting(options, random);
    const start =
      moment === undefined
        ? [
            ...together(
              random,
              oneOf(random, [
                [on, on],
                [on, on],
                [on, snapshotsOff],
              ]),
            ),
            watching(60, 1 + random.below(6)),
          ]
        : [...opening, sight.waitFor(random, moment, meeting[0])];
    yield { topology, commands: [...start, ...meetingAndEnd(options, random, meeting)].filter(isAble) };
  }
}

function intervalSecondsOf({ profile }: PlanOptions): number {
  return Math.ceil(profile.snapshotIntervalMs / 1000);
}

function failure(random: Random): Command {
  return { do: 'failStore', request: oneOf(random, ['put', 'delete'] as const), nth: 1 };
}

function drawMeeting(options: PlanOptions, random: Random): readonly Command[] {
  const meetings: readonly (readonly Command[])[] = [
    [snapshotsOff],
    [snapshotsOff],
    [snapshotsOff, on],
    [snapshotsOff, on],
    [on, snapshotsOff],
    [snapshotsOff, snapshotsOff],
    [snapshotsOff, on, snapshotsOff],
    [breaks],
    [failure(random)],
    [snapshotsOff, breaks],
    [crashFrontend, restartFrontend],
  ];
  return oneOf(random, [[], ...meetings.filter((each) => each.every((command) => carriesOut(options, command)))]);
}

function meetingAndEnd(options: PlanOptions, random: Random, meeting: readonly Command[]): readonly Command[] {
  const intervalSeconds = intervalSecondsOf(options);
  const hasFault = meeting.some((command) => command.do === 'breakStore' || command.do === 'failStore');
  return [
    ...(oneIn(random, 3) ? meeting : together(random, meeting)),
    watching(60, 6),
    ...(hasFault ? [carriesOut(options, heal) ? heal : { ...breaks, on: false }] : []),
    ...(oneIn(random, 4) ? [on] : []),
    watching(intervalSeconds + 60, 8),
    ...(oneIn(random, 2) ? [snapshotsOff] : []),
    wait(1000 * (intervalSeconds + 300)),
  ];
}
