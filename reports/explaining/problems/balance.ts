import { counted } from '../../text.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { latestIn, type Row, rowsWith } from '../evidence/sheets.ts';
import { allTasks, isOpen, type SeenTask } from '../evidence/tasks.ts';
import { type Hindrance, hindrancesIn, switchedOff, switchName } from '../forecast/hindrances.ts';
import { picksMoves, type Store } from '../forecast/moves.ts';
import { type Problem, provided, type Question, quotesOf, stuck, untold } from '../problem.ts';
import {
  backendsQuestion,
  colocateQuestion,
  disksQuestion,
  settingsQuestion,
  statisticQuestion,
  unseenTasks,
} from '../questions.ts';
import { distinct, durationText, listed, sentence } from '../words.ts';
import { byPace } from './clones.ts';
import { type Unevenness, unevennessIn } from './unevenness.ts';

const columns = [
  'BackendId',
  'BeId',
  'RootPath',
  'StorageMedium',
  'TabletNum',
  'ReplicaNum',
  'DataUsedCapacity',
  'UsedPct',
  'MaxDiskUsedPct',
  'TotalUsedPct',
  'UsedPercent',
  'Class',
];
const settings = settingsQuestion('balanc', 'whether balancing is switched on, and where its thresholds lie');
const rule = 'The balancer moves replicas of healthy tablets from fuller to emptier places of the same medium.';

/** What is said of an unevenness. Its `why` follows the rule. */
type Reason = Pick<Problem, 'cause' | 'why' | 'outlook' | 'remedies' | 'provisos' | 'questions'>;

/** Uneven backends and disks, and why nothing is moved. */
export function balanceProblems(evidence: Evidence, told: readonly Problem[]): readonly Problem[] {
  // With shared data, backends hold no replicas.
  if (evidence.backends.some(({ row }) => (row.id('StarletPort') ?? 0) > 0)) return [];
  const full = new Set(
    told.flatMap(({ cause, backends = [] }) => (cause === 'disk-full' || cause === 'no-room' ? backends : [])),
  );
  const found = unevennessIn(evidence).filter(
    ({ stores, backendId, cluttered = -1 }) => !full.has(stores.length === 0 ? backendId : cluttered),
  );
  if (found.length === 0) return calledUneven(evidence);
  return found.flatMap((uneven) => {
    const reason = reasonOf(evidence, uneven);
    const quotes = [
      ...quotesOf(uneven.rows, ...columns),
      ...quotesOf(
        reason?.cause === 'balance-off' ? [evidence.settings.get(switchName) ?? []].flat() : [],
        'Key',
        'Value',
      ),
    ];
    return reason === undefined ? [] : [problemOf(reason, { what: uneven.what, quotes, backends: [uneven.backendId] })];
  });
}

function problemOf(reason: Reason, shown: Pick<Problem, 'what' | 'quotes' | 'backends'>): Problem {
  return { ...reason, ...shown, harm: 'uneven', why: `${rule} ${reason.why}`, clauses: ['R23', 'R25'] };
}

function reasonOf(evidence: Evidence, uneven: Unevenness): Reason | undefined {
  const { stores, backendId, between } = uneven;
  const { config } = evidence;
  if (stores.length === 0) return undecided('The text does not show the disks.', [disksQuestion(backendId)]);
  const moves = movesIn(evidence, between);
  if (moves.length > 0 && !config.disableBalance) return underWay(evidence, moves.filter(isOpen).length);
  if (uneven.cluttered !== undefined) return otherFiles(uneven.cluttered);
  if (between === 'backends' && holdsAll(evidence, uneven))
    return immovable(`But backend ${backendId} has a replica of every tablet already, and takes no second one.`);
  const layout = { config, stores, hasSmallPartitions: between === 'backends' && hasSmallPartitions(evidence, stores) };
  if (picksMoves(layout)) return wouldMove(evidence, uneven);
  const [first, ...others] = hindrancesIn(layout, backendId);
  if (first === undefined)
    return immovable(
      between === 'disks' && config.balanceBy === 'loadScore'
        ? 'By the documents it moves nothing between the disks of one backend.'
        : 'But no replica can be moved so that the difference gets smaller.',
    );
  // Backends of two media are meant to differ.
  if (first.cause === 'other-medium' && replicasOn(uneven) > 0) return undefined;
  const isByThresholds =
    first.cause !== 'balance-off' &&
    first.cause !== 'other-medium' &&
    !evidence.settings.has('tablet_sched_balance_load_score_threshold');
  return {
    ...hindered(first, ...others),
    provisos: isByThresholds ? provided('the settings of the balancer are the usual ones', [settings]) : [],
  };
}

function hindered(...all: readonly [Hindrance, ...Hindrance[]]): Reason {
  return {
    cause: all[0].cause,
    why: all.map(({ why }) => why).join(' '),
    outlook: stuck,
    remedies: [all.map(({ step }) => step)],
  };
}

function undecided(why: string, questions: readonly Question[]): Reason {
  return { cause: 'undecided', why, outlook: untold, questions };
}

function immovable(why: string): Reason {
  return {
    cause: 'nothing-can-move',
    why,
    outlook: stuck,
    remedies: [[{ act: 'other', text: 'add a backend, or enlarge the fuller disks, before they are full' }]],
  };
}

function otherFiles(backendId: number): Reason {
  const remedies = [
    [{ act: 'free disks', backends: [backendId], text: 'remove those files from the fuller disks' } as const],
  ];
  return {
    cause: 'other-files',
    why: 'But replicas take about the same share on both. The difference lies in other files, such as trash and logs.',
    outlook: stuck,
    remedies,
  };
}

function underWay(evidence: Evidence, open: number): Reason {
  const text = `${byPace(evidence, Math.max(1, open)).text} Then the next moves are picked.`;
  const why =
    open === 0
      ? 'It is at work: moves have just finished.'
      : `It is at work, with ${counted(open, 'move')} waiting or running.`;
  return {
    cause: 'balance-under-way',
    why,
    outlook: { ends: 'by itself', text },
    provisos: provided('the moves succeed', unseenTasks(evidence, 'history')),
  };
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
  return allTasks(evidence).filter((task) => {
    const isLocal =
      task.status.startsWith('INTRA') || (task.destination !== undefined && task.destination === task.row.id('SrcBe'));
    const isLive =
      isOpen(task) || (task.state === 'FINISHED' && task.agoMs < 2 * evidence.config.statisticsIntervalMs + 60_000);
    return task.isMove && isLive && (between === 'disks' || !isLocal);
  });
}

function replicasOn({ stores, backendId }: Unevenness): number {
  return stores.reduce((sum, store) => sum + (store.backendId === backendId ? store.replicas : 0), 0);
}

function holdsAll({ statistic: { tablets = 0 } }: Evidence, uneven: Unevenness): boolean {
  return tablets > 0 && replicasOn(uneven) >= tablets;
}

/** On average no partition has more replicas than there are backends that hold some. */
function hasSmallPartitions({ statistic: { rows }, catalog }: Evidence, stores: readonly Store[]): boolean {
  const holders = new Set(stores.filter(({ replicas }) => replicas > 0).map(({ backendId }) => backendId)).size;
  if (rows.length === 0)
    return (
      catalog.partitions.length > 0 &&
      catalog.partitions.every(
        ({ row }) => (row.id('Buckets') ?? holders) * (row.id('ReplicationNum') ?? holders) <= holders,
      )
    );
  return rows.every((row) => (row.id('ReplicaNum') ?? 1) <= (row.id('IndexNum', 'PartitionNum') ?? 0) * holders);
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
  const nowMs = latestIn(
    backends.map(({ row }) => row),
    'LastHeartbeat',
  );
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
    'StorageMedium',
    'BalanceType',
    'Balanced',
    'PendingTablets',
    'RunningTablets',
    ...balanceStates,
  );
  return [problemOf(evidence.config.disableBalance ? hindered(switchedOff) : working, { what, quotes })];
}
