/**
 * Defines the backup service of a compose file as a kind of system. It has the steps and checks of any backup job, but
 * only the few scenarios that containers allow. Each restore there costs a start of the database.
 */

import type { Situation } from '../../../engine/search/index.ts';
import type { FixedGoal } from '../scenarios/check.ts';
import { fixedScenario } from '../scenarios/fixedScenario.ts';
import type { Kind } from '../scenarios/kind.ts';
import { checks, nightsLost } from './checks/index.ts';
import { lastDay } from './checks/lastDay.ts';
import { lostDisk } from './checks/lostDisk.ts';
import type { Backups } from './driver.ts';
import { ORDINARY_NIGHTS, situations } from './goals.ts';
import { backups } from './kind.ts';
import { type BackupStep, BEGINNING, END, isOffered, MIDDLE } from './steps.ts';

type Goal = FixedGoal<Backups, BackupStep>;

/** The properties that are checked. Clean-up needs a moved clock, and neighbours need a watched store. */
const PROMISES = ['SN-2', 'SN-25', 'SP-3', 'SN-1'];

function goal(id: string, name: string, situation: Situation, step: BackupStep): Goal {
  // Only a fault that interrupts the job is certain to be followed by a further run.
  const isInterrupted = step.do === 'interrupt' && step.fault !== 'full-disk';
  const properties = PROMISES.filter((promise) => promise !== 'SN-1' || isInterrupted);
  return { properties, situation, scenarios: [fixedScenario(id, name, [step])] };
}

/** Whether `keepDays` promises more than `keep` does for a job that runs each night. */
const keepsByAge = ({ keep, keepDays = 0 }: Backups): boolean => keepDays > keep;

/** The first run shows that the job deletes by age at all. Its backup then gets old, while `keep` newer ones are made. */
function lastDayGoal({ keep, keepDays = 0 }: Pick<Backups, 'keep' | 'keepDays'>): Goal {
  const steps: readonly BackupStep[] = [
    { do: 'backup' },
    ...(keep > 1 ? [{ do: 'backup', times: keep - 1, days: 1 } as const] : []),
    { do: 'backup', days: keepDays - keep },
  ];
  const scenarios = [fixedScenario('backup-keep-days', 'a backup stays for keepDays', steps)];
  return { properties: ['SN-2'], situation: situations.lastDay, scenarios };
}

/** The first runs of a copy come night after night, since its first days are the ends of a week, a month and a year. */
function usualGoals(): readonly Goal[] {
  return [
    goal('backup-nights', 'a backup runs night after night', situations.ordinary, {
      do: 'backup',
      times: ORDINARY_NIGHTS,
      days: 1,
    }),
    {
      ...goal('backup-lost-disk', 'a backup is taken under load, and the disk is lost', situations.changing, {
        do: 'breakSource',
        fault: 'changing',
        days: 1,
      }),
      tableRow: 0,
    },
    goal('backup-uploads', 'files are uploaded during a backup', situations.uploading, {
      do: 'breakSource',
      fault: 'uploading',
      days: 1,
    }),
    goal('backup-database-down', 'the database is down during a backup', situations.unreachable, {
      do: 'failingNights',
      fault: 'unreachable',
    }),
    goal('backup-database-dies', 'the database dies during a backup', situations.dying, {
      do: 'breakSource',
      fault: 'dying',
    }),
    goal('backup-killed', 'the backup job is killed', situations.met('kill'), {
      do: 'interrupt',
      fault: 'kill',
      like: MIDDLE,
      at: 1,
    }),
    goal('backup-disk-full', "the backup's disk is full", situations.met('full-disk'), {
      do: 'interrupt',
      fault: 'full-disk',
      like: BEGINNING,
      at: 1,
    }),
    goal('backup-power', 'the power fails after a backup', situations.met('power'), {
      do: 'interrupt',
      fault: 'power',
      like: END,
      at: 1,
    }),
  ];
}

/** Every scenario that some service can get, so that a selection is understood before any container starts. */
export const serviceScenarios = [...usualGoals(), lastDayGoal({ keep: 1 })].flatMap(({ scenarios }) => scenarios);

function goalsOf(driver: Backups): readonly Goal[] {
  const all = [...usualGoals(), ...(keepsByAge(driver) ? [lastDayGoal(driver)] : [])];
  return all.filter(({ scenarios }) => scenarios.every(({ steps }) => steps.every((step) => isOffered(step, driver))));
}

function skipped(driver: Backups): readonly string[] {
  const { keepDays, without = {} } = driver;
  return [
    ...Object.entries(without).map(([name, why]) => `the fault "${name}" of the backup (${why})`),
    ...(keepDays === undefined || keepsByAge(driver) ? [] : ['keepDays (it is no greater than keep)']),
  ];
}

function notTried(driver: Backups): readonly string[] {
  return [
    ...(driver.keepDays === undefined ? ['backups that are old enough to expire (add keepDays to backup)'] : []),
    'a moved clock, and so whether old backups are ever deleted (containers share the clock of their machine)',
    'faults at each file operation of the backup, overlapping runs, and varied data (they need a job file)',
  ];
}

/** A backup job that runs in a container, beside its database. Fixtures give it the name of any backup job. */
export const serviceBackups: Kind<Backups, BackupStep> = {
  ...backups,
  markers: ['list', 'service'],
  checks: [
    ...checks
      .filter((check) => check !== nightsLost && check.properties.every(({ id }) => PROMISES.includes(id)))
      .map(({ exemption: _, ...check }) => check),
    { properties: [], checker: () => lostDisk },
    { properties: [], checker: () => lastDay },
  ],
  repertoires: () => [{ length: 0, runs: 0, operations: [], faults: [], interruptions: [], mostAtOnce: 1 }],
  goals: goalsOf,
  notTried,
  skipped,
};
