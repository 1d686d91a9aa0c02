import type { Observation } from '../../adapters/adapter.ts';
import type { Residue } from '../../model/history/ledger.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import { at } from '../../model/util/vector.ts';
import * as Cluster from './cluster.ts';
import { hasRoomOnEveryDisk } from './diskRoom.ts';
import { areReportsLate, reportedDisks, takesWrites, versionLostIn } from './faults.ts';
import * as Limits from './limits.ts';
import * as Loads from './loads.ts';
import type { Step } from './property.ts';
import * as Tablets from './tablets.ts';
import * as Tasks from './tasks.ts';

/** The blocklist is checked each second, and lets a backend go that has answered a heartbeat (HostBlacklist.java). */
const UNBLOCK_MS = 2_000;

/** Enters into the ledger what a step may have left behind in a real system, where no view shows it. */
export function enterResidue(step: Step): void {
  const { command, after, ledger } = step;
  ledger.residue ??= {
    mayHaveMoved: false,
    abandonedTablets: 0,
    markedInClone: new Set(),
    unmarked: new Set(),
    caughtUp: new Set(),
    lostVersions: new Map(),
    droppedUnderLoad: new Set(),
    copies: new Map(),
    needlessClones: new Set(),
    clonedMs: new Map(),
    unlistedPaths: [],
  };
  const { residue, crashed } = ledger;
  residue.mayHaveMoved = (residue.mayHaveMoved || !Limits.isBalancingOff(ledger)) && Tasks.openIn(after).length > 0;
  residue.abandonedTablets = abandonedTablets(step);
  residue.unlistedPaths = unlistedIn(after, residue.unlistedPaths);
  enterVersions(residue, step);
  enterCopies(residue, step);
  enterLeftovers(residue, step);
  enterLostVersion(residue, step);
  enterDrop(residue, step);
  enterBegunLoad(residue, step);
  if (crashed.size > 0 && (command.do === 'restartBackend' || command.do === 'heal')) residue.restartedMs = after.nowMs;
  if (after.backends.length < step.before.backends.length) residue.leftMs = after.nowMs;
  if (areReportsLate(ledger)) residue.delayedMs = after.nowMs;
  if (command.do === 'setReplicaStatus') enterMarks(residue, step);
  if (command.do === 'changeLeader') enterLeader(residue, step);
}

/** An offline disk loses its slots in the scheduler's next round, and can have new ones before the next observation. */
function unlistedIn({ running, slots, backends }: Observation, earlier: readonly string[]): readonly string[] {
  const used = running.flatMap(({ SrcPath, DestPath }) => [SrcPath, DestPath]);
  const isOffline = (path: string): boolean =>
    backends.some(({ disks }) => disks.some(({ pathHash, online }) => pathHash === path && !online));
  return used.filter(
    (path) => earlier.includes(path) || isOffline(path) || !slots.some(({ PathHash }) => PathHash === path),
  );
}

function enterVersions({ caughtUp }: Residue, { before, after }: Step): void {
  for (const index of after.touched) {
    for (const was of at(before.tablets, index)?.replicas.filter((row) => row.LastFailedVersion > 0) ?? []) {
      const is = Tablets.rowWithId(at(after.tablets, index), was.ReplicaId);
      if (is === undefined || is.Version <= was.Version) continue;
      const clones = Tasks.endedFor(after, was.TabletId).filter(Tasks.isFinishedClone);
      if (clones.some(({ DestBe, VisibleVer }) => DestBe === was.BackendId && VisibleVer >= is.Version))
        caughtUp.delete(was.ReplicaId);
      else caughtUp.add(was.ReplicaId);
    }
  }
}

function enterCopies({ copies, needlessClones, clonedMs }: Residue, { before, after }: Step): void {
  for (const sighting of after.witnessed === before.witnessed ? [] : (after.witnessed ?? [])) {
    const key = pairKey(sighting.tabletId, sighting.backendId);
    if (sighting.saw === 'holds') copies.set(key, sighting.version);
    if (sighting.saw === 'dropped') copies.delete(key);
    if (sighting.saw === 'cloned') clonedMs.set(key, after.nowMs);
    if (sighting.saw === 'cloneOrder' && (copies.get(key) ?? 0) >= sighting.version) needlessClones.add(key);
  }
}

function enterLeftovers(residue: Residue, { before, after }: Step): void {
  if (!after.tables.some(({ hasPrimaryKey }) => hasPrimaryKey)) return;
  residue.leftovers ??= new Set();
  for (const index of after.touched)
    for (const { ReplicaId, TabletId, BackendId } of at(before.tablets, index)?.replicas ?? [])
      if (Tablets.rowWithId(at(after.tablets, index), ReplicaId) === undefined)
        residue.leftovers.add(pairKey(TabletId, BackendId));
}

function enterLostVersion({ lostVersions }: Residue, step: Step): void {
  const lost = versionLostIn(step);
  const row = lost && Tablets.rowOn(Cluster.tabletWithId(step.after, lost.tabletId), lost.backendId);
  if (lost !== undefined && row !== undefined) lostVersions.set(row.ReplicaId, lost.reported > lost.version);
}

function enterDrop({ droppedUnderLoad }: Residue, step: Step): void {
  const { issued, outcome } = step;
  if (outcome.kind !== 'done') return;
  if (issued?.do === 'dropTable') droppedUnderLoad.delete(issued.table);
  if (issued?.do === 'recycle' && issued.partition !== undefined && Loads.mayBecomeVisible(step, issued.table))
    droppedUnderLoad.add(issued.table);
}

function enterBegunLoad(residue: Residue, { command, before, ledger, profile }: Step): void {
  if (command.do !== 'beginLoad') return;
  const failing = before.backends.filter(({ name, alive }) => alive && !takesWrites(ledger, name));
  const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
  if (failing.some(({ id }) => tablets.some((tablet) => Tablets.rowOn(tablet, id) !== undefined)))
    residue.begunOnFailing = [...(residue.begunOnFailing ?? []), command.load];
  if (residue.restartedMs === undefined) return;
  if (before.nowMs - residue.restartedMs <= profile.heartbeatIntervalMs + UNBLOCK_MS)
    residue.begunAfterRestart = [...(residue.begunAfterRestart ?? []), command.load];
}

function enterMarks({ markedInClone }: Residue, { after }: Step): void {
  for (const { TabletId, DestBe } of after.running) {
    const row = Tablets.rowOn(Cluster.tabletWithId(after, TabletId), DestBe);
    if (row !== undefined && Tablets.isBad(row)) markedInClone.add(row.ReplicaId);
  }
}

function enterLeader(residue: Residue, { before, after }: Step): void {
  residue.electedMs = after.nowMs;
  residue.formerDisks = new Map(before.backends.map((each) => [each.id, reportedDisks(residue, each)]));
  for (const id of residue.lostVersions.keys()) residue.lostVersions.set(id, false);
  residue.abandonedTablets = 0;
  for (const { TabletId, ReplicaId } of Tablets.rowsOf(Cluster.allTablets(before)).filter(Tablets.isBad)) {
    const row = Tablets.rowWithId(Cluster.tabletWithId(after, TabletId), ReplicaId);
    if (row !== undefined && !Tablets.isBad(row)) residue.unmarked.add(ReplicaId);
  }
}

/** How many tablets a real leader may have kept of tables that it has failed to create, up to and including this step. */
export function abandonedTablets(step: Step): number {
  return step.isReal === true ? (step.ledger.residue?.abandonedTablets ?? 0) + abandonedIn(step) : 0;
}

/** The tablets of a table that had enough backends, one of which may have failed to create its replicas. */
function abandonedIn(step: Step): number {
  const { command, outcome, before, ledger } = step;
  if (command.do !== 'createTable' || outcome.kind !== 'refused') return 0;
  const living = before.backends.filter(({ alive }) => alive);
  const isPlaced = Cluster.table(before, command.table) === undefined && command.replicationNum <= living.length;
  const mayFail = mayFailToCreate(step) || living.some(({ name }) => ledger.crashed.has(name));
  return isPlaced && mayFail ? command.buckets * command.partitions.length : 0;
}

/** Whether a new table may meet a backend that runs, but has no room or knows no leader yet (statements.md#failed-create-table). */
export function mayFailToCreate(step: Step): boolean {
  const { isReal, command, before, ledger, profile } = step;
  if (isReal !== true || command.do !== 'createTable') return false;
  const isJustBack =
    before.nowMs - (ledger.residue?.restartedMs ?? Number.NEGATIVE_INFINITY) <= profile.heartbeatIntervalMs;
  return isJustBack || before.backends.some((backend) => backend.alive && !hasRoomOnEveryDisk(step, backend));
}
