/**
 * Defines the steps of a scenario for a backup job, such as a run with a fault at one request. The file has their
 * types, their schema for fixtures, and the generator of random steps.
 */

import * as fc from 'fast-check';
import { between, listOf, oneOf, optional, tagged, text } from '../../../model/util/schema.ts';
import { changeSchema, fewerChanges, type NightlyChanges, randomChanges, withoutSorts } from './data.ts';
import {
  type Backups,
  type FaultName,
  type RequestFault,
  requestFaults,
  type SourceFault,
  type StoreRequest,
  sourceFaults,
} from './driver.ts';

/** One run with a fault at one request. */
export interface Interrupt {
  readonly do: 'interrupt';
  readonly fault: RequestFault;
  readonly at: number;
  readonly like?: string;
  readonly state?: number;
}

/** One restore with a fault at one of its requests or file operations. */
export interface FailRestore {
  readonly do: 'failRestore';
  readonly fault: (typeof restoreFaults)[number];
  readonly like: string;
  readonly at: number;
}

/** Tries a fault at one point after the other. */
export interface Sweep {
  readonly do: 'sweep';
  readonly fault: RequestFault;
  readonly times?: number;
  readonly of?: 'programs';
}

/** A change of what the store denies. */
export type Denial =
  | { readonly do: 'deny' | 'allow'; readonly request: StoreRequest }
  | { readonly do: 'denySome'; readonly request: StoreRequest; readonly after: number; readonly count?: number };

/** One run with a fault of its own. */
export type Disturbance =
  | Interrupt
  | { readonly do: 'breakSource'; readonly fault: SourceFault; readonly times?: number; readonly days?: number }
  | { readonly do: 'shortPages'; readonly times?: number }
  | { readonly do: 'fillTemp'; readonly bytes: number };

/** What the step `once` can try. An outage is a store that denies all uploads. */
export type FirstFault = RequestFault | SourceFault | 'outage';

/** What can make a job fail night after night. */
export const nightlyFaults = ['outage', 'missing', 'unreachable'] as const;

/** One of {@link nightlyFaults}. */
export type NightlyFault = (typeof nightlyFaults)[number];

/** A step of a scenario for a backup job. */
export type BackupStep =
  | Denial
  | Disturbance
  | { readonly do: 'backup'; readonly times?: number; readonly days?: number }
  | { readonly do: 'nights'; readonly until: number }
  | { readonly do: 'failingNights'; readonly fault: NightlyFault }
  | { readonly do: 'calendar' }
  | { readonly do: 'neighbour' }
  | { readonly do: 'restoreLate' }
  | { readonly do: 'once'; readonly fault: FirstFault }
  | { readonly do: 'interruptAfter'; readonly fault: RequestFault; readonly percent: number }
  | Sweep
  | FailRestore
  | { readonly do: 'sweepRestore' }
  | { readonly do: 'loseMachine' }
  | { readonly do: 'changeData'; readonly nights: NightlyChanges }
  | { readonly do: 'sweepObjects'; readonly request: StoreRequest };

export const storeRequests = ['put', 'delete'] as const;
export const restoreFaults = ['refuse-retries', 'full-disk'] as const;
/** What the text of a point begins with if a program starts there. */
export const START = 'start ';

const request = oneOf(storeRequests);
const fault = oneOf(requestFaults);
const positive = between(1, 100_000);
const times = optional('How many runs; 1 when absent.', positive);
const days = optional('How many days pass before each run.', between(1, 800));

export const stepSchema = tagged<BackupStep, 'do'>('do', {
  backup: ['Runs the job, or waits for its next run.', { times, days }],
  deny: ['The store refuses all such requests.', { request }],
  allow: ['The store accepts such requests again.', { request }],
  denySome: [
    'The store accepts such requests for `after` objects, and refuses them for the next `count`, or for all.',
    { request, after: between(0, 100_000), count: optional(between(1, 1000)) },
  ],
  interrupt: [
    'Runs the job with a fault at the request with the number `at`.',
    {
      fault,
      at: positive,
      like: optional('Only such requests count. `*` is a word with a digit.', text(2000)),
      state: optional('For `power`: which of the states that the disk can be in, from 0.', between(0, 100_000)),
    },
  ],
  interruptAfter: ['The same after a share of the requests of a clean run.', { fault, percent: between(0, 99) }],
  sweep: [
    'Tries a fault at each request in turn, and lets the job recover from each.',
    {
      fault,
      times: optional('How many runs in a row get the fault; 1 when absent.', between(1, 9)),
      of: optional('The points are the starts of programs, and not the requests.', oneOf(['programs'])),
    },
  ],
  failRestore: [
    'Restores the newest backup with a fault at the request or file operation with the number `at` among those of its form.',
    { fault: oneOf(restoreFaults), like: text(2000), at: positive },
  ],
  sweepRestore: ['The same for each request and file operation of a restore in turn.', {}],
  loseMachine: ['Lists and restores the backups on a new machine.', {}],
  changeData: [
    'For each night, changes the source and runs the job. It does not first let the store fill up.',
    { nights: listOf(listOf(changeSchema, 200), 20) },
  ],
  sweepObjects: ['Denies such requests for each object in turn, and from each on.', { request }],
  breakSource: ['Runs the job while its source has a fault.', { fault: oneOf(sourceFaults), times, days }],
  shortPages: ['Runs the job while each page of a listing has one entry.', { times }],
  fillTemp: [
    'Runs the job with so many bytes of room for all that it writes outside its store.',
    { bytes: between(0, 2 ** 30) },
  ],
  restoreLate: ['Lets months pass without a run, and restores a backup.', {}],
  once: [
    'Tries a fault in one run. It does not first let the store fill up.',
    { fault: oneOf([...requestFaults, ...sourceFaults, 'outage']) },
  ],
  failingNights: [
    'Lets all backups expire, and runs the job with a fault on each day of a week, and on until they could all have been replaced.',
    { fault: oneOf(nightlyFaults) },
  ],
  calendar: [
    'Runs the job each night for some weeks, and then twice a month until the longest tier has passed. Runs that fail follow each part.',
    {},
  ],
  neighbour: ['Other jobs store their backups under similar prefixes.', {}],
  nights: [
    'Runs the job once a day, until it has run `until` times in all, and on while a counter in its ids is about to gain a digit.',
    { until: positive },
  ],
});

const intercepted = ['backup', 'intercept'] as const;

const needs: Partial<Record<BackupStep['do'], readonly (keyof Backups)[]>> = {
  denySome: ['denySome'],
  sweepObjects: ['denySome'],
  nights: ['backup'],
  failingNights: ['backup', 'renewSource'],
  calendar: ['backup', 'firstDay'],
  interrupt: intercepted,
  interruptAfter: intercepted,
  sweep: intercepted,
  shortPages: intercepted,
  once: [...intercepted, 'renewSource'],
  breakSource: ['backup', 'renewSource'],
  fillTemp: ['backup', 'limitTemporaryFiles'],
  restoreLate: ['backup', 'renewSource', 'restoreAgain'],
  neighbour: ['neighbour'],
  failRestore: ['backup', 'restoreThrough'],
  sweepRestore: ['backup', 'restoreThrough'],
  loseMachine: ['backup', 'loseMachine'],
  changeData: ['backup', 'changeData'],
};

/** Those of a driver that does not list its own. */
const usualFaults: readonly FaultName[] = [
  'refuse',
  'refuse-retries',
  'refuse-rest',
  'lose-answer',
  'kill',
  'overlap',
  'unreadable',
  'missing',
  'short-pages',
  'neighbour',
];

const faultsOfSteps: Partial<Record<BackupStep['do'], FaultName>> = {
  shortPages: 'short-pages',
  neighbour: 'neighbour',
  fillTemp: 'full-tmp',
  restoreLate: 'late-restore',
  failRestore: 'failed-restore',
  sweepRestore: 'failed-restore',
  loseMachine: 'lost-machine',
  changeData: 'varied-data',
};

/** The fault of a step, if it has one that a job can declare to be out of its scope. */
export function faultNameOf(step: BackupStep): FaultName | undefined {
  if (!('fault' in step) || step.do === 'failRestore') return faultsOfSteps[step.do];
  return step.fault === 'outage' ? undefined : step.fault;
}

/** Whether the fault of a step comes at the start of a program. */
export function isAtPrograms(step: BackupStep | undefined): boolean {
  return step?.do === 'sweep'
    ? step.of === 'programs'
    : step?.do === 'interrupt' && step.like?.startsWith(START) === true;
}

/** What a driver lacks for a step: members, or a source or store to which its fault applies. */
export function lackingFor(step: BackupStep, driver: Backups): readonly string[] {
  const needed = [...(needs[step.do] ?? []), ...(isAtPrograms(step) ? (['interceptPrograms'] as const) : [])];
  const members = needed.filter((name) => driver[name] === undefined);
  const name = faultNameOf(step);
  const applies = name === undefined || (driver.faults ?? usualFaults).includes(name);
  return applies || members.length > 0 ? members : [`the fault ${name}`];
}

/** Whether the driver can take a step, and has not declared its fault impossible. */
export function isOffered(step: BackupStep, driver: Backups): boolean {
  const name = faultNameOf(step);
  const isExcluded =
    name && (driver.without?.[name] !== undefined || (name === 'overlap' && driver.overlaps === false));
  return !isExcluded && lackingFor(step, driver).length === 0;
}

/** One random step that the driver can take. */
export function randomStep(driver: Backups): fc.Arbitrary<BackupStep> {
  const request = fc.constantFrom(...storeRequests);
  const some = { do: fc.constant('denySome' as const), request, after: fc.nat(4) };
  const interrupt = fc.record({
    do: fc.constant('interruptAfter' as const),
    fault: fc.constantFrom(...requestFaults),
    percent: fc.nat(99),
  });
  // The empty snapshots of an empty source would hide the damage of later steps.
  const breaks = sourceFaults
    .filter((fault) => fault !== 'empty' && !driver.unpromised?.includes(fault))
    .map((fault) => ({ do: 'breakSource', fault }) as const);
  const changes = fc.record({
    do: fc.constant('changeData' as const),
    nights: randomChanges(driver.source ?? 'folder').map((nights) => withoutSorts(nights, driver.without)),
  });
  const days = fc.oneof(
    fc.record({ do: fc.constant('backup' as const), times: fc.integer({ min: 2, max: 4 }), days: fc.constant(1) }),
    fc.record({ do: fc.constant('failingNights' as const), fault: fc.constantFrom(...nightlyFaults) }),
  );
  const any: fc.Arbitrary<BackupStep> = fc.oneof(
    { weight: 3, arbitrary: fc.constant({ do: 'backup' } as const) },
    { weight: 9, arbitrary: interrupt },
    fc.record({ do: fc.constantFrom('deny' as const, 'allow' as const), request }),
    fc.record(some),
    fc.record({ ...some, count: fc.integer({ min: 1, max: 2 }) }),
    fc.constantFrom<BackupStep>({ do: 'shortPages' }, { do: 'neighbour' }, { do: 'fillTemp', bytes: 4096 }, ...breaks),
    ...(driver.changeData ? [{ weight: 5, arbitrary: changes }] : []),
    ...(driver.renewSource ? [{ weight: 2, arbitrary: days }] : []),
  );
  return any.filter((step) => isOffered(step, driver));
}

/** What shrinking tries in the place of a step. */
export function simplerSteps(step: BackupStep): readonly BackupStep[] {
  return step.do === 'changeData' ? fewerChanges(step.nights).map((nights) => ({ ...step, nights })) : [];
}

/** Whether a fault is one of the source. */
export const isSourceFault = (fault: string): fault is SourceFault => sourceFaults.some((each) => each === fault);

/** The power can also fail when the job has ended. No request has this form. */
export const END = 'the end of the run';

/** The requests of a job in a container are not seen. Its faults come at these two moments, and at the end. */
export const BEGINNING = 'the start of the run';
export const MIDDLE = 'the middle of the run';

/** Whether a point is one of those moments, and no request. */
export const isMoment = (like: string | undefined): boolean => [BEGINNING, MIDDLE, END].includes(like ?? '');
