import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { type GeneralCommand, generalized } from '../../model/commands/denseCommands.ts';
import { type FaultSwitch } from '../../model/commands/switches.ts';
import { isSwitch } from '../../model/commands/faults.ts';
import type { AnyTabletCommand } from '../../model/editions.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Profile } from '../../model/profile.ts';
import { clampSlotsPerPath } from '../../model/replication/decisions/slots.ts';
import type { Command, CreateTable, Outcome, TabletRef } from '../../model/scenario.ts';
import { isSnapshotCommand } from '../../model/snapshot/commands.ts';
import { unreachable } from '../../model/util/exhaustive.ts';
import type { SlotsRow } from '../../model/views/replication.ts';
import * as Cluster from './cluster.ts';
import * as Faults from './faults.ts';
import { begun, enterClones, enterLoad, settleWaiting, stopWaiting } from './ledgerLoads.ts';
import * as Limits from './limits.ts';
import * as ListedHints from './listedHints.ts';
import { shownVersion } from './loads.ts';
import * as Slots from './slots.ts';
import * as Tablets from './tablets.ts';

/**
 * Enters a command and how it ended into the ledger.
 *
 * @param after what a client saw once it had ended.
 * @param profile gives the lifetime of hints.
 */
export function enter(ledger: Ledger, issued: Command, outcome: Outcome, after: Observation, profile: Profile): void {
  const command = generalized(issued, outcome);
  if (ledger.inFlight.size > 0 && !Faults.isQuiet(command))
    for (const load of ledger.inFlight.values()) load.disturbed = true;
  enterClones(ledger, after);
  if (outcome.kind === 'refused') enterFailure(ledger, command);
  else if (outcome.kind === 'indefinite') enterUncertainty(ledger, command);
  else if (isSwitch(command)) toggle(Faults.switchedOn(ledger, command.do), command.backend, command.on);
  else if (!isSnapshotCommand(command)) enterSuccess(ledger, command, outcome, after, profile);
  ListedHints.enter(ledger, command, outcome, after);
  if (!Faults.areNone(ledger)) forgetDeparted(ledger, after);
}

/** A backend that was decommissioned may leave by itself, and its faults with it. */
function forgetDeparted(ledger: Ledger, after: Observation): void {
  for (const faults of Faults.inForce(ledger)) {
    if (faults.size === 0) continue;
    for (const name of faults) if (Cluster.backendNamed(after, name) === undefined) faults.delete(name);
  }
}

function enterFailure(ledger: Ledger, command: Command): void {
  switch (command.do) {
    case 'load':
    case 'beginLoad':
      if (!ledger.labels.has(command.load)) ledger.failed.add(command.load);
      ledger.labels.add(command.load);
      return;
    case 'commitLoad':
      if (ledger.inFlight.delete(command.load)) ledger.failed.add(command.load);
      return;
    default:
      return;
  }
}

/** A load without a definite answer may be there, or come, or never. */
function enterUncertainty(ledger: Ledger, command: Command): void {
  if (command.do === 'load') {
    ledger.labels.add(command.load);
    ledger.failed.delete(command.load);
    ledger.waiting.set(command.load, command.table);
  } else if (command.do === 'commitLoad') {
    const load = ledger.inFlight.get(command.load);
    ledger.inFlight.delete(command.load);
    if (load !== undefined) ledger.waiting.set(command.load, load.table);
  }
}

function enterSuccess(
  ledger: Ledger,
  command: Exclude<Extract<GeneralCommand, AnyTabletCommand>, { do: FaultSwitch }>,
  outcome: Outcome,
  after: Observation,
  profile: Profile,
): void {
  switch (command.do) {
    case 'load':
      ledger.labels.add(command.load);
      ledger.failed.delete(command.load);
      enterLoad(ledger, command.load, command, outcome, after);
      return;
    case 'beginLoad':
      ledger.labels.add(command.load);
      ledger.failed.delete(command.load);
      ledger.inFlight.set(command.load, begun(ledger, after, command.table, command.partitions));
      return;
    case 'commitLoad': {
      const load = ledger.inFlight.get(command.load);
      ledger.inFlight.delete(command.load);
      if (load !== undefined) enterLoad(ledger, command.load, load, outcome, after);
      return;
    }
    case 'abortLoad':
      ledger.inFlight.delete(command.load);
      ledger.failed.add(command.load);
      return;
    case 'createTable':
      enterTable(ledger, command, after);
      return;
    case 'dropTable':
      forgetTable(ledger, command.table);
      return;
    case 'alterReplicationNum':
      for (const partition of partitionsOf(after, command.table, command.partition)) {
        ledger.replicationNums.set(Cluster.partitionKey(command.table, partition), command.replicationNum);
      }
      return;
    case 'query':
    case 'readReplica':
      if (outcome.kind === 'answered') settleWaiting(ledger, outcome.contents);
      return;
    case 'crashBackend':
      ledger.crashed.add(command.backend);
      return;
    case 'restartBackend':
      ledger.crashed.delete(command.backend);
      return;
    case 'addBackend':
      ledger.dropped.delete(command.backend);
      ledger.spoiledBytes?.delete(`${command.backend}/0`);
      return;
    case 'dropBackend':
      for (const faults of Faults.inForce(ledger)) faults.delete(command.backend);
      ledger.dropped.add(command.backend);
      return;
    case 'loseReplica':
      enterLoss(
        ledger,
        Cluster.tabletsIn(after, command.table, [command.partition])?.[command.bucket],
        command.backend,
        after,
      );
      return;
    case 'failDisk':
      ledger.disturbedBackends.add(command.backend);
      ledger.spoiledBytes?.set(`${command.backend}/${command.disk}`, Number.POSITIVE_INFINITY);
      // Which replicas were on that disk nobody knows, so all of the backend count.
      for (const tablet of Cluster.allTablets(after)) enterLoss(ledger, tablet, command.backend, after);
      return;
    case 'fillDisk':
      ledger.spoiledBytes?.set(`${command.backend}/${command.disk}`, command.usedBytes);
      return;
    case 'replaceDisk':
      ledger.spoiledBytes?.delete(`${command.backend}/${command.disk}`);
      return;
    case 'compact':
      enterCompaction(ledger, command, after);
      return;
    case 'heal':
      for (const faults of Faults.inForce(ledger)) faults.clear();
      return;
    case 'setConfig':
      // Deleted first, so that it comes last: of the names of one item the one that was set last counts.
      ledger.config.delete(command.name);
      ledger.config.set(command.name, command.value);
      ledger.slotsLowered ||= lowersSlots(command, after) || setsHiddenSlots(command, after);
      return;
    case 'beginSchemaChange':
      ledger.altering.add(command.table);
      return;
    case 'endSchemaChange':
      ledger.altering.delete(command.table);
      return;
    case 'repairTable':
      enterHints(ledger, command.table, command.partitions, after, profile.hintLifetimeMs);
      return;
    case 'cancelRepair':
      for (const partition of command.partitions ?? partitionsOf(after, command.table, undefined)) {
        ledger.hints.delete(Cluster.partitionKey(command.table, partition));
      }
      return;
    case 'changeLeader':
      enterLeaderChange(ledger, after);
      return;
    case 'setReplicaStatus':
      ledger.statusSet.add(Cluster.partitionKey(command.table, command.partition));
      return;
    case 'advance':
      ledger.slotsLowered &&= !fitsSlots(ledger, after);
      return;
    case 'alterWriteQuorum':
    case 'decommissionBackend':
    case 'cancelDecommission':
    case 'showReplicaStatus':
    case 'showReplicaDistribution':
    case 'showTablets':
    case 'showTablet':
    case 'showStatistic':
    case 'showProc':
    case 'showBalance':
      return;
    default:
      unreachable(command);
  }
}

function toggle(set: Set<string>, member: string, on: boolean): void {
  if (on) set.add(member);
  else set.delete(member);
}

function enterTable(ledger: Ledger, command: CreateTable, after: Observation): void {
  if (Cluster.table(after, command.table) === undefined) return;
  ledger.createdWith?.set(command.table, command.replicationNum);
  if (command.rowBytes !== undefined) ledger.rowBytes.set(command.table, command.rowBytes);
  for (const partition of command.partitions) {
    ledger.replicationNums.set(Cluster.partitionKey(command.table, partition), command.replicationNum);
  }
}

function partitionsOf(observation: Observation, table: string, partition: string | undefined): readonly string[] {
  if (partition !== undefined) return [partition];
  return Cluster.table(observation, table)?.partitions.map(({ name }) => name) ?? [];
}

function enterLoss(ledger: Ledger, tablet: TabletView | undefined, backend: string, after: Observation): void {
  const row = Tablets.rowOn(tablet, Cluster.backendNamed(after, backend)?.id ?? '');
  if (tablet === undefined || row === undefined) return;
  ledger.lost.add(`${Cluster.placeOf(tablet)}/${backend}`);
  ledger.lostIds?.add(row.ReplicaId);
}

/** A backend may merge what it has of committed loads as well. */
function enterCompaction(ledger: Ledger, tablet: TabletRef, after: Observation): void {
  const place = Cluster.placeOf(tablet);
  ledger.compacted.add(place);
  ledger.mergedUpTo?.set(place, shownVersion(after, tablet.table, tablet.partition) + ledger.waiting.size);
}

function enterHints(
  ledger: Ledger,
  table: string,
  named: readonly string[] | undefined,
  after: Observation,
  lifetimeMs: number,
): void {
  const { nowMs } = after;
  for (const partition of named ?? partitionsOf(after, table, undefined)) {
    const key = Cluster.partitionKey(table, partition);
    const known = ledger.hints.get(key);
    // The first hint may have been dropped early, so any later one may be the one that is in force.
    const isOver = known === undefined || nowMs - known.latestMs >= lifetimeMs;
    const given = { firstMs: isOver ? nowMs : known.firstMs, latestMs: nowMs };
    const needy = () => Tablets.unhealthyIn(after, table, partition).map(({ tabletId }) => tabletId);
    ledger.hints.set(key, after.hints.length > 0 ? given : { ...given, unlistedFor: needy() });
  }
}

function enterLeaderChange(ledger: Ledger, after: Observation): void {
  ledger.leaderChanges += 1;
  ledger.hints.clear();
  ledger.statusSet.clear();
  for (const load of ledger.inFlight.values()) load.sawLeaderChange = true;
  const ids = new Set(after.backends.map(({ id }) => id));
  for (const { replicas } of Cluster.allTablets(after))
    for (const row of replicas) if (row.State === 'CLONE' && ids.has(row.BackendId)) ledger.orphans.add(row.ReplicaId);
}

function forgetTable(ledger: Ledger, table: string): void {
  const { acknowledged, committed, replicationNums, hints, lost, compacted, statusSet } = ledger;
  for (const map of [acknowledged, committed, replicationNums, hints]) {
    for (const key of map.keys()) if (key.startsWith(`${table}/`)) map.delete(key);
  }
  for (const [label, load] of ledger.inFlight) if (load.table === table) ledger.inFlight.delete(label);
  for (const [label, of] of ledger.waiting) if (of === table) stopWaiting(ledger, label);
  for (const places of [lost, compacted, statusSet]) {
    for (const place of places) if (place.startsWith(`${table}/`)) places.delete(place);
  }
  ledger.altering.delete(table);
  ledger.rowBytes.delete(table);
}

/** Whether more clones may run on a path than it will have slots: those that run now, or that a last round by the old number starts. */
function lowersSlots(command: Command, after: Observation): boolean {
  const configured = Limits.slotsSetBy(command);
  if (configured === undefined) return false;
  // Free slots that are shown as none do not tell how many are taken.
  const taken = (path: SlotsRow): number => Math.max(path.TotalSlots - path.AvailSlots, clonesOn(after, path));
  if (after.slots.some((path) => taken(path) > configured)) return true;
  return after.slots.some((path) => path.TotalSlots > clampSlotsPerPath(configured)) && after.tables.length > 0;
}

function clonesOn({ running }: Observation, path: SlotsRow): number {
  return running.filter((task) => Slots.areUsedBy(task, path)).length;
}

/** A running cluster's slots are left out of a look while they change, so nobody can tell whether the new number is too low for what runs. */
function setsHiddenSlots(command: Command, after: Observation): boolean {
  return Limits.slotsSetBy(command) !== undefined && after.tables.length > 0 && hidesSlots(after);
}

/** Whether every path shows the configured number, and runs no more clones than that. */
function fitsSlots(ledger: Ledger, after: Observation): boolean {
  const configured = clampSlotsPerPath(Limits.slots(ledger) ?? 0);
  const fits = (path: SlotsRow): boolean => path.TotalSlots === configured && clonesOn(after, path) <= configured;
  return !hidesSlots(after) && after.slots.every(fits);
}

function hidesSlots({ backends, slots }: Observation): boolean {
  return backends.some(
    ({ id, foreignReplicas }) => foreignReplicas !== undefined && !slots.some(({ BeId }) => BeId === id),
  );
}
