import type { Command } from '../../../model/scenario.ts';
import { snapshotParts } from '../../../model/snapshot/commands.ts';
import type { Match, Pattern } from '../expectation.ts';
import { anyOf, type Rule, some } from './rule.ts';

/** After these the jobs are other ones, or the kit itself has changed what the bucket shows. */
const replacesJobs = anyOf('restore', 'damageSnapshot', 'copyVolume', 'createVolume', 'dropVolume', 'stepClock');
const givesUp = (command: Command): boolean => command.do === 'disableSnapshots' || replacesJobs(command);
const done = ['FINISHED', 'EXPIRED', 'DELETED'];

/** Only the files of StarRocks' own layout are named after journal ids. Their order is open. */
const usualLayout: Match = snapshotParts.map((_, nth) => ({ with: { [`${nth}.path`]: 'VERSION' } }));

/** The rules about snapshot jobs and their files. */
export const ofJobs: readonly Rule[] = [
  [
    'SJ-1',
    'a job that had finished has gone back or failed',
    'jobs',
    { 'was.STATE': done, STATE: { not: done } },
    replacesJobs,
  ],
  [
    'SJ-1',
    'a job has come back',
    'jobs',
    { 'was.STATE': ['EXPIRED', 'DELETED', 'ERROR'], STATE: 'FINISHED' },
    replacesJobs,
  ],
  ['SJ-4', 'a job has finished at no time', 'jobs', { STATE: done, FINISHED_TIME: { not: { min: 0 } } }, replacesJobs],
  ['SJ-4', 'a finish time has changed', 'jobs', { FINISHED_TIME: { unlike: 'was.FINISHED_TIME' } }, replacesJobs],
  [
    'SJ-5',
    'a job has finished before it was created',
    'jobs',
    { CREATED_TIME: { above: 'FINISHED_TIME' } },
    replacesJobs,
  ],
  ['SJ-6', 'a job has failed without a reason', 'jobs', { STATE: 'ERROR', ERROR_MESSAGE: '' }],
  [
    'SJ-9',
    'files of a deleted snapshot are there',
    'jobs',
    { STATE: 'DELETED', 'folder.isIntact': [true, false] },
    replacesJobs,
  ],
  [
    'SN-6',
    'a snapshot is listed that is unfinished or gone',
    'jobs',
    { listed: true, STATE: { not: ['FINISHED', 'EXPIRED'] } },
    replacesJobs,
  ],
  ['SN-6', 'the newest snapshot is not listed', 'jobs', { newest: true, listed: false }, givesUp],
  ['SP-3', 'the newest snapshot is not whole', 'jobs', { newest: true, 'folder.isIntact': { not: true } }, givesUp],
  [
    'SP-8',
    'the files of a finished snapshot have changed',
    'jobs',
    { newest: true, 'was.newest': true, 'folder.files': { unlike: 'was.folder.files' } },
    givesUp,
  ],
  [
    'SN-5',
    'an old snapshot stays beside the newest',
    'jobs',
    {
      STATE: ['FINISHED', 'EXPIRED'],
      'folder.isIntact': true,
      newest: false,
      finishedJobs: some,
      restMs: { min: 300_000 },
    },
    (command) => givesUp(command) || anyOf('failStore', 'breakStore', 'crashFrontend', 'changeLeader')(command),
  ],
  ...Object.entries({ feJournalId: 'FE_JOURNAL_ID', starmgrJournalId: 'STARMGR_JOURNAL_ID' }).map(
    ([id, column]): Rule => [
      'SP-3',
      `an image is not that of the listed ${column}`,
      'jobs',
      { newest: true, 'folder.files': usualLayout, [`folder.${id}`]: { unlike: `snapshot.${column}` } },
      givesUp,
    ],
  ),
  ['SJ-10', 'a snapshot was given up without a successor', 'jobs', { 'was.newest': true, finishedJobs: 0 }, givesUp],
];

const hasFiles: Pattern = { STATE: done, 'folder.isIntact': [true, false] };
const isOld: Pattern = { CREATED_TIME: { below: 'step.sinceMs' } };

/** These hold after some intervals without faults, whatever came before. */
export const ofRestWhileOn: readonly Rule[] = [
  ['SN-1', 'no new snapshot was finished', 'jobs', { restMs: { min: 4_000_000 } }],
  ['SN-6', 'the newest snapshot is not listed', 'jobs', { newest: true, listed: false }],
  ['SP-3', 'the newest snapshot is not whole', 'jobs', { newest: true, 'folder.isIntact': { not: true } }],
  ['SP-7', 'files of a replaced snapshot stay', 'jobs', { ...isOld, ...hasFiles }],
  ['SN-4', 'a replaced snapshot stays listed', 'jobs', { ...isOld, listed: true }],
];

/** These hold long after OFF. */
export const ofRestWhileOff: readonly Rule[] = [
  ['SN-8', 'files of a snapshot stay after OFF', 'jobs', hasFiles],
  ['SN-8', 'a snapshot stays listed after OFF', 'jobs', { listed: true }],
  ['SN-11', 'a job has begun while OFF', 'jobs', { CREATED_TIME: { above: 'step.sinceMs' } }],
];
