import type { TabletView } from '../../adapters/adapter.ts';
import { designOf, offersQuorum } from '../../model/design.ts';
import type { Command } from '../../model/scenario.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  declines,
  Faults,
  implied,
  type Say,
  type Step,
  stated,
  type TabletProperty,
  Tablets,
  Tasks,
} from '../questions/index.ts';
import {
  continuesLoad,
  couldStore,
  factsOfRefusal,
  type Loading,
  loadingOf,
  markedSinceWritten,
  mayFail,
  mayHaveStored,
  passesQuorumCheck,
  visibleLoadOf,
  withoutGap,
  writableReplicas,
} from './loading.ts';
import { loadVersionProperties } from './loadVersions.ts';
import { knownQuorums } from './quorum.ts';
import { visibleVersions } from './witnesses.ts';
import { writeQuorumLaws } from './writeQuorumLaws.ts';

const described = { level: 'must', suite: 'replication', needs: [] } as const;
const loadKinds = ['load', 'prepareLoad', 'commitLoad'] as const;
const publishedByQuorum = convention(
  'DatabaseTransactionMgr',
  'a load becomes visible only when a quorum of replicas is complete with it',
);

/** Properties of write quorum and versions (R02 to R05, R13). */
export const writeQuorumProperties: readonly TabletProperty[] = [
  ...writeQuorumLaws,
  {
    ...described,
    id: 'WQ-3',
    title: 'an acknowledged write is stored on a write quorum of the replicas of every tablet that it touched',
    clauses: ['R02', 'R03'],
    losesRows: ['visible though never held'],
    witness: visibleVersions,
    conclusive: ['visible though never held', 'never held by a quorum'],
    basis: stated('Write quorum', 'a write succeeds only when a quorum of replicas has acknowledged it', 'R03'),
    basisOfKinds: {
      'success without partition': implied(
        'Loading data into a multi-replica table',
        'a load succeeds after tablets have stored its data, and a partition that is not there has none',
      ),
      'visible below quorum': publishedByQuorum,
      'never held by a quorum': publishedByQuorum,
      'visible on no replica': implied(
        'Loading data into a multi-replica table',
        'queries read replicas that have the version, so a load is not visible while none has it',
      ),
    },
    form: 'outcome',
    on: loadKinds,
    judge: judgeQuorum,
  },
  ...loadVersionProperties,
  {
    ...described,
    id: 'WQ-10',
    title: 'a replica that has missed an earlier write does not count towards the quorum, even when it reports success',
    clauses: ['R05'],
    basis: convention('OlapTableTxnStateListener', 'a replica that has missed a version does not count at a commit'),
    witness: () => judgeCommit,
    form: 'outcome',
    on: loadKinds,
    judge: judgeGaps,
  },
  {
    ...described,
    id: 'WQ-12',
    title: 'a write succeeds if a write quorum of healthy replicas can store it',
    clauses: ['R13'],
    basis: declarable(
      stated('Automatic replica repair', 'a repair holds up no load whose quorum can still be met', 'R13'),
      'fixed_primary',
    ),
    form: 'outcome',
    on: loadKinds,
    judge: (step, say) => {
      const loading = loadingOf(step);
      if (loading === undefined || mayFail(say, step, loading, loading.quorumOf)) return;
      say.exercised();
      if (step.outcome.kind === 'refused')
        say.violated(
          'refused with quorum',
          `every tablet has a quorum of healthy replicas, but the write failed: ${step.outcome.message}`,
          factsOfRefusal(step, loading),
        );
    },
  },
  {
    ...described,
    id: 'WQ-13',
    title: 'a write fails if fewer replicas than the quorum can store it',
    clauses: ['R03', 'R13'],
    basis: stated('Write quorum', 'a load fails when fewer replicas than the quorum report success', 'R03'),
    basisOfKinds: {
      'tablet not named': convention('OlapTableSink', 'the error of a load names the tablet or the backend'),
    },
    form: 'outcome',
    on: ['load'],
    judge: judgeTooFewReplicas,
  },
  {
    ...described,
    id: 'WQ-14',
    title: 'an unknown value of write_quorum is refused, and the table keeps its old value',
    titleFor: ({ writeQuorums }) =>
      writeQuorums.length < knownQuorums.length
        ? `any write quorum but ${writeQuorums.join(' or ')} is refused, and the table keeps its old value`
        : undefined,
    clauses: ['R04'],
    basis: implied('Write quorum', 'write_quorum has three values, so no other can be set'),
    conclusive: true,
    form: 'outcome',
    on: ['createTable', 'alterWriteQuorum'],
    judge: judgeUnknownQuorum,
  },
  {
    ...described,
    id: 'WQ-20',
    title: 'under MAJORITY, a write succeeds although one replica of three fails',
    clauses: ['R03', 'R13'],
    basis: stated('Write quorum', 'MAJORITY is met by more than half of the replicas', 'R03'),
    form: 'outcome',
    on: ['load'],
    appliesTo: (profile) => offersQuorum(profile, 'MAJORITY'),
    judge: judgeSingleFailure,
  },
];

function judgeGaps(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  say.exercised();
  for (const short of loading.before.filter((tablet) => withoutGap(step, tablet) < loading.quorumOf(tablet)))
    about(say, short).violated(
      'gap counted',
      `the write succeeded, but only ${withoutGap(step, short)} of ${loading.quorumOf(short)} replicas of ${Tablets.describe(short)} held every earlier version`,
    );
}

/** A load that counted a gap may never become visible. So this goes by the commit, and by the tablets that nothing has repaired meanwhile. */
function judgeCommit(step: Step, say: Say): void {
  const loading = passesQuorumCheck(step) ? loadingOf(step) : undefined;
  // A load in two steps was written under other faults than those of its commit.
  const mayHaveWritten = ({ BackendId }: ReplicaStatusRow): boolean =>
    continuesLoad(step.command) || couldStore(step, Cluster.backendName(step.before, BackendId));
  for (const tablet of loading?.before.filter((each) => isUnrepaired(step, each)) ?? []) {
    const whole = tablet.replicas.filter((row) => row.LastFailedVersion < 0 && mayHaveWritten(row));
    const needed = loading?.quorumOf(tablet) ?? 0;
    say.exercised();
    if (whole.length < needed)
      about(say, tablet).violated(
        'gap counted',
        `the write was ${step.command.do === 'prepareLoad' ? 'prepared' : 'committed'}, but only ${whole.length} of ${needed} replicas of ${Tablets.describe(tablet)} could store it and had missed no version`,
      );
  }
}

function isUnrepaired({ after }: Step, was: TabletView): boolean {
  const is = Cluster.tabletWithId(after, was.tabletId);
  const isRepaired =
    Tasks.endedFor(after, was.tabletId).some(Tasks.isFinishedClone) || Tasks.isInHand(after, was.tabletId);
  const staysBehind = ({ ReplicaId, LastFailedVersion, Version }: ReplicaStatusRow): boolean =>
    LastFailedVersion < 0 || Tablets.rowWithId(is, ReplicaId)?.Version === Version;
  return !isRepaired && Tablets.haveSameReplicas(was, is) && was.replicas.every(staysBehind);
}

/** A system may make the partition for the load, so it must be absent afterwards as well. */
function judgePartitions({ command, outcome, before, after, isRunning }: Step, say: Say): void {
  if (command.do !== 'load' || outcome.kind !== 'loaded') return;
  const isAbsent = (name: string): boolean =>
    [before, after].every((seen) => Cluster.partition(Cluster.table(seen, command.table), name) === undefined);
  const absent = command.partitions.find(isAbsent);
  if (absent === undefined || declines(say, isRunning && 'a new partition may not be shown yet')) return;
  say.violated('success without partition', `the write succeeded, but ${command.table} has no partition ${absent}`);
}

function judgeQuorum(step: Step, say: Say): void {
  judgePartitions(step, say);
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  say.exercised();
  const { quorumOf, before, after } = loading;
  for (const [nth, tablet] of after.entries()) {
    const holding = Tablets.completeRows(tablet).length;
    const needed = quorumOf(tablet) - markedSinceWritten(step, before[nth]).length;
    if (holding >= needed) continue;
    about(say, tablet).violated(
      shortfallOf(step, tablet, needed),
      `the write succeeded, but ${Tablets.describe(tablet)} has ${holding} of ${quorumOf(tablet)} replicas with its data`,
    );
  }
}

/** The kind of a tablet's lack of complete replicas after a visible load. A backend that is down cannot show what it has stored. */
function shortfallOf(step: Step, tablet: TabletView, needed: number): string {
  const stored = tablet.replicas.filter((row) => mayHaveStored(step, tablet, row));
  if (stored.length < needed) return 'success below quorum';
  const isDown = stored.some((row) => step.ledger.crashed.has(Cluster.backendName(step.before, row.BackendId)));
  return Tablets.completeRows(tablet).length === 0 && !isDown ? 'visible on no replica' : 'visible below quorum';
}

/** A real backend names a peer that fails by its address, which no observation has. */
const backendAddress = /(?:^|addr=)\d+(?:\.\d+){3}:/;

function judgeTooFewReplicas(step: Step, say: Say): void {
  const loading = loadingOf(step);
  const short = loading?.before.find((tablet) => writableReplicas(step, tablet) < loading.quorumOf(tablet));
  if (loading === undefined || short === undefined) return;
  if (step.ledger.labels.has(loading.label)) return void say.skipped?.('the label was used before');
  say.exercised();
  if (step.outcome.kind === 'loaded') {
    about(say, short).violated(
      'loaded below quorum',
      `the write succeeded, but fewer replicas of ${Tablets.describe(short)} than the quorum can be written`,
    );
  } else if (step.outcome.kind === 'refused') {
    const { message } = step.outcome;
    // What is refused before anything is written names a tablet; what fails while it is written names the backend.
    const isNamed = ({ tabletId, replicas }: TabletView): boolean =>
      message.includes(tabletId) || replicas.some(({ BackendId }) => message.includes(BackendId));
    // Without any backend a load cannot even be planned, and none of them is more to blame than another.
    const hasBackend = step.before.backends.some(({ name }) => !step.ledger.crashed.has(name));
    const hasAddress = step.isRunning === true && backendAddress.test(message);
    const hasTablets = designOf(step.profile).groups === 'tables';
    if (hasTablets && hasBackend && !hasAddress && !loading.before.some(isNamed))
      say.violated(
        'tablet not named',
        `the write failed without naming a tablet or a backend: ${message}`,
        Faults.factsOfCall(step),
      );
  }
}

function quorumIn(command: Command): { table: string; value: string } | undefined {
  if (command.do === 'alterWriteQuorum') return { table: command.table, value: command.writeQuorum };
  if (command.do !== 'createTable' || command.writeQuorum === undefined) return undefined;
  return { table: command.table, value: command.writeQuorum };
}

function judgeUnknownQuorum(step: Step, say: Say): void {
  const wanted = quorumIn(step.command);
  if (wanted === undefined || offersQuorum(step.profile, wanted.value.toUpperCase())) return;
  say.exercised();
  const lacking = knownQuorums.includes(wanted.value.toUpperCase()) ? ', although the declared design lacks it' : '';
  if (step.outcome.kind === 'done')
    say.violated('unknown quorum accepted', `write_quorum "${wanted.value}" was accepted${lacking}`);
  const was = Cluster.table(step.before, wanted.table)?.writeQuorum;
  const is = Cluster.table(step.after, wanted.table)?.writeQuorum;
  // A new table has no old value. That it is there is a change only if the statement was refused.
  if (was === undefined && step.outcome.kind === 'done') return;
  if (was !== is)
    say.violated('quorum changed', `write_quorum of ${wanted.table} went from ${was ?? 'none'} to ${is ?? 'none'}`);
}

function judgeSingleFailure(step: Step, say: Say): void {
  const loading = loadingOf(step);
  if (loading === undefined || !meetsFailureAmongThree(step, loading) || mayFail(say, step, loading, () => 2)) return;
  say.exercised();
  if (step.outcome.kind === 'refused')
    say.violated(
      'one failure fails the load',
      `two of three replicas are healthy everywhere, but: ${step.outcome.message}`,
      factsOfRefusal(step, loading),
    );
}

/** Whether the load needs two of three replicas, and not all three of some tablet are certain to store it. */
function meetsFailureAmongThree({ before }: Step, loading: Loading): boolean {
  return (
    Cluster.table(before, loading.table)?.writeQuorum === 'MAJORITY' &&
    loading.before.every((tablet) => tablet.replicationNum === 3) &&
    loading.sure().some((count) => count !== 3)
  );
}
