import { withEffects } from '../../../adapters/planted/effects.ts';
import type { Profile } from '../../../model/profile.ts';
import { type Choose, type Draft, open } from '../../../model/replication/draft.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { Placement, State, Table, Tablet } from '../../../model/replication/state.ts';
import { initialState, step } from '../../../model/replication/step.ts';
import type { RestoreFileRules } from '../../../model/restore/file/rules.ts';
import type { Command, Outcome, Topology } from '../../../model/scenario.ts';
import type { TableDefinition } from '../data/definition.ts';
import type { LoadRows } from '../data/rows.ts';
import { type BackendSettings, stopsWrites } from './backendSettings.ts';
import { Losses } from './losses.ts';
import type { Setup } from './setup.ts';
import { clockIn, newSharedCluster, runShared, type SharedCluster } from './sharedData.ts';
import { TabletReports } from './tabletReports.ts';

/** A table that was dropped without FORCE: all that is needed to bring it back. */
export interface DroppedTable {
  readonly table: Table;
  readonly tablets: readonly Tablet[];
  readonly lost: readonly Placement[];
  readonly definition: TableDefinition;
  readonly rows: readonly (readonly [load: string, rows: LoadRows])[];
}

/** One simulated cluster: the model's state, and what a server knows beside it. */
export interface Cluster {
  readonly name: string;
  readonly topology: Topology;
  readonly rules: Rules;
  readonly restoreFileRules: RestoreFileRules;
  /** Present when the data lies in an object store; `state` has no backends then, and only this counts. */
  readonly shared?: SharedCluster;
  /** Present when it has backends and looks like a release that runs. */
  readonly release?: { readonly reports: TabletReports; readonly losses: Losses };
  /** By the id of the table: the model knows no columns. */
  readonly definitions: Map<number, TableDefinition>;
  /** By the name that the model knows the load by. */
  readonly rows: Map<string, LoadRows>;
  /** Transaction ids of the loads that were committed, by the name that the model knows the load by. */
  readonly labels: Map<string, number>;
  /** Location labels of backends such as `rack:r1`, by backend id. */
  readonly locations: Map<number, string>;
  /** What was set on backends, by their names; it lasts as long as the process. */
  readonly backendSettings: Map<string, BackendSettings>;
  /** Tables that were dropped and can be recovered, the latest last. */
  readonly recycled: DroppedTable[];
  state: State;
  /** When the cluster was made, on its clock. */
  readonly startedMs: number;
  /** When its leader took over. Each one begins in a later second than the one before, so that it can be told apart. */
  leaderSinceMs: number;
  /** How many connections work on it. */
  connections: number;
  dropped: boolean;
}

/**
 * A cluster with the topology's backends and one empty database.
 * @param startedMs what its clock shows then
 */
export function newCluster(name: string, profile: Profile, setup: Setup, topology: Topology, startedMs = 0): Cluster {
  const { sharedData } = topology;
  return {
    name,
    topology,
    rules: withEffects(setup.rules),
    restoreFileRules: setup.restoreFileRules,
    ...(sharedData === undefined ? {} : { shared: newSharedCluster(setup, profile, topology, startedMs) }),
    definitions: new Map(),
    rows: new Map(),
    labels: new Map(),
    locations: new Map(),
    backendSettings: new Map(),
    recycled: [],
    state: initialState(profile, topology, startedMs),
    startedMs,
    leaderSinceMs: startedMs,
    connections: 0,
    dropped: false,
  };
}

/** The cluster as it is where time passes by itself: under the profile of a release, backends report and fail as real ones do. */
export function inRealTime(cluster: Cluster): Cluster {
  const { profile } = cluster.state;
  if (cluster.shared !== undefined || profile.loadsThrough === 'eachReplica') return cluster;
  const losses = new Losses(cluster.rules);
  return { ...cluster, rules: losses.rules, release: { reports: new TabletReports(profile), losses } };
}

/** Lets the model take a command. */
export function run(cluster: Cluster, command: Command, choose: Choose): Outcome {
  if (cluster.shared !== undefined) return runShared(cluster.shared, command, choose);
  const result = step(cluster.rules, cluster.state, command, choose);
  cluster.state = result.state;
  if (command.do === 'changeLeader') cluster.leaderSinceMs = Math.max(cluster.leaderSinceMs + 1000, result.state.nowMs);
  if (command.do === 'crashBackend') forgetSettings(cluster, command.backend, choose);
  return result.outcome;
}

function forgetSettings(cluster: Cluster, backend: string, choose: Choose): void {
  if (stopsWrites(cluster.backendSettings.get(backend))) run(cluster, { do: 'failWrites', backend, on: false }, choose);
  cluster.backendSettings.delete(backend);
}

/**
 * Changes the state by what the model offers beside its commands. Nothing changes when `change` refuses, unless
 * `keepRefused` says that its refusals have effects of their own.
 */
export function change(
  cluster: Cluster,
  choose: Choose,
  change: (draft: Draft) => Outcome,
  keepRefused = false,
): Outcome {
  const draft = open(cluster.rules, cluster.state, choose);
  const outcome = change(draft);
  if (outcome.kind !== 'refused' || keepRefused) cluster.state = draft.state;
  return outcome;
}

/** Scenario time in a cluster, in milliseconds. */
export function nowIn({ shared, state }: Cluster): number {
  return shared?.state.nowMs ?? state.nowMs;
}

/**
 * What the clock of a cluster shows, on the scale of the times in its views.
 * @param nowMs the time on the wall, which the cluster may still have to catch up with
 */
export function clockOfCluster({ shared, state }: Cluster, nowMs = state.nowMs): number {
  return shared === undefined ? nowMs : clockIn(shared);
}

/** Forgets rows and definitions of tables that are gone. */
export function forgetDropped(cluster: Cluster): void {
  const living = new Set(cluster.state.tables.map((table: Table) => table.id));
  for (const id of cluster.definitions.keys()) if (!living.has(id)) cluster.definitions.delete(id);
  for (const [label, { tableId }] of cluster.rows) if (!living.has(tableId)) cluster.rows.delete(label);
}
