import { homeOf } from '../model/replication/facts.ts';
import { nameOf } from '../model/replication/names.ts';
import { hintRows, loadRows, replicaStatusRows, slotRows, taskRow } from '../model/replication/show.ts';
import type { Backend, State, Table, Tablet, Task } from '../model/replication/state.ts';
import { reportedFreeBytes } from '../model/replication/usage.ts';
import { at, emptyVector, set, type Vector } from '../model/util/vector.ts';
import type { TaskRow } from '../model/views/replication.ts';
import type { BackendView, Observation, TabletView, TableView } from './adapter.ts';

/** Nothing was touched. */
export const noTouch: readonly number[] = [];
const noRows: readonly TaskRow[] = [];

/** What a client sees before anything was touched. */
export function firstObservation(state: State, indices: ReadonlyMap<string, number>): Observation {
  return {
    nowMs: state.nowMs,
    backends: backendViews(state),
    tables: tableViews(state),
    tablets: emptyVector(),
    indices,
    touched: noTouch,
    pending: noRows,
    running: noRows,
    scheduled: [],
    ended: noRows,
    slots: slotRows(state.slots),
    hints: hintRows(state),
    load: loadRows(state),
  };
}

/** What a client sees now; what did not change since `shown` is taken from the observation before. */
export function nextObservation(
  state: State,
  shown: State,
  previous: Observation,
  touched: readonly number[],
): Observation {
  return {
    nowMs: state.nowMs,
    backends: isSameBackends(state, shown) ? previous.backends : renewedBackends(state, shown, previous.backends),
    tables:
      state.tables === shown.tables ? previous.tables : renewed(state.tables, shown.tables, previous.tables, tableView),
    tablets: touched.length === 0 ? previous.tablets : withViews(state, previous.tablets, touched),
    indices: previous.indices,
    touched,
    pending: state.pending === shown.pending ? previous.pending : taskRows(state, state.pending),
    running: state.running === shown.running ? previous.running : taskRows(state, state.running),
    scheduled: state.scheduled === shown.scheduled ? previous.scheduled : scheduledIds(state),
    ended: state.history === shown.history ? noRows : taskRows(state, newRows(state.history, shown.history)),
    slots: state.slots === shown.slots ? previous.slots : slotRows(state.slots),
    hints: isSameHints(state, shown) ? previous.hints : hintRows(state),
    load: state.statistics.load === shown.statistics.load ? previous.load : loadRows(state),
  };
}

/** The backends as SHOW PROC '/backends' shows them. */
export function backendViews(state: State): BackendView[] {
  return state.backends.map((backend) => backendView(state, backend));
}

function renewedBackends(state: State, shown: State, previous: readonly BackendView[]): readonly BackendView[] {
  if (state.statistics.usedBytes !== shown.statistics.usedBytes) return backendViews(state);
  return renewed(state.backends, shown.backends, previous, (backend) => backendView(state, backend));
}

function backendView(state: State, backend: Backend): BackendView {
  return {
    name: backend.name,
    id: String(backend.id),
    alive: backend.alive,
    decommissioned: backend.decommissioned,
    freeBytes: backend.disks.reduce((sum, disk) => sum + reportedFreeBytes(state, disk), 0),
    disks: backend.disks.map((disk) => ({
      pathHash: disk.pathHash,
      medium: disk.medium,
      totalBytes: disk.totalBytes,
      freeBytes: reportedFreeBytes(state, disk),
      online: disk.online,
    })),
  };
}

/** What disks hold is told when load statistics are made. */
function isSameBackends(state: State, shown: State): boolean {
  return state.backends === shown.backends && state.statistics.usedBytes === shown.statistics.usedBytes;
}

/** A hint shows the time that it has left. */
function isSameHints(state: State, shown: State): boolean {
  const isUnchanged =
    state.hints === shown.hints &&
    state.nowMs === shown.nowMs &&
    state.tables === shown.tables &&
    state.databases === shown.databases;
  return isUnchanged || state.hints.length + shown.hints.length === 0;
}

/** The tables as SHOW CREATE TABLE and SHOW PARTITIONS show them. */
export function tableViews(state: State): TableView[] {
  return state.tables.map(tableView);
}

function tableView(table: Table): TableView {
  return {
    name: nameOf(table),
    replicationNum: table.replicationNum,
    writeQuorum: table.writeQuorum,
    medium: table.medium,
    altering: table.altering,
    partitions: table.partitions.map((partition) => ({
      name: partition.name,
      visibleVersion: partition.visibleVersion,
      replicationNum: partition.replicationNum,
      first: partition.firstTablet,
      buckets: partition.buckets,
    })),
  };
}

/** The views of a list. What is as it was, and in the same place, keeps its view. */
function renewed<T, View>(
  now: readonly T[],
  shown: readonly T[],
  views: readonly View[],
  viewOf: (value: T) => View,
): readonly View[] {
  return now.map((value, nth) => (shown[nth] === value ? views[nth] : undefined) ?? viewOf(value));
}

function withViews(
  state: State,
  views: Vector<TabletView | undefined>,
  touched: readonly number[],
): Vector<TabletView | undefined> {
  let next = views;
  while (next.size < state.tablets.size) next = set<TabletView | undefined>(next, next.size, undefined);
  for (const ordinal of touched) {
    const tablet = at(state.tablets, ordinal);
    next = set(next, ordinal, tablet === undefined ? undefined : tabletView(state, tablet));
  }
  return next;
}

/** A tablet as ADMIN SHOW REPLICA STATUS shows it; undefined when its table is gone. */
export function tabletView(state: State, tablet: Tablet): TabletView | undefined {
  const home = homeOf(state, tablet);
  if (home === undefined) return undefined;
  const { visibleVersion } = home.partition;
  return {
    index: tablet.ordinal,
    table: nameOf(home.table),
    partition: home.partition.name,
    bucket: tablet.bucket,
    tabletId: String(tablet.id),
    replicationNum: home.partition.replicationNum,
    visibleVersion,
    replicas: replicaStatusRows(state, tablet, visibleVersion),
    missing: Math.max(0, home.partition.replicationNum - tablet.replicas.length),
  };
}

/** Tasks as the task lists show them. */
export function taskRows(state: State, tasks: readonly Task[]): TaskRow[] {
  return tasks.map((task) => taskRow(task, state.profile));
}

/** The tablets that have a task. */
export function scheduledIds(state: State): string[] {
  return [...state.scheduled].map((ordinal) => String(at(state.tablets, ordinal)?.id ?? -1));
}

/** The part of the history that was not there when `shown` was. */
export function newRows(history: readonly Task[], shown: readonly Task[]): readonly Task[] {
  const last = shown.at(-1);
  return last === undefined ? history : history.slice(history.lastIndexOf(last) + 1);
}
