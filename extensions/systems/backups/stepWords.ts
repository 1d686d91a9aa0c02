/** Puts the steps of a scenario for a backup job into the words that reports use. */

import { counted } from '../../../model/util/words.ts';
import { describeChange, type NightlyChanges } from './data.ts';
import type { RequestFault, SourceFault } from './driver.ts';
import {
  type BackupStep,
  type CalendarBoundary,
  type Denial,
  type FailRestore,
  type Interrupt,
  isMoment,
  isSourceFault,
  START,
  type Sweep,
} from './steps.ts';
import type { RunTimes } from './times.ts';

/** What each request is called. */
export const nouns = { put: 'upload', delete: 'deletion' };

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

/** How reports call the faults that random scenarios bring together with operations. */
export const faultTitles = {
  put: 'denied uploads',
  delete: 'denied deletions',
  refuse: 'a request that is refused once',
  'refuse-retries': 'a request that is refused with its retries',
  'refuse-rest': 'a store that refuses the rest of a run',
  'lose-answer': 'a lost answer',
  'full-disk': 'a full disk',
  kill: 'a kill of the job',
  power: 'a power loss',
  unreadable: 'an unreadable file',
  missing: 'a missing source',
  unreachable: 'an unreachable database',
  dying: 'a database that dies during the dump',
  'unreadable-folder': 'an unreadable folder',
  'linked-source': 'a source that is a symbolic link',
  uploading: 'files that are uploaded during the run',
  'short-pages': 'short pages of listings',
  neighbour: 'a neighbour in the same store',
  'full-tmp': 'a full disk for temporary files',
  'failed-restore': 'a failed restore',
} satisfies Record<Exclude<RequestFault | SourceFault, 'overlap' | 'empty' | 'changing'>, string> &
  Record<string, string>;

/** Completes "while ...". */
export const sourceWords: Readonly<Record<SourceFault, string>> = {
  unreadable: 'a file of the source cannot be read',
  missing: 'the source is missing',
  empty: 'the source is an empty folder',
  unreachable: 'the database refuses connections',
  dying: 'the database dies halfway through the dump',
  changing: 'the source changes during the run',
  'unreadable-folder': 'a folder of the source cannot be entered',
  'linked-source': 'the source is a symbolic link to its folder',
  uploading: 'files are uploaded during the run',
};

/** Completes "while ...". */
export const tempWords = (bytes: number): string =>
  `the disk for temporary files ${bytes === 0 ? 'is full' : `has only ${bytes} bytes of room`}`;

const boundaryWords: Readonly<Record<CalendarBoundary, string>> = {
  week: 'the end of a week',
  month: 'the end of a month',
  February: 'the end of February',
  year: 'the end of a year',
  'clock change': 'a change of the clock',
};

function pointWords({ at, like }: Interrupt | FailRestore): string {
  if (like?.startsWith(START)) return `start ${at} of \`${like.slice(START.length)}\``;
  return like && isMoment(like) ? like : `request ${at}${like ? ` of the form \`${like}\`` : ''}`;
}

/** The step in words. */
export function describeStep(step: BackupStep): string {
  const run = `run the backup job${'times' in step && step.times !== 1 ? ` ${step.times} times` : ''}`;
  switch (step.do) {
    case 'backup':
      if (step.days === undefined) return run;
      return `${run}, ${(step.times ?? 1) > 1 ? 'each ' : ''}after ${counted(step.days, 'day')}`;
    case 'interrupt':
      return `${run}, and ${actions[step.fault](pointWords(step))}`;
    case 'interruptAfter':
      return `${run}, and ${actions[step.fault](`the ${step.of ? 'start of the program' : 'request'} at ${step.percent} %`)}`;
    case 'once':
      if (step.fault === 'outage') return `${run} once while uploads are denied`;
      return isSourceFault(step.fault)
        ? `${run} once while ${sourceWords[step.fault]}`
        : actions[step.fault]('one request');
    case 'sweep':
      return `in turn, ${describeSweep(step)}`;
    case 'failRestore':
      return `restore the newest backup, and ${actions[step.fault](pointWords(step))}`;
    case 'interruptRestore':
      return `restore the newest backup, and fail the operation at ${step.percent} %`;
    case 'change':
      return step.changes.length > MOST_CHANGES_TOLD
        ? `make ${step.changes.length} changes of the data`
        : step.changes.map(describeChange).join(', ');
    case 'setTimes':
      return describeTimes(step);
    case 'nightsAround':
      return `${run} on the nights around ${boundaryWords[step.boundary]}`;
    case 'sweepRestore':
      return 'in turn, fail each operation of a restore';
    case 'loseMachine':
      return 'lose the machine, and restore the backups on a new one';
    case 'changeData':
      return describeNights(step.nights);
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
    case 'failingNights':
      return `${run} ${step.days ? `for ${counted(step.days, 'day')}` : 'night after night'} while ${step.fault === 'outage' ? 'uploads are denied' : sourceWords[step.fault]}`;
    case 'calendar':
      return `${run} through the weeks and months of its tiers`;
    default:
      return describeDenial(step);
  }
}

function describeSweep({ fault: own, times: runs = 1, of }: Sweep): string {
  const point = of === 'programs' ? 'the start of each program' : 'each request';
  if (runs > 1) return `in ${runs} runs in a row, ${actions[own](`one ${of === 'programs' ? 'program' : 'request'}`)}`;
  return own === 'kill' ? `kill the job after ${point}` : actions[own](point);
}

const MOST_TIMES_TOLD = 5;

function describeTimes({ times, zone }: RunTimes): string {
  const told = times.length > MOST_TIMES_TOLD ? `${times.length} times of day` : times.join(', ');
  return `begin later runs at ${told}${times.length > 1 ? ' in turn' : ''}${zone ? `, in ${zone}` : ''}`;
}

const MOST_CHANGES_TOLD = 6;

function describeNights(nights: NightlyChanges): string {
  const { length } = nights.flat();
  if (length > MOST_CHANGES_TOLD) return `make ${length} changes of the data over ${counted(nights.length, 'run')}`;
  return nights.map((changes) => [...changes.map(describeChange), 'run the backup job'].join(', ')).join('; ');
}

function describeDenial(step: Denial): string {
  const noun = nouns[step.request];
  if (step.do !== 'denySome') return `${step.do} all ${noun}s`;
  const denial = step.count === undefined ? `deny all further ${noun}s` : `deny ${counted(step.count, noun)}`;
  return step.after === 0 ? denial : `allow ${counted(step.after, noun)}, then ${denial}`;
}
