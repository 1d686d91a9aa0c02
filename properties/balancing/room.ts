import { isDeepStrictEqual } from 'node:util';
import type { BackendView, DiskView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import type { LoadRow } from '../../model/views/replication.ts';
import {
  about,
  cases,
  convention,
  excuses,
  Faults,
  implied,
  Limits,
  type Property,
  type Say,
  type Step,
  type Watcher,
} from '../questions/index.ts';
import { oldestMs } from './counts.ts';
import { mediums } from './moves.ts';

/** The bytes in the load statistics, held against the disks (R25; balancing.md#capacity-coefficient). */
export const roomProperties: readonly Property[] = [
  {
    id: 'LB-23',
    title: 'the free space in the load statistics agrees with the disks',
    clauses: ['R25', 'R26'],
    basis: implied('BE load', 'the score goes by the actual use of disks, so what is not free cannot count as free'),
    basisOfKinds: {
      'room not counted': convention('BackendLoadStatistic', 'the statistics keep no part of a disk in reserve'),
    },
    level: 'should',
    suite: 'balancing',
    needs: ['advance'],
    form: 'eventually',
    start: watchRoom,
  },
];

/** Amounts are printed rounded, and a real disk is never at rest. So this part of a disk does not count. */
const SLACK = 0.01;

/** A running cluster is seldom left alone for long. But of so many new statistics the last is younger than what was seen before the first. */
const RENEWALS = 3;

/** A time in which the disks of a backend have stayed as they were. */
interface Rest {
  readonly disks: readonly DiskView[];
  readonly sinceMs: number;
  /** The statistics in which its rows last changed, and how often they have. */
  load: Step['after']['load'];
  renewals: number;
  isJudged: boolean;
}

/** Disks and statistics may each be a minute late, so they are compared when both have had their time. */
function watchRoom(): Watcher {
  const rests = new Map<string, Rest>();
  let dueMs = 0;
  let mostBytes = 0;
  return (step, say) => {
    const { command, before, after, ledger } = step;
    const movesData = !Faults.isQuiet(command) || after.ended.length + after.running.length > 0;
    const hasNews = before.backends !== after.backends || before.load !== after.load;
    if (!movesData && !hasNews && after.nowMs < dueMs) return;
    if (movesData) mostBytes = Math.max(mostBytes, Limits.mostBytes(ledger, after));
    dueMs = Number.POSITIVE_INFINITY;
    for (const backend of after.backends) {
      const known = rests.get(backend.id);
      const mayHaveChanged = (movesData && mostBytes > slackOf(backend.disks) / 2) || isDisturbed(step, backend);
      const isAtRest = known !== undefined && !mayHaveChanged && areAlike(known.disks, backend.disks);
      const rest = isAtRest ? known : newRest(step, backend);
      rests.set(backend.id, rest);
      if (!rest.isJudged) judgeRest(step, say, backend, rest);
      if (!rest.isJudged) dueMs = Math.min(dueMs, rest.sinceMs + 2 * oldestMs(step));
    }
  };
}

function newRest(step: Step, backend: BackendView): Rest {
  return { disks: backend.disks, sinceMs: step.after.nowMs, load: step.after.load, renewals: 0, isJudged: false };
}

function isDisturbed({ command, ledger }: Step, { name, alive }: BackendView): boolean {
  const isItsOwn = 'backend' in command && command.backend === name && !Faults.isQuiet(command);
  return !alive || ledger.crashed.has(name) || isItsOwn || command.do === 'heal' || command.do === 'changeLeader';
}

function rowsOf(load: Rest['load'], { id }: BackendView): LoadRow[] {
  return mediums.flatMap((medium) => load[medium].filter(({ BeId }) => BeId === id));
}

function slackOf(disks: readonly DiskView[]): number {
  return SLACK * disks.reduce((sum, { totalBytes }) => sum + totalBytes, 0);
}

function areAlike(was: readonly DiskView[], is: readonly DiskView[]): boolean {
  const isAlike = (disk: DiskView, nth: number): boolean =>
    was[nth]?.online === disk.online && Math.abs(was[nth].freeBytes - disk.freeBytes) <= slackOf([disk]) / 4;
  return was === is || (was.length === is.length && is.every(isAlike));
}

function judgeRest(step: Step, say: Say, backend: BackendView, rest: Rest): void {
  if (step.isRunning === true) countRenewal(rest, step.after.load, backend);
  const isLong = step.after.nowMs - rest.sinceMs >= 2 * oldestMs(step);
  if (!isLong && rest.renewals < RENEWALS) return;
  rest.isJudged = isLong;
  // By now what the kit has done to a disk must show, too.
  const disks = isLong ? Faults.disksOf(step.ledger, backend) : backend.disks;
  for (const medium of cases(say, mediums)) {
    const row = step.after.load[medium].find(({ BeId }) => BeId === backend.id);
    if (row !== undefined && !hasUnknownRoom(say, disks)) judgeRow(say, backend, disks, medium, row);
  }
}

function countRenewal(rest: Rest, load: Rest['load'], backend: BackendView): void {
  const rows = rowsOf(load, backend);
  if (rows.length === 0 || isDeepStrictEqual(rows, rowsOf(rest.load, backend))) return;
  rest.load = load;
  rest.renewals += 1;
}

const hasUnknownRoom = excuses<[readonly DiskView[]]>({
  'no disks are shown': (disks) => disks.length === 0,
  'a disk of the backend is offline': (disks) => disks.some(({ online }) => !online),
});

/**
 * What is free is compared, because StarRocks counts other files neither as used nor as capacity. The documents speak of the disks of a
 * backend as a whole, and StarRocks of those of a medium: either will do.
 */
function judgeRow(say: Say, { name }: BackendView, disks: readonly DiskView[], medium: Medium, row: LoadRow): void {
  say.exercised();
  const shown = Math.max(0, row.Capacity - row.UsedCapacity);
  const own = disks.filter((disk) => disk.medium === medium);
  if ([own, disks].some((some) => Math.abs(shown - freeOn(some)) <= slackOf(disks))) return;
  // A disk to which more was written than it holds takes room from the others in the sum.
  if (shown < freeOn(own) && disks.some(({ freeBytes }) => freeBytes === 0))
    return void say.skipped?.('a disk may be overfilled');
  about(say, { backend: row.BeId }).violated(
    shown > freeOn(own) ? 'room that is not there' : 'room not counted',
    `the statistics say that ${name} uses ${row.UsedCapacity} of ${row.Capacity} bytes on ${medium}, but its disks have ${freeOn(own)} bytes free`,
  );
}

function freeOn(disks: readonly DiskView[]): number {
  return disks.reduce((sum, { freeBytes }) => sum + freeBytes, 0);
}
