import type { TabletView, TableView } from '../../adapters/adapter.ts';
import { countOf } from '../../model/util/lists.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  canBeWhole,
  convention,
  excuses,
  Faults,
  implied,
  isPublished,
  Limits,
  Loads,
  overtimeMs,
  type Property,
  type Say,
  type Step,
  settleBoundMs,
  stated,
  subjectOfLoad,
  Tablets,
  type Watcher,
  whileRepairing,
} from '../questions/index.ts';
import { type Contents, clonesLeaveOpenLoads, couldStore, loadingOf, visibleLoadOf, wasThere } from './loading.ts';
import { watchPublished } from './published.ts';
import { quorumOf } from './quorum.ts';

const described = { level: 'must', suite: 'replication', needs: [] } as const;

/** Properties of committed loads that become visible (R02, R05; loads.md#publication). */
export const publishingProperties: readonly Property[] = [
  {
    ...described,
    id: 'WQ-9',
    title: 'each write to a partition becomes visible as a whole, in the order of the commits',
    clauses: ['R02'],
    basis: stated(
      'Loading data into a multi-replica table',
      'a load is made visible once all of its tablets have stored it',
      'R02',
    ),
    basisOfKinds: {
      'out of order': convention('DatabaseTransactionMgr', 'loads are published in the order of their commits'),
      'visible twice': implied(
        'Loading data into a multi-replica table',
        'a load is one transaction, so a query finds its rows once',
      ),
    },
    conclusive: ['out of order', 'visible twice'],
    form: 'outcome',
    occasions: ['query', 'readReplica'],
    on: ['query', 'readReplica'],
    judge: (step: Step, say: Say) => {
      if (step.outcome.kind !== 'answered') return;
      judgeOrder(step, say, step.outcome.contents);
      judgeWhole(step, say, step.outcome.contents);
      judgeOnce(step, say, step.outcome.contents);
    },
  },
  {
    ...described,
    id: 'WQ-11',
    title: 'a replica that was created after a write was sent does not count as having that write',
    clauses: ['R05'],
    basis: clonesLeaveOpenLoads,
    needs: ['commitLoad'],
    form: 'outcome',
    on: ['commitLoad'],
    judge: judgeLatecomers,
  },
  {
    ...described,
    id: 'WQ-16',
    title: 'a write that was answered as committed becomes visible once a write quorum can publish it',
    clauses: ['R02'],
    occasions: ['stallPublish'],
    basis: whileRepairing(
      stated('Loading data into a multi-replica table', 'what all tablets have stored is made visible', 'R02'),
    ),
    basisOfKinds: {
      'held up by a minority': convention(
        'DatabaseTransactionMgr',
        'a backend that does not publish is waited for only as long as quorum_publish_wait_time_ms says',
      ),
    },
    needs: ['advance'],
    form: 'eventually',
    start: (): Watcher => {
      const watchers = [watchCommitted(hasQuorum), watchStalls()];
      return (step, say) => {
        for (const watch of watchers) watch(step, say);
      };
    },
  },
  {
    ...described,
    id: 'WQ-21',
    title: 'a committed write becomes visible as long as one backend that stored it is left',
    clauses: ['R02', 'R13', 'R14'],
    occasions: ['stallPublish'],
    basis: whileRepairing(
      implied(
        'Automatic replica repair',
        'lost replicas are cloned from a healthy one, and then the stored load can be made visible',
      ),
    ),
    needs: ['advance'],
    witness: watchPublished,
    form: 'eventually',
    start: () => watchCommitted(canRecover),
  },
];

/** A reader who finds a load finds every load that was committed before it. */
function judgeOrder(step: Step, say: Say, contents: Contents): void {
  for (const { table, partition, bucket, loads } of contents) {
    const committed = step.ledger.committed.get(Cluster.partitionKey(table, partition)) ?? [];
    const last = committed.findLastIndex((label) => loads.includes(label));
    const showsLaterLoad = last > 0;
    if (!showsLaterLoad) continue;
    say.exercised();
    const skipped = committed.slice(0, last).find((label) => !loads.includes(label));
    if (skipped !== undefined) {
      say.violated(
        'out of order',
        `bucket ${bucket} of ${table}.${partition} shows ${committed[last]}, but not ${skipped}, which was committed before`,
      );
    }
  }
}

/** A handwritten scenario may use a label again, and a system may accept that, so the commits are counted. */
function judgeOnce({ ledger }: Step, say: Say, contents: Contents): void {
  for (const { table, partition, bucket, loads } of contents) {
    if (new Set(loads).size === loads.length) continue;
    const committed = ledger.committed.get(Cluster.partitionKey(table, partition)) ?? [];
    const timesIn = (labels: readonly string[], label: string): number => countOf(labels, (each) => each === label);
    const repeated = loads.find((label) => timesIn(loads, label) > Math.max(1, timesIn(committed, label)));
    if (repeated !== undefined)
      say.violated('visible twice', `bucket ${bucket} of ${table}.${partition} shows ${repeated} more than once`);
  }
}

/** A query that finds a waiting load in one tablet finds it in all that it wrote, whichever partition they belong to. */
function judgeWhole({ ledger }: Step, say: Say, contents: Contents): void {
  for (const label of ledger.waiting.keys()) {
    const written = contents.filter(({ table, partition }) =>
      ledger.committed.get(Cluster.partitionKey(table, partition))?.includes(label),
    );
    const without = written.find(({ loads }) => !loads.includes(label));
    if (without !== undefined && written.some(({ loads }) => loads.includes(label)))
      say.violated(
        'visible in part',
        `a query shows ${label}, but not in bucket ${without.bucket} of ${without.table}.${without.partition}`,
      );
  }
}

/** Only the replicas that were finished when the load was written were given its data. */
function judgeLatecomers(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  const load = loading && step.ledger.inFlight.get(loading.label);
  if (loading === undefined || load === undefined) return;
  for (const tablet of loading.after) {
    for (const row of tablet.replicas)
      if (!load.present.has(row.ReplicaId)) judgeLatecomer(step, say, loading.label, tablet, row);
  }
}

function judgeLatecomer(
  { before, after, ledger }: Step,
  say: Say,
  label: string,
  tablet: TabletView,
  row: ReplicaStatusRow,
): void {
  if (after.nowMs !== before.nowMs) return void say.skipped?.('it may have been repaired meanwhile');
  say.exercised();
  // The last success becomes the version when the clone ends (loads.md#replica-versions).
  const isCredited = ledger.inFlight.get(label)?.isPrepared === true && row.LastSuccessVersion >= tablet.visibleVersion;
  if (isCredited || Tablets.isComplete(row, tablet.visibleVersion))
    about(say, row).violated(
      'data that never came',
      `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(after, row.BackendId)} came after ${label} was written, but counts as having it`,
    );
}

/** A load that waits to become visible, with the replicas that were not known to have missed it. */
interface Committed {
  readonly table: string;
  readonly partitions: readonly string[];
  readonly holders: ReadonlySet<string>;
  /** Of a prepared load, all finished replicas that there were when it was written. */
  readonly present?: ReadonlySet<string>;
}

/** Whether a load can become visible, given how many of its holders are left of each tablet. */
type CanPublish = (step: Step, table: TableView, tablet: TabletView, holders: number) => boolean;

const hasQuorum: CanPublish = (_step, { writeQuorum }, { replicationNum }, holders) =>
  holders >= quorumOf(replicationNum, writeQuorum);

/** What one replica holds the others get from it, and then there is a quorum again. */
const canRecover: CanPublish = (step, { name, altering }, tablet) =>
  !altering && !step.ledger.altering.has(name) && canBeWhole(step, tablet) && !isStuckByProfile(step, tablet);

/** In releases a replica that has missed a committed load neither gets it by a repair nor counts for any other (loads.md#publication). */
function isStuckByProfile({ profile }: Step, { replicas, visibleVersion }: TabletView): boolean {
  return (
    profile.repairsUpTo === 'visible' &&
    replicas.some((row) => !Tablets.isBad(row) && row.LastFailedVersion > visibleVersion)
  );
}

function watchCommitted(canPublish: CanPublish): Watcher {
  const waiting = new Map<string, Committed>();
  let quietSinceMs = 0;
  let extraMs = 0;
  // The documentation does not say with which version a partition begins.
  let firstVersion: number | undefined;
  return (step, say) => {
    firstVersion ??= step.after.tables[0]?.partitions[0]?.visibleVersion;
    note(step, waiting);
    if (!Faults.areAbsent(step)) quietSinceMs = step.after.nowMs;
    extraMs = quietSinceMs === step.after.nowMs ? 0 : extraMs + overtimeMs(step, quietSinceMs);
    if (waiting.size === 0) return;
    dropEnded(step, say, waiting, firstVersion ?? 1);
    const isOverdue = step.after.nowMs - quietSinceMs >= settleBoundMs(step) + extraMs;
    if (isOverdue) {
      quietSinceMs = step.after.nowMs;
      judgeWaiting(step, say, waiting, canPublish);
    } else if (waiting.size > 0 && step.command.do === 'advance' && !Faults.areNone(step.ledger))
      say.skipped?.('a fault is in force');
  };
}

/** A release waits five seconds for a silent backend, unless it is told otherwise. The rest is for a busy machine. */
const STALL_MS = { usual: 5_000, beyond: 10_000 };

/** Loads that wait while some backends do not publish, and nothing else has happened since their commit. */
function watchStalls(): Watcher {
  const waiting = new Map<string, Committed>();
  let sinceMs = 0;
  let firstVersion: number | undefined;
  return (step, say) => {
    const { command, after, ledger } = step;
    firstVersion ??= after.tables[0]?.partitions[0]?.visibleVersion;
    if (!Faults.isQuiet(command)) {
      sinceMs = after.nowMs;
      if (!['load', 'stallPublish', 'stallClones'].includes(command.do)) waiting.clear();
      if (hasSilentBackend(step) && ledger.crashed.size + Faults.where(ledger, 'writes fail').size === 0)
        note(step, waiting);
    }
    if (waiting.size === 0 || !hasSilentBackend(step)) return;
    dropEnded(step, say, waiting, firstVersion ?? 1);
    const configuredMs = Number(Limits.configured(ledger, ['quorum_publish_wait_time_ms']) ?? 0);
    if (after.nowMs - sinceMs < Math.max(STALL_MS.usual, configuredMs) + STALL_MS.beyond) return;
    for (const [label, { table }] of waiting)
      if (!mayBeHeldUp(say, step, table, withoutStalled(step, waiting), hasQuorum))
        about(say, subjectOfLoad(after, label, table)).violated(
          'held up by a minority',
          `${label} is committed and a write quorum can publish it, but ${table} does not show it after ${(after.nowMs - sinceMs) / 1000} s`,
          Faults.factsOfDrop(ledger, table),
        );
  };
}

/** Whether some backend does not answer publications. Where it is the answer that is lost, its next tablet report counts instead. */
function hasSilentBackend({ ledger }: Step): boolean {
  return Faults.where(ledger, 'publish answers lost').size > 0
    ? !Faults.areReportsLate(ledger)
    : Faults.where(ledger, 'publish stalls').size > 0;
}

/** The loads with only those of their holders that can publish now. */
function withoutStalled({ after, ledger }: Step, waiting: ReadonlyMap<string, Committed>): Map<string, Committed> {
  const canPublish = (tablet: TabletView, row: ReplicaStatusRow): boolean =>
    row.State === 'NORMAL' &&
    row.Status === 'OK' &&
    Tablets.isComplete(row, tablet.visibleVersion) &&
    !Faults.where(ledger, 'publish stalls').has(Cluster.backendName(after, row.BackendId));
  const able = new Set(
    Cluster.allTablets(after).flatMap((tablet) =>
      tablet.replicas.filter((row) => canPublish(tablet, row)).map(({ ReplicaId }) => ReplicaId),
    ),
  );
  return new Map(
    [...waiting].map(([label, load]) => [
      label,
      { ...load, holders: new Set([...load.holders].filter((id) => able.has(id))) },
    ]),
  );
}

/** What has ended before its time was over has kept the promise. */
function dropEnded(step: Step, say: Say, waiting: Map<string, Committed>, firstVersion: number): void {
  for (const [label, load] of waiting)
    if (hasEnded(step, label, load, firstVersion) && waiting.delete(label)) say.exercised();
}

function note(step: Step, waiting: Map<string, Committed>): void {
  const { outcome } = step;
  const loading = outcome.kind === 'loaded' && outcome.status === 'COMMITTED' ? loadingOf(step) : undefined;
  if (loading === undefined) return;
  const rows = Tablets.rowsOf(loading.after);
  // A replica that came after a load was prepared need not be marked before the publication.
  const holders = rows.filter(
    (row) =>
      hasMissedNothing(row) &&
      wasThere(step, row.ReplicaId) &&
      couldStore(step, Cluster.backendName(step.after, row.BackendId)),
  );
  const begun = step.ledger.inFlight.get(loading.label);
  waiting.set(loading.label, {
    ...(begun?.isPrepared && { present: begun.present }),
    table: loading.table,
    partitions: loading.partitions,
    holders: new Set(holders.map((row) => row.ReplicaId)),
  });
}

/** Whether it has become visible in every partition, or its table is gone. */
function hasEnded({ after, ledger }: Step, label: string, { table }: Committed, firstVersion: number): boolean {
  // The ledger gets the load of this step only afterwards, and that load cannot be over yet.
  return Cluster.table(after, table) === undefined || isPublished(after, ledger, label, table, firstVersion);
}

/** Loads of a table wait for each other, so each of them must be able to become visible. */
const mayBeHeldUp = excuses<
  [step: Step, table: string, waiting: ReadonlyMap<string, Committed>, canPublish: CanPublish]
>({
  'the outcome of a load is unknown': ({ ledger, after }, table, waiting) =>
    Loads.waitingIn(ledger, table).some(
      (label) => !waiting.has(label) && Loads.isUnpublished({ ledger, before: after }, label),
    ),
  'too few replicas can publish': (step, table, waiting, canPublish) =>
    [...waiting.values()].some((load) => load.table === table && !isPublishable(step, load, canPublish)),
});
function judgeWaiting(step: Step, say: Say, waiting: ReadonlyMap<string, Committed>, canPublish: CanPublish): void {
  for (const [label, load] of waiting) {
    if (mayBeHeldUp(say, step, load.table, waiting, canPublish)) continue;
    say.exercised();
    const isHeldByClone = [...waiting.values()].some(
      (each) => each.table === load.table && needsUnmarkedClone(step, each),
    );
    about(say, subjectOfLoad(step.after, label, load.table)).violated(
      'never visible',
      `${label} was answered as committed, enough of the replicas that stored it live, but ${load.table} does not show it`,
      {
        ...Faults.factsOfLoss(step.ledger, soundLookingIn(step, load.table)),
        ...Faults.factsOfDrop(step.ledger, load.table),
        ...(isHeldByClone && { needsUnmarkedClone: true }),
      },
    );
  }
}

/** Whether a prepared load lacks its quorum in a tablet where a later clone lacks the load, and is not marked (loads.md#prepared-loads). */
function needsUnmarkedClone({ after }: Step, { table, partitions, present, holders }: Committed): boolean {
  const view = Cluster.table(after, table);
  if (present === undefined || view === undefined) return false;
  return (Cluster.tabletsIn(after, table, partitions) ?? []).some(({ replicas, replicationNum, visibleVersion }) => {
    const unmarked = replicas.filter(hasMissedNothing);
    const having = unmarked.filter((row) => holders.has(row.ReplicaId) || row.Version > visibleVersion);
    const hasClone = unmarked.some((row) => !present.has(row.ReplicaId) && !having.includes(row));
    return hasClone && having.length < quorumOf(replicationNum, view.writeQuorum);
  });
}

/** The ids of the replicas of a table that are recorded as having missed nothing. */
function soundLookingIn({ after }: Step, table: string): readonly string[] {
  const tablets = Cluster.allTablets(after).filter((tablet) => tablet.table === table);
  return Tablets.rowsOf(tablets)
    .filter(hasMissedNothing)
    .map(({ ReplicaId }) => ReplicaId);
}

function isPublishable(step: Step, { table, partitions, holders }: Committed, canPublish: CanPublish): boolean {
  const view = Cluster.table(step.after, table);
  const tablets = Cluster.tabletsIn(step.after, table, partitions);
  if (view === undefined || tablets === undefined) return false;
  return tablets.every((tablet) => {
    const able = tablet.replicas.filter((row) => holders.has(row.ReplicaId) && isUnharmed(step, tablet, row.BackendId));
    return able.length > 0 && canPublish(step, view, tablet, able.length);
  });
}

function isUnharmed({ ledger, after }: Step, tablet: TabletView, backendId: string): boolean {
  const name = Cluster.backendName(after, backendId);
  const row = Tablets.rowOn(tablet, backendId);
  return (
    row !== undefined &&
    hasMissedNothing(row) &&
    name !== backendId &&
    Faults.takesWrites(ledger, name) &&
    !Faults.mayBeLost(ledger, tablet, name)
  );
}

/** Whether the record of a replica knows of nothing that it has missed. */
function hasMissedNothing(row: ReplicaStatusRow): boolean {
  return row.State !== 'CLONE' && !Tablets.isBad(row) && row.LastFailedVersion < 0;
}
