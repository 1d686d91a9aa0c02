import { type ClusterLoad, mediums } from '../../model/replication/decisions/clusterLoad.ts';
import type { SlotPool } from '../../model/replication/decisions/slots.ts';
import { backendById } from '../../model/replication/draft.ts';
import { homeOf } from '../../model/replication/facts.ts';
import type { CloneEnd, State, Tablet, Task } from '../../model/replication/state.ts';
import { at } from '../../model/vector.ts';
import { type Fingerprint, mix, mixPrint, mixText, newFingerprint, restart } from './fingerprint.ts';

/** The parts of what a client sees, in the order of their prints. */
export const views = { backends: 0, tables: 1, tablets: 2, tasks: 3, slots: 4, hints: 5, load: 6 } as const;

/**
 * Prints of what a client sees of a state, part by part, each made when it is first asked for. Parts with the same print
 * look the same, ids and names included, but for the moment at which they are seen: times count as far as they are away
 * from it.
 */
export interface ViewPrints {
  state: State;
  /** The parts whose prints are made, as bits of their places. */
  made: number;
  readonly prints: readonly Fingerprint[];
}

/** The prints of what a client sees of a state. */
export function viewPrintsOf(state: State): ViewPrints {
  return { state, made: 0, prints: Object.values(views).map(newFingerprint) };
}

/** Turns to another state; parts that both states share keep their prints. */
export function turnTo(viewPrints: ViewPrints, state: State): void {
  viewPrints.made &= sharedParts(state, viewPrints.state);
  viewPrints.state = state;
}

/** Mixes a part of what is seen in. */
export function mixPart(print: Fingerprint, viewPrints: ViewPrints, part: number): void {
  const made = viewPrints.prints[part];
  if (made === undefined) return;
  if ((viewPrints.made & (1 << part)) === 0) {
    makePart(made, viewPrints.state, part);
    viewPrints.made |= 1 << part;
  }
  mixPrint(print, made);
}

/** The parts that two states share, so that they look the same, as bits of their places. */
export function sharedParts(state: State, other: State): number {
  const { backends, tables, tablets, statistics } = state;
  const isDiskUseShared = statistics.usedBytes === other.statistics.usedBytes;
  const isHomeShared = backends === other.backends && tables === other.tables;
  return (
    bitIf(backends === other.backends && isDiskUseShared, views.backends) |
    bitIf(tables === other.tables, views.tables) |
    bitIf(tablets === other.tablets && isHomeShared, views.tablets) |
    bitIf(hasSameTasks(state, other), views.tasks) |
    bitIf(state.slots === other.slots, views.slots) |
    bitIf(state.hints.length === 0 && other.hints.length === 0, views.hints) |
    bitIf(statistics.load === other.statistics.load, views.load)
  );
}

function bitIf(condition: boolean, part: number): number {
  return condition ? 1 << part : 0;
}

/** Ages of tasks change with the time. */
function hasSameTasks(state: State, other: State): boolean {
  const { pending, running, scheduled } = state;
  if (pending !== other.pending || running !== other.running || scheduled !== other.scheduled) return false;
  return state.nowMs === other.nowMs || (pending.length === 0 && running.length === 0);
}

function makePart(print: Fingerprint, state: State, part: number): void {
  switch (part) {
    case views.backends:
      mixBackends(print, state);
      return;
    case views.tables:
      mixTables(print, state);
      return;
    case views.tablets:
      mixTablets(print, state);
      return;
    case views.tasks:
      mixTasks(print, state);
      return;
    case views.slots:
      mixSlots(print, state.slots);
      return;
    case views.hints:
      mixHints(print, state);
      return;
    default:
      mixLoad(print, state.statistics.load);
  }
}

function mixBackends(print: Fingerprint, { backends, statistics }: State): void {
  restart(print, backends.length);
  for (const { id, name, alive, decommissioned, disks } of backends) {
    mix(print, id);
    mixText(print, name);
    mix(print, (alive ? 1 : 0) | (decommissioned ? 2 : 0));
    for (const disk of disks) {
      mixText(print, disk.pathHash);
      mix(print, (disk.online ? 1 : 0) | (disk.medium === 'SSD' ? 2 : 0));
      mix(print, disk.totalBytes);
      mix(print, disk.usedBytes + (statistics.usedBytes.get(disk.pathHash) ?? 0));
    }
  }
}

function mixTables(print: Fingerprint, { tables }: State): void {
  restart(print, tables.length);
  for (const table of tables) {
    mixText(print, table.name);
    mix(print, table.replicationNum);
    mixText(print, table.writeQuorum);
    mix(print, (table.altering ? 1 : 0) | (table.medium === 'SSD' ? 2 : 0));
    for (const partition of table.partitions) {
      mixText(print, partition.name);
      mix(print, partition.visibleVersion);
      mix(print, partition.replicationNum);
      mix(print, partition.firstTablet);
      mix(print, partition.buckets);
    }
  }
}

/** A tablet is shown with its versions and replicas, and with what is known of those homes and backends. */
function mixTablets(print: Fingerprint, state: State): void {
  const { tablets } = state;
  restart(print, tablets.size);
  for (let ordinal = 0; ordinal < tablets.size; ordinal += 1) {
    const tablet = at(tablets, ordinal);
    if (tablet === undefined) mix(print, -1);
    else mixTablet(print, state, tablet);
  }
}

function mixTablet(print: Fingerprint, state: State, tablet: Tablet): void {
  const home = homeOf(state, tablet);
  mix(print, tablet.id);
  mixText(print, home?.table.name ?? '');
  mixText(print, home?.partition.name ?? '');
  mix(print, home?.partition.replicationNum ?? -1);
  mix(print, home?.partition.visibleVersion ?? -1);
  mix(print, tablet.replicas.length);
  for (const replica of tablet.replicas) {
    const backend = backendById(state, replica.backendId);
    mix(print, replica.id);
    mix(print, replica.backendId);
    mix(print, (backend === undefined ? 1 : 0) | (backend?.alive ? 2 : 0) | (backend?.decommissioned ? 4 : 0));
    mix(print, replica.version);
    mix(print, replica.lastFailedVersion);
    mix(print, replica.lastSuccessVersion);
    mix(print, (replica.bad ? 1 : 0) | (replica.setBadForce ? 2 : 0));
    mixText(print, replica.state);
  }
}

function mixTasks(print: Fingerprint, { pending, running, scheduled, tablets, nowMs }: State): void {
  restart(print, pending.length);
  mix(print, scheduled.size);
  for (const ordinal of scheduled) mix(print, at(tablets, ordinal)?.id ?? -1);
  for (const task of pending) mixTask(print, task, nowMs);
  for (const task of running) mixTask(print, task, nowMs);
}

/** Mixes in what the task lists and the history show of a task at this moment. */
export function mixTask(print: Fingerprint, task: Task, nowMs: number): void {
  mix(print, task.tabletId);
  mixText(print, task.balance ?? task.type);
  mixText(print, task.medium);
  mixText(print, task.status);
  mixText(print, task.state);
  mixText(print, task.originalPriority);
  mixText(print, task.priority);
  mixEnd(print, task.source);
  mixEnd(print, task.destination);
  mix(print, task.timeoutMs);
  mixMoment(print, task.createdMs, nowMs);
  mixMoment(print, task.lastScheduledMs, nowMs);
  mixMoment(print, task.lastVisitedMs, nowMs);
  mixMoment(print, task.lastAdjustedMs, nowMs);
  mixMoment(print, task.finishedMs, nowMs);
  mix(print, task.failedScheduling);
  mix(print, task.failedRunning);
  mix(print, task.visibleVersion);
  mix(print, task.committedVersion);
  mixText(print, task.message);
}

function mixEnd(print: Fingerprint, end: CloneEnd | undefined): void {
  mix(print, end?.backendId ?? -1);
  mixText(print, end?.pathHash ?? '');
}

function mixMoment(print: Fingerprint, ms: number, nowMs: number): void {
  mix(print, ms < 0 ? -1 : nowMs - ms);
}

function mixSlots(print: Fingerprint, slots: SlotPool): void {
  restart(print, slots.size);
  for (const [key, { total, available }] of slots) {
    mixText(print, String(key));
    mix(print, total);
    mix(print, available);
  }
}

function mixHints(print: Fingerprint, { hints, nowMs }: State): void {
  restart(print, hints.length);
  for (const { tableId, partitionId, untilMs } of hints) {
    mix(print, tableId);
    mix(print, partitionId);
    mix(print, untilMs - nowMs);
  }
}

/** Scores and classes follow from the facts that are mixed in. */
function mixLoad(print: Fingerprint, load: ClusterLoad): void {
  restart(print, 0);
  for (const medium of mediums) {
    const backends = load[medium]?.backends ?? [];
    mix(print, backends.length);
    for (const { id, available, replicas, usedBytes, totalBytes, paths } of backends) {
      mix(print, id);
      mix(print, available ? 1 : 0);
      mix(print, replicas);
      mix(print, usedBytes);
      mix(print, totalBytes);
      for (const path of paths) {
        mixText(print, path.pathHash);
        mix(print, path.usedBytes);
        mix(print, path.totalBytes);
        mix(print, path.online ? 1 : 0);
      }
    }
  }
}
