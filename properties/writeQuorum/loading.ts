import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import type { Command, CommitLoad, Outcome, PrepareLoad } from '../../model/scenario.ts';
import { countOf } from '../../model/util/lists.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  Cluster,
  convention,
  excuses,
  type Facts,
  Faults,
  hasFixedPrimary,
  hasRoomOnEveryDisk,
  Loads,
  type Step,
  Tablets,
} from '../questions/index.ts';
import { quorumOf } from './quorum.ts';

/** The documentation lets a clone copy the files of a replica, and does not except those of a load that is still open. */
export const clonesLeaveOpenLoads = convention(
  'EngineCloneTask',
  'a clone copies nothing of a load that is still open',
);

/** What a step loaded, when its command was a load that the kit knows. */
export interface Loading {
  readonly label: string;
  readonly table: string;
  readonly partitions: readonly string[];
  /** The smallest number of replicas of this tablet that must succeed: partitions may have numbers of their own (WQ-19). */
  readonly quorumOf: (tablet: TabletView) => number;
  readonly before: readonly TabletView[];
  readonly after: readonly TabletView[];
  /** Of each tablet the replicas that must succeed, see `sureReplicas`. */
  readonly sure: () => readonly number[];
}

/** What a reader has found in each tablet. */
export type Contents = Extract<Outcome, { kind: 'answered' }>['contents'];

let latest: { readonly step: Step; readonly loading: Loading | undefined } | undefined;

/**
 * The load of a step, or undefined when the step loads nothing that the kit can follow. Many properties ask about the same
 * step, so the latest answer is kept.
 */
export function loadingOf(step: Step): Loading | undefined {
  if (latest?.step !== step) latest = { step, loading: findLoading(step) };
  return latest.loading;
}

function findLoading(step: Step): Loading | undefined {
  const target = targetOf(step);
  const table = target === undefined ? undefined : Cluster.table(step.before, target.table);
  if (target === undefined || table === undefined) return undefined;
  const before = Cluster.tabletsIn(step.before, target.table, target.partitions);
  const after = Cluster.tabletsIn(step.after, target.table, target.partitions);
  if (before === undefined || after === undefined) return undefined;
  return {
    label: target.label,
    table: target.table,
    partitions: target.partitions,
    before,
    after,
    quorumOf: (tablet) => quorumOf(tablet.replicationNum, table.writeQuorum),
    sure: once(() => sureReplicas(step, before)),
  };
}

function once<T>(find: () => T): () => T {
  let found: { readonly value: T } | undefined;
  return () => {
    found ??= { value: find() };
    return found.value;
  };
}

/** Whether the command takes a load further that an earlier one has written. */
export function continuesLoad(command: Command): command is PrepareLoad | CommitLoad {
  return command.do === 'prepareLoad' || command.do === 'commitLoad';
}

/** Whether a load has passed the check of its quorum in this step. One that was prepared need not be checked again. */
export function passesQuorumCheck({ command, outcome, ledger }: Step): boolean {
  if (continuesLoad(command) && ledger.inFlight.get(command.load)?.isPrepared === true) return false;
  return outcome.kind === (command.do === 'prepareLoad' ? 'done' : 'loaded');
}

/** What the step's command loads, and into what. */
export function targetOf(step: Step): { label: string; table: string; partitions: readonly string[] } | undefined {
  const { command, ledger } = step;
  if (command.do === 'load') {
    return { label: command.load, table: command.table, partitions: command.partitions };
  }
  if (!continuesLoad(command)) return undefined;
  const load = ledger.inFlight.get(command.load);
  return load === undefined ? undefined : { label: command.load, table: load.table, partitions: load.partitions };
}

/** Whether the load was answered as visible. */
export function isVisible(outcome: Outcome): boolean {
  return outcome.kind === 'loaded' && outcome.status === 'VISIBLE';
}

/** Whether the backend took writes when this load was written. What it has stored stays on its disk if it crashes before the commit. */
export function mayHaveWritten({ command, ledger }: Step, backend: string): boolean {
  if (!continuesLoad(command)) return Faults.takesWrites(ledger, backend);
  return ledger.inFlight.get(command.load)?.unreachable.has(backend) !== true && !ledger.dropped.has(backend);
}

/** Whether a clone may have brought the load to a backend that could not store it. */
export function mayBeCloned({ command, ledger }: Step): boolean {
  return continuesLoad(command) && ledger.inFlight.get(command.load)?.mayBeCloned === true;
}

/** Whether the kit had left the backend able to store this load and make it visible. */
export function couldStore(step: Step, backend: string): boolean {
  return mayHaveWritten(step, backend) && !step.ledger.crashed.has(backend);
}

/**
 * A release writes through one replica of each tablet, its primary. When that one cannot write the whole load fails, whatever the
 * write quorum is, and nobody can tell from outside which replica it is.
 */
function mayFailWithPrimary(step: Step, { label, before }: Loading): boolean {
  if (step.profile.loadsThrough !== 'primaryReplica') return false;
  // A real backend tells of a failed write only at the next step of the load. By then the primary may be dead or replaced.
  const written = continuesLoad(step.command) ? step.ledger.inFlight.get(label) : undefined;
  if (written !== undefined && !written.isPrepared && step.ledger.residue?.begunOnFailing?.includes(label)) return true;
  const isUp = (row: ReplicaStatusRow | undefined): boolean => row?.Status === 'OK';
  if (hasFixedPrimary(step.profile) && !before.every(({ replicas }) => isUp(replicas[0]))) return true;
  const failing = step.before.backends.filter(({ name, alive }) => alive && !couldStore(step, name));
  return before.some(({ replicas }) => replicas.some((row) => failing.some(({ id }) => id === row.BackendId)));
}

/** Whether the replica was there when the load was written. */
export function wasThere(step: Step, replicaId: string): boolean {
  return !continuesLoad(step.command) || step.ledger.inFlight.get(step.command.load)?.replicas.has(replicaId) === true;
}

/** Of each tablet the replicas that must succeed: complete, believed alive, and untouched by any fault of the kit. */
function sureReplicas(step: Step, tablets: readonly TabletView[]): number[] {
  const able = step.before.backends.filter((backend) => isSure(step, backend));
  return tablets.map((tablet) =>
    countOf(tablet.replicas, (row) => {
      const backend = able.find(({ id }) => id === row.BackendId);
      if (backend === undefined || !Tablets.isComplete(row, tablet.visibleVersion)) return false;
      if (row.Status !== 'OK' && !isOnLeavingBackend(step, row, backend)) return false;
      return wasThere(step, row.ReplicaId) && !Faults.mayBeLost(step.ledger, tablet, backend.name);
    }),
  );
}

/** Whether a sound replica is shown as DEAD only because its backend is decommissioned. */
export function isOnLeavingBackend({ isReal }: Step, row: ReplicaStatusRow, backend: BackendView | undefined): boolean {
  return (
    isReal === true &&
    backend?.alive === true &&
    backend.decommissioned &&
    row.State === 'NORMAL' &&
    !Tablets.isBad(row)
  );
}

/** A disk that is nearly full may refuse a load (loads.md#what-the-kit-demands), so no disk of the backend may be. */
function isSure(step: Step, backend: BackendView): boolean {
  const { name } = backend;
  return (
    hasRoomOnEveryDisk(step, backend) &&
    couldStore(step, name) &&
    Faults.takesWrites(step.ledger, name) &&
    !Faults.mayNotPublish(step.ledger, name)
  );
}

/** Whether the load was prepared, and may have been aborted for its timeout by the end of the step. */
export function mayHaveTimedOut({ ledger, after }: Step, { label }: Loading): boolean {
  const load = ledger.inFlight.get(label);
  return load !== undefined && Loads.mayBeExpired(ledger, load, after.nowMs);
}

/** Why a load may fail. `needed` gives the replicas of each of its tablets that must store it. */
export const mayFail = excuses<[step: Step, loading: Loading, needed: (tablet: TabletView) => number]>({
  'the label was used before': ({ command, ledger }, { label }) => command.do === 'load' && ledger.labels.has(label),
  'the load names no partition': (_, { partitions }) => partitions.length === 0,
  'the cluster has changed since the load was written': ({ command, ledger }, { label }) =>
    continuesLoad(command) && ledger.inFlight.get(label)?.disturbed !== false,
  // The adapter reads the blocklist at a refusal, which is too late for a load that was written earlier.
  'a backend may have been on the blocklist when the load was written': ({ ledger }, { label }) =>
    ledger.residue?.begunAfterRestart?.includes(label) === true && ledger.inFlight.get(label)?.isPrepared !== true,
  'the load may have timed out': mayHaveTimedOut,
  'a disk is so full that it may refuse loads; free some space': meetsFullDisk,
  'too few replicas are certain to store the load': (_, loading, needed) => lacksSure(loading, needed),
  'the primary replica may have failed': mayFailWithPrimary,
});

/** One replica on a disk that is nearly full refuses the load, whatever the quorum is (loads.md#what-the-kit-demands). */
function meetsFullDisk(step: Step, { before }: Loading): boolean {
  const full = step.before.backends.filter((backend) => !hasRoomOnEveryDisk(step, backend));
  return full.some(({ id }) => before.some((tablet) => Tablets.rowOn(tablet, id) !== undefined));
}

/** What tells apart why a load was refused. */
export function factsOfRefusal(step: Step, { before }: Loading): Facts {
  return {
    aReplicaLeaves: Tablets.rowsOf(before).some(({ State }) => State === 'DECOMMISSION'),
    ...Faults.factsOfCall(step),
  };
}

/** Whether some tablet has fewer replicas that must succeed than it needs. */
export function lacksSure({ before, sure }: Loading, needed: (tablet: TabletView) => number): boolean {
  return before.some((tablet, nth) => (sure()[nth] ?? 0) < needed(tablet));
}

/** The load of the step, if it wrote something and was answered as visible. */
export function visibleLoadOf(step: Step): Loading | undefined {
  const loading = isVisible(step.outcome) ? loadingOf(step) : undefined;
  return loading?.before.length === 0 ? undefined : loading;
}

/** The first load that was acknowledged as visible in the partition, but is not among those that were read there. */
export function lostFrom(
  { ledger }: Step,
  table: string,
  partition: string,
  read: readonly string[],
): string | undefined {
  return ledger.acknowledged.get(Cluster.partitionKey(table, partition))?.find((label) => !read.includes(label));
}

/** Replicas that held every earlier version and may have stored the load. */
export function withoutGap(step: Step, tablet: TabletView): number {
  const whole = tablet.replicas.filter(
    (row) => Tablets.isComplete(row, tablet.visibleVersion) || hasCaughtUp(step, tablet, row),
  );
  return countOf([...whole, ...markedSinceWritten(step, tablet)], (row) =>
    couldStore(step, Cluster.backendName(step.before, row.BackendId)),
  );
}

/** On a real system a late publish or a report may close a gap between the look and the commit, without any task. */
function hasCaughtUp({ isReal, after }: Step, was: TabletView, { ReplicaId }: ReplicaStatusRow): boolean {
  const is = isReal === true ? Tablets.rowWithId(Cluster.tabletWithId(after, was.tabletId), ReplicaId) : undefined;
  return is !== undefined && Tablets.holds(is, was.visibleVersion);
}

/** Replicas that the kit has left writable, whatever the target thinks of them. */
export function writableReplicas(step: Step, tablet: TabletView): number {
  return tablet.replicas.filter(
    (row) =>
      row.State !== 'CLONE' &&
      !Tablets.isBad(row) &&
      Faults.takesWrites(step.ledger, Cluster.backendName(step.before, row.BackendId)),
  ).length;
}

/**
 * Bad replicas that may have reported success before they were marked. Whether these still count the documents leave open. They are
 * taken as they would be without the mark, even if they came too late for the load. WQ-11 objects to that in unmarked replicas only.
 */
export function markedSinceWritten(step: Step, tablet: TabletView | undefined): readonly ReplicaStatusRow[] {
  if (!continuesLoad(step.command) || tablet === undefined) return [];
  return tablet.replicas.filter(
    (row) =>
      Tablets.isBad(row) &&
      mayHaveWritten(step, Cluster.backendName(step.before, row.BackendId)) &&
      row.LastFailedVersion < 0 &&
      row.Version >= tablet.visibleVersion,
  );
}

/** Whether a replica may have acknowledged the load that is visible now, if only behind a gap or without publishing it. */
export function mayHaveStored(step: Step, { visibleVersion }: TabletView, row: ReplicaStatusRow): boolean {
  if (Tablets.isComplete(row, visibleVersion)) return true;
  if (row.State === 'CLONE' || Tablets.isBad(row)) return false;
  return (
    row.LastFailedVersion < visibleVersion && mayHaveWritten(step, Cluster.backendName(step.before, row.BackendId))
  );
}
