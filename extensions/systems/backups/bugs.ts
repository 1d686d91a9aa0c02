import type { Bug } from '../kind.ts';
import type { Backups } from './driver.ts';
import type { BackupStep } from './steps.ts';

/** What the answers of a driver can show. */
export const situations = {
  rotation: 'a new snapshot was finished while the store held all that it keeps',
  put: 'an upload was refused while deletions worked',
  delete: 'a deletion was refused while uploads worked',
} as const;

type BackupBug = Bug<Backups, BackupStep>;

const backup = { do: 'backup' } as const;

const outages: readonly BackupBug[] = [
  {
    title: 'the job stops making snapshots, or never deletes old ones',
    properties: ['SN-1', 'SN-4', 'SP-3'],
    situation: situations.rotation,
    scenarios: [{ name: 'a rotation', steps: [backup] }],
  },
  {
    title: 'the old snapshot is deleted before the new one is safe, or a failed job is the last',
    properties: ['SN-1', 'SN-2'],
    situation: situations.put,
    scenarios: [{ name: 'uploads are denied', steps: [{ do: 'deny', request: 'put' }, backup, backup] }],
  },
  {
    title: 'a failed deletion is never tried again',
    properties: ['SN-5'],
    situation: situations.delete,
    scenarios: untilMet('deletions are denied', { do: 'deny', request: 'delete' }, 1),
  },
];

/** A job goes on after these faults, or has already changed the store when it meets them. */
const partialFaults: readonly BackupBug[] = [
  partialFault('a job ignores a failed upload', 'one upload is denied', ['SN-2', 'SP-3'], {
    request: 'put',
    after: 0,
    count: 1,
  }),
  partialFault('a clean-up ignores a failed deletion', 'one deletion is denied', ['SN-5', 'SP-3'], {
    request: 'delete',
    after: 0,
    count: 1,
  }),
  partialFault('half an upload stays, or displaces a snapshot', 'an upload breaks off', ['SN-2', 'SN-5'], {
    request: 'put',
    after: 1,
  }),
  partialFault('half a deletion is never completed', 'a deletion breaks off', ['SN-5', 'SP-3'], {
    request: 'delete',
    after: 1,
  }),
];

function partialFault(
  title: string,
  name: string,
  properties: readonly string[],
  fault: Omit<Extract<BackupStep, { do: 'denySome' }>, 'do'>,
): BackupBug {
  const scenarios = untilMet(name, { do: 'denySome', ...fault }, fault.after + 1);
  return { title, properties, situation: situations[fault.request], scenarios };
}

/** A job that does not clean up in every run meets the fault only in the longer scenario. */
function untilMet(name: string, fault: BackupStep, runs: number): BackupBug['scenarios'] {
  const stepsOf = (length: number) => [fault, ...Array.from({ length }, () => backup)];
  return [
    { name, steps: stepsOf(runs) },
    { name: `${name}, with five runs`, steps: stepsOf(5) },
  ];
}

/** The bugs that the fixed scenarios look for in this job. */
export function bugsOf(driver: Backups): readonly BackupBug[] {
  return driver.denySome ? [...outages, ...partialFaults] : outages;
}
