/**
 * Defines the steps of a scenario for a backup job, such as a run with a fault at one request. The file has their
 * types, their schema for fixtures, their wording in reports, and the generator of random steps.
 */

import * as fc from 'fast-check';
import { between, oneOf, optional, tagged, text } from '../../../model/util/schema.ts';
import { counted } from '../../../model/util/words.ts';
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

/** A change of what the store denies. */
export type Denial =
  | { readonly do: 'deny' | 'allow'; readonly request: StoreRequest }
  | { readonly do: 'denySome'; readonly request: StoreRequest; readonly after: number; readonly count?: number };

/** One run with a fault of its own. */
export type Disturbance =
  | Interrupt
  | { readonly do: 'breakSource'; readonly fault: SourceFault; readonly times?: number }
  | { readonly do: 'shortPages'; readonly times?: number }
  | { readonly do: 'fillTemp'; readonly bytes: number };

/** What the step `once` can try. An outage is a store that denies all uploads. */
export type FirstFault = RequestFault | SourceFault | 'outage';

/** A step of a scenario for a backup job. */
export type BackupStep =
  | Denial
  | Disturbance
  | { readonly do: 'backup'; readonly times?: number }
  | { readonly do: 'nights'; readonly until: number }
  | { readonly do: 'calendar' }
  | { readonly do: 'neighbour' }
  | { readonly do: 'restoreLate' }
  | { readonly do: 'once'; readonly fault: FirstFault }
  | { readonly do: 'interruptAfter'; readonly fault: RequestFault; readonly percent: number }
  | { readonly do: 'sweep'; readonly fault: RequestFault }
  | { readonly do: 'sweepObjects'; readonly request: StoreRequest };

export const storeRequests = ['put', 'delete'] as const;
export const nouns = { put: 'upload', delete: 'deletion' };

const request = oneOf(storeRequests);
const fault = oneOf(requestFaults);
const positive = between(1, 100_000);
const times = optional('How many runs; 1 when absent.', positive);

export const stepSchema = tagged<BackupStep, 'do'>('do', {
  backup: ['Runs the job, or waits for its next run.', { times }],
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
  sweep: ['Tries a fault at each request in turn, and lets the job recover from each.', { fault }],
  sweepObjects: ['Denies such requests for each object in turn, and from each on.', { request }],
  breakSource: ['Runs the job while its source has a fault.', { fault: oneOf(sourceFaults), times }],
  shortPages: ['Runs the job while each page of a listing has one entry.', { times }],
  fillTemp: [
    'Runs the job with so many bytes of room for all that it writes outside its store.',
    { bytes: between(0, 2 ** 30) },
  ],
  restoreLate: ['Lets months pass without a run, and restores a backup.', {}],
  once: [
    'Tries a fault in one run. Unlike all other steps, it does not first let the store fill up.',
    { fault: oneOf([...requestFaults, ...sourceFaults, 'outage']) },
  ],
  calendar: ['Runs the job each night for some weeks, and then twice a month until the longest tier has passed.', {}],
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
};

/** The fault of a step, if it has one that a job can declare to be out of its scope. */
export function faultNameOf(step: BackupStep): FaultName | undefined {
  if (!('fault' in step)) return faultsOfSteps[step.do];
  return step.fault === 'outage' ? undefined : step.fault;
}

/** What a driver lacks for a step: members, or a source or store to which its fault applies. */
export function lackingFor(step: BackupStep, driver: Backups): readonly string[] {
  const members = needs[step.do]?.filter((name) => driver[name] === undefined) ?? [];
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
    .filter((fault) => fault !== 'empty')
    .map((fault) => ({ do: 'breakSource', fault }) as const);
  const any: fc.Arbitrary<BackupStep> = fc.oneof(
    { weight: 3, arbitrary: fc.constant({ do: 'backup' } as const) },
    { weight: 9, arbitrary: interrupt },
    fc.record({ do: fc.constantFrom('deny' as const, 'allow' as const), request }),
    fc.record(some),
    fc.record({ ...some, count: fc.integer({ min: 1, max: 2 }) }),
    fc.constantFrom<BackupStep>({ do: 'shortPages' }, { do: 'neighbour' }, { do: 'fillTemp', bytes: 4096 }, ...breaks),
  );
  return any.filter((step) => isOffered(step, driver));
}

/** What each fault does at a request, or at a file operation. */
const actions: Readonly<Record<RequestFault, (request: string) => string>> = {
  refuse: (request) => `refuse ${request} once`,
  'refuse-retries': (request) => `refuse ${request} and its retries`,
  'refuse-rest': (request) => `refuse ${request} and all after it`,
  'lose-answer': (request) => `lose the answer to ${request}`,
  'full-disk': (request) => `fill the disk at ${request}`,
  kill: (request) => `kill the job at ${request}`,
  power: (request) => `cut the power at ${request}`,
  overlap: (request) => `hold ${request} while a second run starts`,
};

/** Completes "while ...". */
export const sourceWords: Readonly<Record<SourceFault, string>> = {
  unreadable: 'a file of the source cannot be read',
  missing: 'the source is missing',
  empty: 'the source is an empty folder',
  unreachable: 'the database refuses connections',
  dying: 'the database dies halfway through the dump',
  changing: 'the source changes during the run',
};

/** Completes "while ...". */
export const tempWords = (bytes: number): string =>
  `the disk for temporary files ${bytes === 0 ? 'is full' : `has only ${bytes} bytes of room`}`;

/** Whether a fault is one of the source. */
export const isSourceFault = (fault: string): fault is SourceFault => sourceFaults.some((each) => each === fault);

/** The power can also fail when the job has ended. No request has this form. */
export const END = 'the end of the run';

function pointWords({ at, like }: Interrupt): string {
  return like === END ? END : `request ${at}${like ? ` of the form \`${like}\`` : ''}`;
}

/** The step in words. */
export function describeStep(step: BackupStep): string {
  const run = `run the backup job${'times' in step && step.times !== 1 ? ` ${step.times} times` : ''}`;
  switch (step.do) {
    case 'backup':
      return run;
    case 'interrupt':
      return `${run}, and ${actions[step.fault](pointWords(step))}`;
    case 'interruptAfter':
      return `${run}, and ${actions[step.fault](`the request at ${step.percent} %`)}`;
    case 'once':
      if (step.fault === 'outage') return `${run} once while uploads are denied`;
      return isSourceFault(step.fault)
        ? `${run} once while ${sourceWords[step.fault]}`
        : actions[step.fault]('one request');
    case 'sweep':
      return `in turn, ${step.fault === 'kill' ? 'kill the job after each request' : actions[step.fault]('each request')}`;
    case 'sweepObjects':
      return `in turn, deny each ${nouns[step.request]}`;
    case 'breakSource':
      return `${run} while ${sourceWords[step.fault]}`;
    case 'fillTemp':
      return `${run} while ${tempWords(step.bytes)}`;
    case 'shortPages':
      return `${run} while listings come in short pages`;
    case 'restoreLate':
      return 'restore a backup after months without a run';
    case 'neighbour':
      return 'store the backups of neighbours under similar prefixes';
    case 'nights':
      return `${run} until it has run ${step.until} times`;
    case 'calendar':
      return `${run} through the weeks and months of its tiers`;
    default:
      return describeDenial(step);
  }
}

function describeDenial(step: Denial): string {
  const noun = nouns[step.request];
  if (step.do !== 'denySome') return `${step.do} all ${noun}s`;
  const denial = step.count === undefined ? `deny all further ${noun}s` : `deny ${counted(step.count, noun)}`;
  return step.after === 0 ? denial : `allow ${counted(step.after, noun)}, then ${denial}`;
}
