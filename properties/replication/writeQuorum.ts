import type { PartitionView, TabletView, TableView } from '../../adapters/adapter.ts';
import type { Command } from '../../model/scenario.ts';
import {
  Cluster,
  convention,
  excuses,
  implied,
  Loads,
  type Say,
  type Step,
  stated,
  type TabletProperty,
  Tablets,
} from '../judging/index.ts';
import {
  type Contents,
  clonesLeaveOpenLoads,
  couldStore,
  isVisible,
  type Loading,
  loadingOf,
  markedSinceWritten,
  mayBeCloned,
  mayFail,
  mayHaveStored,
  mayHaveWritten,
  targetOf,
  visibleLoadOf,
  withoutGap,
  writableReplicas,
} from './loading.ts';
import { knownQuorums } from './quorum.ts';
import { writeQuorumLaws } from './writeQuorumLaws.ts';

const described = { level: 'must', suite: 'replication', needs: [] } as const;
const loadKinds = ['load', 'commitLoad'] as const;
/** Properties of write quorum and versions (R02 to R05, R13). */
export const writeQuorumProperties: readonly TabletProperty[] = [
  ...writeQuorumLaws,
  {
    ...described,
    id: 'WQ-3',
    title: 'a load that succeeded has its data on a write quorum of every tablet that it wrote',
    clauses: ['R02', 'R03'],
    basis: stated('Write quorum', 'a write succeeds only when a quorum of replicas has acknowledged it', 'R03'),
    basisOfKinds: {
      'visible below quorum': convention(
        'DatabaseTransactionMgr',
        'a load becomes visible only when a quorum of replicas is complete with it',
      ),
      'visible on no replica': implied(
        'Loading data into a multi-replica table',
        'queries read replicas that have the version, so a load is not visible while none has it',
      ),
    },
    form: 'outcome',
    on: loadKinds,
    judge: judgeQuorum,
  },
  {
    ...described,
    id: 'WQ-6',
    title: 'a failed load changes nothing that a client can see, ever',
    clauses: ['R03'],
    basis: implied(
      'Loading data into a multi-replica table',
      'data becomes visible after it is stored, as part of a success; a failed load has none',
    ),
    basisOfKinds: {
      'failed load moved a version': convention(
        'DatabaseTransactionMgr',
        'a load gets its version at its commit, so a failed one uses none',
      ),
    },
    form: 'outcome',
    on: ['load', 'commitLoad', 'query', 'readReplica'],
    judge: (step, say) => {
      if (step.outcome.kind === 'answered') judgeGhosts(step, say, step.outcome.contents);
      else if (step.outcome.kind === 'refused') judgeFailedLoad(step, say);
    },
  },
  {
    ...described,
    id: 'WQ-7',
    title: 'after a load every replica that could not store it is behind until it is repaired',
    clauses: ['R05'],
    occasions: ['crashBackend', 'failWrites'],
    basis: implied(
      'Automatic replica repair',
      'health is told by versions, so a replica without the load must not show its version',
    ),
    basisOfKinds: {
      'open load cloned': clonesLeaveOpenLoads,
      'published while down': convention(
        'DatabaseTransactionMgr',
        'a replica gets a version only when its backend has published it',
      ),
    },
    form: 'outcome',
    on: loadKinds,
    judge: judgeMissedReplicas,
  },
  {
    ...described,
    id: 'WQ-8',
    title: 'a visible load raises the version of its partitions by one, nothing lowers a version',
    clauses: ['R02'],
    basis: implied(
      'Automatic replica repair',
      'replicas are compared with the visible version, which would hide a lag if it fell',
    ),
    basisOfKinds: {
      'version skipped': convention('DatabaseTransactionMgr', 'each load takes the next version'),
    },
    form: 'step',
    of: 'all',
    judge: judgeVersions,
  },
  {
    ...described,
    id: 'WQ-10',
    title: 'a replica with a gap does not count towards the quorum, even when it reports success',
    clauses: ['R05'],
    basis: convention('OlapTableTxnStateListener', 'a replica that has missed a version does not count at a commit'),
    form: 'outcome',
    on: loadKinds,
    judge: judgeGaps,
  },
  {
    ...described,
    id: 'WQ-12',
    title: 'a load that a write quorum of healthy replicas can store succeeds',
    clauses: ['R13'],
    basis: stated(
      'Automatic replica repair',
      'data can be loaded while enough replicas for write_quorum are healthy',
      'R13',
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
          `every tablet has a quorum of healthy replicas, but the load failed: ${step.outcome.message}`,
        );
    },
  },
  {
    ...described,
    id: 'WQ-13',
    title: 'a load with fewer writable replicas than the quorum fails and names the tablet or the backend',
    clauses: ['R03', 'R13'],
    basis: stated('Write quorum', 'a load fails when fewer replicas than the quorum report success', 'R03-values'),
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
    title: 'an unknown write_quorum is refused, and the old one is kept',
    clauses: ['R04'],
    basis: implied('Write quorum', 'write_quorum has three values, so no other can be set'),
    form: 'outcome',
    on: ['createTable', 'alterWriteQuorum'],
    judge: judgeUnknownQuorum,
  },
  {
    ...described,
    id: 'WQ-20',
    title: 'one failing replica of three does not fail a load under MAJORITY',
    clauses: ['R03', 'R13'],
    basis: stated('Write quorum', 'under MAJORITY a load succeeds when most replicas report success', 'R03-values'),
    form: 'outcome',
    on: ['load'],
    judge: judgeSingleFailure,
  },
];

function judgeGaps(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  say.exercised();
  const short = loading.before.find((tablet) => withoutGap(step, tablet) < loading.quorumOf(tablet));
  if (short !== undefined)
    say.violated(
      'gap counted',
      `the load succeeded, but only ${withoutGap(step, short)} of ${loading.quorumOf(short)} replicas of ${Tablets.describe(short)} held every earlier version`,
    );
}

function judgeQuorum(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  say.exercised();
  const { quorumOf, before, after } = loading;
  for (const [nth, tablet] of after.entries()) {
    const holding = Tablets.completeRows(tablet).length;
    const needed = quorumOf(tablet) - markedSinceWritten(step, before[nth]).length;
    if (holding >= needed) continue;
    say.violated(
      shortfallOf(step, tablet, needed),
      `the load succeeded, but ${Tablets.describe(tablet)} has ${holding} of ${quorumOf(tablet)} replicas with its data`,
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

function judgeGhosts({ ledger: { failed } }: Step, say: Say, contents: Contents): void {
  if (failed.size === 0) return;
  say.exercised();
  for (const { loads } of contents) {
    const ghost = loads.find((load) => failed.has(load));
    if (ghost !== undefined) say.violated('failed load is read', `a query returned rows of ${ghost}, which had failed`);
  }
}

function judgeFailedLoad(step: Step, say: Say): void {
  const loading = loadingOf(step);
  if (loading === undefined) return;
  say.exercised();
  const moved = loading.after.find((tablet, nth) => tablet.visibleVersion !== loading.before[nth]?.visibleVersion);
  if (moved !== undefined)
    say.violated(
      'failed load moved a version',
      `the load failed, but ${Tablets.describe(moved)} is at version ${moved.visibleVersion} now`,
    );
}

function judgeMissedReplicas(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  for (const [nth, tablet] of loading.before.entries()) {
    const after = loading.after[nth];
    for (const row of tablet.replicas) {
      const backend = Cluster.backendName(step.before, row.BackendId);
      if (couldStore(step, backend) || after === undefined) continue;
      say.exercised();
      const now = Tablets.rowOn(after, row.BackendId);
      if (now?.ReplicaId === row.ReplicaId && Tablets.isComplete(now, after.visibleVersion)) {
        say.violated(
          kindOfMiss(step, backend),
          `${backend} could not ${mayHaveWritten(step, backend) ? 'publish' : 'store'} the load, but its replica of ${Tablets.describe(after)} counts as complete`,
        );
      }
    }
  }
}

function kindOfMiss(step: Step, backend: string): string {
  if (mayHaveWritten(step, backend)) return 'published while down';
  return mayBeCloned(step) ? 'open load cloned' : 'missed load not noticed';
}

function judgeVersions(step: Step, say: Say): void {
  const written = targetOf(step);
  if (step.before.tables === step.after.tables && written === undefined) return;
  const loading = isVisible(step.outcome) ? written : undefined;
  step.after.tables.forEach((table, nth) => {
    const same = step.before.tables[nth];
    // A load that is not visible yet shows a client nothing new, but that no version has moved is judged all the same.
    if (same === table && table.name !== written?.table) return;
    const earlier = same?.name === table.name ? same : Cluster.table(step.before, table.name);
    judgeTableVersions(step, say, loading, earlier, table);
  });
}

function judgeTableVersions(
  step: Step,
  say: Say,
  loading: ReturnType<typeof targetOf>,
  earlier: TableView | undefined,
  table: TableView,
): void {
  for (const { name, first, visibleVersion } of table.partitions) {
    const was = earlier?.partitions.find((other) => other.name === name && other.first === first);
    const wrote = loading?.table === table.name && loading.partitions.includes(name);
    if (was !== undefined) judgePartition(step, say, table.name, was, visibleVersion, wrote);
  }
}

/** Why a version may rise without a load that was answered as visible. */
const mayRise = excuses<[step: Step, table: string]>({
  'the outcome of a load is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'a committed load may become visible': Loads.mayBecomeVisible,
});

function judgePartition(step: Step, say: Say, table: string, earlier: PartitionView, is: number, wrote: boolean): void {
  const { name, visibleVersion: was } = earlier;
  say.exercised();
  if (is < was) say.violated('version fell', `the visible version of ${table}.${name} fell from ${was} to ${is}`);
  else if (is !== was + Number(wrote) && !mayRise(say, step, table)) {
    const expected = wrote ? 'one load became visible' : 'no load wrote to it';
    say.violated(
      'version skipped',
      `the visible version of ${table}.${name} went from ${was} to ${is}, but ${expected}`,
    );
  }
}

function judgeTooFewReplicas(step: Step, say: Say): void {
  const loading = loadingOf(step);
  const short = loading?.before.find((tablet) => writableReplicas(step, tablet) < loading.quorumOf(tablet));
  if (loading === undefined || short === undefined) return;
  if (step.ledger.labels.has(loading.label)) return void say.skipped?.('the label was used before');
  say.exercised();
  if (step.outcome.kind === 'loaded') {
    say.violated(
      'loaded below quorum',
      `the load succeeded, but fewer replicas of ${Tablets.describe(short)} than the quorum can be written`,
    );
  } else if (step.outcome.kind === 'refused') {
    const { message } = step.outcome;
    // What is refused before anything is written names a tablet; what fails while it is written names the backend.
    const isNamed = ({ tabletId, replicas }: TabletView): boolean =>
      message.includes(tabletId) || replicas.some(({ BackendId }) => message.includes(BackendId));
    if (!loading.before.some(isNamed))
      say.violated('tablet not named', `the load failed without naming a tablet or a backend: ${message}`);
  }
}

function quorumIn(command: Command): { table: string; value: string } | undefined {
  if (command.do === 'alterWriteQuorum') return { table: command.table, value: command.writeQuorum };
  if (command.do !== 'createTable' || command.writeQuorum === undefined) return undefined;
  return { table: command.table, value: command.writeQuorum };
}

function judgeUnknownQuorum(step: Step, say: Say): void {
  const wanted = quorumIn(step.command);
  if (wanted === undefined || knownQuorums.includes(wanted.value.toUpperCase())) return;
  say.exercised();
  if (step.outcome.kind === 'done')
    say.violated('unknown quorum accepted', `write_quorum "${wanted.value}" was accepted`);
  const was = Cluster.table(step.before, wanted.table)?.writeQuorum;
  const is = Cluster.table(step.after, wanted.table)?.writeQuorum;
  if (was !== is) say.violated('quorum changed', `write_quorum of ${wanted.table} went from ${was} to ${is}`);
}

function judgeSingleFailure(step: Step, say: Say): void {
  const loading = loadingOf(step);
  if (loading === undefined || !meetsFailureAmongThree(step, loading) || mayFail(say, step, loading, () => 2)) return;
  say.exercised();
  if (step.outcome.kind === 'refused')
    say.violated(
      'one failure fails the load',
      `two of three replicas are healthy everywhere, but: ${step.outcome.message}`,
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
