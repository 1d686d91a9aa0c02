import type { LoadRow } from '../../model/views/replication.ts';
import { about, cases, excuses, type Say } from '../questions/index.ts';
import { shareOf } from './moves.ts';

/** How the numbers in the load statistics of one medium follow from each other (R25; balancing.md#load-score). */

/** Numbers may be printed with three decimals. */
export const PRINTED = 2e-3;

/** Judges the scores by whatever formula. Where no disk works there is nothing to compare; releases print a score that is no number then. */
export function judgeScores(say: Say, all: readonly LoadRow[]): void {
  const rows = all.filter(({ Capacity }) => Capacity > 0);
  const replicas = rows.reduce((sum, { ReplicaNum }) => sum + ReplicaNum, 0);
  // A stored scenario may put more on a disk than it holds. Beside such a share, any real difference can vanish in an average.
  const isPossible = rows.every((row) => shareOf(row) <= 1);
  for (const less of rows) {
    judgePercent(say, less);
    for (const more of cases(say, rows)) {
      if (isPossible && Math.abs(less.Score - more.Score) < PRINTED / 4) judgeTie(say, less, more, replicas);
      const hasNoMoreLoad = less !== more && shareOf(less) <= shareOf(more) && less.ReplicaNum <= more.ReplicaNum;
      if (!hasNoMoreLoad || (shareOf(less) < shareOf(more) && areWeighedUnalike(say, less, more))) continue;
      say.exercised();
      if (less.Score > more.Score + slackBetween(less, more, rows.length))
        say.violated(
          'score without its reasons',
          `the backend with less load has the higher score: ${told(less, more)}`,
        );
    }
  }
}

function judgePercent(say: Say, row: LoadRow): void {
  if (Math.abs(row.UsedPercent - 100 * shareOf(row)) <= 0.5) return;
  about(say, { backend: row.BeId }).violated(
    'wrong percentage',
    `backend ${row.BeId} uses ${row.UsedCapacity} of ${row.Capacity} bytes, which is shown as ${row.UsedPercent} %`,
  );
}

/** A difference of this part of a disk, or of all replicas, shows in any score that has three decimals. */
const CLEAR = 0.02;

/** Each of the two measures must count, as long as its coefficient gives it a say. */
function judgeTie(say: Say, less: LoadRow, more: LoadRow, replicas: number): void {
  if (!less.Available || !more.Available) return;
  // Real shares are hardly ever equal, so a few bytes less are as good as none.
  const isAsFull = shareOf(more) >= shareOf(less) * (1 - 1e-5);
  if (!isAsFull || less.ReplicaNum > more.ReplicaNum || Math.abs(less.CapCoeff - more.CapCoeff) > 1e-5) return;
  if (more.ReplCoeff >= 0.25 && more.ReplicaNum - less.ReplicaNum > CLEAR * replicas)
    say.violated('replicas do not count', `more replicas leave the score as it is: ${told(less, more)}`);
  if (shareOf(more) - shareOf(less) > CLEAR)
    say.violated('disks do not count', `fuller disks leave the score as it is: ${told(less, more)}`);
}

function told(...rows: readonly LoadRow[]): string {
  return rows
    .map(
      (row) =>
        `${row.BeId} with ${row.UsedCapacity} of ${row.Capacity} bytes used and ${row.ReplicaNum} replicas ${row.Score}`,
    )
    .join(', ');
}

/** Coefficients that differ by more than this weigh two backends too differently to compare them. */
const ALIKE = 0.01;

const areWeighedUnalike = excuses<[LoadRow, LoadRow]>({
  'the backends have different coefficients': (less, more) => Math.abs(less.CapCoeff - more.CapCoeff) > ALIKE,
  'a backend is not available': (less, more) => !less.Available || !more.Available,
});

/**
 * How far the score of the backend with less load may lie above the other. Real shares are bytes over bytes, and hardly ever equal.
 * A weight that differs a little moves a score by that much of the backend's part of the replicas, which is at most the number of
 * backends that are averaged.
 */
function slackBetween(less: LoadRow, more: LoadRow, backends: number): number {
  if (shareOf(less) === shareOf(more)) return PRINTED;
  return PRINTED + (Math.abs(less.CapCoeff - more.CapCoeff) + PRINTED) * backends;
}

/** Works each score out again from the bytes and replicas beside it, as StarRocks does. */
export function judgeFormula(say: Say, rows: readonly LoadRow[]): void {
  if (hasUnknownAverages(say, rows)) return;
  say.exercised();
  const sumOf = (cell: (row: LoadRow) => number): number => rows.reduce((sum, row) => sum + cell(row), 0);
  const usedShare = sumOf(({ UsedCapacity }) => UsedCapacity) / sumOf(({ Capacity }) => Capacity);
  const replicas = sumOf(({ ReplicaNum }) => ReplicaNum) / rows.length;
  for (const row of rows) {
    const [disks, count] = [partOf(shareOf(row), usedShare), partOf(row.ReplicaNum, replicas)];
    const expected = disks * row.CapCoeff + count * row.ReplCoeff;
    if (Math.abs(row.Score - expected) > PRINTED * (1 + disks + count))
      about(say, { backend: row.BeId }).violated(
        'score off the formula',
        `the score of backend ${told(row)}, expected ${expected}`,
      );
    const higher = rows.find((other) => other.Score > row.Score + PRINTED && rankOf(other) < rankOf(row));
    if (higher !== undefined)
      about(say, { backend: row.BeId }).violated(
        'classes out of order',
        `backend ${row.BeId} is ${row.Class} with the score ${row.Score}, and ${higher.BeId} ${higher.Class} with ${higher.Score}`,
      );
  }
}

const hasUnknownAverages = excuses<[readonly LoadRow[]]>({
  'a backend has no disk that works': (rows) => rows.some(({ Capacity }) => !(Capacity > 0)),
  'a backend is not available': (rows) => rows.some(({ Available, Class }) => !Available || Class === 'INIT'),
});

function partOf(value: number, average: number): number {
  return average > 0 ? value / average : 0;
}

function rankOf({ Class }: LoadRow): number {
  return ['LOW', 'MID', 'HIGH'].indexOf(Class);
}
