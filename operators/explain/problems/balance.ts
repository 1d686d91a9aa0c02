import { grouped } from '../../../model/util/lists.ts';
import { counted } from '../../../reports/text.ts';
import {
  allTasks,
  type Evidence,
  has,
  heardAtMs,
  isOpen,
  lastWith,
  type Row,
  rowsWith,
  type SeenTask,
  sharesData,
} from '../evidence/index.ts';
import { emptySpace } from '../forecast/cases.ts';
import { type Hindrance, hindrancesIn, otherFiles, switchesIn, switchName } from '../forecast/hindrances.ts';
import { dataShareOf, picksMoves, type Store, storesIn } from '../forecast/moves.ts';
import {
  advice,
  asking,
  backendsTold,
  endedBy,
  onceCopied,
  type Problem,
  provided,
  type Question,
  quotesOf,
  type Reason,
  type Step,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { distinct, listed, percentText } from '../words.ts';

const columns =
  'BackendId|BeId|RootPath|StorageMedium|TabletNum|ReplicaNum|DataUsedCapacity|OtherUsedCapacity|UsedPct|MaxDiskUsedPct|TotalUsedPct|UsedPercent|Class';
const settings = ask.settings('balanc', 'whether balancing is switched on, and where its thresholds lie');
const rule = 'The balancer moves replicas of healthy tablets from fuller to emptier places of the same medium.';

/** Uneven backends and disks, and why nothing is moved. */
export function balanceProblems(evidence: Evidence, told: readonly Problem[]): readonly Problem[] {
  // Moves that fail are the reason why it stays uneven.
  if (sharesData(evidence.backends) || told.some(({ harm }) => harm === 'uneven')) return [];
  const full = backendsTold(told, 'disk-full', 'no-room');
  const found = unevennessIn(evidence).filter(
    ({ stores, backendId, cluttered = -1 }) => !full.has(stores.length === 0 ? backendId : cluttered),
  );
  if (found.length === 0) return calledUneven(evidence);
  return found.flatMap((uneven) => {
    const reason = reasonOf(evidence, uneven);
    if (reason === undefined) return [];
    const quotes = quotesOf(uneven.rows, columns);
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
  const layout = { config, stores, partitions: partitionsIn(evidence, uneven) };
  const withoutFiles = (between === 'disks' ? betweenDisks : betweenBackends)(clutter.remove(layout).stores);
  if (uneven.cluttered !== undefined && withoutFiles.length === 0) return hindered([clutter]);
  const immovable = (why: string): Reason =>
    uneven.cluttered === undefined
      ? { cause: 'nothing-can-move', why, ...endedBy([makeRoom]) }
      : hindered([clutter], makeRoom);
  if (between === 'backends' && holdsAll(evidence, uneven))
    return immovable(`But backend ${backendId} has a replica of every tablet already, and takes no second one.`);
  const off = ifSwitchedOff(evidence);
  if (off !== undefined) return off;
  if (picksMoves(layout)) return wouldMove(evidence, uneven);
  const [first, ...others] = hindrancesIn(layout, backendId);
  if (first === undefined)
    return immovable(
      between === 'disks' && config.balanceBy === 'loadScore'
        ? 'According to the documentation it moves nothing between the disks of one backend.'
        : 'But no replica can be moved so that the difference gets smaller.',
    );
  // Backends of two media are meant to differ.
  if (first.cause === 'other-medium' && replicasOn(uneven) > 0) return undefined;
  const isByThresholds =
    first.cause !== 'other-medium' && !evidence.settings.has('tablet_sched_balance_load_score_threshold');
  return {
    ...hindered([first, ...others], askAgain),
    provisos: isByThresholds ? provided('the settings of the balancer are the usual ones', [settings]) : [],
  };
}

function ifSwitchedOff({ config }: Evidence): Reason | undefined {
  const [first, ...others] = switchesIn(config);
  return first && hindered([first, ...others], askAgain);
}

function hindered(blocking: readonly [Hindrance, ...Hindrance[]], ...more: readonly Step[]): Reason {
  const steps = [...blocking.map(({ step }) => step), ...more];
  return { cause: blocking[0].cause, why: blocking.map(({ why }) => why).join(' '), ...endedBy(steps) };
}

/** How far the moves get depends on tablets that were not shown. */
export const askAgain = advice('ask again if a difference stays once the moves have ended');

/** For a difference that no setting of the balancer takes away. */
const makeRoom = advice('where a difference stays, enlarge the fuller disks before they are full');

function underWay(evidence: Evidence, open: number): Reason {
  const why = `It is at work${open === 0 ? ': moves have just finished' : `, with ${counted(open, 'move')} waiting or running`}.`;
  const provisos = provided('the moves succeed', ask.unseenTasks(evidence, 'history'));
  return { cause: 'balance-under-way', why, outlook: onceCopied, provisos };
}

/** The model picks moves, and the text shows none. */
function wouldMove(evidence: Evidence, uneven: Unevenness): Reason {
  const open = openQuestions(evidence, uneven);
  const would = 'By its rules it would move some here';
  if (open.length > 0) return { why: `${would}, and the text does not show whether it does.`, ...asking(...open) };
  const why = `${would}, but no move is listed. It leaves out backends that have only just joined, colocate tables, tables that are being altered, tablets that are unhealthy or too large, and partitions whose few tablets cannot be spread more evenly.`;
  return { why, ...asking(ask.colocation) };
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
  return summed(stores).find((store) => store.backendId === backendId)?.replicas ?? 0;
}

function holdsAll({ statistic: { tablets = 0 } }: Evidence, uneven: Unevenness): boolean {
  return tablets > 0 && replicasOn(uneven) >= tablets;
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
  const statistic = evidence.statistic.tablets === undefined && between === 'backends' ? [ask.statistic] : [];
  const unknown = stores
    .filter(({ medium, path }) => medium === undefined && path === undefined)
    .map((store) => store.backendId);
  const other = unknown.find((id) => id !== backendId);
  const isOtherKnown = stores.some((store) => store.backendId !== backendId && store.medium !== undefined);
  return [
    ...(evidence.backends.length === 0 && stores.every(({ dataBytes }) => dataBytes === 0) ? [ask.backends] : []),
    ...unseenSwitch(evidence),
    ...ask.unseenTasks(evidence, 'running', 'pending'),
    ...(unknown.includes(backendId) ? [ask.disks(backendId)] : []),
    ...(other === undefined || isOtherKnown ? [] : [ask.disks(other)]),
    ...ask.unseenTasks(evidence, 'history'),
    ...statistic,
  ];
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
  return [problemOf(ifSwitchedOff(evidence) ?? working, { what, quotes })];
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
  const withinOne = [...grouped(stores, ({ backendId, medium }) => `${backendId} ${medium}`).values()].flatMap(
    betweenDisks,
  );
  return [...acrossBackends.slice(0, 1), ...[...withinOne, ...bySums(evidence, stores)].slice(0, 1)];
}

function betweenBackends(stores: readonly Store[]): readonly Unevenness[] {
  const media = [...grouped(stores, ({ medium }) => medium ?? 'HDD').values()];
  return [...byCount(stores, ''), ...media.flatMap((same) => byUse(same, stores))];
}

/** Shares that differ by less are even, whatever is configured: a high threshold is a reason for unevenness, not a denial of it. */
const SPREAD = 0.1;

function extremes(members: readonly Store[], amountOf: (store: Store) => number): readonly (Store | undefined)[] {
  const sorted = members.toSorted((one, other) => amountOf(one) - amountOf(other));
  return [sorted[0], sorted.at(-1)];
}

function sumOf(stores: readonly Store[], part: 'totalBytes' | 'freeBytes' | 'dataBytes' | 'replicas'): number {
  return stores.reduce((all, store) => all + store[part], 0);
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

function spreadOf(stores: readonly Store[], toldBy: (least: Store, most: Store) => Omit<Unevenness, 'rows'>) {
  const [least, most] = extremes(stores, shareOf);
  if (least === undefined || most === undefined || shareOf(most) - shareOf(least) <= SPREAD) return [];
  const isCluttered = dataShareOf(most) - dataShareOf(least) <= SPREAD / 2;
  return [{ ...toldBy(least, most), rows: [most.row, least.row], cluttered: isCluttered ? most.backendId : undefined }];
}

function fullText(store: Store): string {
  return percentText(shareOf(store));
}

function byUse(same: readonly Store[], stores: readonly Store[]): readonly Unevenness[] {
  return spreadOf(summed(same), (least, most) => {
    const what = `backend ${most.backendId} is ${fullText(most)} full, and backend ${least.backendId} only ${fullText(least)}`;
    return { between: 'backends', what, stores, backendId: least.backendId };
  });
}

/** ADMIN SHOW REPLICA DISTRIBUTION lists every backend, also those that can take nothing. */
function ofTable({ sheets, backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  const rows = lastWith(sheets, 'BackendId', 'ReplicaNum', 'Percent|Graph')?.rows ?? [];
  const counts = rows.flatMap((row) => {
    const [backendId, replicas] = [row.id('BackendId'), row.id('ReplicaNum')];
    const store = stores.find((each) => each.backendId === backendId);
    if (backendId === undefined || replicas === undefined || (backends.length > 0 && store === undefined)) return [];
    return [{ ...emptySpace, row, backendId, replicas, path: undefined, medium: store?.medium }];
  });
  return byCount(counts, ' of the table');
}

function betweenDisks(stores: readonly Store[]): readonly Unevenness[] {
  return spreadOf(stores, (least, most) => {
    const on = most.backendId === 0 ? '' : `on backend ${most.backendId}, `;
    const what = `${on}the disk ${most.path} is ${fullText(most)} full, and ${least.path} only ${fullText(least)}`;
    return { between: 'disks', what, stores, backendId: most.backendId };
  });
}

function bySums({ backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  return backends.flatMap(({ id, row, disks }) => {
    const [whole = 1, fullest = 0] = [row.share('UsedPct'), row.share('MaxDiskUsedPct')];
    if (disks.length > 0 || fullest - whole <= SPREAD || !stores.some(({ backendId }) => backendId === id)) return [];
    const what = `one disk of backend ${id} is ${percentText(fullest)} full, while the whole backend is at ${percentText(whole)}`;
    return [{ between: 'disks', what, rows: [row], stores: [], backendId: id } as const];
  });
}
