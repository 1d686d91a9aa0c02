import { makeStatistics, noBytes, noStatistics } from '../balancing/statistics.ts';
import { isSwitch } from '../commands/faults.ts';
import { type ShowCommand, show } from '../operations/show.ts';
import { plainDisk } from '../plainCluster.ts';
import type { Profile } from '../profile.ts';
import type { Command, Outcome, Topology } from '../scenario.ts';
import type { SnapshotCommand } from '../snapshot/commands.ts';
import { noOrdinals } from '../util/ordinals.ts';
import { emptyVector } from '../util/vector.ts';
import { abortLoad, beginLoad, commitLoad, load, prepareLoad } from '../writeQuorum/loads.ts';
import {
  addBackend,
  cancelDecommission,
  compact,
  crashBackend,
  decommissionBackend,
  dropBackend,
  heal,
  joinBackend,
  loseReplica,
  loseVersion,
  restartBackend,
  setReplicaStatus,
  switchFault,
} from './backends.ts';
import { advance } from './clock.ts';
import { configOf, setConfig } from './config.ts';
import { failDisk, fillDisk, replaceDisk } from './disks.ts';
import { type Choose, type Draft, open } from './draft.ts';
import { dropBackendWithoutForce, recycle } from './dropsWithoutForce.ts';
import { cancelRepair, repairTable } from './hints.ts';
import { changeLeader } from './leader.ts';
import { SCENARIO_DATABASE } from './names.ts';
import { done, refused } from './outcomes.ts';
import { query, readReplica } from './queries.ts';
import { type Rules, referenceRules } from './rules.ts';
import type { State } from './state.ts';
import {
  alterReplicationNum,
  alterWriteQuorum,
  createDatabase,
  createTable,
  dropTable,
  setAltering,
} from './tables.ts';

/** What a step gives: the state after it, how the command ended, and which tablets a client may see changed. */
export interface StepResult {
  readonly state: State;
  readonly outcome: Outcome;
  /** Ordinals of tablets. */
  readonly touched: ReadonlySet<number>;
}

const firstId = 10_001;

/**
 * A cluster as a scenario finds it: the topology's backends and one empty database.
 * @param startMs what its clock shows then
 */
export function initialState(profile: Profile, topology: Topology, startMs = 0): State {
  const empty: State = {
    profile,
    nowMs: startMs,
    config: configOf(profile),
    backends: [],
    databases: [],
    tables: [],
    tablets: emptyVector(),
    loads: [],
    pending: [],
    running: [],
    history: [],
    scheduled: new Set(),
    suspects: noOrdinals,
    holdings: new Map(),
    slots: new Map(),
    balanceSlots: new Map(),
    slotsPerPath: profile.slotsPerPath,
    usedBytes: noBytes,
    replicaCounts: noBytes,
    statistics: noStatistics,
    hints: [],
    moved: new Map(),
    abandoned: [],
    avoided: new Map(),
    lost: [],
    garbage: [],
    nextId: firstId,
  };
  const draft = open(referenceRules, empty, () => 0);
  topology.backends.forEach((backend, nth) => {
    joinBackend(draft, { host: `10.0.0.${nth + 1}`, heartbeatPort: 9050, ...backend });
  });
  createDatabase(draft, SCENARIO_DATABASE);
  makeStatistics(draft);
  return draft.state;
}

/**
 * One step of the reference: pure; `choose` decides what the specification leaves open. A refused command leaves the
 * state as it was.
 */
export function step(rules: Rules, state: State, command: Command, choose: Choose): StepResult {
  const draft = open(rules, state, choose);
  const outcome = earlyAnswer(draft, command) ?? apply(draft, command);
  const told = outcome.kind === 'refused' ? refused(draft.planted.reasonTold(outcome.message)) : outcome;
  return { state: draft.state, outcome: told, touched: draft.touched };
}

/** The answer of a mutant to a command that it does not carry out; undefined in the reference. */
export function earlyAnswer(draft: Draft, command: Command): Outcome | undefined {
  return draft.planted.answerInstead?.(draft, command);
}

function apply(draft: Draft, command: Command): Outcome {
  if (isSwitch(command)) return switchFault(draft, command);
  switch (command.do) {
    case 'createTable':
      return createTable(draft, command);
    case 'dropTable':
      return dropTable(draft, command);
    case 'alterWriteQuorum':
      return alterWriteQuorum(draft, command);
    case 'load':
      return load(draft, command);
    case 'beginLoad':
      return beginLoad(draft, command);
    case 'prepareLoad':
      return prepareLoad(draft, command.load);
    case 'commitLoad':
      return commitLoad(draft, command.load);
    case 'abortLoad':
      return abortLoad(draft, command.load);
    case 'query':
      return query(draft, command.table);
    case 'crashBackend':
      return crashBackend(draft, command.backend);
    case 'restartBackend':
      return restartBackend(draft, command.backend);
    case 'addBackend':
      return addBackend(draft, addressed(draft, command.backend));
    case 'dropBackend':
      return dropBackend(draft, command.backend);
    case 'decommissionBackend':
      return decommissionBackend(draft, command.backend);
    case 'loseReplica':
      return loseReplica(draft, command);
    case 'loseVersion':
      return loseVersion(draft, command);
    case 'dropBackendWithoutForce':
      return dropBackendWithoutForce(draft, command.backend);
    case 'recycle':
      return recycle(draft, command);
    case 'compact':
      return compact(draft, command);
    case 'setReplicaStatus':
      return setReplicaStatus(draft, command);
    case 'setConfig':
      return setConfig(draft, command);
    case 'alterReplicationNum':
      return alterReplicationNum(draft, command);
    case 'repairTable':
      return repairTable(draft, command);
    case 'cancelRepair':
      return cancelRepair(draft, command);
    case 'beginSchemaChange':
      return setAltering(draft, command.table, true);
    case 'endSchemaChange':
      return setAltering(draft, command.table, false);
    case 'cancelDecommission':
      return cancelDecommission(draft, command.backend);
    case 'failDisk':
      return failDisk(draft, command);
    case 'replaceDisk':
      return replaceDisk(draft, command);
    case 'fillDisk':
      return fillDisk(draft, command);
    case 'changeLeader':
      return changeLeader(draft);
    case 'readReplica':
      return readReplica(draft, command);
    case 'showReplicaStatus':
    case 'showReplicaDistribution':
    case 'showTablets':
    case 'showTablet':
    case 'showStatistic':
    case 'showProc':
    case 'showBalance':
      return answer(draft, command);
    case 'advance':
      advance(draft, command.seconds * 1000);
      return done;
    case 'heal':
      return heal(draft);
    case 'pause':
      return refused('the reference has no threads');
    case 'inspection':
    case 'monitor':
      return done;
    case 'statement':
      return refused('the reference does not model statements of the grammar');
    case 'unmodelled':
      return refused(`the reference does not model ${command.action}`);
    default:
      return refused(onlySharedData(command));
  }
}

/** S01: what concerns snapshots exists on shared-data clusters only. */
function onlySharedData(command: SnapshotCommand): string {
  return command.do === 'enableSnapshots' || command.do === 'disableSnapshots'
    ? 'Automated snapshot only support share data mode'
    : `${command.do} needs a shared-data cluster`;
}

/** R15 to R20: an operator looks at something, which changes nothing. */
function answer(draft: Draft, command: ShowCommand): Outcome {
  const outcome = show(draft, command);
  const after = draft.planted.afterShow(draft.state);
  if (after !== draft.state) Object.assign(draft.state, after);
  return outcome;
}

function addressed(draft: Draft, name: string): Parameters<typeof addBackend>[1] {
  const nth = /\d+$/.exec(name)?.[0] ?? String(draft.state.nextId % 250);
  return { name, host: `10.0.0.${nth}`, heartbeatPort: 9050, disks: [plainDisk] };
}
