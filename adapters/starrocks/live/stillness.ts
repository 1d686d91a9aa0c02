import { quorumSize } from '../../../model/replication/decisions/quorum.ts';
import { sameElements } from '../../../model/util/lists.ts';
import type { BackendRow, ReplicaStatusRow, TaskRow } from '../../../model/views/replication.ts';
import type { PartitionLook, TableLook, TabletLook } from '../../observing/look.ts';
import type { SqlLook } from '../views/look.ts';

/**
 * Whether two looks show the same moment. Rates, remaining times, heartbeats and what disks hold change all the time and
 * count for nothing; so do the doings of others, but for the number of their replicas.
 */
export function isSameMoment(left: SqlLook, right: SqlLook): boolean {
  return (
    hasSameOwnPart(left, right) &&
    hasSame(left, right, ({ slots }) => slots.map(({ AvgRate: _, ...path }) => Object.values(path))) &&
    hasSame(left, right, ({ foreignReplicas }) => [...(foreignReplicas ?? [])])
  );
}

/** The same without what others change as well: the slots, and the number of their replicas. */
export function hasSameOwnPart(left: SqlLook, right: SqlLook): boolean {
  return (
    left.tables === right.tables &&
    hasSame(left, right, ({ pending }) => pending.map(withoutAttempts).sort()) &&
    sameElements(left.scheduled, right.scheduled) &&
    hasSame(left, right, ({ running }) => running.map(({ Rate: _, ...task }) => Object.values(task))) &&
    hasSame(left, right, ({ hints }) => hints.map(({ RemainingTimeMs: _, ...hint }) => Object.values(hint))) &&
    hasSame(left, right, ({ backends }) =>
      backends.map(({ BackendId, Alive, SystemDecommissioned }) => [BackendId, Alive, SystemDecommissioned]),
    )
  );
}

/** Every round tries all waiting tasks again. If that counted, a look that takes longer than a round would never be confirmed. */
function withoutAttempts(task: TaskRow): string {
  return JSON.stringify({ ...task, FailedSched: 0, LstSched: null, LstVisit: null });
}

function hasSame(left: SqlLook, right: SqlLook, part: (look: SqlLook) => readonly unknown[]): boolean {
  return JSON.stringify(part(left)) === JSON.stringify(part(right));
}

type Work = Pick<SqlLook, 'pending' | 'running' | 'scheduled' | 'hints'>;

/** What of a look tells whether the cluster is at rest. */
interface Resting extends Work, Pick<SqlLook, 'tables'> {
  readonly backends: readonly (Pick<BackendRow, 'BackendId' | 'Alive'> &
    Partial<Pick<BackendRow, 'SystemDecommissioned'>>)[];
}

/**
 * Whether nothing will change any more by itself: every backend is seen as it is and stays, every tablet is healthy, no load waits
 * to become visible, no task and no repair hint is under way.
 * @param isRunning whether the process of a backend runs, by its id
 * @param lost ids of the replicas whose data is gone, which the frontend has yet to notice
 */
export function isAtRest(
  look: Resting,
  isRunning: (backendId: string) => boolean,
  lost: ReadonlySet<string> = new Set(),
): boolean {
  const { backends, tables } = look;
  // The status of a replica is under test as well, and may hide that its backend is dead.
  const living = new Set(backends.filter(({ Alive }) => Alive).map(({ BackendId }) => BackendId));
  return (
    isIdle(look) &&
    backends.every(
      ({ BackendId, Alive, SystemDecommissioned }) => Alive === isRunning(BackendId) && !SystemDecommissioned,
    ) &&
    tables.every(
      ({ altering, partitions }) =>
        !altering &&
        partitions.every(({ replicationNum, visibleVersion, tablets }) =>
          tablets.every(
            ({ replicas, missing }) =>
              missing === 0 &&
              replicas.length === replicationNum &&
              replicas.every(
                (replica) =>
                  living.has(replica.BackendId) && !lost.has(replica.ReplicaId) && isSound(replica, visibleVersion),
              ),
          ),
        ),
    )
  );
}

/**
 * A look without the tablets that cannot become healthy, and without their tasks: no copy is left to clone from but one that is about to go
 * (checker.md#what-is-checked), there are too few
 * backends for their replicas, or a load of their table can never be published (loads.md#publication). Hints are left out too, since such
 * a tablet keeps its own. And a decommission counts only while it concerns the others, since such a tablet can keep it from ending.
 */
export function withoutHopeless(look: SqlLook, lost: ReadonlySet<string>): Resting {
  const members = new Set(look.backends.map(({ BackendId }) => BackendId));
  const staying = look.backends.filter(({ SystemDecommissioned }) => !SystemDecommissioned);
  const isHopeful = ({ replicas }: TabletLook, { replicationNum, visibleVersion }: PartitionLook): boolean =>
    replicationNum <= staying.length &&
    replicas.some(
      (row) =>
        members.has(row.BackendId) &&
        !lost.has(row.ReplicaId) &&
        !isBad(row) &&
        row.State !== 'DECOMMISSION' &&
        row.Version >= visibleVersion,
    );
  const isBlocked = (partition: PartitionLook, { writeQuorum }: TableLook): boolean => {
    if (partition.tablets.every((tablet) => holdsNextVersion(tablet, partition, writeQuorum))) return false;
    const rows = partition.tablets.flatMap(({ replicas }) => replicas);
    const isWaiting = rows.some(({ Version }) => Version > partition.visibleVersion);
    const hasMissed = rows.some(({ LastFailedVersion }) => LastFailedVersion > partition.visibleVersion);
    return hasMissed || (isWaiting && !partition.tablets.every((tablet) => isHopeful(tablet, partition)));
  };
  const tables = look.tables
    .filter((table) => !table.partitions.some((partition) => isBlocked(partition, table)))
    .map((table) => ({
      ...table,
      partitions: table.partitions.map((each) => ({
        ...each,
        tablets: each.tablets.filter((tablet) => isHopeful(tablet, each)),
      })),
    }));
  const kept = new Set(replicasIn({ tables }).map(({ TabletId }) => TabletId));
  const isKept = ({ TabletId }: TaskRow): boolean => kept.has(TabletId);
  const [pending, running] = [look.pending.filter(isKept), look.running.filter(isKept)];
  const used = new Set(replicasIn({ tables }).map(({ BackendId }) => BackendId));
  const backends = look.backends.filter((backend) => staying.includes(backend) || used.has(backend.BackendId));
  return { backends, tables, pending, running, scheduled: look.scheduled.filter((id) => kept.has(id)), hints: [] };
}

/** Whether a write quorum has published the version that is to become visible next. */
function holdsNextVersion(
  { replicas }: TabletLook,
  { visibleVersion, replicationNum }: PartitionLook,
  quorum: string,
): boolean {
  const ahead = replicas.filter((row) => !isBad(row) && row.LastFailedVersion < 0 && row.Version > visibleVersion);
  return ahead.length >= quorumSize(replicationNum, quorum === 'ONE' || quorum === 'ALL' ? quorum : 'MAJORITY');
}

/** Whether the balancer has a reason to move a replica: a live backend holds two more of some partition than another. */
export function isSkewed({ backends, tables }: SqlLook): boolean {
  const live = backends.filter(({ Alive }) => Alive);
  return tables
    .flatMap(({ partitions }) => partitions)
    .some(({ tablets }) => {
      const replicas = tablets.flatMap((tablet) => tablet.replicas);
      const counts = live.map(({ BackendId }) => replicas.filter((row) => row.BackendId === BackendId).length);
      return Math.max(...counts) - Math.min(...counts) > 1;
    });
}

/**
 * The tablets that are held as scheduled without a task or the other way round, and the paths whose slots do not match their clones. All are
 * normal for a moment: a frontend takes a task out of its lists while it works on it, and a round may end one between two statements.
 */
export function looseEnds({ pending, running, scheduled, slots }: SqlLook): readonly string[] {
  const listed = new Set([...pending, ...running].map(({ TabletId }) => TabletId));
  const ends = running.flatMap((task) => [`${task.SrcBe}/${task.SrcPath}`, `${task.DestBe}/${task.DestPath}`]);
  const paths = slots.flatMap(({ BeId, PathHash, TotalSlots, AvailSlots }) => {
    const path = `${BeId}/${PathHash}`;
    return ends.filter((end) => end === path).length === TotalSlots - AvailSlots ? [] : [path];
  });
  const unheld = [...listed].filter((id) => !scheduled.includes(id));
  return [...scheduled.filter((id) => !listed.has(id)), ...unheld, ...paths];
}

/** The replicas of all tablets. */
export function replicasIn({ tables }: Pick<SqlLook, 'tables'>): readonly ReplicaStatusRow[] {
  return tables
    .flatMap(({ partitions }) => partitions)
    .flatMap(({ tablets }) => tablets.flatMap((each) => each.replicas));
}

/** Whether the scheduler has no task and no hint. */
export function isIdle({ pending, running, scheduled, hints }: Work): boolean {
  return pending.length + running.length + scheduled.length + hints.length === 0;
}

function isSound(row: ReplicaStatusRow, visibleVersion: number): boolean {
  const { Status, State, Version, CommittedVersion } = row;
  const isGood = Status === 'OK' && State === 'NORMAL' && !isBad(row);
  return isGood && Version === visibleVersion && CommittedVersion <= visibleVersion;
}

/** Whether a replica is marked bad. */
export function isBad({ IsBad }: ReplicaStatusRow): boolean {
  return IsBad.toLowerCase() === 'true';
}
