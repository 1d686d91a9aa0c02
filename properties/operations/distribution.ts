import type { TabletView } from '../../adapters/adapter.ts';
import { convention, implied, type Say, type Step, stated, type TabletProperty, Tablets } from '../questions/index.ts';
import { answerTo, isSame, resultsOf, type Shown, shownRows, wholeNumber } from './results.ts';

const common = {
  level: 'must',
  suite: 'operations',
  needs: ['showReplicaDistribution'],
  on: ['showReplicaDistribution'],
} as const;

/** ADMIN SHOW REPLICA DISTRIBUTION (R19; statements.md#admin-show-replica-distribution). */
export const distributionProperties: readonly TabletProperty[] = [
  {
    ...common,
    form: 'outcome',
    id: 'SQL-7',
    title: 'every backend has a row with the number of its replicas and its share of all',
    clauses: ['R19'],
    basis: stated(
      'Check replica status',
      'the answer has the number of replicas on each backend, and its percentage',
      'R19',
    ),
    judge: (step, say) => {
      const answer = answerTo(step, say, 'showReplicaDistribution');
      if (answer === undefined) return;
      if (hasSteadyBackends(step)) judgeShares(step, say, answer.tablets, answer.rows);
      else say.skipped?.('a backend has come or gone meanwhile');
    },
  },
  {
    ...common,
    form: 'outcome',
    id: 'SQL-8',
    title: 'in ADMIN SHOW REPLICA DISTRIBUTION, a backend with more replicas never has a shorter bar',
    clauses: ['R19'],
    basis: implied('Check replica status', 'the graph is for seeing whether replicas are spread evenly'),
    basisOfKinds: {
      'graph of other signs': convention('MetadataViewer', 'bars are drawn with >'),
    },
    judge: (step, say) => {
      const [result] = resultsOf(step);
      if (result !== undefined) judgeGraph(say, shownRows(result));
    },
  },
];

function hasSteadyBackends({ before, after }: Step): boolean {
  return before.backends === after.backends || isSame(idsOf(before.backends), idsOf(after.backends));
}

function idsOf(backends: Step['before']['backends']): readonly string[] {
  return backends.map(({ id }) => id);
}

/** Half of the last digit that is shown, and what may be lost in between. */
export const PERCENT_ERROR = 0.005 + 1e-9;

function judgeShares({ before }: Step, say: Say, tablets: readonly TabletView[], rows: readonly Shown[]): void {
  say.exercised();
  const ids = idsOf(before.backends);
  const counts = new Map(ids.map((id) => [id, Tablets.countOn(tablets, id)]));
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const shown = rows.map((row) => row.cell('BackendId'));
  const absent = ids.find((id) => !shown.includes(id));
  if (absent !== undefined) say.violated('backend without a row', `backend ${absent} has no row`);
  const stray = shown.find((id, nth) => !counts.has(id) || shown.indexOf(id) !== nth);
  if (stray !== undefined) say.violated('row too many', `backend ${stray} has a row too many`);
  for (const row of rows) {
    const count = counts.get(row.cell('BackendId'));
    if (count !== undefined) judgeShare(say, row, count, total);
  }
}

/** Whether a row tells this number of replicas, and their share of all. */
export function judgeShare(say: Say, row: Shown, count: number, total: number): void {
  const backend = `backend ${row.cell('BackendId')}`;
  if (wholeNumber(row.cell('ReplicaNum')) !== count)
    say.violated('wrong number', `${backend} has ${count} replicas, but ${row.cell('ReplicaNum')} are shown`);
  if (total === 0) return;
  const percent = percentIn(row.cell('Percent'));
  const exact = (100 * count) / total;
  if (!(Math.abs(percent - exact) <= PERCENT_ERROR))
    say.violated('wrong share', `${backend} has ${exact} % of ${total} replicas, but ${row.cell('Percent')} is shown`);
}

/** The number in a cell such as `12.50 %`; NaN without one. */
export function percentIn(text: string): number {
  const number = /^\s*(\d*\.?\d+)\s*%?\s*$/.exec(text)?.[1];
  return number === undefined ? Number.NaN : Number(number);
}

/** Whether longer bars stand for more replicas. */
export function judgeGraph(say: Say, rows: readonly Shown[]): void {
  if (rows.length === 0) return;
  say.exercised();
  const bars = rows.map((row) => ({
    count: wholeNumber(row.cell('ReplicaNum')) ?? 0,
    graph: row.cell('Graph').trim(),
  }));
  const odd = bars.find(({ graph }) => /[^>]/.test(graph));
  if (odd !== undefined) say.violated('graph of other signs', `the graph shows ${odd.graph.slice(0, 40)}`);
  const ordered = [...bars].sort((left, right) => left.count - right.count || left.graph.length - right.graph.length);
  ordered.forEach((bar, nth) => {
    const next = ordered[nth + 1];
    if (next !== undefined && (next.graph.length < bar.graph.length || isUneven(bar, next)))
      say.violated(
        'graph does not follow',
        `${bar.count} and ${next.count} replicas have ${bar.graph} and ${next.graph}`,
      );
  });
}

interface Bar {
  readonly count: number;
  readonly graph: string;
}

function isUneven(one: Bar, other: Bar): boolean {
  return one.count === other.count && one.graph.length !== other.graph.length;
}
