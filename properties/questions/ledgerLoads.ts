import { where } from '../../model/history/faults.ts';
import type { Observation } from '../../adapters/adapter.ts';
import type { Ledger, LoadInFlight } from '../../model/history/ledger.ts';
import type { Outcome, TabletRef } from '../../model/scenario.ts';
import * as Cluster from './cluster.ts';
import { shownVersion, waitingIn } from './loads.ts';
import { rowsOf } from './tablets.ts';
import { isFinishedClone } from './tasks.ts';

/** A load that has just been planned and written. */
export function begun(ledger: Ledger, after: Observation, table: string, partitions: readonly string[]): LoadInFlight {
  const rows = rowsOf(Cluster.tabletsIn(after, table, partitions) ?? []);
  const finished = rows.filter((row) => row.State !== 'CLONE');
  return {
    table,
    partitions,
    replicas: new Set(finished.filter((row) => row.Status !== 'DEAD').map((row) => row.ReplicaId)),
    present: new Set(finished.map((row) => row.ReplicaId)),
    leaving: new Set(finished.filter((row) => row.State === 'DECOMMISSION').map((row) => row.ReplicaId)),
    unreachable: new Set([...ledger.crashed, ...where(ledger, 'writes fail')]),
    disturbed: false,
  };
}

/** A clone copies the files of a replica, and those of an open load may be among them. */
export function enterClones({ inFlight }: Ledger, after: Observation): void {
  if (inFlight.size === 0) return;
  for (const { TabletId, DestBe } of after.ended.filter(isFinishedClone)) {
    const table = Cluster.tabletWithId(after, TabletId)?.table;
    for (const load of inFlight.values())
      if (load.table === table && load.unreachable.has(Cluster.backendName(after, DestBe))) load.mayBeCloned = true;
  }
}

/** Enters a load that was answered as visible, or as committed and visible later. */
export function enterLoad(
  ledger: Ledger,
  label: string,
  into: Destination,
  outcome: Outcome,
  after: Observation,
): void {
  if (outcome.kind !== 'loaded') return;
  const { table, partitions } = into;
  for (const partition of partitions) append(ledger.committed, Cluster.partitionKey(table, partition), label);
  if (outcome.status === 'COMMITTED') {
    enterDueVersions(ledger, label, into, after);
    ledger.waiting.set(label, table);
    return;
  }
  for (const partition of partitions) append(ledger.acknowledged, Cluster.partitionKey(table, partition), label);
  if (ledger.waiting.size > 0) postponeOvertaken(ledger, into, after);
}

type Destination = Pick<LoadInFlight, 'table' | 'partitions'>;

/** A committed load takes the version after those that are shown or due. Behind a load without a definite answer nobody can count. */
function enterDueVersions(ledger: Ledger, label: string, { table, partitions }: Destination, after: Observation): void {
  const earlier = waitingIn(ledger, table).map((other) => ledger.dueVersions?.get(other));
  if (earlier.includes(undefined)) return;
  const due = partitions.map((partition) => {
    const taken = earlier.flat().map((other) => (other?.partition === partition ? other.version : 0));
    return { partition, version: Math.max(shownVersion(after, table, partition), ...taken) + 1 };
  });
  ledger.dueVersions?.set(label, due);
}

/** A load that becomes visible before one that was committed earlier takes a version that was due to that one. */
function postponeOvertaken(ledger: Ledger, { table, partitions }: Destination, after: Observation): void {
  for (const label of waitingIn(ledger, table)) {
    const postponed = ledger.dueVersions?.get(label)?.map(({ partition, version }) => {
      const isOvertaken = partitions.includes(partition) && version >= shownVersion(after, table, partition);
      return { partition, version: version + Number(isOvertaken) };
    });
    if (postponed !== undefined) ledger.dueVersions?.set(label, postponed);
  }
}

/** Nothing more is to come of the load. */
export function stopWaiting(ledger: Ledger, label: string): void {
  if (ledger.waiting.delete(label)) ledger.dueVersions?.delete(label);
}

function append(lists: Map<string, string[]>, key: string, label: string): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [label]);
  else list.push(label);
}

/** What a reader has found is not waited for any more. */
export function settleWaiting(
  ledger: Ledger,
  contents: readonly (TabletRef & { readonly loads: readonly string[] })[],
): void {
  if (ledger.waiting.size === 0) return;
  for (const { loads } of contents) for (const label of loads) stopWaiting(ledger, label);
}
