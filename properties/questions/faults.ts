import type { BackendView, DiskView, Observation, Sighting, TabletView } from '../../adapters/adapter.ts';
import { quietKinds } from '../../model/commands/kinds.ts';
import { areNone, where } from '../../model/history/faults.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { allTablets, backendName, placeOf, table, tabletWithId } from './cluster.ts';
import type { Facts, Step } from './property.ts';
import { has, isBad } from './tablets.ts';

export { areNone, areNoneBut, inForce, switchedOn, where } from '../../model/history/faults.ts';

/** Whether no fault is in force and the command does nothing, so that only time changes anything. */
export function areAbsent({ command, ledger }: Pick<Step, 'command' | 'ledger'>): boolean {
  return isQuiet(command) && areNone(ledger);
}

/** Whether the command only lets time pass or looks at the system. */
export const isQuiet = memoizedLatest((command: Command): boolean => quietKinds.includes(command.do));

/** Whether the kit has left this backend able to take writes. */
export function takesWrites(ledger: Ledger, backend: string): boolean {
  return !ledger.crashed.has(backend) && !ledger.dropped.has(backend) && !where(ledger, 'writes fail').has(backend);
}

/** Whether the kit keeps the frontend from hearing at once that this backend has published a load. */
export function mayNotPublish(ledger: Ledger, backend: string): boolean {
  return where(ledger, 'publish stalls').has(backend) || where(ledger, 'publish answers lost').has(backend);
}

/** Whether any tablet report may be late. A leader asks its backends in turn, so a slow one holds up the reports of all. */
export function areReportsLate(ledger: Ledger): boolean {
  return where(ledger, 'reports late').size > 0;
}

/** How long a late report is under way. */
export const LATE_REPORT_MS = 4_000;

/** Time for a heartbeat, a late report that is under way, and the next one. */
const FIRST_REPORT_MS = 10_000;

/** Whether late reports may keep a new leader from knowing on which disks replicas lie (clones.md#tablet-reports). */
export function mayLackFirstReport({ ledger, before }: Step): boolean {
  const isRecent = (ms: number | undefined): boolean => ms !== undefined && before.nowMs - ms <= FIRST_REPORT_MS;
  return isRecent(ledger.residue?.electedMs) && (areReportsLate(ledger) || isRecent(ledger.residue?.delayedMs));
}

/** Whether clones to this backend may fail by the kit's doing. A real backend gives up a download that hangs, and a played one does not. */
export function mayFailClones({ ledger, isRunning, after }: Step, backend: string): boolean {
  const mayGiveUp = isRunning === true && after.witnessed === undefined;
  return where(ledger, 'clones fail').has(backend) || (mayGiveUp && where(ledger, 'clones stall').has(backend));
}

const latestPlace = memoizedLatest(placeOf);

/** Whether the kit may have destroyed the data that this backend holds of the tablet. */
export function mayBeLost(ledger: Ledger, tablet: TabletView, backend: string): boolean {
  if (ledger.lost.size === 0 || !ledger.lost.has(pairKey(latestPlace(tablet), backend))) return false;
  return tablet.replicas.some(({ ReplicaId }) => ledger.lostIds?.has(ReplicaId) ?? true);
}

/** The same for any moment of a step, at whose end the replica or its backend may be gone. */
export function mayBeLostDuring({ ledger, before }: Step, tablet: TabletView, backendId: string): boolean {
  return mayBeLost(ledger, tabletWithId(before, tablet.tabletId) ?? tablet, backendName(before, backendId));
}

/** What a simulated backend tells of the version that this step has destroyed. */
export function versionLostIn({ issued, outcome, after }: Step): Extract<Sighting, { saw: 'lostVersion' }> | undefined {
  const isLost = issued?.do === 'loseVersion' && outcome.kind === 'done';
  return isLost ? after.witnessed?.find((sighting) => sighting.saw === 'lostVersion') : undefined;
}

/** Notes that one of these replicas has lost a version which this leader never had in a report (clones.md#lost-versions). */
export function factsOfLoss({ residue }: Ledger, replicaIds: readonly string[]): Facts {
  return replicaIds.some((id) => residue?.lostVersions.get(id) === false) ? { versionUnreported: true } : {};
}

/** Whether a replica that the kit has destroyed has left the tablet in this step. A release removes it by a report, without any task. */
export function wasReportedAway({ isReal, ledger, before, after }: Step, tabletId: string): boolean {
  const was = isReal === true ? tabletWithId(before, tabletId) : undefined;
  const is = was && tabletWithId(after, tabletId);
  if (was === undefined || is === undefined) return false;
  return was.replicas.some(
    (row) => !has(is, row.ReplicaId) && mayBeLost(ledger, was, backendName(before, row.BackendId)),
  );
}

/**
 * The outcome, or that it is open when the command may have met a replica whose data is gone. A release learns of a loss only by two
 * reports. Until then it may pick that replica to read from, or as the primary of a load, and does not try another one.
 */
export function openIfLost(ledger: Ledger, command: Command, outcome: Outcome, before: Observation): Outcome {
  const usesReplicas = command.do === 'load' || command.do === 'beginLoad' || command.do === 'query';
  if (outcome.kind !== 'refused' || !usesReplicas) return outcome;
  const passesForSound = (tablet: TabletView): boolean =>
    tablet.table === command.table &&
    tablet.replicas.some((row) => !isBad(row) && mayBeLost(ledger, tablet, backendName(before, row.BackendId)));
  return allTablets(before).some(passesForSound) ? { kind: 'indefinite', message: outcome.message } : outcome;
}

/** Whether the kit has had versions merged that the replica lacks. A running cluster merges when it likes, so there any version may be. */
export function mayLackMerged({ ledger, isRunning }: Step, tablet: TabletView, { Version }: ReplicaStatusRow): boolean {
  if (ledger.compacted.size === 0 || !ledger.compacted.has(latestPlace(tablet))) return false;
  return isRunning === true || Version < (ledger.mergedUpTo?.get(latestPlace(tablet)) ?? Number.POSITIVE_INFINITY);
}

/** Whether a replica may hold the visible version only merged with a later one, so that no query is sent to it (clones.md#incremental-and-full-clones). */
export function mayBeMergedAhead(step: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const { visibleVersion } = tablet;
  if (step.isReal !== true || row.Version <= visibleVersion) return false;
  // With primary keys, every full clone keeps only the newest version.
  const isKeyed = table(step.before, tablet.table)?.hasPrimaryKey === true;
  return isKeyed || mayLackMerged(step, tablet, { ...row, Version: visibleVersion });
}

/**
 * The disks of a backend as they are at best. A system may show a failure only with the next heartbeat, and what a disk holds with
 * the next statistics, but decide by the truth; so what the kit has done to a disk counts at once.
 */
export function disksOf({ spoiledBytes, residue }: Ledger, backend: BackendView): readonly DiskView[] {
  const disks = reportedDisks(residue, backend);
  if (spoiledBytes === undefined || spoiledBytes.size === 0) return disks;
  return disks.map((disk, nth) => {
    const leftBytes = disk.totalBytes - (spoiledBytes.get(`${backend.name}/${nth}`) ?? 0);
    if (leftBytes >= disk.freeBytes) return disk;
    return { ...disk, freeBytes: Math.max(0, leftBytes), online: disk.online && Number.isFinite(leftBytes) };
  });
}

/** The disks of a backend with the sizes that it has last reported to any leader. One that this leader has not heard of has the hash 0. */
export function reportedDisks(residue: Ledger['residue'], { id, disks }: BackendView): readonly DiskView[] {
  const former = residue?.formerDisks?.get(id);
  if (former === undefined) return disks;
  return disks.map((disk, nth) => {
    const { totalBytes, freeBytes } = (disk.pathHash === '0' && former[nth]) || disk;
    return { ...disk, totalBytes, freeBytes };
  });
}

/** Notes that a statement failed in a call to a crashed backend which the frontend took for alive (loads.md#after-a-crash). */
export function factsOfCall(step: Step): Facts {
  const { outcome } = step;
  const called = outcome.kind === 'refused' ? /rpc failed.*\[id=(\d+)\]/.exec(outcome.message)?.[1] : undefined;
  return unnoticedCrashes(step).some(({ id }) => id === called) ? { calledCrashedBackend: true } : {};
}

/** The crashed backends that the target took for alive when the step began. */
export function unnoticedCrashes({ before, ledger }: Step): readonly BackendView[] {
  return before.backends.filter(({ name, alive }) => alive && ledger.crashed.has(name));
}

/** Whether a backend was down or gone all through the step, and the target showed that from its start. Nobody knows that it will be back. */
export function isKnownToBeDown({ before, ledger }: Step, backendId: string): boolean {
  const backend = before.backends.find(({ id }) => id === backendId);
  return backend === undefined || (!backend.alive && ledger.crashed.has(backend.name));
}

/** Notes that a partition of the table was dropped under a committed load (statements.md#drops-without-force). */
export function factsOfDrop({ residue }: Ledger, table: string): Facts {
  return residue?.droppedUnderLoad.has(table) ? { droppedUnderLoad: true } : {};
}

/** So long may lie between a scheduler's decision and its task. */
const DECISION_MS = 500;

/** A scheduler may wait for a message before it makes a task, so it may have decided while a backend was still down. */
export function mayPredateRevival({ ledger }: Step, { Create }: { readonly Create: number | null }): boolean {
  const atMs = ledger.revival?.atMs;
  return atMs !== undefined && Create !== null && Create >= atMs && Create - atMs < DECISION_MS;
}
