import { counted } from '../../../reports/text.ts';
import { heardAtMs, sharesData } from '../evidence/backends.ts';
import type { Evidence } from '../evidence/evidence.ts';
import type { Home } from '../evidence/homes.ts';
import { has, type Row, rowsWith } from '../evidence/sheets.ts';
import { allTasks, isOpen, type SeenTask } from '../evidence/tasks.ts';
import {
  type Hindrance,
  hindrancesIn,
  otherFiles,
  switchedOff,
  switchesIn,
  switchName,
} from '../forecast/hindrances.ts';
import { picksMoves } from '../forecast/moves.ts';
import { advice, type Problem, provided, type Question, quotesOf, stuck, untold } from '../problem.ts';
import {
  backendsQuestion,
  colocateQuestion,
  disksQuestion,
  settingsQuestion,
  statisticQuestion,
  tablesQuestions,
  unseenTasks,
} from '../questions.ts';
import { distinct, durationText, listed, sentence } from '../words.ts';
import { byPace } from './clones.ts';
import { getsEven, isEven, type Unevenness, unevennessIn } from './unevenness.ts';

const columns =
  'BackendId|BeId|RootPath|StorageMedium|TabletNum|ReplicaNum|DataUsedCapacity|OtherUsedCapacity|UsedPct|MaxDiskUsedPct|TotalUsedPct|UsedPercent|Class';
const settings = settingsQuestion('balanc', 'whether balancing is switched on, and where its thresholds lie');
const rule = 'The balancer moves replicas of healthy tablets from fuller to emptier places of the same medium.';

/** What is said of an unevenness. Its `why` follows the rule. */
type Reason = Pick<Problem, 'cause' | 'why' | 'outlook' | 'remedies' | 'provisos' | 'questions'>;

/** Uneven backends and disks, and why nothing is moved. */
export function balanceProblems(evidence: Evidence, told: readonly Problem[]): readonly Problem[] {
  // Moves that fail are the reason why it stays uneven.
  if (sharesData(evidence.backends) || told.some(({ harm }) => harm === 'uneven')) return [];
  const full = new Set(
    told.flatMap(({ cause, backends = [] }) => (cause === 'disk-full' || cause === 'no-room' ? backends : [])),
  );
  const found = unevennessIn(evidence).filter(
    ({ stores, backendId, cluttered = -1 }) => !full.has(stores.length === 0 ? backendId : cluttered),
  );
  if (found.length === 0) return calledUneven(evidence);
  const checks = tablesQuestions(evidence);
  return found.flatMap((uneven) => {
    const reason = reasonOf(evidence, uneven);
    if (reason === undefined) return [];
    const switches = reason.cause === 'balance-off' ? [evidence.settings.get(switchName) ?? []].flat() : [];
    const quotes = [...quotesOf(uneven.rows, columns), ...quotesOf(switches, 'Key|Value')];
    return [problemOf(reason, { what: uneven.what, quotes, backends: [uneven.backendId], checks })];
  });
}

function problemOf(reason: Reason, shown: Pick<Problem, 'what' | 'quotes' | 'backends' | 'checks'>): Problem {
  return { ...reason, ...shown, harm: 'uneven', why: `${rule} ${reason.why}`, clauses: ['R23', 'R25'] };
}

function reasonOf(evidence: Evidence, uneven: Unevenness): Reason | undefined {
  const { stores, backendId, between } = uneven;
  const { config } = evidence;
  if (stores.length === 0) return undecided('The text does not show the disks.', [disksQuestion(backendId)]);
  const moves = movesIn(evidence, between);
  if (moves.length > 0 && !config.disableBalance) return underWay(evidence, moves.filter(isOpen).length);
  const clutter = otherFiles(stores);
  const layout = { config, stores, partitions: partitionsIn(evidence, uneven), altered: allAltered(evidence) };
  if (uneven.cluttered !== undefined && isEven(between, clutter.remove(layout).stores)) return hindered([clutter]);
  const immovable = (why: string): Reason =>
    uneven.cluttered === undefined
      ? { cause: 'nothing-can-move', why, outlook: stuck, remedies: [[makeRoom]] }
      : hindered([clutter], [clutter.step, makeRoom]);
  if (between === 'backends' && holdsAll(evidence, uneven))
    return immovable(`But backend ${backendId} has a replica of every tablet already, and takes no second one.`);
  if (picksMoves(layout)) return wouldMove(evidence, uneven);
  const { blocking, all } = hindrancesIn(layout, backendId, (changed) => getsEven(evidence, between, changed));
  const [first, ...others] = blocking;
  if (first === undefined) {
    // The real tablets may differ from those that stand in for them, and moves to other backends change the disks too.
    const off = switchesIn(layout);
    if (off[0] !== undefined) return hindered([off[0]], [...off.map(({ step }) => step), makeRoom]);
    return immovable(
      between === 'disks' && config.balanceBy === 'loadScore'
        ? 'According to the documentation it moves nothing between the disks of one backend.'
        : 'But no replica can be moved so that the difference gets smaller.',
    );
  }
  // Backends of two media are meant to differ.
  if (first.cause === 'other-medium' && replicasOn(uneven) > 0) return undefined;
  const isByThresholds =
    first.cause !== 'balance-off' &&
    first.cause !== 'other-medium' &&
    !evidence.settings.has('tablet_sched_balance_load_score_threshold');
  return {
    ...hindered([first, ...others], all?.map(({ step }) => step) ?? [...blocking.map(({ step }) => step), makeRoom]),
    provisos: isByThresholds ? provided('the settings of the balancer are the usual ones', [settings]) : [],
  };
}

function hindered(blocking: readonly [Hindrance, ...Hindrance[]], steps = blocking.map(({ step }) => step)): Reason {
  return { cause: blocking[0].cause, why: blocking.map(({ why }) => why).join(' '), outlook: stuck, remedies: [steps] };
}

/** For a difference that no setting of the balancer takes away. */
const makeRoom = advice('where a difference stays, enlarge the fuller disks before they are full');

/** The tables, if the statistic counts no other than those that are being altered. */
function allAltered({ catalog, statistic }: Evidence): readonly Home[] {
  const latest = new Map(catalog.tables.map((table) => [table.home.tableId ?? table.home.table, table]));
  const altered = [...latest.values()].filter(({ row }) => (row.word('State') ?? 'NORMAL') !== 'NORMAL');
  const count = statistic.rows.reduce((sum, row) => sum + (row.id('TableNum') ?? Number.POSITIVE_INFINITY), 0);
  const named = (id: number | undefined) => statistic.rows.find((row) => row.id('DbId') === id)?.word('DbName');
  return statistic.tablets === undefined || altered.length < count
    ? []
    : altered.map(({ home }) => ({ ...home, database: home.database ?? named(home.databaseId) }));
}

function undecided(why: string, questions: readonly Question[]): Reason {
  return { cause: 'undecided', why, outlook: untold, questions };
}

function underWay(evidence: Evidence, open: number): Reason {
  const text = `${byPace(evidence, Math.max(1, open)).text} Then the next moves are picked.`;
  const why =
    open === 0
      ? 'It is at work: moves have just finished.'
      : `It is at work, with ${counted(open, 'move')} waiting or running.`;
  const provisos = provided('the moves succeed', unseenTasks(evidence, 'history'));
  return { cause: 'balance-under-way', why, outlook: { ends: 'by itself', text }, provisos };
}

/** The model picks moves, and the text shows none. */
function wouldMove(evidence: Evidence, uneven: Unevenness): Reason {
  const open = openQuestions(evidence, uneven);
  if (open.length > 0)
    return undecided('By its rules it would move some here, and the text does not show whether it does.', open);
  if (!isNew(evidence, uneven.backendId))
    return undecided(
      'By its rules it would move some here, but no move is listed. It leaves out colocate tables, tables that are being altered, tablets that are unhealthy or too large, and partitions whose few tablets cannot be spread more evenly.',
      [colocateQuestion],
    );
  const text = `It ends by itself. The first moves are picked within ${durationText(evidence.config.statisticsIntervalMs)}.`;
  return {
    cause: 'balance-under-way',
    why: 'The backend has only just started.',
    outlook: { ends: 'by itself', text },
  };
}

/** Moves that wait, run or have just succeeded. Those between disks begin only when there is none between backends to make. */
function movesIn(evidence: Evidence, between: Unevenness['between']): readonly SeenTask[] {
  // Without a heartbeat the latest task would always seem to have just ended.
  const hasClock = heardAtMs(evidence.backends) !== undefined;
  return allTasks(evidence).filter((task) => {
    const isLocal =
      task.status.startsWith('INTRA') || (task.destination !== undefined && task.destination === task.row.id('SrcBe'));
    const isLive =
      isOpen(task) ||
      (hasClock && task.state === 'FINISHED' && task.agoMs < 2 * evidence.config.statisticsIntervalMs + 60_000);
    return task.isMove && isLive && (between === 'disks' || !isLocal);
  });
}

function replicasOn({ stores, backendId }: Unevenness): number {
  return stores.reduce((sum, store) => sum + (store.backendId === backendId ? store.replicas : 0), 0);
}

function holdsAll({ statistic: { tablets = 0 } }: Evidence, uneven: Unevenness): boolean {
  return tablets > 0 && replicasOn(uneven) >= tablets;
}

/** By the statistic, or else by the size of the partitions that were shown. One, if nothing tells, or only one table is meant. */
function partitionsIn({ statistic: { rows }, catalog }: Evidence, { stores }: Unevenness): number {
  if (stores.some(({ row }) => has(row.sheet, 'Percent|Graph'))) return 1;
  if (rows.length > 0) return rows.reduce((sum, row) => sum + (row.id('IndexNum', 'PartitionNum') ?? 0), 0);
  const largest = catalog.partitions.reduce(
    (most, { row }) =>
      Math.max(most, (row.id('Buckets') ?? Number.POSITIVE_INFINITY) * (row.id('ReplicationNum') ?? 1)),
    0,
  );
  return largest === 0 ? 1 : stores.reduce((sum, { replicas }) => sum + replicas, 0) / largest;
}

function openQuestions(evidence: Evidence, { stores, backendId, between }: Unevenness): readonly Question[] {
  const mayHoldAll = new Set(stores.map(({ replicas }) => replicas)).size === 1;
  const statistic = evidence.statistic.tablets === undefined && between === 'backends' ? [statisticQuestion] : [];
  const unknown = stores
    .filter(({ medium, path }) => medium === undefined && path === undefined)
    .map((store) => store.backendId);
  const other = unknown.find((id) => id !== backendId);
  const isOtherKnown = stores.some((store) => store.backendId !== backendId && store.medium !== undefined);
  return [
    ...(evidence.backends.length === 0 && stores.every(({ dataBytes }) => dataBytes === 0) ? [backendsQuestion] : []),
    ...(mayHoldAll ? statistic : []),
    ...(evidence.settings.has(switchName) ? [] : [settings]),
    ...unseenTasks(evidence, 'running', 'pending'),
    ...(unknown.includes(backendId) ? [disksQuestion(backendId)] : []),
    ...(other === undefined || isOtherKnown ? [] : [disksQuestion(other)]),
    ...unseenTasks(evidence, 'history'),
    ...statistic,
  ];
}

/** It has started so lately that the balancer may not have seen it. */
function isNew({ backends, config }: Evidence, id: number): boolean {
  const startedMs = backends.find((backend) => backend.id === id)?.row.moment('LastStartTime');
  const nowMs = heardAtMs(backends);
  return startedMs !== undefined && nowMs !== undefined && nowMs - startedMs <= 2 * config.statisticsIntervalMs;
}

/** The cells in which later releases say, as JSON, whether something is balanced. */
const balanceStates = ['TabletBalanceStat', 'ClusterDiskBalanceStat', 'BackendDiskBalanceStat'];

/** Which kind of balance a row says is lacking. Colocate groups have a balancer of their own. */
function lackIn(row: Row): string | undefined {
  const state = row.text(...balanceStates) ?? '';
  const [, type] = /"type" ?: ?"(\w+)"/.exec(state) ?? [];
  const lack = /"balanced" ?: ?false/.test(state)
    ? type
    : row.flag('Balanced') === false
      ? row.text('BalanceType')
      : undefined;
  return /colocat/i.test(lack ?? '') ? undefined : lack;
}

/** What the cluster itself calls unbalanced, where no other view shows how much. */
function calledUneven(evidence: Evidence): readonly Problem[] {
  const rows = rowsWith(evidence.sheets, ['Balanced', ...balanceStates].join('|')).filter(
    (row) => lackIn(row) !== undefined,
  );
  if (rows.length === 0) return [];
  const what = sentence(
    `the cluster calls this unbalanced: ${listed(distinct(rows.flatMap((row) => lackIn(row) ?? [])))}`,
  );
  const open =
    allTasks(evidence).filter((task) => task.isMove && isOpen(task)).length ||
    rows.reduce((sum, row) => sum + (row.id('PendingTablets') ?? 0) + (row.id('RunningTablets') ?? 0), 0);
  const working =
    open > 0
      ? underWay(evidence, open)
      : undecided('The text shows no move.', [
          ...(evidence.settings.has(switchName) ? [] : [settings]),
          ...unseenTasks(evidence, 'running', 'pending', 'history'),
          backendsQuestion,
        ]);
  const quotes = quotesOf(
    rows,
    `StorageMedium|BalanceType|Balanced|PendingTablets|RunningTablets|${balanceStates.join('|')}`,
  );
  return [problemOf(evidence.config.disableBalance ? hindered([switchedOff]) : working, { what, quotes })];
}
