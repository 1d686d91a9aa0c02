import type { FixedGoal } from '../checks.ts';
import type { Backups } from './driver.ts';
import { type BackupStep, describeStep, isOffered, nouns, type RequestFault, storeRequests } from './steps.ts';

/** So many runs cross the end of a week and, by the clock of a job file, of a year. */
export const NIGHTS = 12;

/** What a history can show. */
export const situations = {
  rotation: 'a new snapshot was finished while the store held all that it keeps',
  put: 'an upload was refused while deletions worked',
  delete: 'a deletion was refused while uploads worked',
  outage: 'uploads were refused in more runs in a row than snapshots are kept',
  unreadable: 'the job ran while a file of its source could not be read',
  missing: 'the job ran without its source',
  pages: 'a listing came in several pages',
  neighbour: 'the job ran beside a neighbour with a similar prefix, for which it needs a prefix of its own',
  source: 'the source was compared after a run',
  expiry:
    'a snapshot expired by age: the job never deletes, or its clock cannot be moved (use $NOW, or declare `clock: real`)',
  multipart: 'a request of a multipart upload was refused, for which the source must be large enough',
  nights: `${NIGHTS} snapshots were finished`,
  digit: 'the ids had a counter, and it gained a digit',
  swept: (fault: string) => `the job met the fault "${fault}" at one request after the other`,
} as const;

type BackupBug = FixedGoal<Backups, BackupStep> & { readonly title: string };

const backup = { do: 'backup' } as const;
const only = (name: string, ...steps: readonly BackupStep[]): BackupBug['scenarios'] => [{ name, steps }];

/** More runs than snapshots are kept. */
export const outageRuns = ({ keep, keepAtMost = keep }: Backups): number => keepAtMost + 1;

/** The age at which the kit can see a snapshot expire; 0 if there is none, or it cannot let that time pass. */
export const daysToExpiry = ({ keepDays = 0, without }: Backups): number => (without?.clock ? 0 : keepDays);

/** Whether the kit sees each request of each run. */
export const isIntercepted = ({ backup, intercept }: Backups): boolean => Boolean(backup && intercept);

function withoutFaults(driver: Backups): readonly BackupBug[] {
  const { keepDays, sourceDamage } = driver;
  const rotation = only('a rotation', backup);
  const nights = only('night after night', { do: 'nights', until: Math.max(3, daysToExpiry(driver) + 2) });
  const inNights = { properties: ['SN-1', 'SN-2'], isOptional: true, scenarios: nights };
  const seenInRotation = (title: string, situation: string, ...properties: string[]) => ({
    ...{ title, situation, properties, scenarios: rotation },
  });
  return [
    seenInRotation('the job stops making snapshots', situations.rotation, 'SN-1', 'SP-3'),
    seenInRotation('the job never deletes old snapshots', keepDays ? situations.expiry : situations.rotation, 'SN-4'),
    ...(sourceDamage ? [seenInRotation('the job changes its source', situations.source, 'SP-10')] : []),
    {
      ...inNights,
      title: `the job confuses the order of its first ${NIGHTS} snapshots`,
      situation: situations.rotation,
      proof: [situations.nights],
    },
    { ...inNights, title: 'a counter is sorted as text', situation: situations.digit },
  ];
}

function denials(driver: Backups): readonly BackupBug[] {
  const outage = only(
    'uploads are denied',
    { do: 'deny', request: 'put' },
    { ...backup, times: driver.backup ? outageRuns(driver) : 2 },
  );
  // A job that overwrites its snapshots deletes nothing. Where all requests are seen, the sweeps decide instead.
  const deletion = (title: string, name: string, fault: BackupStep, times = 1): BackupBug => ({
    ...{ title, properties: ['SN-5', 'SP-3'], situation: situations.delete, isOptional: isIntercepted(driver) },
    // A job that does not clean up in every run meets the fault only in the longer scenario.
    scenarios: [
      ...only(name, fault, { ...backup, times }),
      ...only(`${name}, with five runs`, fault, { ...backup, times: 5 }),
    ],
  });
  const some = { do: 'denySome', request: 'delete' } as const;
  const underOutage = { situation: situations.put, scenarios: outage };
  const ofCalledJobs = [
    {
      ...underOutage,
      title: 'an outage of more runs than are kept costs a snapshot',
      properties: ['SN-2'],
      proof: [situations.outage],
    },
    { ...underOutage, title: 'the job reports success although nothing was uploaded', properties: ['SN-25'] },
  ];
  const byAge = {
    ...underOutage,
    title: 'the last good snapshot expires by age',
    properties: ['SN-2'],
    proof: [situations.expiry],
  };
  return [
    {
      ...underOutage,
      title: 'the old snapshot is deleted before the first upload, or a failed job is the last',
      properties: ['SN-1', 'SN-2'],
    },
    ...(driver.backup ? ofCalledJobs : []),
    ...(daysToExpiry(driver) > 0 ? [byAge] : []),
    deletion('the clean-up does not catch up after deletions were denied', 'deletions are denied', {
      do: 'deny',
      request: 'delete',
    }),
    deletion('a listed snapshot breaks if the first deletion of a run fails', 'one deletion is denied', {
      ...some,
      after: 0,
      count: 1,
    }),
    deletion(
      'a listed snapshot breaks if only the first deletion works',
      'a deletion breaks off',
      { ...some, after: 1 },
      2,
    ),
  ];
}

function surroundings(driver: Backups): readonly BackupBug[] {
  const times = outageRuns(driver);
  return [
    {
      title: 'a failed dump is saved as a snapshot',
      properties: ['SN-2', 'SN-25', 'SP-3'],
      situation: situations.unreadable,
      scenarios: only('a file cannot be read', { do: 'breakSource', fault: 'unreadable' }),
    },
    {
      title: 'empty snapshots replace the good ones',
      properties: ['SN-2', 'SN-25', 'SP-3'],
      situation: situations.missing,
      scenarios: only('the source is missing', { do: 'breakSource', fault: 'missing', times }),
    },
    {
      title: 'the clean-up deletes the backups of a neighbour',
      properties: ['SP-10'],
      situation: situations.neighbour,
      isOptional: true,
      scenarios: only('a neighbour has a similar prefix', { do: 'neighbour' }, { ...backup, times }),
    },
    {
      title: 'a listing in several pages costs a snapshot',
      properties: ['SN-2', 'SP-3'],
      situation: situations.pages,
      isOptional: true,
      scenarios: only('listings come in short pages', { do: 'shortPages' }),
    },
  ];
}

function sweeps(driver: Backups): readonly BackupBug[] {
  const sweep = (title: string, name: string, step: BackupStep, isOptional: boolean): BackupBug => ({
    title: `${title}, at a request that was tried`,
    properties: ['SN-1', 'SN-2', 'SN-5', 'SP-3', ...(driver.backup ? ['SN-25'] : [])],
    ...{ situation: situations.swept(name), isOptional, scenarios: only(describeStep(step), step) },
  });
  if (!isIntercepted(driver))
    return storeRequests.map((request) =>
      sweep(`a failed ${nouns[request]} costs a snapshot`, `deny ${request}`, { do: 'sweepObjects', request }, true),
    );
  // Only a run shows whether the job of a driver is a process that the kit can reach.
  const each = (fault: RequestFault, title: string, needsProcess = false) =>
    sweep(title, fault, { do: 'sweep', fault }, needsProcess && !driver.killRun);
  const refusals = each('refuse', 'an ignored error costs a snapshot');
  return [
    each('kill', 'a killed job leaves a broken snapshot, or a lock that stops the next', true),
    refusals,
    {
      ...refusals,
      title: 'an error in a multipart upload costs a snapshot, at a request that was tried',
      proof: [situations.multipart],
    },
    each('refuse-rest', 'the old snapshot is deleted before the new one is safe'),
    each('lose-answer', 'a lost answer costs a snapshot'),
    each('overlap', 'two runs at once destroy a snapshot', true),
  ];
}

/** The bugs that the fixed scenarios look for in this job. */
export function bugsOf(driver: Backups): readonly BackupBug[] {
  const undecidable = driver.keepDays && daysToExpiry(driver) === 0 ? ['SN-4', 'SN-5'] : [];
  const isAboutCleanUp = ({ properties: [first = ''] }: BackupBug): boolean => undecidable.includes(first);
  return [...withoutFaults(driver), ...denials(driver), ...surroundings(driver), ...sweeps(driver)]
    .filter((bug) => !isAboutCleanUp(bug) && bug.scenarios[0]?.steps.every((step) => isOffered(step, driver)))
    .map((bug) => ({ ...bug, properties: bug.properties.filter((id) => !undecidable.includes(id)) }));
}
