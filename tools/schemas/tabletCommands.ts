import type { DenseCommand, OwnCommand, TabletCommand } from '../../model/scenario.ts';
import {
  between,
  type Cases,
  closed,
  count,
  flag,
  listOf,
  oneOf,
  open,
  optional,
  text,
} from '../../model/util/schema.ts';
import { medium, name, names, tableName, word } from './words.ts';

const replicationNum = between(-32_768, 32_767);
const onPartitions = { table: tableName, partitions: optional(names) };
const onTablet = { table: tableName, partition: name, bucket: between(0, 65_536) };
const onReplica = { ...onTablet, backend: name };
const onDisk = { backend: name, disk: between(0, 64) };

/** The form of each command for replicated tablets. */
export const tabletCommands: Cases<TabletCommand, 'do'> = {
  createTable: [
    'Creates a table; without writeQuorum and medium the defaults hold (R01, R04, R24).',
    {
      table: tableName,
      replicationNum,
      writeQuorum: optional(word),
      partitions: names,
      buckets: between(-65_536, 65_536),
      medium: optional(medium),
      rowBytes: optional('What the row of a load weighs in one tablet, in bytes.', count),
    },
  ],
  dropTable: [
    'Drops a table.',
    {
      withDatabase: optional(
        "For a scenario's only table: over SQL its database is dropped instead, and created again.",
        flag,
      ),
      table: tableName,
    },
  ],
  alterWriteQuorum: ['Changes the write quorum of a table (R04).', { table: tableName, writeQuorum: word }],
  load: ['A whole load: plan, write, commit, publish (R02).', { load: name, table: tableName, partitions: names }],
  beginLoad: ['Plans a load and writes it, without committing.', { load: name, table: tableName, partitions: names }],
  commitLoad: ['Commits a load that was begun.', { load: name }],
  abortLoad: ['Gives up a load that was begun.', { load: name }],
  query: ['Reads a whole table.', { table: tableName }],
  crashBackend: ['Stops a backend at once.', { backend: name }],
  restartBackend: ['Starts a stopped backend.', { backend: name }],
  addBackend: ['Adds a backend to the cluster.', { backend: name }],
  dropBackend: ['Removes a backend from the cluster.', { backend: name }],
  decommissionBackend: ['Asks a backend to hand over its replicas and leave.', { backend: name }],
  loseReplica: [
    'Destroys the data of a replica on its disk.',
    {
      ...onReplica,
      leavesRuin: optional('A simulated backend reports it as unusable, and has it again after heal.', flag),
    },
  ],
  compact: ['Merges the versions of a replica, so that single ones can no longer be copied from it.', onReplica],
  setReplicaStatus: ['Marks a replica, as ADMIN SET REPLICA STATUS does.', { ...onReplica, status: word }],
  failWrites: ['Makes every write to a backend fail, or ends that.', { backend: name, on: flag }],
  failClones: ['Makes every clone to a backend fail, or ends that.', { backend: name, on: flag }],
  stallClones: ['Makes clones to a backend hang, or ends that.', { backend: name, on: flag }],
  stallPublish: ['Keeps a backend from publishing, or ends that.', { backend: name, on: flag }],
  repeatReports: ['Makes a backend report every finished clone twice, or ends that.', { backend: name, on: flag }],
  alterReplicationNum: [
    'Changes the number of replicas of a partition, or of all (R01).',
    { table: tableName, partition: optional(name), replicationNum },
  ],
  repairTable: ['Asks for the repair of partitions, or of all of a table, before others (R21).', onPartitions],
  cancelRepair: ['Withdraws that wish (R22).', onPartitions],
  beginSchemaChange: ['Begins to change the schema of a table.', { table: tableName }],
  endSchemaChange: ['Ends the change of a schema.', { table: tableName }],
  cancelDecommission: ['Lets a backend that was to leave stay.', { backend: name }],
  failDisk: ['Breaks a disk of a backend, with all that it holds.', onDisk],
  replaceDisk: ['Puts a new disk in the place of a broken one.', onDisk],
  fillDisk: [
    'Lets other programs take so much of a disk.',
    {
      ...onDisk,
      usedBytes: count,
      isData: optional('A simulated backend reports these bytes as the data of other tables.', flag),
    },
  ],
  changeLeader: ['Makes another FE the leader (R22).', {}],
  readReplica: ['Reads one replica.', onReplica],
  showReplicaStatus: [
    'Shows the status of replicas, as ADMIN SHOW REPLICA STATUS does (R17).',
    { ...onPartitions, status: optional(closed({ operator: oneOf(['=', '!=']), value: word })) },
  ],
  showReplicaDistribution: [
    'Shows how replicas are spread, as ADMIN SHOW REPLICA DISTRIBUTION does (R19).',
    onPartitions,
  ],
  showTablets: [
    'Shows the tablets of a table, as SHOW TABLET FROM does (R18).',
    {
      ...onPartitions,
      where: optional(
        closed({
          version: optional(between(-1, Number.MAX_SAFE_INTEGER)),
          backend: optional(name),
          state: optional(word),
        }),
      ),
      orderBy: optional(listOf(closed({ column: word, descending: flag }), 64, 1)),
      limit: optional(count),
      offset: optional(count),
    },
  ],
  showTablet: ['Shows one tablet and then its replicas (R20).', onTablet],
  showStatistic: ["Shows the statistics of all databases and of the scenario's (R15, R16).", {}],
  showProc: ['Shows a path without names or ids of the scenario in it, as SHOW PROC does (R28).', { path: word }],
  setConfig: ['Changes a configuration item of the FE (R30).', { name: word, value: word }],
  advance: [
    'Lets time pass.',
    {
      seconds: between(0, 31_536_000),
      own: optional(
        "A command of the user's own, which the target carries out first.",
        open<Pick<OwnCommand, 'do'>>({ do: text(200) }),
      ),
    },
  ],
  heal: ['Ends every fault.', {}],
};

/** The form of each command that only dense scenarios hold. */
export const denseCommands: Cases<DenseCommand, 'do'> = {
  delayReports: ['Makes the tablet reports of a backend come late, or ends that.', { backend: name, on: flag }],
  loseAnswers: [
    'Loses the answers of a backend to publications and clones, or ends that.',
    { backend: name, on: flag },
  ],
  loseVersion: ['Destroys the newest version of a replica while its backend is stopped.', onReplica],
  dropBackendWithoutForce: ['Removes a backend, unless it has a tablet with one replica.', { backend: name }],
  recycle: [
    'Drops a table or a partition without FORCE, lets time pass, and recovers it.',
    { table: tableName, partition: optional(name), seconds: between(0, 3_600) },
  ],
};
