import type { Observation } from '../../adapters/adapter.ts';
import type { ShowBalance } from '../../model/scenario.ts';
import {
  Cluster,
  excuses,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { type BalanceClaim, claimIn, membersIn } from './balanceCells.ts';
import { isSame, resultsOf, type Shown, shownRows, wholeNumber } from './results.ts';

const described = { edition: '4.0', level: 'must', suite: 'operations', needs: ['showBalance'] } as const;
const ofAnswer = { ...described, form: 'outcome', on: ['showBalance'] } as const;

const types = [
  'inter-node disk usage',
  'inter-node tablet distribution',
  'intra-node disk usage',
  'intra-node tablet distribution',
];

/** The documents give no threshold. Used shares that are further apart are not balanced, unless the profile's thresholds say so (interpretation 31). */
const WIDEST_GAP = 0.5;
/** The example of the documents calls two more tablets an imbalance. */
const WIDEST_TABLET_GAP = 1;
/** A used share may be rounded to whole percent. */
const SHARE_ERROR = 0.01;

/** The states of balance that the views show since the edition 4.0 (R32 to R34). */
export const balanceStateProperties: readonly Property[] = [
  {
    ...ofAnswer,
    id: 'BS-1',
    title:
      'balance_stat has each type of balance for each medium, counts the moves, and agrees with the views of details',
    clauses: ['R32'],
    basis: stated(
      'View System Balance Status',
      'for each medium and type it shows whether there is balance, and how many tablets wait and run',
      'R32',
    ),
    judge: judgeSummary,
  },
  {
    ...ofAnswer,
    id: 'BS-2',
    title:
      'the balance state of disks says whether they are evenly filled, and otherwise names the fullest and the emptiest disk',
    clauses: ['R33'],
    basis: stated(
      'View System Balance Status',
      'where disk use is not balanced, the highest and the lowest are shown with their backends or paths',
      'R33',
    ),
    judge: judgeDisks,
  },
  {
    ...described,
    id: 'BS-3',
    title: "TabletBalanceStat and TABLET_BALANCED say whether a partition's tablets are spread evenly",
    clauses: ['R34'],
    basis: stated(
      'View System Balance Status',
      'both show whether the tablets are distributed evenly, the former with details',
      'R34',
    ),
    form: 'eventually',
    start: watchTablets,
  },
];

/** The rows of the answers to `showBalance`. */
function viewsIn(step: Step) {
  const [summary = [], media = [], indexes = [], listed = [], backends = []] = resultsOf(step).map((result) =>
    shownRows(result),
  );
  return { summary, media, indexes, listed, backends };
}

const mayBeOfTwoMoments = excuses<[Step]>({
  'the answers may be of different moments': ({ before, after, isRunning }) =>
    isRunning === true || before.nowMs !== after.nowMs,
});

function judgeSummary(step: Step, say: Say): void {
  const { command, outcome, before, after } = step;
  const isOfKnownPartition =
    command.do === 'showBalance' &&
    Cluster.partition(Cluster.table(before, command.table), command.partition) !== undefined;
  if (!isOfKnownPartition) return;
  say.exercised();
  if (outcome.kind === 'refused')
    return void say.violated('refused', `a documented view of balance was refused: ${outcome.message}`);
  if (mayBeOfTwoMoments(say, step)) return;
  const { summary, media, indexes } = viewsIn(step);
  const claimOf = (medium: string | undefined, type: string): string | undefined =>
    summary.find((row) => row.cell('StorageMedium') === medium && row.cell('BalanceType') === type)?.cell('Balanced');
  for (const medium of media.map((row) => row.cell('StorageMedium'))) {
    const missing = types.find((type) => !/^(?:true|false)$/i.test(claimOf(medium, type) ?? ''));
    if (missing !== undefined) say.violated('type missing', `balance_stat says nothing of ${missing} on ${medium}`);
  }
  judgeCount(say, summary, 'PendingTablets', after.pending);
  judgeCount(say, summary, 'RunningTablets', after.running);
  const details = [
    ...media.map((row) => [row.cell('StorageMedium'), row.cell('ClusterDiskBalanceStat')] as const),
    ...indexes.map((row) => [Cluster.table(after, command.table)?.medium, row.cell('TabletBalanceStat')] as const),
  ];
  for (const [medium, cell] of details) {
    const type = String(membersIn(cell)?.get('type')).toLowerCase().replace('_', '-').replaceAll('_', ' ');
    if (membersIn(cell)?.get('balanced') === false && claimOf(medium, type)?.toLowerCase() === 'true')
      say.violated(
        'summary contradicts details',
        `${type} on ${medium} is called balanced, but another view says ${cell}`,
      );
  }
}

function judgeCount(say: Say, summary: readonly Shown[], column: string, tasks: Observation['pending']): void {
  const moves = tasks.filter(({ Type }) => Type === 'BALANCE').length;
  const shown = summary.reduce((sum, row) => sum + (wholeNumber(row.cell(column)) ?? Number.NaN), 0);
  if (summary.length > 0 && shown !== moves)
    say.violated('moves miscounted', `${column} sums up to ${shown}, but the task list has ${moves} moves`);
}

function judgeDisks(step: Step, say: Say): void {
  const { summary, media, backends } = viewsIn(step);
  for (const row of backends) claimIn('BackendDiskBalanceStat', row.cell('BackendDiskBalanceStat'), say);
  const shares = new Map(
    backends
      .filter((row) => row.cell('Available') === 'true' && Number(row.cell('Capacity')) > 0)
      .map((row) => [row.cell('BeId'), Number(row.cell('UsedCapacity')) / Number(row.cell('Capacity'))]),
  );
  for (const row of media) {
    const claim = claimIn('ClusterDiskBalanceStat', row.cell('ClusterDiskBalanceStat'), say);
    const isOfBackends = row.cell('StorageMedium') === summary[0]?.cell('StorageMedium');
    if (claim !== undefined && isOfBackends && !mayBeOfTwoMoments(say, step))
      judgeTruth(say, `the use of ${row.cell('StorageMedium')}`, claim, shares, {
        gap: Math.max(WIDEST_GAP, step.profile.diskSafeThreshold, step.profile.loadScoreThreshold),
        error: SHARE_ERROR,
      });
  }
}

/** `amounts`: what each backend has, by its id. `gap`: the widest one that may still be called balanced. */
function judgeTruth(
  say: Say,
  what: string,
  { isBalanced, extremes }: BalanceClaim,
  amounts: ReadonlyMap<string, number>,
  { gap, error }: { readonly gap: number; readonly error: number },
): void {
  const [most, least] = [Math.max(...amounts.values()), Math.min(...amounts.values())];
  if (isBalanced && most - least > gap + error)
    say.violated(
      'imbalance not shown',
      `${what} ranges from ${least} to ${most} on the backends, but is called balanced`,
    );
  if (extremes === undefined) return;
  const isRight = ({ owner, amount }: typeof extremes.most, extreme: number): boolean =>
    Math.abs(amount - extreme) <= error && Math.abs((amounts.get(owner) ?? Number.NaN) - extreme) <= error;
  if (!isRight(extremes.most, most) || !isRight(extremes.least, least))
    say.violated('wrong extremes', `${what} ranges from ${least} to ${most}, but ${JSON.stringify(extremes)} is shown`);
}

const isSpreadOpen = excuses<[Step, ShowBalance, stillSinceMs: number]>({
  'the state may be as old as the load statistics': ({ after, profile }, _, stillSinceMs) =>
    after.nowMs - stillSinceMs <= profile.statisticsIntervalMs,
  'it is open which backends count': ({ after }, { table }) => !areAllUsable(after, table),
});

/** Notes since when replicas, backends and tables have lain still. */
function watchTablets(): Watcher {
  let stillSinceMs = 0;
  return (step, say) => {
    const { command, before, after } = step;
    if (after.touched.length > 0 || !Cluster.hasSameBackends(before, after) || !isSame(before.tables, after.tables))
      stillSinceMs = after.nowMs;
    if (command.do !== 'showBalance') return;
    const { indexes, listed } = viewsIn(step);
    const [claim] = indexes.map((row) => claimIn('TabletBalanceStat', row.cell('TabletBalanceStat'), say));
    if (claim === undefined || mayBeOfTwoMoments(say, step)) return;
    const flag = listed[0]?.cell('TABLET_BALANCED') ?? '';
    if (!(claim.isBalanced ? /^(?:1|true)$/i : /^(?:0|false)$/i).test(flag))
      say.violated(
        'views disagree',
        `TabletBalanceStat says balanced: ${claim.isBalanced}, but TABLET_BALANCED is "${flag}"`,
      );
    const isBetweenBackends = claim.isBalanced || claim.type === 'INTER_NODE_TABLET_DISTRIBUTION';
    if (isBetweenBackends && !isSpreadOpen(say, step, command, stillSinceMs))
      judgeTruth(
        say,
        `the number of replicas of ${command.table}.${command.partition}`,
        claim,
        countsOf(after, command),
        {
          gap: WIDEST_TABLET_GAP,
          error: 0,
        },
      );
  };
}

function areAllUsable(seen: Observation, table: string): boolean {
  const medium = Cluster.table(seen, table)?.medium;
  return seen.backends.every(
    ({ alive, decommissioned, disks }) =>
      alive && !decommissioned && disks.some((disk) => disk.online && disk.medium === medium),
  );
}

/** The replicas of a partition by backend. */
function countsOf(seen: Observation, { table, partition }: ShowBalance): ReadonlyMap<string, number> {
  const tablets = Cluster.tabletsIn(seen, table, [partition]) ?? [];
  return new Map(seen.backends.map(({ id }) => [id, Tablets.countOn(tablets, id)]));
}
