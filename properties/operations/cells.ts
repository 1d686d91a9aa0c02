import type { TabletView } from '../../adapters/adapter.ts';
import { grouped } from '../../model/util/lists.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import type { Property, Say, Step, Watcher } from '../questions/index.ts';
import { about, Cluster, convention, excuses, Faults, rowBytesOf, stated, Tablets, Tasks } from '../questions/index.ts';
import { resultsOf, type Shown, shownRows, wholeNumber } from './results.ts';

const described = { level: 'should', suite: 'operations' } as const;

const HISTORY = '/cluster_balance/history_tablets';
const RUNNING = '/cluster_balance/running_tablets';

/** Sizes may be gathered now and then: StarRocks does so every five minutes. */
const GATHERING_MS = 660_000;

/** The rate of a smaller clone may be rounded to nothing. */
const MEASURABLE_BYTES = 10_000_000;

/** Cells of the views that the documentation explains, and that decide nothing else (R18, R20, R28). */
export const cellProperties: readonly Property[] = [
  {
    ...described,
    id: 'SQL-21',
    title: 'the lists of running and of ended tasks name the source and the destination of each clone',
    clauses: ['R28'],
    needs: ['advance', 'showProc'],
    basis: stated(
      'Check tablet scheduling tasks',
      'SrcBe and SrcPath are the source, DestBe and DestPath the destination',
      'R28',
    ),
    form: 'eventually',
    start: watchEnds,
  },
  {
    ...described,
    id: 'SQL-22',
    title: 'a replica that has had its rows for a while is shown with their number and with its size',
    clauses: ['R18', 'R20'],
    needs: ['advance', 'showTablets'],
    basis: stated('Check replica status', 'SHOW TABLET shows the size and the row count of tablets', 'R18'),
    form: 'eventually',
    start: watchSizes,
  },
  {
    ...described,
    id: 'SQL-23',
    title: 'a finished clone of a large tablet is shown with its rate',
    clauses: ['R28'],
    needs: ['advance', 'showProc'],
    basis: convention(
      'TabletSchedCtx',
      'a finished clone keeps its Rate in the history; the page says only what the column means',
    ),
    form: 'outcome',
    on: ['showProc'],
    judge: judgeRates,
  },
];

function rowsOf(step: Step, path: string): readonly Shown[] {
  const [result] = step.command.do === 'showProc' && step.command.path === path ? resultsOf(step) : [];
  return result === undefined ? [] : shownRows(result);
}

const ends = ['SrcBe', 'SrcPath', 'DestBe', 'DestPath'] as const;

function watchEnds(): Watcher {
  const ended: TaskRow[] = [];
  return (step, say) => {
    const { before, after, command } = step;
    for (const task of after.ended) ended.push(task);
    const path = command.do === 'showProc' ? command.path : undefined;
    if (path === HISTORY) judgeEnds(say, HISTORY, rowsOf(step, HISTORY), ended);
    if (path !== RUNNING) return;
    if (Tasks.areUnchanged(step)) judgeEnds(say, RUNNING, rowsOf(step, RUNNING), before.running);
    else say.skipped?.('the list has changed meanwhile');
  };
}

/** A tablet may have many rows, and the history also those of tasks that nobody has seen. */
function judgeEnds(say: Say, path: string, rows: readonly Shown[], tasks: readonly TaskRow[]): void {
  const known = grouped(tasks, ({ TabletId }) => TabletId);
  for (const [tabletId, shown] of grouped(rows, (row) => row.cell('TabletId'))) {
    const own = known.get(tabletId) ?? [];
    if (own.length < shown.length) say.skipped?.('not every task of the tablet was seen');
    else judgeEndsOfTablet(say, path, shown, own);
  }
}

function judgeEndsOfTablet(say: Say, path: string, shown: readonly Shown[], own: readonly TaskRow[]): void {
  say.exercised();
  const wrong = shown.find((row) => !own.some((task) => ends.every((end) => isShownAs(row.cell(end), task[end]))));
  if (wrong === undefined) return;
  const [source, sourcePath, destination, destinationPath] = ends.map((end) => wrong.cell(end));
  const real = own.map((task) => `from ${task.SrcBe} (${task.SrcPath}) to ${task.DestBe} (${task.DestPath})`);
  about(say, own[0]).violated(
    'wrong ends of a task',
    `${path} shows a task of tablet ${wrong.cell('TabletId')} from ${source} (${sourcePath}) to ${destination} (${destinationPath}), but it went ${real.slice(-3).join(', or ')}`,
  );
}

/** How a system prints an end that a task does not have is its own business. */
function isShownAs(cell: string, id: string): boolean {
  return id === '-1' || cell === id;
}

/** By the index of each tablet, when it changed last. */
function watchSizes(): Watcher {
  const changedMs = new Map<number, number>();
  let disturbedMs = 0;
  return (step, say) => {
    const { command, before, after } = step;
    for (const index of after.touched)
      if (at(before.tablets, index) !== at(after.tablets, index)) changedMs.set(index, after.nowMs);
    if (command.do === 'changeLeader' || step.ledger.crashed.size > 0) disturbedMs = after.nowMs;
    if (command.do !== 'showTablets' && command.do !== 'showTablet') return;
    for (const [tablet, row] of replicasIn(step)) {
      const hasLainStill = after.nowMs - (changedMs.get(tablet.index) ?? after.nowMs) >= GATHERING_MS;
      if (hasLainStill) judgeSize(step, say, tablet, row, disturbedMs);
    }
  };
}

/** The rows about replicas that the statement has shown. Those of DetailCmd do not name their tablet. */
function replicasIn(step: Step): readonly (readonly [TabletView, Shown])[] {
  const { command, after } = step;
  const result = resultsOf(step)[command.do === 'showTablet' ? 1 : 0];
  const asked =
    command.do === 'showTablet'
      ? Cluster.tabletsIn(after, command.table, [command.partition])?.[command.bucket]
      : undefined;
  return (result === undefined ? [] : shownRows(result)).flatMap((row) => {
    const tablet = asked ?? Cluster.tabletWithId(after, row.cell('TabletId'));
    return tablet === undefined ? [] : [[tablet, row] as const];
  });
}

const isSizeExcused = excuses<[Step, TabletView, backend: string, disturbedMs: number]>({
  'a crash or a new leader may have held up the sizes': ({ after }, _, __, disturbedMs) =>
    after.nowMs - disturbedMs < GATHERING_MS,
  'a loss may be unnoticed': ({ ledger }, tablet, backend) => Faults.mayBeLost(ledger, tablet, backend),
});

/** Every load has put at least one row into each tablet. */
function judgeSize(step: Step, say: Say, tablet: TabletView, row: Shown, disturbedMs: number): void {
  const replica = Tablets.rowWithId(tablet, row.cell('ReplicaId'));
  const loads = step.ledger.acknowledged.get(Cluster.partitionKey(tablet.table, tablet.partition))?.length ?? 0;
  const holdsRows = loads > 0 && replica?.Status === 'OK' && Tablets.isComplete(replica, tablet.visibleVersion);
  if (!holdsRows) return;
  const name = Cluster.backendName(step.after, replica.BackendId);
  if (isSizeExcused(say, step, tablet, name, disturbedMs)) return;
  say.exercised();
  const holds = `the replica of ${Tablets.describe(tablet)} on ${name} holds the rows of ${loads === 1 ? 'a load' : `${loads} loads`}`;
  if ((wholeNumber(row.cell('RowCount')) ?? 0) < loads)
    about(say, tablet).violated('too few rows shown', `${holds}, but its RowCount is ${row.cell('RowCount')}`);
  if (!isPositive(row.cell('DataSize')))
    about(say, tablet).violated('no size shown', `${holds}, but its DataSize is ${row.cell('DataSize')}`);
}

function isPositive(cell: string): boolean {
  return Number.parseFloat(cell) > 0;
}

const isRateExcused = excuses<[Step, Shown]>({
  'what a row weighs is known of simulated disks only': ({ isRunning }) => isRunning === true,
  'the clone has taken no time': (_, row) => row.cell('LstSched') === row.cell('Finished'),
  // An order is sent again when its answer was lost, and the task then shows the numbers of the second answer.
  'the destination had nothing left to copy': ({ ledger }, row) =>
    ledger.residue?.needlessClones.has(pairKey(row.cell('TabletId'), row.cell('DestBe'))) === true,
});

function judgeRates(step: Step, say: Say): void {
  for (const row of rowsOf(step, HISTORY)) {
    const tablet = largeTabletCopiedIn(step, row);
    if (tablet === undefined || isRateExcused(say, step, row)) continue;
    say.exercised();
    if (!isPositive(row.cell('Rate')))
      about(say, tablet).violated(
        'no rate shown',
        `a clone of ${Tablets.describe(tablet)} has finished, but its Rate is "${row.cell('Rate')}"`,
      );
  }
}

/** The tablet, if the row is of a finished full clone that had large rows to copy. */
function largeTabletCopiedIn({ after, ledger }: Step, row: Shown): TabletView | undefined {
  const isFull = row.cell('Status') === 'REPLICA_MISSING' || row.cell('Status') === 'REPLICA_RELOCATING';
  const hasCopied =
    row.cell('State') === 'FINISHED' && row.cell('DestBe') !== '-1' && (wholeNumber(row.cell('VisibleVer')) ?? 0) > 1;
  const tablet = isFull && hasCopied ? Cluster.tabletWithId(after, row.cell('TabletId')) : undefined;
  return tablet !== undefined && rowBytesOf(ledger, tablet) >= MEASURABLE_BYTES ? tablet : undefined;
}
