import type { Check } from '../checks.ts';
import type { Kind } from '../kind.ts';
import { bugsOf, daysToExpiry, isIntercepted } from './bugs.ts';
import { coverage } from './checks/coverage.ts';
import { cleanUp, progress } from './checks/progress.ts';
import { ownership, readability, safety, success } from './checks/safety.ts';
import type { Backups } from './driver.ts';
import { BackupSession } from './session.ts';
import { type BackupStep, describeStep, lackingFor, randomStep, stepSchema } from './steps.ts';

const subjects = ['retention'] as const;

const omissions = new Map([
  ['clock', "the passing of time, and so expiry by age: the job's clock is not moved"],
  ['fence', 'keeping the job from the network'],
  ['leftovers', 'the clean-up of objects that belong to no listed snapshot'],
]);

function notTried(driver: Backups): readonly string[] {
  const { renewSource, overlaps, without = {} } = driver;
  return [
    !isIntercepted(driver) &&
      'failed reads, lost answers, kills, overlaps and short pages (they need backup() and s3Proxy)',
    !renewSource && 'an unreadable source, a neighbour and expiry by age (they need a job file)',
    daysToExpiry(driver) > 0 &&
      'failing only a HEAD after a listing, which can mix up two clocks (try it with `clock: real`)',
    overlaps === false && 'overlapping runs (declared impossible)',
    ...Object.entries(without).map(([name, why]) => `${omissions.get(name) ?? `the fault "${name}"`} (${why})`),
    'a source that changes during a run, a full local disk, and damage to stored objects',
  ].flatMap((each) => each || []);
}

const promises: Check<Backups, BackupStep> = {
  properties: [
    {
      id: 'SN-1',
      title: 'while the store works, the job finishes new snapshots, also after it failed or was killed',
      subjects,
    },
    { id: 'SN-2', title: 'a snapshot can be restored until newer ones replace it', subjects },
    { id: 'SN-4', title: 'old snapshots are deleted once newer ones are finished', subjects },
    { id: 'SN-5', title: 'what a failed upload or deletion leaves is cleaned up later', subjects },
    { id: 'SP-3', title: 'every listed snapshot can be restored', subjects },
    { id: 'SN-25', title: 'a run that reports success has made a snapshot that can be restored', subjects },
    { id: 'SP-10', title: 'the job touches nothing that is not its own', subjects },
  ],
  checker: coverage,
  goals: bugsOf,
  exemption: (driver, id) =>
    bugsOf(driver).some(({ properties }) => properties.includes(id))
      ? undefined
      : { status: 'not applicable', reason: 'no scenario fits this system' },
};

const checks = [
  promises,
  ...[safety, () => readability, () => success, () => ownership, () => progress, cleanUp].map((checker) => ({
    properties: [],
    checker,
  })),
];

/** Backup jobs, checked by what their store holds. */
export const backups: Kind<Backups, BackupStep> = {
  name: 'backups',
  marker: 'list',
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
    sourceDamage: 'function?',
    neighbour: 'function?',
    killRun: 'function?',
    keepDays: 'count?',
    without: 'object?',
  },
  checks,
  mainSubject: 'retention',
  stepSchema,
  problems: ({ backup, intervalMs, keep, keepAtMost = keep }) => [
    ...((backup === undefined) === (intervalMs === undefined) ? ['it must have either backup() or intervalMs'] : []),
    ...(keepAtMost < keep ? ['keepAtMost must not be less than keep'] : []),
  ],
  lacking: lackingFor,
  runs: 3,
  maxSteps: 6,
  steps: randomStep,
  describe: describeStep,
  notTried,
  attach: (driver, run) => new BackupSession(driver, run),
};
