/**
 * Defines backup jobs as a kind of system that the kit tests. The definition ties together the members
 * that a driver must have, the steps, the fixed scenarios, the checks and the list of what is not tried.
 */

import type { Kind } from '../scenarios/kind.ts';
import { checks } from './checks/index.ts';
import { operationTitles } from './checks/pairs.ts';
import { omissibleSorts } from './data.ts';
import type { Backups } from './driver.ts';
import { faultOf, goalsOf, harshnessOf, isIntercepted, milder } from './goals.ts';
import { repertoires } from './repertoire.ts';
import { daysToExpiry } from './retention.ts';
import { BackupSession } from './session.ts';
import { type BackupStep, lackingFor, simplerSteps, stepSchema } from './steps.ts';
import { describeStep, faultTitles } from './stepWords.ts';

const omissions = new Map([
  ...omissibleSorts.map((sort) => [sort, `data of the sort "${sort}"`] as const),
  ['clock', 'which backups stay and go by their age'],
  ['hours', 'runs at other hours, and changes of the clock'],
  ['fence', "keeping the job from this machine's network and files"],
  ['programs', 'a second run between two programs of the first, and a full disk during a restore'],
  ['leftovers', 'the clean-up of remains that belong to no listed snapshot'],
]);

/** These leave out no fault: each is data that the job does not promise, or a check that needs a further command. */
const withoutFault: readonly string[] = [...omissibleSorts, 'hours', 'leftovers'];

function titleOf(name: string): string {
  return omissions.get(name) ?? `the fault "${name}"`;
}

function leftOut({ without = {} }: Backups, isWanted: (name: string) => boolean): readonly string[] {
  return Object.entries(without)
    .filter(([name]) => isWanted(name))
    .map(([name, why]) => `${titleOf(name)} (${why})`);
}

function skipped(driver: Backups): readonly string[] {
  return [
    !isIntercepted(driver) &&
      'failed reads, lost answers, kills, overlaps and short pages (they need backup() and s3Proxy)',
    driver.overlaps === false && 'overlapping runs (declared impossible)',
    ...leftOut(driver, (name) => !withoutFault.includes(name)),
  ].flatMap((each) => each || []);
}

function notTried(driver: Backups): readonly string[] {
  const { renewSource, faults, storesFiles } = driver;
  return [
    !renewSource && 'an unreadable source, a neighbour and expiry by age (they need a job file)',
    daysToExpiry(driver) > 0 &&
      !storesFiles &&
      'failing only a HEAD after a listing, which can mix up two clocks (try it with `clock: real`)',
    ...leftOut(driver, (name) => withoutFault.includes(name)),
    !faults && 'a source that is empty or changes during a run, and a full local disk',
    'damage to stored backups',
  ].flatMap((each) => each || []);
}

/** Backup jobs, checked by what their store holds. */
export const backups: Kind<Backups, BackupStep> = {
  name: 'backups',
  markers: ['list'],
  members: {
    keep: 'count',
    keepAtMost: 'count?',
    list: 'function',
    backup: 'function?',
    intervalMs: 'count?',
    deny: 'function',
    denySome: 'function?',
    denied: 'function',
    intercept: 'function?',
    unlock: 'function?',
    overlaps: 'boolean?',
    sweepMs: 'count?',
    renewSource: 'function?',
    setTimes: 'function?',
    beganAt: 'function?',
    changeData: 'function?',
    source: 'string?',
    service: 'string?',
    hasSample: 'boolean?',
    interceptPrograms: 'function?',
    restoreThrough: 'function?',
    loseMachine: 'function?',
    sourceDamage: 'function?',
    neighbour: 'function?',
    killRun: 'function?',
    hasSourceFaultStruck: 'function?',
    endFault: 'function?',
    limitTemporaryFiles: 'function?',
    restoreAgain: 'function?',
    deletedByRestores: 'function?',
    recordDisk: 'function?',
    crashDisk: 'function?',
    storesFiles: 'boolean?',
    firstDay: 'count?',
    faults: 'names?',
    judgesFirstRun: 'boolean?',
    unpromised: 'names?',
    keepsAll: 'boolean?',
    keepDays: 'count?',
    keepDaily: 'count?',
    keepWeekly: 'count?',
    keepMonthly: 'count?',
    without: 'object?',
    agesObstacle: 'string?',
  },
  checks,
  mainSubject: 'retention',
  stepSchema,
  problems: ({ backup, intervalMs, keep, keepAtMost = keep }) => [
    ...((backup === undefined) === (intervalMs === undefined) ? ['it must have either backup() or intervalMs'] : []),
    ...(keepAtMost < keep ? ['keepAtMost must not be less than keep'] : []),
  ],
  lacking: lackingFor,
  goals: goalsOf,
  faultOf,
  titles: new Map(Object.entries({ ...operationTitles, ...faultTitles })),
  repertoires,
  simpler: simplerSteps,
  harshnessOf,
  milder,
  describe: describeStep,
  notTried,
  skipped,
  machineLimits: ({ machineLimits = [], without = {} }) =>
    Object.entries(without).flatMap(([name, remedy]) =>
      machineLimits.includes(name) ? { fault: name, what: titleOf(name), remedy } : [],
    ),
  attach: (driver, run) => new BackupSession(driver, run),
};
