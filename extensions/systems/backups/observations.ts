/**
 * Defines the events that only the history of a backup job has, such as the start of a run, a request to the store and
 * a listing of snapshots. Each has a schema, by which the checkers validate it when they read it back.
 */

import { flag, listOf, natural, oneOf, open, optional, record, texts, words } from '../../../model/util/schema.ts';
import { observation } from '../history/observation.ts';
import { dataSorts, dataTraits } from './data.ts';
import {
  type ComparedSnapshot,
  type DiskCrash,
  type JobRequest,
  type Recovery,
  type RequestFault,
  requestFaults,
  type Served,
} from './driver.ts';
import { type BackupStep, type FailRestore, restoreFaults, stepSchema } from './steps.ts';
import { describeStep } from './stepWords.ts';

/** A run of the job is about to begin. */
export interface RunBegins {
  /** That of the source, if the kit owns it. */
  readonly version?: number;
  /** How far the clock was moved. */
  readonly days: number;
  /** The local time of its start, if that varies. */
  readonly at?: string;
  readonly disturbance?: BackupStep;
}

/** A request, once the store has dealt with it. */
export interface SeenRequest extends Served, Omit<JobRequest, 'serve'> {
  /** In the order of arrival, from 1. */
  readonly number: number;
  readonly fault?: RequestFault;
}

/** A restore that has met a fault. */
export interface FaultyRestore extends Pick<FailRestore, 'fault'> {
  readonly id: string;
  /** The request or file operation at which the fault began. */
  readonly text: string;
  readonly hasFailed: boolean;
  /** What it has not given, although it has reported success. */
  readonly problem?: string;
}

/** A listing in words. */
export function contentsOf(snapshots: readonly ComparedSnapshot[]): string {
  const told = snapshots.map(({ id, restorable, partial }) => {
    if (partial) return `${id} (partial)`;
    return restorable ? id : `${id} (not restorable)`;
  });
  const more = told.length > 10 ? ` and ${told.length - 10} more` : '';
  return told.sort().slice(0, 10).join(', ') + more || 'nothing';
}

const snapshotsSchema = listOf(
  open<ComparedSnapshot>({
    id: words,
    restorable: flag,
    partial: optional(flag),
    problem: optional(words),
    version: optional(natural),
    lacksUnreadable: optional(flag),
    isIncomplete: optional(flag),
    lacksFiles: optional(oneOf(['older', 'uploaded meanwhile'])),
    givesNothing: optional(flag),
    hasRestoreFailed: optional(flag),
    isOnlyLink: optional(flag),
    notRestored: optional(listOf(oneOf(dataSorts))),
    isOnSourceDisk: optional(flag),
    isUndated: optional(flag),
    recovery: optional(open<Recovery>({ ms: natural, megabytes: natural, lostWrites: natural, replaysLog: flag })),
  }),
);

const point = record({ row: natural, request: words, example: words, fault: words });

/** Each can be recorded, and read from an event. */
export const observed = {
  run: observation(
    'run',
    open<RunBegins>({
      version: optional(natural),
      days: natural,
      at: optional(words),
      disturbance: optional(stepSchema),
    }),
    ({ days, at, disturbance }) =>
      `${days > 1 ? `after ${days} days without a run, ` : ''}${at ? `at ${at}, ` : ''}${describeStep(disturbance ?? { do: 'backup' })}`,
  ),
  request: observation(
    'request',
    open<SeenRequest>({
      number: natural,
      text: words,
      kind: oneOf(['put', 'delete', 'read', 'list', 'start']),
      needsRoom: optional(flag),
      status: natural,
      changed: texts,
      isTruncated: optional(flag),
      objects: optional(natural),
      fault: optional(oneOf(requestFaults)),
    }),
    ({ number, text, status }) => `request ${number}, ${text}: ${status}`,
  ),
  /** How many requests of the job were denied since the last such event. */
  refusals: observation('refusals', natural),
  /** A listing at rest ends a run. */
  listing: observation(
    'listing',
    record({ snapshots: snapshotsSchema, isAtRest: flag }),
    ({ snapshots }) => `the store holds ${contentsOf(snapshots)}`,
  ),
  /** The trait of each change that the data has got, or `other`. */
  traits: observation('traits', listOf(oneOf([...dataTraits, 'other']))),
  /** The keys that are not the job's. */
  neighbour: observation('neighbour', texts, ({ length }) => `neighbours have ${length} objects`),
  /** What the job has done to its source; empty if nothing. */
  source: observation('source', words),
  /** The fault of the source has not taken effect in this run. */
  spared: observation('spared', flag, () => 'the fault of the source did not strike'),
  /** The job was still running when its fault had lasted for so many milliseconds, and the kit has ended the fault. */
  waitedOut: observation('waitedOut', natural, () => 'the job still waits, so the fault ends'),
  /** A fault has not struck although the machine allows it, for this reason. */
  notInjected: observation('notInjected', words, (reason) => reason),
  /** The store has been given a state that a power loss can leave. */
  crash: observation(
    'crash',
    open<DiskCrash>({ states: natural, text: words, hasNoDisk: optional(flag) }),
    ({ text }) => text,
  ),
  /** The keys or files that restores have deleted, before the listing that follows. */
  deletedByRestores: observation('deletedByRestores', texts, (names) => `a restore has deleted ${names.join(', ')}`),
  restore: observation(
    'restore',
    open<FaultyRestore>({
      id: words,
      fault: oneOf(restoreFaults),
      text: words,
      hasFailed: flag,
      problem: optional(words),
    }),
    ({ id, text, hasFailed }) =>
      `\`${text}\` fails, and the restore of ${id} reports ${hasFailed ? 'failure' : 'success'}`,
  ),
  /** Whether the job was set up again on the new machine. */
  newMachine: observation(
    'newMachine',
    flag,
    (isSetUp) => `the machine is new${isSetUp ? ', and `setup` has run on it' : ''}`,
  ),
  /** The steps that do what follows, on a store that has filled up. */
  standsFor: observation('standsFor', listOf(stepSchema)),
  /** All the points of a sweep. */
  points: observation('points', listOf(point)),
  /** The sweep turns to a point, which these steps try. */
  point: observation('point', record({ point, steps: listOf(stepSchema) })),
  /** The sweep of a fault has come to its end. */
  swept: observation('swept', words),
};

/** What the kit waits for. */
export const waits = {
  snapshot: 'a new snapshot',
  end: 'the end of the job',
  cleanUp: 'the clean-up',
  listing: 'a listing',
  soundListing: 'a listing without damage',
} as const;
