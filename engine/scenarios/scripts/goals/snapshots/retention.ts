import {
  crashFrontend,
  heal,
  restartFrontend,
  setting,
  snapshotsOff,
  snapshotsOn,
  wait,
  write,
} from '../../../../../model/commands/script.ts';
import type { Topology } from '../../../../../model/scenario.ts';
import { snapshotParts } from '../../../../../model/snapshot/commands.ts';
import type { Roles } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import {
  create,
  hasJob,
  hurry,
  jobsFailingAt,
  jobUntilDeletion,
  jobUntilFile,
  next,
  oneJob,
  pause,
  seen,
  untilTidy,
} from './snapshotSteps.ts';

const retention = about('single-snapshot retention');

const hasTwo = seen(({ bucket }) => bucket.folders.length > 1);
const hasOne = seen(({ bucket }) => bucket.folders.length === 1);
const hasNone = seen(({ bucket }) => bucket.folders.length === 0);
const hasFailed = seen(hasJob('ERROR'));

/** The store fails at each step of a job. The snapshot stays, and what is left of the others goes with the next one. */
export function failingStore(): Script {
  return [
    { do: 'createSnapshot' },
    snapshotsOn,
    ...oneJob,
    expecting(retention('a snapshot stays while the next one is made', ['SN-2', 'SN-6'], hasTwo), ...jobUntilFile(2)),
    expecting(
      retention('a snapshot goes when the next one is finished', ['SN-4', 'SJ-10', 'SP-4'], hasOne),
      heal,
      next,
    ),
    expecting(
      retention('each file of a job fails in turn', ['SN-2', 'SP-6', 'SJ-11', 'SN-18'], hasFailed),
      ...jobsFailingAt(1, ...snapshotParts.slice(1).map((_, nth) => nth + 2)),
    ),
    expecting(
      retention('the store refuses everything', 'SP-6'),
      ...jobUntilFile(1),
      { do: 'breakStore', on: true },
      next,
      heal,
    ),
    expecting(retention('what failed jobs have left goes', 'SN-2', hasOne), ...oneJob, ...untilTidy),
    expecting(retention('a deletion fails halfway', 'SN-2', hasTwo), ...jobUntilDeletion(3), next, heal),
    expecting(retention('what a failed deletion has left goes', 'SN-2', hasOne), ...oneJob, ...untilTidy),
    setting('max_historical_automated_cluster_snapshot_jobs', 2),
    expecting(retention('failed jobs fill a short history', ['SN-2', 'SJ-14'], hasOne), ...jobsFailingAt(1, 1, 1)),
  ];
}

/** OFF without a job under way and with one, and ON with another volume. */
export function switchingOff(_: Roles, { sharedData }: Topology): Script {
  const volume = sharedData?.volumes.at(-1)?.name ?? '';
  return [
    { do: 'enableSnapshots', volume: 'no_such_volume' },
    snapshotsOn,
    ...oneJob,
    expecting(retention('OFF takes the snapshot away', 'SN-8', hasNone), snapshotsOff, ...untilTidy),
    expecting(retention('no job begins while OFF', 'SN-11'), hurry, wait(5_000), pause),
    { do: 'enableSnapshots', volume },
    expecting(retention('snapshots go to another volume', 'SN-12', hasOne), ...oneJob),
    ...jobUntilFile(3),
    expecting(retention('OFF comes while a job uploads', 'SN-8'), snapshotsOff, heal, next, wait(40_000)),
    snapshotsOn,
    expecting(retention('what that job has left on its volume goes', ['SN-12', 'SJ-9']), ...oneJob),
    snapshotsOff,
    // Some releases let it go, and make no snapshot ever after.
    { do: 'enableSnapshots', volume },
    { do: 'dropVolume', volume },
  ];
}

/** The frontend is killed while a job uploads, while it deletes, and after OFF. */
export function killedFrontend(_: Roles, { sharedData }: Topology): Script {
  return [
    ...create({ kind: 'database', name: 'd1' }, { kind: 'table', name: 't1', database: 'd1' }),
    write('l1', 't1'),
    { do: 'enableSnapshots', volume: sharedData?.volumes.at(-1)?.name ?? '' },
    ...oneJob,
    // The next leader must know a job in every state.
    ...oneJob,
    ...jobsFailingAt(2),
    ...jobUntilFile(3),
    expecting(
      retention('the frontend is killed while a job uploads', ['SN-2', 'SJ-7', 'SJ-15']),
      crashFrontend,
      restartFrontend,
      wait(45_000),
    ),
    expecting(retention('snapshots go on after a restart', 'SN-13', hasOne), ...oneJob, ...untilTidy),
    ...jobUntilDeletion(3),
    expecting(retention('the frontend is killed while it deletes', ['SN-2', 'SN-21'], hasTwo), crashFrontend, heal),
    expecting(retention('what a killed frontend has left goes', 'SN-2', hasOne), ...oneJob, ...untilTidy),
    snapshotsOff,
    hurry,
    expecting(retention('OFF outlasts a restart', 'SN-11'), crashFrontend, restartFrontend, wait(5_000)),
  ];
}
