import type { TabletView } from '../../adapters/adapter.ts';
import type { LoadInFlight } from '../../model/history/ledger.ts';
import { preparedTimeout } from '../../model/replication/configItems.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Loads,
  type Say,
  type Step,
  type TabletProperty,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { type Loading, lacksSure, loadingOf, mayHaveTimedOut, passesQuorumCheck } from './loading.ts';

/** A system need not offer prepared loads, so no certificate waits for these. */
const described = { level: 'should', suite: 'replication', needs: ['prepareLoad'] } as const;
const PAGE = 'the page Stream Load transaction interface';

/** Properties of loads that are prepared and commit later (R02, R03; loads.md#prepared-loads). */
export const preparedLoadProperties: readonly TabletProperty[] = [
  {
    ...described,
    id: 'WQ-22',
    title: 'a write is prepared only if a write quorum of every tablet has stored it',
    clauses: ['R03'],
    basis: convention('DatabaseTransactionMgr', 'the quorum is checked when a load is prepared'),
    form: 'outcome',
    on: ['prepareLoad'],
    judge: judgePrepare,
  },
  {
    ...described,
    id: 'WQ-23',
    title: 'a prepared write can be committed, also after restarts and under a new leader',
    clauses: ['R02', 'R13'],
    basis: convention(PAGE, 'a prepared load outlasts a crash, and can be committed once the cluster is back'),
    form: 'outcome',
    on: ['commitLoad'],
    judge: judgeCommit,
  },
  {
    ...described,
    id: 'WQ-24',
    title: 'nobody reads a prepared write before it is committed',
    clauses: ['R02'],
    basis: convention(PAGE, 'a prepared load can still be rolled back'),
    conclusive: true,
    form: 'outcome',
    on: ['query', 'readReplica'],
    allowsForTime: true,
    judge: judgeRead,
  },
  {
    ...described,
    id: 'WQ-25',
    title: 'a prepared write that is not committed within its timeout is aborted',
    clauses: ['R03'],
    basis: convention(PAGE, `a prepared load is aborted after ${preparedTimeout.name}`),
    needs: ['prepareLoad', 'setConfig', 'virtualTime'],
    form: 'eventually',
    start: watchTimeouts,
  },
];

function judgePrepare(step: Step, say: Say): void {
  const loading = passesQuorumCheck(step) ? loadingOf(step) : undefined;
  const load = loading && step.ledger.inFlight.get(loading.label);
  if (loading === undefined || load === undefined) return;
  if (load.mayBeCloned) return void say.skipped?.('a clone may have copied the open load');
  say.exercised();
  for (const tablet of loading.before) {
    const [stored, needed] = [mostThatStored(step, load, tablet), loading.quorumOf(tablet)];
    if (stored < needed)
      about(say, tablet).violated(
        'prepared below quorum',
        `${loading.label} was prepared, but only ${stored} of ${needed} replicas of ${Tablets.describe(tablet)} could store it`,
      );
  }
}

/** Replicas that came later are counted too: WQ-11 is about those. */
function mostThatStored({ before }: Step, { unreachable }: LoadInFlight, { replicas }: TabletView): number {
  return replicas.filter(({ BackendId }) => !unreachable.has(Cluster.backendName(before, BackendId))).length;
}

/** StarRocks commits whatever has become of the replicas. Its documentation promises that only for a cluster that is back. */
const mayBeRefused = excuses<[step: Step, loading: Loading]>({
  'the load may have timed out': mayHaveTimedOut,
  'too few of the replicas that stored the load are healthy': (_, loading) => lacksSure(loading, loading.quorumOf),
});

function judgeCommit(step: Step, say: Say): void {
  const loading = loadingOf(step);
  const load = loading && step.ledger.inFlight.get(loading.label);
  if (loading === undefined || load?.isPrepared !== true || mayBeRefused(say, step, loading)) return;
  say.exercised();
  if (step.outcome.kind === 'refused')
    say.violated(
      'prepared load lost',
      `${loading.label} was prepared and a write quorum still has it, but its commit failed: ${step.outcome.message}`,
      /when callback \d+ ?could not be found/.test(step.outcome.message) ? { lacksCallback: true } : undefined,
    );
}

function judgeRead({ outcome, ledger }: Step, say: Say): void {
  if (outcome.kind !== 'answered') return;
  for (const [label, { isPrepared, table, partitions }] of ledger.inFlight) {
    if (isPrepared !== true) continue;
    const read = outcome.contents.filter((each) => each.table === table && partitions.includes(each.partition));
    if (read.length > 0) say.exercised();
    if (read.some(({ loads }) => loads.includes(label)))
      about(say, { load: label }).violated(
        'read before its commit',
        `a query returned rows of ${label}, which is only prepared`,
      );
  }
}

/** StarRocks looks for expired loads every 30 seconds (`transaction_clean_interval_second`). */
const GRACE_MS = 35_000;

/** Judges only loads whose timeout is beyond doubt: it was set before they were prepared, and under this leader. */
function watchTimeouts(): Watcher {
  let isSet = false;
  const dueMs = new Map<string, number>();
  return (step, say) => {
    const { command, outcome, before, after, ledger } = step;
    if (command.do === 'changeLeader' || (command.do === 'setConfig' && command.name === preparedTimeout.name)) {
      isSet = command.do === 'setConfig' && outcome.kind === 'done';
      dueMs.clear();
    }
    if (command.do === 'beginLoad') dueMs.delete(command.load);
    if (command.do === 'prepareLoad' && outcome.kind === 'done' && isSet)
      dueMs.set(command.load, after.nowMs + Math.max(0, Loads.preparedTimeoutMs(ledger)));
    if (command.do !== 'commitLoad' || !ledger.inFlight.has(command.load)) return;
    const lateMs = before.nowMs - (dueMs.get(command.load) ?? before.nowMs);
    if (lateMs <= GRACE_MS) return;
    say.exercised();
    if (outcome.kind === 'loaded')
      about(say, { load: command.load }).violated(
        'committed after its timeout',
        `${command.load} was committed ${Math.floor(lateMs / 1000)} s after its timeout`,
      );
  };
}
