/*
 * Write quorum (R02, R03, R13). A load goes through three stages, and each needs the quorum in every tablet:
 *
 * 1. Begin: enough replicas must be targets, as far as the FE knows. The rows are written to them.
 * 2. Commit: enough replicas must have stored the rows and must not lag. The load gets its version.
 * 3. Publication (`publication.ts`): enough replicas must hold that version. The load becomes visible.
 *
 * A load that fails in the first two stages is refused and changes no replica. In the third it can only wait.
 *
 * A client may split the commit (loads.md#prepared-loads). The quorum is then checked when the load is prepared, and the version
 * is given when it is committed. A replica that is cloned in between lacks the rows, and lags from the commit on.
 */

import type { Obeys } from '../commands/switches.ts';
import { suffers } from '../replication/backendFaults.ts';
import { partitionWith } from '../replication/change.ts';
import {
  backendById,
  copyOn,
  type Draft,
  pick,
  putPartition,
  tableById,
  tabletsOf,
  takeId,
} from '../replication/draft.ts';
import { splitName, tableNamed } from '../replication/names.ts';
import { done, refused } from '../replication/outcomes.ts';
import type { Backend, LoadTransaction, Replica, Table, Tablet, TabletWrite } from '../replication/state.ts';
import type { BeginLoad, Load, Outcome } from '../scenario.ts';
import { keptOf } from '../util/lists.ts';
import {
  type Count,
  countInTablets,
  forgetLoad,
  isCommitted,
  markOthersAsLagging,
  replicationNumOf,
} from './counting.ts';
import { lostReplicas, quorumFailure } from './messages.ts';
import { publish } from './publication.ts';

/** What switches do to writes. */
export type Obeyed = Obeys<'write', { 'writes fail': true }>;

/** A whole load. */
export function load(draft: Draft, command: Load): Outcome {
  const begun = beginLoad(draft, command);
  return begun.kind === 'done' ? commitLoad(draft, command.load) : begun;
}

/** Writes the rows to every tablet of the partitions. Nothing is visible yet. */
export function beginLoad(draft: Draft, command: BeginLoad | Load): Outcome {
  const { state } = draft;
  const table = tableNamed(state, command.table);
  if (table === undefined) return refused(`Unknown table '${splitName(command.table).table}'`);
  if (labelled(draft, command.load) !== undefined) return refused(`Label [${command.load}] has already been used.`);
  const partitions = command.partitions.map((name) => table.partitions.findIndex((other) => other.name === name));
  const unknown = partitions.indexOf(-1);
  if (unknown >= 0) return refused(`Unknown partition '${command.partitions[unknown]}' in table '${table.name}'`);
  const writes = writeTablets(draft, table, partitions);
  if (typeof writes === 'string') return refused(writes);
  const begun = { id: takeId(draft), label: command.load, tableId: table.id, partitions, writes, versions: [] };
  state.loads = [...state.loads, begun];
  return done;
}

/** What each tablet has stored, or why the load is refused. One tablet is enough to refuse it. */
function writeTablets(draft: Draft, table: Table, partitions: readonly number[]): TabletWrite[] | string {
  const writes: TabletWrite[] = [];
  for (const index of partitions) {
    const partition = table.partitions[index];
    for (const tablet of partition === undefined ? [] : tabletsOf(draft, partition)) {
      const write = writeTablet(draft, table, tablet);
      if (typeof write === 'string') return write;
      writes.push(write);
    }
  }
  return draft.planted.refusalOfLoad?.(draft, table, writes) ?? writes;
}

/** A target that fails to store the rows does not end the load here. The commit counts. */
function writeTablet(draft: Draft, table: Table, tablet: Tablet): TabletWrite | string {
  const { state, rules, planted } = draft;
  const replicationNum = replicationNumOf(draft, table, tablet);
  const quorum = rules.quorumSize(replicationNum, table.writeQuorum);
  const targets = targetsOf(draft, tablet);
  if (!rules.admitsLoad(targets.length, quorum, replicationNum))
    return lostReplicas(state, tablet, targets.length, quorum);
  const failure = state.config.loadsThrough === 'primaryReplica' ? failureOfPrimary(draft, targets) : undefined;
  if (failure !== undefined) return failure;
  const written: number[] = [];
  for (const replica of targets) if (stores(draft, tablet, replica)) written.push(replica.id);
  return planted.refusalOfWrite?.(draft, tablet, written.length, quorum) ?? { ordinal: tablet.ordinal, written };
}

/** The FE picks targets by what it believes: a backend that has crashed counts as alive until the next heartbeat. */
export function targetsOf({ state, rules }: Draft, { replicas }: Tablet): readonly Replica[] {
  return keptOf(replicas, (replica) => {
    const backend = backendById(state, replica.backendId);
    return rules.isWriteTarget(replica, backend?.alive === true && !state.avoided.has(backend.id));
  });
}

/** Whether a target stores the rows depends on what is true: its backend takes writes and still has the tablet's data. */
function stores({ state }: Draft, tablet: Tablet, { backendId }: Replica): boolean {
  const backend = backendById(state, backendId);
  return backend !== undefined && takesWrites(backend) && copyOn(tablet, backendId) !== undefined;
}

function takesWrites(backend: Backend): boolean {
  return backend.running && !suffers(backend, 'writes fail');
}

/** Checks the quorum ahead of the commit. The load gets no version yet, and a second time changes nothing. */
export function prepareLoad(draft: Draft, label: string): Outcome {
  const open = openLoad(draft, label);
  if (open === undefined) return refused(`There is no load '${label}' that can be prepared`);
  if (open.begun.preparedMs !== undefined) return done;
  if (!isStored(draft, open, draft.rules.checksQuorumAt('prepare'))) return fail(draft, open);
  putLoad(draft, { ...open.begun, preparedMs: draft.state.nowMs });
  draft.planted.afterPrepare?.(draft, label);
  return done;
}

/** Commits a load, and tries at once to publish it. The answer is VISIBLE if that succeeds, and COMMITTED if it has to wait. */
export function commitLoad(draft: Draft, label: string): Outcome {
  const open = openLoad(draft, label);
  if (open === undefined) return refused(`There is no load '${label}' that can be committed`);
  const { begun, table, counts } = open;
  const needsQuorum = begun.preparedMs === undefined || draft.rules.checksQuorumAt('commit');
  if (!isStored(draft, open, needsQuorum)) return fail(draft, open);
  const committed = giveVersions(draft, table, begun);
  for (const count of counts) markOthersAsLagging(draft, committed, count);
  if (!publish(draft, committed)) return { kind: 'loaded', status: 'COMMITTED' };
  for (const { tablet } of counts) draft.planted.afterVisibleCommit?.(draft, committed, tablet);
  return { kind: 'loaded', status: 'VISIBLE' };
}

/** A load that is written and not committed, with its acknowledgements. */
interface OpenLoad {
  readonly begun: LoadTransaction;
  readonly table: Table;
  readonly counts: readonly Count[];
}

function openLoad(draft: Draft, label: string): OpenLoad | undefined {
  const begun = labelled(draft, label);
  const table = begun && tableById(draft.state, begun.tableId);
  if (begun === undefined || table === undefined || isCommitted(begun)) return undefined;
  return { begun, table, counts: acknowledgementsOf(draft, table, begun) };
}

/** Where no quorum is needed, each tablet still needs one replica from which the others can clone the rows. */
function isStored({ rules }: Draft, { counts }: OpenLoad, needsQuorum: boolean): boolean {
  return needsQuorum ? rules.loadSucceeds(counts) : counts.every(({ acknowledged }) => acknowledged > 0);
}

function fail(draft: Draft, { begun, table, counts }: OpenLoad): Outcome {
  forgetLoad(draft, begun);
  draft.planted.afterFailedCommit?.(draft, table, begun);
  return refused(quorumFailure(draft.state, table, begun, counts));
}

function putLoad({ state }: Draft, load: LoadTransaction): void {
  state.loads = state.loads.map((other) => (other.id === load.id ? load : other));
}

/** A replica that has missed an earlier load does not count, although it has stored this one. */
export function acknowledgementsOf(draft: Draft, table: Table, begun: LoadTransaction): Count[] {
  return countInTablets(draft, table, begun, (replica, hasStored) => hasStored && draft.rules.countsAsSuccess(replica));
}

/** Each partition gives its next version, in the order of commits. A new partition has version 1. */
function giveVersions(draft: Draft, table: Table, begun: LoadTransaction): LoadTransaction {
  let current = table;
  const versions = begun.partitions.map((index) => {
    const partition = current.partitions[index];
    if (partition === undefined) return 0;
    const version = draft.rules.nextVersion(partition.committedVersion, draft.state.loads.length);
    current = putPartition(draft, current, index, partitionWith(partition, { committedVersion: version }));
    return version;
  });
  const committed = { ...begun, versions };
  putLoad(draft, committed);
  return committed;
}

/** Gives a load up. One that is committed cannot be given up any more. */
export function abortLoad(draft: Draft, label: string): Outcome {
  const begun = labelled(draft, label);
  if (begun === undefined || isCommitted(begun)) return refused(`There is no load '${label}' that can be aborted`);
  forgetLoad(draft, begun);
  return done;
}

/** The loads in flight that have written to a replica of this tablet. */
export function loadsWritingTo(draft: Draft, ordinal: number, replicaId: number): LoadTransaction[] {
  return draft.state.loads.filter(({ writes }) =>
    writes.some((write) => write.ordinal === ordinal && write.written.includes(replicaId)),
  );
}

function labelled({ state }: Draft, label: string): LoadTransaction | undefined {
  return state.loads.find((other) => other.label === label);
}

/**
 * Releases only: a tablet is loaded through one of its replicas, and the load fails with that one (loads.md#failing-writes).
 * A backend that cannot be reached gets no more loads until it runs again (loads.md#after-a-crash).
 */
function failureOfPrimary(draft: Draft, targets: readonly Replica[]): string | undefined {
  const backends = targets.flatMap(({ backendId }) => backendById(draft.state, backendId) ?? []);
  const primary = backends.every(takesWrites) ? undefined : pick(draft, backends);
  if (primary === undefined || takesWrites(primary)) return undefined;
  const { id, host, running } = primary;
  if (running) return `write failed on backend [id=${id}] [host=${host}]`;
  draft.state.avoided = new Map(draft.state.avoided).set(id, draft.state.nowMs);
  return `rpc failed with ${host}: backend does not answer, backend [id=${id}] [host=${host}]`;
}
