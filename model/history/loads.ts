import { PREPARED_TIMEOUT_SECONDS, preparedTimeout } from '../replication/configItems.ts';
import type { TabletRef } from '../scenario.ts';
import { where } from './faults.ts';
import type { History, Seen } from './history.ts';
import { partitionKey } from './keys.ts';
import type { Ledger, LoadInFlight } from './ledger.ts';

/** A load that has just been planned and written. */
export function begun({ ledger, seen }: History, { table, partitions }: Destination): LoadInFlight {
  const rows = seen.replicasIn(table, partitions);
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

/** How long a prepared load waits for its commit. */
export function preparedTimeoutMs({ config }: Ledger): number {
  return 1000 * Number(config.get(preparedTimeout.name) ?? PREPARED_TIMEOUT_SECONDS);
}

/** Whether a prepared load may have timed out by now. Its time ran from a little before the answer. */
export function mayBeExpired(ledger: Ledger, { preparedMs, mayHaveExpired }: LoadInFlight, nowMs: number): boolean {
  if (preparedMs === undefined) return false;
  return mayHaveExpired === true || nowMs - preparedMs >= preparedTimeoutMs(ledger) - ANSWER_MS;
}

const ANSWER_MS = 1_000;

/** Enters a load that was answered as visible, or as committed and visible later. */
export function enterLoad({ ledger, outcome, seen }: History, label: string, into: Destination): void {
  if (outcome.kind !== 'loaded') return;
  const { table, partitions } = into;
  for (const partition of partitions) append(ledger.committed, partitionKey(table, partition), label);
  if (outcome.status === 'COMMITTED') {
    enterDueVersions(ledger, label, into, seen);
    ledger.waiting.set(label, table);
    return;
  }
  for (const partition of partitions) append(ledger.acknowledged, partitionKey(table, partition), label);
  if (ledger.waiting.size > 0) postponeOvertaken(ledger, into, seen);
}

type Destination = Pick<LoadInFlight, 'table' | 'partitions'>;

/** A committed load takes the version after those that are shown or due. Behind a load without a definite answer nobody can count. */
function enterDueVersions(ledger: Ledger, label: string, { table, partitions }: Destination, seen: Seen): void {
  const earlier = waitingIn(ledger, table).map((other) => ledger.dueVersions?.get(other));
  if (earlier.includes(undefined)) return;
  const due = partitions.map((partition) => {
    const taken = earlier.flat().map((other) => (other?.partition === partition ? other.version : 0));
    return { partition, version: Math.max(seen.versionOf(table, partition), ...taken) + 1 };
  });
  ledger.dueVersions?.set(label, due);
}

/** A load that becomes visible before one that was committed earlier takes a version that was due to that one. */
function postponeOvertaken(ledger: Ledger, { table, partitions }: Destination, seen: Seen): void {
  for (const label of waitingIn(ledger, table)) {
    const postponed = ledger.dueVersions?.get(label)?.map(({ partition, version }) => {
      const isOvertaken = partitions.includes(partition) && version >= seen.versionOf(table, partition);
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

/** The loads of the table that were not answered as visible, and that no reader has found. */
export function waitingIn({ waiting }: Ledger, table: string): readonly string[] {
  return [...waiting].filter(([, into]) => into === table).map(([label]) => label);
}
