import type { Observation } from '../../../../../adapters/adapter.ts';
import { snapshotInterval, times, wait } from '../../../../../model/commands/script.ts';
import type { Topology } from '../../../../../model/scenario.ts';
import { about, expecting, type Script } from '../situation.ts';

const retention = about('single-snapshot retention');

/** Shorter than any job, so that the next one begins as soon as the target lets it. */
const INTERVAL_SECONDS = 1;
const LOOK_MS = 5_000;
/** Enough for two jobs, of which a release takes one step every ten seconds. */
const LOOKS = 12;

function finishedIn({ sharedData }: Observation): number {
  return sharedData?.jobs.filter(({ STATE }) => ['FINISHED', 'EXPIRED', 'DELETED'].includes(STATE)).length ?? 0;
}

/** Snapshots follow each other. While the second is made the first must stay, and when it is finished the first must go. */
export function successiveSnapshots({ sharedData }: Topology, misses: number): Script {
  const [volume] = sharedData?.volumes ?? [];
  const isSecondOpen = (_: Observation, after: Observation): boolean =>
    finishedIn(after) > 0 && finishedIn(after) < (after.sharedData?.jobs.length ?? 0);
  return [
    snapshotInterval(INTERVAL_SECONDS),
    { do: 'enableSnapshots', ...(volume === undefined ? {} : { volume: volume.name }) },
    expecting(
      [
        retention('a snapshot stays while the next one is made', ['SN-2', 'SN-6'], isSecondOpen),
        retention(
          'a snapshot goes when the next one is finished',
          ['SN-4', 'SJ-10'],
          (_, after) => finishedIn(after) > 1,
        ),
      ],
      ...times(LOOKS * 2 ** Math.min(misses, 3), [wait(LOOK_MS)]),
    ),
  ];
}
