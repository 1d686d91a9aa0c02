import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { TabletRef } from '../../model/scenario.ts';
import type { ReplicaStatusRow, SlotsRow, TaskRow } from '../../model/views/replication.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import * as Cluster from './cluster.ts';
import type { Say, Step, Subject } from './property.ts';

/** A subject, or the row that shows one. */
type Named = Subject | TabletView | BackendView | ReplicaStatusRow | TaskRow | SlotsRow | ClusterSnapshotJobRow;

/** Names the subject of a failure: `about(say, tablet).violated(kind, message)`. */
export function about(say: Say, named: Named | undefined): Pick<Say, 'violated'> {
  return { violated: (kind, message, facts) => say.violated(kind, message, facts, named && subjectOf(named)) };
}

function subjectOf(named: Named): Subject {
  if ('tabletId' in named) return { tablet: named.tabletId };
  if ('ReplicaId' in named) return { tablet: named.TabletId, backend: named.BackendId };
  if ('TabletId' in named) return { tablet: named.TabletId };
  if ('PathHash' in named) return { backend: named.BeId, path: named.PathHash };
  if ('SNAPSHOT_NAME' in named) return { job: named.SNAPSHOT_NAME };
  return 'disks' in named ? { backend: named.id } : named;
}

/** What a command is aimed at, which is the subject of a wrong outcome unless the property names another. */
export function subjectOfCommand({ command, before: seen, ledger }: Step): Subject | undefined {
  if (command.do === 'load' || command.do === 'beginLoad')
    return subjectOfLoad(seen, command.load, command.table, command.partitions);
  if (command.do === 'prepareLoad' || command.do === 'commitLoad') {
    const { table = '', partitions } = ledger.inFlight.get(command.load) ?? {};
    return subjectOfLoad(seen, command.load, table, partitions);
  }
  if (command.do === 'query') return subjectOfRows(seen, command.table);
  const backend = 'backend' in command ? Cluster.backendNamed(seen, command.backend)?.id : undefined;
  const tablet = 'bucket' in command ? tabletAt(seen, command)?.tabletId : undefined;
  if ((backend ?? tablet) === undefined) return 'table' in command ? { table: command.table } : undefined;
  return { ...(tablet !== undefined && { tablet }), ...(backend !== undefined && { backend }) };
}

/** A load, with the tablets that it writes. */
export function subjectOfLoad(seen: Observation, load: string, table: string, partitions?: readonly string[]): Subject {
  return { load, ...subjectOfRows(seen, table, partitions) };
}

/** The rows of a table, or of some partitions, with the tablets that hold them. */
export function subjectOfRows(seen: Observation, table: string, partitions?: readonly string[]): Subject {
  const names = partitions ?? Cluster.table(seen, table)?.partitions.map(({ name }) => name) ?? [];
  return { table, tablets: (Cluster.tabletsIn(seen, table, names) ?? []).map(({ tabletId }) => tabletId) };
}

/** The tablet at a place of a scenario. */
export function tabletAt(seen: Observation, { table, partition, bucket }: TabletRef): TabletView | undefined {
  return Cluster.tabletsIn(seen, table, [partition])?.[bucket];
}

/** A backend, where its replicas are counted. */
export function withItsTablets(seen: Observation, backend: string): Subject {
  const own = Cluster.allTablets(seen).filter(({ replicas }) => replicas.some((row) => row.BackendId === backend));
  return { backend, tablets: own.map(({ tabletId }) => tabletId) };
}
