import { inForce } from '../../history/faults.ts';
import type { Advance, Command, OwnCommand, SetConfig } from '../../scenario.ts';
import { between, exactly, oneOf, open, optional, text } from '../../util/schema.ts';
import { quoted } from '../../util/words.ts';
import { jobStates } from '../../views/snapshot.ts';
import { type Definitions, none } from '../definition.ts';
import { name, names, tableName, word } from '../members.ts';
import { aWhile, crashed, onT1 } from '../probes.ts';
import { changeLeader, heal, slotsPerPath } from '../script.ts';
import { lower, shorter } from '../simpler.ts';
import {
  activities,
  backendActions,
  clusterActions,
  nodeActions,
  sharedDataActions,
  tableActions,
  type Unmodelled,
} from '../unmodelled.ts';

/** Commands that concern a whole cluster of either kind. */
export const clusterCommands: Definitions<'changeLeader' | 'setConfig' | 'advance' | 'heal' | 'unmodelled'> = {
  changeLeader: {
    description: 'Makes another FE the leader (R22).',
    members: {},
    traits: ['wholeCluster'],
    weight: { replication: 1, operations: 2, balancing: 1 },
    words: () => 'change the leader',
    simpler: none,
    record: (_, { ledger, seen }) => {
      ledger.leaderChanges += 1;
      ledger.hints.clear();
      ledger.statusSet.clear();
      for (const load of ledger.inFlight.values()) if (load.isPrepared !== true) load.sawLeaderChange = true;
      for (const id of seen.unfinishedReplicas()) ledger.orphans.add(id);
    },
    probe: (table) => [table, { do: 'repairTable', ...onT1 }, changeLeader],
  },
  setConfig: {
    description: 'Changes a configuration item of the FE (R30).',
    members: {
      name: word,
      value: word,
      isUnmodelled: optional('Only the checks that need no model go on after it.', exactly(true)),
    },
    traits: ['wholeCluster'],
    weight: { replication: 2, operations: 3, balancing: 9 },
    words: (command) => `set ${command.name} to ${quoted(command.value)}`,
    simpler: simplerConfig,
    record: (command, { ledger, seen }) => {
      // Deleted first, so that it comes last: of the names of one item the one that was set last counts.
      ledger.config.delete(command.name);
      ledger.config.set(command.name, command.value);
      ledger.slotsLowered ||= seen.mayExceedSlots(command);
    },
    probe: () => [slotsPerPath(5), aWhile],
  },
  advance: {
    description: 'Lets time pass.',
    members: {
      seconds: between(0, 31_536_000),
      until: optional(
        'A stepped frontend ends the wait when a snapshot job enters this state. Any other target waits the whole time.',
        oneOf(jobStates),
      ),
      own: optional(
        "A command of the user's own, which the target carries out first.",
        open<Pick<OwnCommand, 'do'>>({ do: text(200) }),
      ),
    },
    traits: ['quiet', 'ownTables', 'mayStayOpen', 'unseen'],
    weight: { replication: 27, operations: 28, balancing: 38 },
    words: (command) =>
      `${command.own === undefined ? '' : `do ${JSON.stringify(command.own)}, then `}${waitWords(command)}`,
    simpler: shorter,
    record: (_, { ledger, seen }) => {
      ledger.slotsLowered &&= !seen.fitsSlots(ledger);
    },
    probe: () => [aWhile],
  },
  heal: {
    description: 'Ends every fault.',
    members: {},
    traits: ['wholeCluster'],
    weight: { replication: 3, operations: 3, balancing: 4 },
    words: () => 'end every fault',
    simpler: none,
    record: (_, { ledger }) => {
      for (const faults of inForce(ledger)) faults.clear();
    },
    recordShared: (_, { story, afterMs, isUp }) => {
      story.armed = 0;
      story.armedDeletes = 0;
      story.storeBroken = false;
      story.troubleMs = afterMs;
      if (isUp) story.publishHeld = false;
    },
    probe: (table) => [...crashed(table), heal, aWhile],
  },
  unmodelled: {
    description:
      'Does to StarRocks what the reference does not model. Only the checks that need no model go on after it.',
    members: {
      action: oneOf([...tableActions, ...backendActions, ...clusterActions, ...nodeActions, ...sharedDataActions]),
      nodes: optional(names),
      table: optional(tableName),
      backend: optional(name),
      activity: optional(oneOf(activities)),
      entries: optional(between(1, 1000)),
    },
    traits: [],
    words: unmodelledWords,
    simpler: none,
    general: () => ({ do: 'advance', seconds: 0 }),
    probe: none,
  },
};

function simplerConfig(command: SetConfig): Command[] {
  const value = Number(command.value);
  return Number.isNaN(value) ? [] : lower([0, 1, 2], value).map((number) => ({ ...command, value: String(number) }));
}

/** In words, what the reference does not model. */
function unmodelledWords({ action, table, backend, activity, entries = 1, nodes = [] }: Unmodelled): string {
  const words: Record<Unmodelled['action'], string> = {
    truncate: `truncate ${table}`,
    addPartition: `add a partition to ${table}`,
    dropPartition: `drop the last partition of ${table} without FORCE`,
    recoverPartition: `recover the last partition of ${table}`,
    dropWithoutForce: `drop ${table} without FORCE`,
    recover: `recover ${table}`,
    moveToSsd: `set the medium of ${table} to SSD`,
    moveToHdd: `set the medium of ${table} to HDD`,
    disableReplicatedStorage: `switch replicated storage off for ${table}`,
    overwrite: `overwrite p1 of ${table}`,
    dropPartitionByForce: `drop the last partition of ${table} with FORCE`,
    addTemporaryPartition: `add a temporary partition to ${table}`,
    replacePartition: `replace p1 of ${table} with its temporary partition`,
    recreateAutomatic: `create ${table} anew, with automatic partitions`,
    recreateRandom: `create ${table} anew, with random bucketing that adds a sub-partition after every second load`,
    colocate: `put ${table} into a colocate group`,
    changeSchema: `begin a schema change that rewrites ${table}`,
    addColumn: `add the column w to ${table}, or drop it`,
    addRollup: `begin to add a rollup to ${table}`,
    cancelAlter: `cancel the schema change or rollup of ${table}`,
    addTwoRollups: `begin to add two rollups to ${table}, of which one waits for the other`,
    addSyncView: `begin to add a synchronous materialized view to ${table}`,
    dropRollup: `drop the rollup of ${table}`,
    switchFileBundling: `begin to switch file bundling on or off for ${table}`,
    stallAlterAnswers: `let ${backend} rewrite tablets for schema changes and rollups, but hold back its answers`,
    timeOutCall: `let the next call with tasks for ${backend} time out after it has taken effect`,
    delayTasks: `let ${backend} begin its tasks late and out of order`,
    slowTasks: `let each task of ${backend} take over a minute`,
    delayAnswers: `let ${backend} answer its tasks late and out of order`,
    stallAlters: `stall schema changes and rollups on ${backend}`,
    endDelays: `end the delays of tasks and answers on ${backend}`,
    sweepVersions: `compact all tablets on ${backend}, so that older versions cannot be read`,
    replaceDatabase: 'drop the database without FORCE, and create an empty one',
    repeatCommit: 'lose the answer to the next commit, so that it is sent again',
    killLeader: `let the leader die after ${entries} more of its journal entries`,
    await: `wait for the next ${activity}`,
    settle: 'end every fault and load, and wait until the cluster is well',
    expireLoads: `let ${backend} report its unpublished loads as expired`,
    forgetLoads: `lose the unpublished rows on ${backend}`,
    failPublications: `let publications fail on ${backend}`,
    resumePublications: `let publications succeed again on ${backend}`,
    loseHeartbeat: `lose the next heartbeat to ${backend}`,
    removeDisk: `take the last disk out of ${backend}`,
    rejoin: `drop backend ${backend}, and add it again with its data`,
    cutOff: `cut ${nodes[0]} off from ${nodes.slice(1).join(', ') || 'nobody'}`,
    cutPower: `cut the power of ${nodes.join(', ') || 'nobody'}, and start them again`,
    fillDisks: `fill the disks of ${nodes.join(', ') || 'nobody'}`,
    cleanQueue: "empty the scheduler's queue",
    recycleDatabase: 'drop the database without FORCE, and recover it some seconds later',
  };
  return words[action];
}

function waitWords({ seconds, until }: Advance): string {
  return until === undefined ? `let ${seconds} s pass` : `wait up to ${seconds} s for a job to become ${until}`;
}
