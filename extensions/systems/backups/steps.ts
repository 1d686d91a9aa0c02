/**
 * Defines the steps of a scenario for a backup job, such as a run with a fault at one request. The file has their
 * types and their schema for fixtures. `repertoire.ts` offers them to random scenarios.
 */

import { between, listOf, matching, oneOf, optional, tagged, text } from '../../../model/util/schema.ts';
import { changeSchema, fewerChanges, type NightlyChanges, type SourceChange } from './data.ts';
import {
  type Backups,
  type FaultName,
  type RequestFault,
  requestFaults,
  type SourceFault,
  type StoreRequest,
  sourceFaults,
} from './driver.ts';
import { type RunTimes, simplerTimes, zones } from './times.ts';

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

/** The days around which a job's arithmetic with dates can go wrong. */
export const boundaries = ['week', 'month', 'February', 'year', 'clock change'] as const;

/** One of {@link boundaries}. */
export type CalendarBoundary = (typeof boundaries)[number];

/** A step of a scenario for a backup job. */
export type BackupStep =
  | Denial
  | Disturbance
  | { readonly do: 'backup'; readonly times?: number; readonly days?: number }
  | { readonly do: 'nights'; readonly until: number }
  | { readonly do: 'failingNights'; readonly fault: NightlyFault; readonly days?: number }
  | ({ readonly do: 'setTimes' } & RunTimes)
  | { readonly do: 'nightsAround'; readonly boundary: CalendarBoundary }
  | { readonly do: 'change'; readonly changes: readonly SourceChange[] }
  | { readonly do: 'interruptRestore'; readonly percent: number }
  | { readonly do: 'calendar' }
  | { readonly do: 'neighbour' }
  | { readonly do: 'restoreLate' }
  | { readonly do: 'once'; readonly fault: FirstFault }
  | { readonly do: 'interruptAfter'; readonly fault: RequestFault; readonly percent: number; readonly of?: 'programs' }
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
const of = optional('The points are the starts of programs, and not the requests.', oneOf(['programs']));
const percent = between(0, 99);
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
  interruptAfter: ['The same after a share of the requests of a clean run.', { fault, percent, of }],
  sweep: [
    'Tries a fault at each request in turn, and lets the job recover from each.',
    {
      fault,
      times: optional('How many runs in a row get the fault; 1 when absent.', between(1, 9)),
      of,
    },
  ],
  failRestore: [
    'Restores the newest backup with a fault at the request or file operation with the number `at` among those of its form.',
    { fault: oneOf(restoreFaults), like: text(2000), at: positive },
  ],
  sweepRestore: ['The same for each request and file operation of a restore in turn.', {}],
  interruptRestore: ['The same after a share of the requests and file operations of a restore.', { percent }],
  change: ['Changes the source for the next run.', { changes: listOf(changeSchema, 200) }],
  setTimes: [
    'Later runs begin at these local times in turn, but at least 21 hours apart, by 23:45, and on the same date as in UTC.',
    {
      times: listOf(matching('^([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]$'), 100, 1),
      zone: optional('The first one that a job gets stays; UTC when absent.', oneOf(zones)),
    },
  ],
  nightsAround: [
    'Runs the job on two nights before the next end of such a period or change of the clock, and on two after it.',
    { boundary: oneOf(boundaries) },
  ],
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
    {
      fault: oneOf(nightlyFaults),
      days: optional('The runs fail from the next night on, and for so many days.', between(1, 100_000)),
    },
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
  change: ['backup', 'changeData'],
  interruptRestore: ['backup', 'restoreThrough'],
  setTimes: ['backup', 'setTimes'],
  nightsAround: ['backup', 'renewSource', 'firstDay'],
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
  change: 'varied-data',
  interruptRestore: 'failed-restore',
  setTimes: 'varied-times',
};

/** The fault of a step, if it has one that a job can declare to be out of its scope. */
export function faultNameOf(step: BackupStep): FaultName | undefined {
  if (!('fault' in step) || step.do === 'failRestore') return faultsOfSteps[step.do];
  return step.fault === 'outage' ? undefined : step.fault;
}

/** Whether the fault of a step comes at the start of a program. */
export function isAtPrograms(step: BackupStep | undefined): boolean {
  return step?.do === 'sweep' || step?.do === 'interruptAfter'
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

/** What shrinking tries in the place of a step. */
export function simplerSteps(step: BackupStep): readonly BackupStep[] {
  switch (step.do) {
    case 'changeData':
      return fewerChanges(step.nights).map((nights) => ({ ...step, nights }));
    case 'change':
      return fewerChanges([step.changes]).map((nights) => ({ ...step, changes: nights.flat() }));
    case 'setTimes':
      return simplerTimes(step).map((times) => ({ do: step.do, ...times }));
    case 'failingNights':
      return step.days !== undefined && step.days > 1 ? [{ ...step, days: Math.ceil(step.days / 2) }] : [];
    default:
      return [];
  }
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
