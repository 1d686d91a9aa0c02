/**
 * Lists the fixed scenarios that test a backup job, each as a goal: the scenario must bring about a situation, such as
 * a refused upload, before its properties may pass. `goalsOf` chooses and orders the goals that fit a given job.
 */

import { harshnesses, type Violation } from '../history/checker.ts';
import type { FixedGoal, Step } from '../scenarios/check.ts';
import { fixedScenario } from '../scenarios/fixedScenario.ts';
import { changesWith, type DataTrait, dataTraits, fixedChanges, onlyValues, withoutSorts } from './data.ts';
import type { Backups, RequestFault, SourceFault } from './driver.ts';
import { daysToExpiry, Retention } from './retention.ts';
import { type BackupStep, faultNameOf, isOffered, storeRequests } from './steps.ts';
import { describeStep } from './stepWords.ts';
import { variedTimes } from './times.ts';

/** So many runs cross the end of a week and, by the clock of a job file, of a year. */
export const NIGHTS = 12;

/** So many nights in a row show what a job does to the backup of the night before. */
export const ORDINARY_NIGHTS = 3;

/** What a history can show. */
export const situations = {
  aged: { id: 'backup/aged', text: 'a backup stays for as many days as were declared' },
  rotation: { id: 'backup/rotation', text: 'a new snapshot was finished while the store held all that it keeps' },
  put: { id: 'backup/put', text: 'an upload was refused while deletions worked' },
  delete: { id: 'backup/delete', text: 'a deletion was refused while uploads worked' },
  outage: { id: 'backup/outage', text: 'uploads were refused in more runs in a row than snapshots are kept' },
  unreadable: { id: 'backup/unreadable', text: 'the job ran while a file of its source could not be read' },
  missing: { id: 'backup/missing', text: 'the job ran without its source' },
  empty: { id: 'backup/empty', text: 'the job ran while its source was empty' },
  unreachable: { id: 'backup/unreachable', text: 'the job ran while its database refused connections' },
  dying: {
    id: 'backup/dying',
    text: 'the database died halfway through a dump, for which the rows must be sent without compression',
  },
  changing: { id: 'backup/changing', text: 'the source changed when the job had read a part of it' },
  'unreadable-folder': {
    id: 'backup/unreadable-folder',
    text: 'the job ran while a folder of its source could not be entered',
  },
  'linked-source': { id: 'backup/linked-source', text: 'the job ran while its source was a symbolic link' },
  uploading: { id: 'backup/uploading', text: 'a file and then its row were written while the job saved the files' },
  fillTemp: { id: 'backup/fillTemp', text: 'the job ran while the disk for its temporary files was full' },
  restoreLate: { id: 'backup/restoreLate', text: 'a backup was restored after months without a run' },
  loseMachine: { id: 'backup/loseMachine', text: 'the backups were restored on a new machine' },
  restore: { id: 'backup/restore', text: 'a request or file operation of a restore failed' },
  ordinary: {
    id: 'backup/ordinary',
    text: 'the job ran on several nights in a row, without a fault and with plain data',
  },
  changeData: { id: 'backup/changeData', text: 'the job saved data as people have it' },
  pages: { id: 'backup/pages', text: 'a listing came in several pages' },
  neighbour: {
    id: 'backup/neighbour',
    text: 'the job ran beside a neighbour with a similar prefix, for which it needs a prefix of its own',
  },
  source: { id: 'backup/source', text: 'the source was compared after a run' },
  expiry: {
    id: 'backup/expiry',
    text: 'a snapshot expired by age: the job never deletes (say `keep: all`), or its clock cannot be moved (use $NOW, or declare `clock: faked` or `clock: real`)',
  },
  lastDay: { id: 'backup/lastDay', text: 'a backup was still there on its last day, and older ones had expired' },
  multipart: {
    id: 'backup/multipart',
    text: 'a request of a multipart upload was refused, for which the source must be large enough',
  },
  nights: { id: 'backup/nights', text: `${NIGHTS} snapshots were finished` },
  digit: { id: 'backup/digit', text: 'the ids had no counter, or it gained a digit' },
  faced: (fault: string) => ({
    id: `faced/${fault}`,
    text: `the job ran while its source was set to have the fault "${fault}"`,
  }),
  met: (fault: string) => ({ id: `met/${fault}`, text: `the job met the fault "${fault}"` }),
  swept: (fault: string) => ({
    id: `swept/${fault}`,
    text: `the job met the fault "${fault}" at one request after the other`,
  }),
} as const;

type Goal = FixedGoal<Backups, BackupStep>;

const backup = { do: 'backup' } as const;
const only = (id: string, name: string, ...steps: readonly BackupStep[]): Goal['scenarios'] => [
  fixedScenario(id, name, steps),
];

/** The step that lets the runs begin at varied times, if the kit can move the job's clock. */
function atVariedTimes(driver: Backups): readonly BackupStep[] {
  const step = { do: 'setTimes', times: variedTimes } as const;
  return isOffered(step, driver) ? [step] : [];
}

/** What a bad source or a bad disk can break. */
const ofSnapshots = ['SN-2', 'SN-25', 'SP-3'];

/** The faults at single requests, in the order in which they are tried. */
const sweptFaults = ['kill', 'refuse', 'refuse-rest', 'lose-answer', 'full-disk', 'power', 'overlap'] as const;

const sourceScenarios: Readonly<Record<SourceFault, string>> = {
  unreadable: 'a file cannot be read',
  missing: 'the source is missing',
  empty: 'the source is empty',
  unreachable: 'the database refuses connections',
  dying: 'the database dies during the dump',
  changing: 'the source changes during a run',
  'unreadable-folder': 'a folder cannot be entered',
  'linked-source': 'the source is a link',
  uploading: 'files are uploaded during a backup',
};

const traitScenarios: Readonly<Record<DataTrait, string>> = {
  large: 'the data is large',
  old: 'the data is old',
  databases: 'the server has several databases',
};

/** Whether the kit sees each request of each run. */
export const isIntercepted = ({ backup, intercept }: Backups): boolean => Boolean(backup && intercept);

/** One run with each fault at a request, for a user who wants a quick look. The sweeps decide. */
function firstTries(): readonly Goal[] {
  return [...sweptFaults, 'refuse-retries' as const].map((fault) => {
    const step = { do: 'once', fault } as const;
    return {
      properties: ofSnapshots,
      situation: situations.met(fault),
      isOptional: true,
      isExtra: true,
      scenarios: only(`once-${fault}`, describeStep(step), step),
    };
  });
}

/** Whether a step only lets nights pass, with the plain data and without a fault. */
export function isOrdinary(step: Step): boolean {
  return 'nights' in step && Array.isArray(step.nights) && step.nights.flat().length === 0;
}

function ordinaryNights(count: number): BackupStep {
  return { do: 'changeData', nights: Array.from({ length: Math.max(count, ORDINARY_NIGHTS) }, () => []) };
}

/** The steps without their data or their fault, for a violation that an ordinary night could show as well. */
export function milder(
  steps: readonly BackupStep[],
  { cause }: Pick<Violation, 'cause'>,
): readonly BackupStep[] | undefined {
  if (!cause?.explainedBy?.includes('calm')) return undefined;
  const times = steps.filter((step) => step.do === 'setTimes');
  const nights = steps.flatMap((step) => (step.do === 'changeData' ? ordinaryNights(step.nights.length) : []));
  return [...times, ...(nights.length > 0 ? nights : [{ ...backup, times: ORDINARY_NIGHTS }])];
}

/** What a job can get wrong on every night, with data as people have it. */
function completeness(driver: Backups): readonly Goal[] {
  const { source = 'folder', hasSample, keep, keepAtMost = keep } = driver;
  const { keepsAll, horizonDays, outageRuns } = new Retention(driver);
  // A job that keeps a fixed number of backups has no chains. Any other may make a full backup once a week.
  const chain = keepsAll || horizonDays > 0 ? 7 : Math.min(7, keepAtMost - keep + 1);
  const goal = (id: string, name: string, step: BackupStep): Goal => ({
    properties: ofSnapshots,
    situation: situations.changeData,
    scenarios: only(id, name, step),
  });
  const ofTraits = dataTraits.flatMap((trait) => {
    const nights = withoutSorts(changesWith(trait, source, Math.min(outageRuns, NIGHTS)), driver.without);
    return nights.flat().length === 0 ? [] : goal(`data-${trait}`, traitScenarios[trait], { do: 'changeData', nights });
  });
  return [
    goal('data-varied', 'the data is as people have it', { do: 'changeData', nights: fixedChanges(source, chain) }),
    ...(source === 'folder' || source === 'file'
      ? []
      : [goal('data-values', 'plain tables hold awkward values', { do: 'changeData', nights: onlyValues })]),
    ...ofTraits,
    ...(hasSample
      ? [goal('data-sample', 'the data has the sample', { do: 'changeData', nights: [[{ is: 'sample' }], []] })]
      : []),
  ];
}

const lostMachine: Goal = {
  properties: ['SN-2', 'SP-3'],
  situation: situations.loseMachine,
  scenarios: only('lost-machine', 'the machine is lost', { do: 'loseMachine' }),
};

/** Nights in a row with plain data and without a fault, across the ends of a week, a month and a year. */
function nightAfterNight(driver: Backups): readonly Goal[] {
  const nights = {
    properties: ['SN-1', 'SN-2'],
    isOptional: true,
    scenarios: only('nights', 'night after night', ...atVariedTimes(driver), { do: 'nights', until: 3 }),
  };
  return [
    // An optional scenario is skipped once a property has failed, but this one may name the cause of that failure.
    driver.firstDay === undefined
      ? { ...nights, situation: situations.rotation, proof: [situations.nights] }
      : { ...nights, situation: situations.nights, isOptional: false },
    { ...nights, situation: situations.digit },
  ];
}

/** A job with tiers shows by its calendar that backups expire. Any other does so by a rotation. */
function hasCalendar(driver: Backups): boolean {
  return new Retention(driver).isTiered && daysToExpiry(driver) > 0;
}

function declaredCalendar(driver: Backups): readonly Goal[] {
  const scenarios = only('calendar', 'weeks and months pass', ...atVariedTimes(driver), { do: 'calendar' });
  return hasCalendar(driver) ? [{ properties: ['SN-4', 'SN-2'], situation: situations.expiry, scenarios }] : [];
}

function rotations(driver: Backups): readonly Goal[] {
  const scenarios = only('rotation', 'a rotation', backup);
  const situation = new Retention(driver).horizonDays > 0 ? situations.expiry : situations.rotation;
  return [
    { properties: ['SN-1', 'SP-3'], situation: situations.rotation, scenarios },
    ...(driver.sourceDamage ? [{ properties: ['SP-10'], situation: situations.source, scenarios }] : []),
    ...(hasCalendar(driver) ? [] : [{ properties: ['SN-4'], situation, scenarios }]),
  ];
}

/** A job that sees no day pass deletes nothing, and would seem to keep its backups for any time. */
function unreachableAges({ agesObstacle: obstacle }: Backups): readonly Goal[] {
  if (obstacle === undefined) return [];
  const scenarios = only('calendar', 'weeks and months pass', { do: 'calendar' });
  return [{ properties: ['SN-2'], situation: situations.aged, scenarios, obstacle }];
}

function outage(driver: Backups): Goal {
  const times = driver.backup ? new Retention(driver).outageRuns : 2;
  const nightly = { do: 'failingNights', fault: 'outage' } as const;
  const steps = isOffered(nightly, driver)
    ? [nightly]
    : [{ do: 'deny', request: 'put' } as const, { ...backup, times }];
  return {
    properties: ['SN-1', 'SN-2', ...(driver.backup ? ['SN-25'] : [])],
    situation: situations.put,
    proof: [...(driver.backup ? [situations.outage] : []), ...(daysToExpiry(driver) > 0 ? [situations.expiry] : [])],
    scenarios: only('denied-uploads', 'uploads are denied', ...steps),
  };
}

/** A job that overwrites its snapshots deletes nothing. Where all requests are seen, the sweeps decide instead. */
function deniedDeletions(driver: Backups): readonly Goal[] {
  if (driver.keepsAll || (driver.notPromised?.['SN-4'] && driver.notPromised['SN-5'] && isIntercepted(driver)))
    return [];
  const goal = (id: string, name: string, fault: BackupStep, times = 1): Goal => ({
    properties: ['SN-5', 'SP-3'],
    situation: situations.delete,
    isOptional: isIntercepted(driver),
    // A job that does not clean up in every run meets the fault only in the longer scenario.
    scenarios: [
      ...only(id, name, fault, { ...backup, times }),
      ...only(`${id}-five-runs`, `${name}, with five runs`, fault, { ...backup, times: 5 }),
    ],
  });
  const some = { do: 'denySome', request: 'delete' } as const;
  const all = goal('denied-deletions', 'deletions are denied', { do: 'deny', request: 'delete' });
  // The sweeps of a job file do the rest, and fail a part of a batch only if the job sends one.
  if (driver.faults) return [all];
  return [
    all,
    goal('denied-deletion', 'one deletion is denied', { ...some, after: 0, count: 1 }),
    goal('broken-deletion', 'a deletion breaks off', { ...some, after: 1 }, 2),
  ];
}

function badSources(driver: Backups): readonly Goal[] {
  const ofSource = (fault: SourceFault, step: BackupStep): Goal => ({
    properties: ofSnapshots,
    // The session says so if the fault has not struck.
    situation: situations.faced(fault),
    proof: [situations[fault]],
    ...(driver.unpromised?.includes(fault) && { isOptional: true }),
    scenarios: only(`source-${fault}`, sourceScenarios[fault], step),
  });
  return [
    ...(['missing', 'unreachable'] as const).map((fault) => ofSource(fault, { do: 'failingNights', fault })),
    ...(['unreadable', 'dying', 'unreadable-folder', 'changing', 'linked-source'] as const).map((fault) =>
      ofSource(fault, { do: 'breakSource', fault }),
    ),
    ofSource('empty', { do: 'breakSource', fault: 'empty', times: new Retention(driver).outageRuns }),
  ];
}

function surroundings(driver: Backups): readonly Goal[] {
  const { outageRuns } = new Retention(driver);
  const fullTemp = (id: string, name: string, bytes: number): Goal => ({
    properties: ofSnapshots,
    situation: situations.fillTemp,
    scenarios: only(id, name, { do: 'fillTemp', bytes }),
  });
  return [
    fullTemp('temp-small', 'temporary files run out of room', 4096),
    { ...fullTemp('temp-full', 'temporary files have no room', 0), isExtra: true },
    {
      properties: ['SN-2', 'SP-3'],
      situation: situations.restoreLate,
      scenarios: only('late-restore', 'a restore comes months late', { do: 'restoreLate' }),
    },
    {
      properties: ['SP-3'],
      situation: situations.restore,
      scenarios: only('sweep-restore', describeStep({ do: 'sweepRestore' }), { do: 'sweepRestore' }),
    },
    {
      properties: ['SN-2', 'SP-3'],
      situation: situations.pages,
      isOptional: true,
      scenarios: only('short-pages', 'listings come in short pages', { do: 'shortPages' }),
    },
    {
      properties: ['SP-10'],
      situation: situations.neighbour,
      isOptional: true,
      scenarios: only(
        'neighbour',
        'a neighbour has a similar prefix',
        { do: 'neighbour' },
        { ...backup, times: outageRuns },
      ),
    },
  ];
}

function sweeps(driver: Backups): readonly Goal[] {
  const sweep = (id: string, fault: string, step: BackupStep, isOptional: boolean): Goal => ({
    properties: ['SN-1', 'SN-2', 'SN-5', 'SP-3', ...(driver.backup ? ['SN-25'] : [])],
    situation: situations.swept(fault),
    isOptional,
    ...(fault === 'refuse' && !driver.storesFiles && { proof: [situations.multipart] }),
    scenarios: only(`sweep-${id}`, describeStep(step), step),
  });
  if (!isIntercepted(driver))
    return storeRequests.map((request) =>
      sweep(`deny-${request}`, `deny ${request}`, { do: 'sweepObjects', request }, true),
    );
  // Only a run shows whether the job of a driver is a process that the kit can reach.
  const isOptional = (fault: RequestFault): boolean => (fault === 'kill' || fault === 'overlap') && !driver.killRun;
  const ofJobFiles = [
    sweep('kill-twice', 'kill', { do: 'sweep', fault: 'kill', times: 2 }, true),
    sweep('overlap-programs', 'overlap', { do: 'sweep', fault: 'overlap', of: 'programs' }, true),
  ];
  return [
    ...sweptFaults.map((fault) => sweep(fault, fault, { do: 'sweep', fault }, isOptional(fault))),
    ...(driver.killRun ? ofJobFiles.map((goal) => ({ ...goal, isExtra: true })) : []),
  ];
}

/** The properties about clean-up, if they cannot be decided for a job. */
function undecidableFor(driver: Backups): readonly string[] {
  const cannotAge = new Retention(driver).horizonDays > 0 && daysToExpiry(driver) === 0;
  return driver.keepsAll || cannotAge ? ['SN-4', 'SN-5'] : [];
}

/**
 * The goals for a job, in the order of their importance. What needs no fault comes first, so that no fault is blamed for
 * a loss of every night. Where the kit lets no days pass, nights serve only a counter, and come last.
 */
export function goalsOf(driver: Backups): readonly Goal[] {
  const undecidable = undecidableFor(driver);
  const isAboutCleanUp = ({ properties: [first = ''] }: Goal): boolean => undecidable.includes(first);
  const bad = badSources(driver);
  const isOfEmptySource = ({ situation }: Goal): boolean => situation.id === situations.faced('empty').id;
  const ownsClock = driver.renewSource !== undefined;
  const all = [
    ...(ownsClock ? nightAfterNight(driver) : []),
    ...declaredCalendar(driver),
    ...(ownsClock ? [] : rotations(driver)),
    ...completeness(driver),
    outage(driver),
    ...bad.filter((goal) => !isOfEmptySource(goal)),
    lostMachine,
    ...firstTries(),
    // Hardly any script is safe from an empty source, so that finding must not stand before rarer ones.
    ...bad.filter(isOfEmptySource),
    ...sweeps(driver),
    ...surroundings(driver),
    ...deniedDeletions(driver),
    ...(ownsClock ? rotations(driver) : nightAfterNight(driver)),
  ];
  const offered = all
    .filter((goal) => !isAboutCleanUp(goal) && goal.scenarios[0]?.steps.every((step) => isOffered(step, driver)))
    .map((goal) => ({ ...goal, properties: goal.properties.filter((id) => !undecidable.includes(id)) }));
  return [...unreachableAges(driver), ...offered];
}

/** The steps that bring no fault. The calendar has some runs that fail. */
const faultless: readonly BackupStep['do'][] = [
  'backup',
  'allow',
  'nights',
  'nightsAround',
  'setTimes',
  'change',
  'changeData',
];

/** That of the harshest fault among some steps. */
export function harshnessOf(steps: readonly BackupStep[]): number {
  if (steps.some((step) => 'fault' in step && step.fault === 'power')) return harshnesses.power;
  return steps.every((step) => faultless.includes(step.do)) ? harshnesses.none : harshnesses.other;
}

/** The fault that a fixed scenario is about. Each without a fault has a name of its own, so that none waits for a second round. */
export function faultOf(steps: readonly BackupStep[]): string {
  const step = steps.find((each) => each.do !== 'setTimes');
  if (step === undefined) return '';
  if (step.do === 'calendar' || faultless.includes(step.do)) return JSON.stringify(step);
  if ('request' in step) return step.request === 'put' ? 'outage' : 'denied deletions';
  return 'fault' in step ? step.fault : (faultNameOf(step) ?? '');
}
