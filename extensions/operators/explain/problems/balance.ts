import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import {
  allTasks,
  type Evidence,
  type Home,
  has,
  heardAtMs,
  isOpen,
  isStalled,
  lastWith,
  type Row,
  rowsWith,
  type SeenTask,
  sharesData,
  upMsOf,
} from '../evidence/index.ts';
import { emptySpace } from '../forecast/cases.ts';
import { type Hindrance, hindrancesIn, otherFiles, switchedOff, switchName } from '../forecast/hindrances.ts';
import {
  balanced,
  dataShareOf,
  type Layout,
  picksMoves,
  type Store,
  storesIn,
  sumOf,
  withData,
} from '../forecast/moves.ts';
import {
  advice,
  asking,
  endedBy,
  type Problem,
  passing,
  provided,
  type Question,
  quotesOf,
  type Reason,
  reportedBackends,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { distinct, durationText, listed, percentText } from '../words.ts';
import { byPace } from './tasks.ts';

const columns =
  'BackendId|BeId|RootPath|StorageMedium|TabletNum|ReplicaNum|DataUsedCapacity|OtherUsedCapacity|UsedPct|MaxDiskUsedPct|TotalUsedPct|UsedPercent|Class';
const settings = ask.settings('balanc', 'whether balancing is switched on, and where its thresholds lie');
const rule = 'The balancer moves replicas of healthy tablets from fuller to emptier places of the same medium.';

/** Uneven backends and disks, and why nothing is moved. */
export function balanceProblems(evidence: Evidence, reported: readonly Problem[]): readonly Problem[] {
  // Moves that fail are the reason why it stays uneven.
  if (sharesData(evidence.backends) || reported.some(({ harm }) => harm === 'uneven')) return [];
  const full = reportedBackends(reported, 'disk-full', 'no-room');
  const found = unevennessIn(evidence).filter(
    ({ stores, backendId, cluttered = -1 }) => !full.has(stores.length === 0 ? backendId : cluttered),
  );
  if (found.length === 0) return calledUneven(evidence);
  return found.flatMap((uneven) => {
    const reason = reasonOf(evidence, uneven);
    if (reason === undefined) return [];
    const switches = reason.cause === 'balance-off' ? [evidence.settings.get(switchName) ?? []].flat() : [];
    const quotes = [...quotesOf(uneven.rows, columns), ...quotesOf(switches, 'Key|Value')];
    return [problemOf(reason, { what: uneven.what, quotes, backends: [uneven.backendId] })];
  });
}

function problemOf(reason: Reason, shown: Pick<Problem, 'what' | 'quotes' | 'backends'>): Problem {
  return { ...reason, ...shown, harm: 'uneven', why: `${rule} ${reason.why}`, clauses: ['R23', 'R25'] };
}

function reasonOf(evidence: Evidence, uneven: Unevenness): Reason | undefined {
  const { stores, backendId, between } = uneven;
  const { config } = evidence;
  if (stores.length === 0) return { why: 'The text does not show the disks.', ...asking(ask.disks(backendId)) };
  const moves = movesIn(evidence, between);
  if (moves.length > 0 && !config.disableBalance) return underWay(evidence, moves.filter(isOpen).length);
  const clutter = otherFiles(stores);
  const layout = { config, stores, partitions: partitionsIn(evidence, uneven), altered: allAltered(evidence) };
  if (uneven.cluttered !== undefined && isEven(between, clutter.remove(layout).stores)) return hindered([clutter]);
  const immovable = (why: string): Reason =>
    uneven.cluttered === undefined
      ? { cause: 'nothing-can-move', why, ...endedBy([makeRoom]) }
      : hindered([clutter], [clutter.step, makeRoom]);
  if (between === 'backends' && replicasOn(uneven) >= (evidence.statistic.tablets || Infinity))
    return immovable(`But backend ${backendId} has a replica of every tablet already, and takes no second one.`);
  if (picksMoves(layout)) return wouldMove(evidence, uneven);
  const { blocking, steps } = hindrancesIn(layout, backendId, (changed) => getsEven(evidence, between, changed));
  const [first, ...others] = blocking;
  if (first === undefined)
    return immovable(
      between === 'disks' && config.balanceBy === 'loadScore'
        ? 'According to the documentation it moves nothing between the disks of one backend.'
        : 'But no replica can be moved so that the difference gets smaller.',
    );
  // Backends of two media are meant to differ.
  if (first.cause === 'other-medium' && replicasOn(uneven) > 0) return undefined;
  const isByThresholds =
    first.cause !== 'balance-off' &&
    first.cause !== 'other-medium' &&
    !evidence.settings.has('tablet_sched_balance_load_score_threshold');
  return {
    ...hindered([first, ...others], steps ?? [...blocking.map(({ step }) => step), makeRoom]),
    provisos: isByThresholds ? provided('the settings of the balancer are the usual ones', [settings]) : [],
  };
}

function hindered(blocking: readonly [Hindrance, ...Hindrance[]], steps = blocking.map(({ step }) => step)): Reason {
  return { cause: blocking[0].cause, why: blocking.map(({ why }) => why).join(' '), ...endedBy(steps) };
}

/** For a difference that no setting of the balancer takes away. */
const makeRoom = advice('where a difference stays, enlarge the fuller disks before they are full');

/** The tables, if the statistic counts no other than those that are being altered. */
function allAltered({ catalog, statistic }: Evidence): readonly Home[] {
  const latest = new Map(catalog.tables.map(({ home }) => [home.tableId ?? home.table, home]));
  const altered = [...latest.values()].filter(({ tableState = 'NORMAL' }) => tableState !== 'NORMAL');
  const count = statistic.rows.reduce((sum, row) => sum + (row.id('TableNum') ?? Infinity), 0);
  const named = (id: number | undefined) => statistic.rows.find((row) => row.id('DbId') === id)?.word('DbName');
  return statistic.tablets === undefined || altered.length < count
    ? []
    : altered.map((home) => ({ ...home, database: home.database ?? named(home.databaseId) }));
}

function underWay(evidence: Evidence, open: number): Reason {
  if (isStalled(evidence)) return { why: 'A task has waited for hours.', ...asking(ask.slots) };
  const text = `${byPace(evidence, Math.max(1, open)).text} Then the next moves are picked.`;
  const why = `It is at work${open === 0 ? ': moves have just finished' : `, with ${counted(open, 'move')} waiting or running`}.`;
  const provisos = provided('the moves succeed', ask.unseenTasks(evidence, 'history'));
  return { cause: 'balance-under-way', why, outlook: passing(text), provisos };
}

/** The model picks moves, and the text shows none. */
function wouldMove(evidence: Evidence, uneven: Unevenness): Reason {
  const open = openQuestions(evidence, uneven);
  const would = 'By its rules it would move some here';
  if (open.length > 0) return { why: `${would}, and the text does not show whether it does.`, ...asking(...open) };
  const why = `${would}, but no move is listed. It leaves out colocate tables, tables that are being altered, tablets that are unhealthy or too large, and partitions whose few tablets cannot be spread more evenly.`;
  if (!isNew(evidence, uneven.backendId)) return { why, ...asking(ask.colocation) };
  const text = `It ends by itself. The first moves are picked within ${durationText(evidence.config.statisticsIntervalMs)}.`;
  return { cause: 'balance-under-way', why: 'The backend has only just started.', outlook: passing(text) };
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

/** One, if nothing tells, or only one table is meant. */
function partitionsIn({ statistic: { rows } }: Evidence, { stores }: Unevenness): number {
  if (rows.length === 0 || stores.some(({ row }) => has(row.sheet, 'Percent|Graph'))) return 1;
  return rows.reduce((sum, row) => sum + (row.id('IndexNum', 'PartitionNum') ?? 0), 0);
}

function unseenSwitch(evidence: Evidence): readonly Question[] {
  return evidence.settings.has(switchName) ? [] : [settings];
}

function openQuestions(evidence: Evidence, { stores, backendId, between }: Unevenness): readonly Question[] {
  const unknown = stores.flatMap((store) => ((store.medium ?? store.path) === undefined ? store.backendId : []));
  const other = unknown.find((id) => id !== backendId);
  const isOtherKnown = stores.some((store) => store.backendId !== backendId && store.medium !== undefined);
  return [
    ...(evidence.backends.length === 0 && stores.every(({ dataBytes }) => dataBytes === 0) ? [ask.backends] : []),
    ...unseenSwitch(evidence),
    ...ask.unseenTasks(evidence, 'running', 'pending'),
    ...(unknown.includes(backendId) ? [ask.disks(backendId)] : []),
    ...(other === undefined || isOtherKnown ? [] : [ask.disks(other)]),
    ...ask.unseenTasks(evidence, 'history'),
    ...(evidence.statistic.tablets === undefined && between === 'backends' ? [ask.statistic] : []),
  ];
}

/** It has started so lately that the balancer may not have seen it. */
function isNew({ backends, config }: Evidence, backendId: number): boolean {
  return backends.some(({ id, row }) => id === backendId && upMsOf(row) <= 2 * config.statisticsIntervalMs);
}

/** The cells in which later releases say, as JSON, whether something is balanced. */
const balanceStates = ['TabletBalanceStat', 'ClusterDiskBalanceStat', 'BackendDiskBalanceStat'];

/** Which kind of balance a row says is lacking. Colocate groups have a balancer of their own. */
function lackIn(row: Row): string | undefined {
  const state = row.text(...balanceStates) ?? '';
  const [, type] = /"type" ?: ?"(\w+)"/.exec(state) ?? [];
  const isLacking = /"balanced" ?: ?false/.test(state) || row.flag('Balanced') === false;
  const lack = isLacking ? (type ?? row.text('BalanceType')) : undefined;
  return /colocat/i.test(lack ?? '') ? undefined : lack;
}

/** What the cluster itself calls unbalanced, where no other view shows how much. */
function calledUneven(evidence: Evidence): readonly Problem[] {
  const rows = rowsWith(evidence.sheets, ['Balanced', ...balanceStates].join('|')).filter(lackIn);
  if (rows.length === 0) return [];
  const what = `the cluster calls this unbalanced: ${listed(distinct(rows.flatMap((row) => lackIn(row) ?? [])))}`;
  const open =
    allTasks(evidence).filter((task) => task.isMove && isOpen(task)).length ||
    rows.reduce((sum, row) => sum + (row.id('PendingTablets') ?? 0) + (row.id('RunningTablets') ?? 0), 0);
  const questions = [
    ...unseenSwitch(evidence),
    ...ask.unseenTasks(evidence, 'running', 'pending', 'history'),
    ask.backends,
  ];
  const working = open > 0 ? underWay(evidence, open) : { why: 'The text shows no move.', ...asking(...questions) };
  const quotes = quotesOf(
    rows,
    `StorageMedium|BalanceType|Balanced|PendingTablets|RunningTablets|${balanceStates.join('|')}`,
  );
  return [problemOf(evidence.config.disableBalance ? hindered([switchedOff]) : working, { what, quotes })];
}

/** Something that an operator would call uneven. Whether the cluster does too is for the model to say. */
interface Unevenness {
  readonly between: 'backends' | 'disks';
  readonly what: string;
  readonly rows: readonly Row[];
  /** What could be evened out. Empty where the disks were not shown. */
  readonly stores: readonly Store[];
  /** The backend that should get more, or whose disks differ. */
  readonly backendId: number;
  /** The backend that is fuller, if that is only because of other files than replicas. */
  readonly cluttered?: number | undefined;
}

function unevennessIn(evidence: Evidence): readonly Unevenness[] {
  const stores = storesIn(evidence);
  const acrossBackends = [...betweenBackends(stores), ...ofTable(evidence, stores)];
  const withinOne = [...grouped(stores, ({ backendId, medium }) => `${backendId} ${medium}`).values()].flatMap((same) =>
    byUse('disks', same),
  );
  return [...acrossBackends.slice(0, 1), ...[...withinOne, ...bySums(evidence, stores)].slice(0, 1)];
}

/** Whether nothing would be said of these stores: those of the cluster, or the disks of one backend. */
function isEven(between: Unevenness['between'], stores: readonly Store[]): boolean {
  return (between === 'disks' ? byUse(between, stores) : betweenBackends(stores)).length === 0;
}

/**
 * Whether the model's balancer makes it so. The disks of a backend must get even with and without moves by the numbers of replicas, which
 * depend on what was not shown, and also when the backend has given to others what it has above the average.
 */
function getsEven(evidence: Evidence, between: Unevenness['between'], layout: Layout): boolean {
  if (between === 'backends') return isEven(between, balanced(layout));
  const kept = Math.min(1, dataShareOf(storesIn(evidence)) / dataShareOf(layout.stores) || 1);
  const drained = layout.stores.map((store) => withData(store, kept * store.dataBytes));
  const withoutCounts = { ...layout, partitions: Infinity };
  return [layout, withoutCounts, { ...withoutCounts, stores: drained }].every((each) =>
    isEven(between, balanced(each)),
  );
}

function betweenBackends(stores: readonly Store[]): readonly Unevenness[] {
  const media = [...grouped(stores, ({ medium }) => medium ?? 'HDD').values()];
  return [...byCount(stores, ''), ...media.flatMap((same) => byUse('backends', summed(same), stores))];
}

/** Shares that differ by less are even, whatever is configured: a high threshold is a reason for unevenness, not a denial of it. */
const SPREAD = 0.1;

function extremes(members: readonly Store[], amountOf: (store: Store) => number): readonly (Store | undefined)[] {
  const sorted = members.toSorted((one, other) => amountOf(one) - amountOf(other));
  return [sorted[0], sorted.at(-1)];
}

function summed(stores: readonly Store[]): readonly Store[] {
  return [...grouped(stores, ({ backendId }) => backendId).values()].map((own) => ({
    ...own[0],
    totalBytes: sumOf(own, 'totalBytes'),
    freeBytes: sumOf(own, 'freeBytes'),
    dataBytes: sumOf(own, 'dataBytes'),
    replicas: sumOf(own, 'replicas'),
  }));
}

function shareOf({ totalBytes, freeBytes }: Store): number {
  return 1 - freeBytes / totalBytes;
}

/** A backend with less than half of the average, unless its disks are as full as the others. */
function byCount(stores: readonly Store[], of: string): readonly Unevenness[] {
  const backends = summed(stores);
  const [least, most] = extremes(backends, ({ replicas }) => replicas);
  if (least === undefined || most === undefined || most.replicas - least.replicas < 2) return [];
  const average = sumOf(backends, 'replicas') / backends.length;
  const isAsFull = least.dataBytes > 0 && shareOf(least) >= shareOf(most);
  if (least.replicas >= average / 2 || isAsFull) return [];
  const few = least.replicas === 0 ? `has no replica${of}` : `has only ${least.replicas} replicas${of}`;
  const what = `backend ${least.backendId} ${few}, while backend ${most.backendId} has ${most.replicas}`;
  return [{ between: 'backends', what, rows: [least.row, most.row], stores, backendId: least.backendId }];
}

/** ADMIN SHOW REPLICA DISTRIBUTION lists every backend, also those that can take nothing. */
function ofTable({ sheets, backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  const rows = lastWith(sheets, 'BackendId', 'ReplicaNum', 'Percent|Graph')?.rows ?? [];
  const counts = rows.flatMap((row) => {
    const [backendId, replicas] = [row.id('BackendId'), row.id('ReplicaNum')];
    const store = stores.find((each) => each.backendId === backendId);
    if (backendId === undefined || replicas === undefined || (backends.length > 0 && store === undefined)) return [];
    return [{ ...emptySpace, row, backendId, replicas, medium: store?.medium }];
  });
  return byCount(counts, ' of the table');
}

/** The fullest and the emptiest of these backends or disks, if they differ. */
function byUse(between: Unevenness['between'], same: readonly Store[], stores = same): readonly Unevenness[] {
  const [least, most] = extremes(same, shareOf);
  if (least === undefined || most === undefined || shareOf(most) - shareOf(least) <= SPREAD) return [];
  const cluttered = dataShareOf([most]) - dataShareOf([least]) <= SPREAD / 2 ? most.backendId : undefined;
  const on = most.backendId === 0 ? '' : `on backend ${most.backendId}, `;
  const [fuller, emptier, { backendId }] =
    between === 'disks'
      ? [`${on}the disk ${most.path}`, least.path, most]
      : [`backend ${most.backendId}`, `backend ${least.backendId}`, least];
  const what = `${fuller} is ${percentText(shareOf(most))} full, and ${emptier} only ${percentText(shareOf(least))}`;
  return [{ between, what, rows: [most.row, least.row], stores, backendId, cluttered }];
}

function bySums({ backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  return backends.flatMap(({ id, row, disks }) => {
    const [whole = 1, fullest = 0] = [row.share('UsedPct'), row.share('MaxDiskUsedPct')];
    if (disks.length > 0 || fullest - whole <= SPREAD || !stores.some(({ backendId }) => backendId === id)) return [];
    const what = `one disk of backend ${id} is ${percentText(fullest)} full, while the whole backend is at ${percentText(whole)}`;
    return [{ between: 'disks', what, rows: [row], stores: [], backendId: id } as const];
  });
}
