import * as fc from 'fast-check';
import { between, oneOf, optional, tagged, text } from '../../../model/util/schema.ts';
import { counted } from '../../../model/util/words.ts';
import { type Backups, type SourceFault, type StoreRequest, sourceFaults } from './driver.ts';

/** What can happen at one request of a run. */
export const requestFaults = ['refuse', 'refuse-retries', 'refuse-rest', 'lose-answer', 'kill', 'overlap'] as const;

/** One of {@link requestFaults}. */
export type RequestFault = (typeof requestFaults)[number];

/** One run with a fault at one request. */
export interface Interrupt {
  readonly do: 'interrupt';
  readonly fault: RequestFault;
  readonly at: number;
  readonly like?: string;
}

/** A change of what the store denies. */
export type Denial =
  | { readonly do: 'deny' | 'allow'; readonly request: StoreRequest }
  | { readonly do: 'denySome'; readonly request: StoreRequest; readonly after: number; readonly count?: number };

/** One run with a fault of its own. */
export type Disturbance =
  | Interrupt
  | { readonly do: 'breakSource'; readonly fault: SourceFault; readonly times?: number }
  | { readonly do: 'shortPages'; readonly times?: number };

/** A step of a scenario for a backup job. */
export type BackupStep =
  | Denial
  | Disturbance
  | { readonly do: 'backup'; readonly times?: number }
  | { readonly do: 'nights'; readonly until: number }
  | { readonly do: 'neighbour' }
  | { readonly do: 'interruptAfter'; readonly fault: RequestFault; readonly percent: number }
  | { readonly do: 'sweep'; readonly fault: RequestFault }
  | { readonly do: 'sweepObjects'; readonly request: StoreRequest };

export const storeRequests = ['put', 'delete'] as const;
export const nouns = { put: 'upload', delete: 'deletion' };

const [request, fault, positive] = [oneOf(storeRequests), oneOf(requestFaults), between(1, 100_000)];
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
    { fault, at: positive, like: optional('Only such requests count. `*` is a word with a digit.', text(2000)) },
  ],
  interruptAfter: ['The same after a share of the requests of a clean run.', { fault, percent: between(0, 99) }],
  sweep: ['Tries a fault at each request in turn, and lets the job recover from each.', { fault }],
  sweepObjects: ['Denies such requests for each object in turn, and from each on.', { request }],
  breakSource: [
    'Runs the job while a file cannot be read, or the source is gone.',
    { fault: oneOf(sourceFaults), times },
  ],
  shortPages: ['Runs the job while each page of a listing has one entry.', { times }],
  neighbour: ['Other jobs store their backups under similar prefixes.', {}],
  nights: [
    'Runs the job once a day, until it has run `until` times in all, and on while a counter in its ids is about to gain a digit.',
    { until: positive },
  ],
});

/** The members that a driver lacks for a step. */
export function lackingFor(step: BackupStep, driver: Backups): readonly string[] {
  const intercepted = ['backup', 'intercept'] as const;
  const needs: Partial<Record<BackupStep['do'], readonly (keyof Backups)[]>> = {
    ...{ denySome: ['denySome'], sweepObjects: ['denySome'], nights: ['backup'] },
    ...{ interrupt: intercepted, interruptAfter: intercepted, sweep: intercepted, shortPages: intercepted },
    ...{ breakSource: ['backup', 'renewSource'], neighbour: ['neighbour'] },
  };
  return needs[step.do]?.filter((name) => driver[name] === undefined) ?? [];
}

/** Whether the driver can take a step, and has not declared its fault impossible. */
export function isOffered(step: BackupStep, driver: Backups): boolean {
  const name = 'fault' in step ? step.fault : step.do === 'shortPages' ? 'short-pages' : step.do;
  const isExcluded = driver.without?.[name] !== undefined || (name === 'overlap' && driver.overlaps === false);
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
  const breaks = sourceFaults.map((fault) => ({ do: 'breakSource', fault }) as const);
  const any: fc.Arbitrary<BackupStep> = fc.oneof(
    { weight: 3, arbitrary: fc.constant({ do: 'backup' } as const) },
    { weight: 9, arbitrary: interrupt },
    fc.record({ do: fc.constantFrom('deny' as const, 'allow' as const), request }),
    fc.record(some),
    fc.record({ ...some, count: fc.integer({ min: 1, max: 2 }) }),
    fc.constantFrom<BackupStep>({ do: 'shortPages' }, { do: 'neighbour' }, ...breaks),
  );
  return any.filter((step) => isOffered(step, driver));
}

const actions: Readonly<Record<RequestFault, (request: string) => string>> = {
  refuse: (request) => `refuse ${request} once`,
  'refuse-retries': (request) => `refuse ${request} and its retries`,
  'refuse-rest': (request) => `refuse ${request} and all after it`,
  'lose-answer': (request) => `lose the answer to ${request}`,
  kill: (request) => `kill the job after ${request}`,
  overlap: (request) => `hold ${request} while a second run starts`,
};

/** Completes "while ...". */
export const sourceWords = { unreadable: 'a file of the source cannot be read', missing: 'the source is missing' };

/** The step in words. */
export function describeStep(step: BackupStep): string {
  const run = `run the backup job${'times' in step && step.times !== 1 ? ` ${step.times} times` : ''}`;
  switch (step.do) {
    case 'backup':
      return run;
    case 'interrupt':
      return `${run}, and ${actions[step.fault](`request ${step.at}${step.like ? ` of the form \`${step.like}\`` : ''}`)}`;
    case 'interruptAfter':
      return `${run}, and ${actions[step.fault](`the request at ${step.percent} %`)}`;
    case 'sweep':
      return `in turn, ${actions[step.fault]('each request')}`;
    case 'sweepObjects':
      return `in turn, deny each ${nouns[step.request]}`;
    case 'breakSource':
      return `${run} while ${sourceWords[step.fault]}`;
    case 'shortPages':
      return `${run} while listings come in short pages`;
    case 'neighbour':
      return 'store the backups of neighbours under similar prefixes';
    case 'nights':
      return `${run} until it has run ${step.until} times`;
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
