/**
 * Chooses by trial runs how a backup job gets the kit's clock. A script that calls `date` needs no more than the kit's
 * stand-ins for that program. A program that asks the system needs libfaketime, under which not every program works. If
 * neither reaches the job, it sees no day pass, and must not be judged by the ages of its backups.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../../host/durations.ts';
import { Scope } from '../../../host/processes/scope.ts';
import { within } from '../../history/run.ts';
import type { Backups } from '../driver.ts';
import { hasDateOf } from './clock.ts';
import { JobError } from './errors.ts';
import type { LoadedJob } from './file.ts';
import { findLibfaketime } from './libfaketime.ts';
import type { Nights, Surroundings } from './nights.ts';

/** How a job gets the kit's clock. */
export interface ClockChoice {
  /** Whether `date`, $NOW and the times of objects follow the kit's clock. */
  readonly isMoved: boolean;
  /** The path of libfaketime, if the job runs under it. */
  readonly library?: string;
  /** Why the job may see no day pass, with what would help. */
  readonly problem?: string;
}

/** A copy of a job. */
export interface OpenJob extends Surroundings {
  readonly driver: Backups;
  readonly nights: Nights;
}

/** The dates in the names of a job's first backup. */
interface Dates {
  /** Whether a file or an object has the kit's date in its name. An id may have it although its tool keeps the real time. */
  readonly hasKitDates: boolean;
  readonly hasRealDates: boolean;
}

/** What the first runs of a copy have shown. */
interface Trial extends Dates {
  /** A program of the backup that libfaketime cannot reach. */
  readonly bypassing: string | undefined;
  /** How many backups restore after a second run on the same day. */
  readonly restorable: number;
}

const MOVED: ClockChoice = { isMoved: true };
const DECLARE = 'if the job takes its dates only from `date`, $NOW or the times of its backups, declare `clock: moved`';
const INSTALL = 'apt-get install libfaketime, or dnf install libfaketime';

/**
 * @param hasAges whether the job promises to keep its backups for some time.
 * @throws JobError if the job file asks for libfaketime, and that is not installed.
 */
export async function chooseClock(
  { job, placeOf }: LoadedJob,
  hasAges: boolean,
  open: (choice: ClockChoice) => Promise<OpenJob>,
): Promise<ClockChoice> {
  const library = findLibfaketime();
  if (job.clock === 'real') return { isMoved: false, problem: 'the file says `clock: real`' };
  if (job.clock === 'faked') {
    if (library === undefined)
      throw new JobError(`\`clock: faked\` (${placeOf('clock')}) needs libfaketime: ${INSTALL}`);
    return { isMoved: true, library };
  }
  if (job.clock === 'moved' || (!hasAges && library === undefined)) return MOVED;
  const suffices = ({ hasKitDates, hasRealDates }: Dates): boolean => !hasRealDates && (hasKitDates || !hasAges);
  const plain = await trialOf(
    () => open(MOVED),
    (dates) => library !== undefined && !suffices(dates),
  );
  if (plain && suffices(plain)) return MOVED;
  // Names from the real clock would look years old beside a `date` that is moved.
  const without = (why: string): ClockChoice =>
    hasAges ? { isMoved: !plain?.hasRealDates || plain.hasKitDates, problem: `${why}; ${DECLARE}` } : MOVED;
  if (plain === undefined) return without('the first backup of a trial run did not restore');
  if (plain.bypassing && hasAges)
    return without(`${plain.bypassing} may ask the kernel for the date, which the kit cannot move`);
  if (library === undefined)
    return without(`a program that asks the system for the date needs libfaketime (${INSTALL})`);
  const faked = await trialOf(
    () => open({ isMoved: true, library }),
    () => true,
  );
  // No day has passed between the runs, so a backup that is gone only now was taken for old by a mixture of clocks.
  if (faked === undefined || faked.restorable < plain.restorable)
    return without('the job does not work under libfaketime');
  return faked.hasRealDates
    ? without('the names of its backups keep the real date under libfaketime')
    : { isMoved: true, library };
}

/** Undefined if the job fails, hangs, or leaves no backup that restores. The real run then says why. */
async function trialOf(
  open: () => Promise<OpenJob>,
  needsSecondRun: (dates: Dates) => boolean,
): Promise<Trial | undefined> {
  const scope = new Scope();
  Scope.adopt(scope);
  const trial = await scope
    .run(async () => {
      const job = await open();
      const outcome = await within(durations.backups.trialRun(job.driver.settleMs), () =>
        runTrial(job, needsSecondRun),
      );
      return outcome.is === 'answered' ? outcome.value : undefined;
    })
    .catch(() => undefined);
  await scope.close();
  Scope.expectOpen();
  return trial;
}

async function runTrial(
  { driver, nights, clock, store }: OpenJob,
  needsSecondRun: (dates: Dates) => boolean,
): Promise<Trial | undefined> {
  const beganMs = Date.now();
  driver.interceptPrograms?.(async () => true);
  await driver.backup?.();
  let snapshots = await driver.list();
  if (!snapshots.some(({ restorable }) => restorable)) return undefined;
  const names = [...store.names, ...snapshots.map(({ id }) => id)];
  const year = new RegExp(`(?<![a-z\\d])${new Date(clock.nowMs).getUTCFullYear()}(?![a-z\\d])`, 'i');
  const dates = {
    hasKitDates: store.names.some((name) => hasDateOf(name, clock.nowMs) || year.test(name)),
    hasRealDates: names.some((name) => hasDateOf(name, beganMs) || hasDateOf(name, Date.now())),
  };
  if (needsSecondRun(dates)) {
    await sleep(durations.backups.nextSecondMs);
    // A job may refuse to run twice on one day.
    await driver.backup?.().catch(() => undefined);
    snapshots = await driver.list();
  }
  return {
    ...dates,
    bypassing: driver.interceptPrograms ? nights.bypassing : 'any program',
    restorable: snapshots.filter(({ restorable }) => restorable).length,
  };
}
