/**
 * Checks the load statistics, which say how full each backend is.
 *
 * A check reports through `say`. `cases` makes each backend's row count by itself, and `excuses` lists the situations in which
 * a row is skipped. properties/README.md explains these terms.
 */

import type { BackendView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import type { LoadRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  everySecond,
  excuses,
  type Property,
  type Say,
  type Step,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { oldestMs, watchCounts } from './counts.ts';
import { documentedCoefficient } from './loadLaws.ts';
import { mediums, shareOf } from './moves.ts';
import { judgeFormula, judgeScores, PRINTED } from './scores.ts';

const common = { suite: 'balancing', needs: ['advance'] } as const;

/**
 * Properties of the load statistics that a client is shown (R25, R26; balancing.md#load-score,
 * statements.md#show-proc-cluster_balance).
 */
export const loadStatistics: readonly Property[] = [
  {
    ...common,
    id: 'LB-6',
    title:
      'the load score depends on how full the disks are and on the number of replicas, not on the size of the disks',
    clauses: ['R25'],
    basis: stated('BE load', 'a score weighs how full the disks are and how many replicas they hold', 'R25'),
    basisOfKinds: {
      'wrong percentage': convention('ClusterLoadStatistic', 'UsedPercent is UsedCapacity as a part of Capacity'),
    },
    conclusive: true,
    level: 'must',
    form: 'step',
    of: 'all',
    judge: (step, say) => eachMedium(step, (rows) => judgeScores(say, rows)),
  },
  {
    ...common,
    id: 'LB-24',
    title: 'each score follows from the bytes and replicas in its row, and a higher score never has a lower class',
    clauses: ['R25'],
    basis: convention('BackendLoadStatistic', 'the score adds up use and replicas, each as a part of its average'),
    conclusive: true,
    level: 'should',
    form: 'step',
    of: 'all',
    judge: (step, say) => eachMedium(step, (rows) => judgeFormula(say, rows)),
  },
  {
    ...common,
    id: 'LB-17',
    title: 'the statistics count the replicas of each backend as they were a minute ago at the most',
    clauses: ['R25'],
    basis: stated('BE load', 'no load statistics are older than a minute', 'R25'),
    basisOfKinds: {
      'statistics late': everySecond,
      'dead backend offered': convention('BackendLoadStatistic', 'the statistics say whether a backend is available'),
    },
    level: 'must',
    form: 'eventually',
    start: watchCounts,
  },
  {
    ...common,
    id: 'LB-20',
    title: 'the coefficients that are shown sum to 1 and follow the documented curve',
    clauses: ['R26'],
    basis: stated('BE load', 'the two coefficients sum to one, and that of the capacity follows a given line', 'R26'),
    level: 'must',
    form: 'eventually',
    start: watchCoefficients,
  },
];

/** Statistics are judged when they are new. */
function eachMedium({ before, after }: Step, judge: (rows: readonly LoadRow[], medium: Medium) => void): void {
  if (before.load === after.load) return;
  for (const medium of mediums) if (after.load[medium].length > 0) judge(after.load[medium], medium);
}

function isClose(one: number, other: number, by: number): boolean {
  return Math.abs(one - other) <= by;
}

/** The statistics may be a minute old, so they may follow any high water mark that was set during the last minute. */
function watchCoefficients(): Watcher {
  const inForceUntilMs = new Map<number, number>();
  return (step, say) => {
    const { command, outcome, after, profile } = step;
    if (inForceUntilMs.size === 0) inForceUntilMs.set(profile.capacityHighWater, Number.POSITIVE_INFINITY);
    if (command.do === 'setConfig' && command.name === 'capacity_used_percent_high_water' && outcome.kind === 'done') {
      for (const [mark, untilMs] of inForceUntilMs) inForceUntilMs.set(mark, Math.min(untilMs, after.nowMs));
      inForceUntilMs.set(Number(command.value), Number.POSITIVE_INFINITY);
    }
    const known = inForceUntilMs.size;
    for (const [mark, untilMs] of inForceUntilMs)
      if (after.nowMs - untilMs > oldestMs(step)) inForceUntilMs.delete(mark);
    if (step.before.load === after.load && inForceUntilMs.size === known) return;
    const marks = [...inForceUntilMs.keys()];
    for (const medium of mediums) judgeCoefficients(step, say, after.load[medium], medium, marks);
  };
}

/** With a mark above 75 % the documented line rises above 1; a system may cut it off there. */
function isOnLine(shown: number, documented: number): boolean {
  return isClose(shown, documented, 2 * PRINTED) || isClose(shown, Math.min(1, documented), 2 * PRINTED);
}

/** The documentation speaks of a backend's disks as a whole, so it does not say which share counts in these situations. */
const hasUnknownShare = excuses<[BackendView, Medium]>({
  'the backend has disks of several media': ({ disks }, medium) => disks.some((disk) => disk.medium !== medium),
  'a disk of the backend is offline': ({ disks }) => disks.some(({ online }) => !online),
});

function judgeCoefficients(
  { after }: Step,
  say: Say,
  rows: readonly LoadRow[],
  medium: Medium,
  marks: readonly number[],
): void {
  for (const row of cases(say, rows)) {
    const { BeId, CapCoeff, ReplCoeff, Capacity } = row;
    const backend = Capacity > 0 ? Cluster.backendWithId(after, BeId) : undefined;
    if (backend === undefined || hasUnknownShare(say, backend, medium)) continue;
    say.exercised();
    if (!isClose(CapCoeff + ReplCoeff, 1, PRINTED))
      about(say, { backend: BeId }).violated(
        'coefficients do not sum to 1',
        `backend ${BeId} has the coefficients ${CapCoeff} and ${ReplCoeff}`,
      );
    const expected = (mark: number): number => documentedCoefficient(shareOf(row), mark);
    if (!marks.some((mark) => isOnLine(CapCoeff, expected(mark))))
      about(say, { backend: BeId }).violated(
        'off the curve',
        `backend ${BeId} uses ${shareOf(row)} with coefficient ${CapCoeff}, expected ${marks.map(expected)[0]}`,
      );
  }
}
