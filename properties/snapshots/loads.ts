import type { SharedTableView } from '../../model/views/sharedData.ts';
import {
  about,
  cases,
  excuses,
  implied,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import { canPublish, isSeenThroughout } from './conditions.ts';
import { brokenStore, unsettled } from './excuses.ts';

/** A system that has failed to publish tries again within this time. */
const PUBLISHING_MS = 60_000;

/** The data that snapshots are made of must itself be sound (S10, S11). */
export const loadProperties: readonly SharedDataProperty[] = [
  {
    of: 'sharedData',
    id: 'SN-24',
    title: 'a committed write becomes visible, and neither publishing nor a vacuum makes a table unreadable',
    clauses: ['S10', 'S11'],
    basis: implied(
      'Cluster Snapshot',
      'a snapshot holds the data of tables and their loading tasks, so both must last',
    ),
    level: 'should',
    suite: 'snapshot',
    needs: ['advance'],
    form: 'eventually',
    start: () => {
      const committed = watchCommitted();
      return (step, say) => {
        committed(step, say);
        judgeReadable(step, say);
      };
    },
  },
];

const mayHarmTables = excuses<[SharedDataStep]>({
  ...unsettled,
  ...brokenStore,
  'a restore may have brought back what is gone': ({ story }) => story.generation > 0,
});

/** Follows the loads that were answered COMMITTED. Those that a restore brings back are the matter of RS-3. */
function watchCommitted(): Watcher<SharedDataStep> {
  const waiting = new Map<string, SharedTableView>();
  let sinceMs = 0;
  return (step, say) => {
    const { command, outcome, after, afterMs } = step;
    if (command.do === 'restore') waiting.clear();
    if (!isSeenThroughout(step) || !canPublish(step) || command.do === 'changeLeader') sinceMs = afterMs;
    if (after.isUp) judgeWaiting(step, say, waiting, afterMs - sinceMs);
    if (command.do !== 'writeTable' || outcome.kind !== 'loaded' || outcome.status !== 'COMMITTED') return;
    const table = after.catalog.tables.find(({ name }) => name === command.table);
    if (table === undefined || mayHarmTables(say, step)) return;
    if (waiting.size === 0) sinceMs = afterMs;
    waiting.set(command.load, table);
  };
}

function judgeWaiting(step: SharedDataStep, say: Say, waiting: Map<string, SharedTableView>, waitedMs: number): void {
  for (const [load, table] of cases(say, [...waiting])) {
    const now = sameIn(step.after, table);
    const isVisible = now?.loads?.includes(load) === true;
    if (now !== undefined && !isVisible && waitedMs <= PUBLISHING_MS) continue;
    waiting.delete(load);
    if (now === undefined) say.skipped?.('the table is gone');
    else say.exercised();
    if (now !== undefined && !isVisible)
      about(say, { load, table: table.name }).violated(
        'committed load stuck',
        `${load} was committed into ${table.name}, and nothing holds it up any more, but it is not visible`,
      );
  }
}

/** Only where objects have come or gone, or a version has: a query can fail for other reasons. */
function judgeReadable(step: SharedDataStep, say: Say): void {
  const { before, after } = step;
  if (!isSeenThroughout(step) || (before.bucket.data === after.bucket.data && before.catalog === after.catalog)) return;
  for (const was of cases(say, before.catalog.tables)) {
    const now = was.loads === undefined ? undefined : sameIn(after, was);
    const mayDiffer = now?.visibleVersion !== was.visibleVersion || before.bucket.data !== after.bucket.data;
    if (now === undefined || !mayDiffer || mayHarmTables(say, step)) continue;
    say.exercised();
    if (now.loads === undefined)
      about(say, { table: was.name }).violated(
        'table unreadable',
        `${was.name} cannot be read any more, at version ${now.visibleVersion}`,
      );
  }
}

function sameIn({ catalog }: SharedDataStep['after'], { name, path }: SharedTableView): SharedTableView | undefined {
  return catalog.tables.find((table) => table.name === name && table.path === path);
}
