import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { balancedTopology } from '../tablets/topologies.ts';
import { disturbances, settings } from './disturbances.ts';
import { rareDisturbances } from './rareDisturbances.ts';

/** All that a comparison can do. */
export const everyDisturbance = { ...disturbances, ...rareDisturbances };

/** A part of a frontend, and what keeps it busy. */
export interface Topic {
  /** Finds its code, as `package/Class.method` or `package/Class.java`. */
  readonly code: RegExp;
  readonly topology: (random: Random) => Topology;
  readonly replicationNums: readonly number[];
  readonly buckets: readonly number[];
  /** Every scenario has these. */
  readonly staples: readonly (keyof typeof everyDisturbance)[];
  /** Each takes some of these. One that stands twice is likelier. */
  readonly disturbances: readonly (keyof typeof everyDisturbance)[];
  readonly settings: typeof settings;
  /** In so many of four scenarios repairs wait, so that damage lasts until more comes. */
  readonly slowRepairs: number;
}

/** Three to six backends, now and then with a second disk. */
function cluster(random: Random): Topology {
  const second = { ...plainDisk, medium: oneOf(random, ['HDD', 'SSD'] as const) };
  const disks = oneIn(random, 4) ? [plainDisk, second] : [plainDisk];
  return plainCluster(oneOf(random, [3, 3, 4, 4, 4, 5, 5, 6]), () => disks);
}

const usual = { topology: cluster, replicationNums: [1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 5] };
const among = (pattern: RegExp): typeof settings => settings.filter(([name]) => pattern.test(name));
const GIB = 2 ** 30;

const ofDisks: typeof settings = [
  ['storage_usage_soft_limit_percent', '50', '98'],
  ['storage_usage_soft_limit_reserve_bytes', '0', `${600 * GIB}`],
  ['storage_usage_hard_limit_percent', '55', '80'],
  ['storage_usage_hard_limit_reserve_bytes', '0', `${600 * GIB}`],
];

/** What the scenarios of a comparison are about. */
export const topics = {
  loads: {
    ...usual,
    code: /transaction\/|Txn|Publish|OlapTableSink|[qQ]uorum|Replica\.|[nN]ormalReplica|PhysicalPartition/,
    buckets: [1, 1, 2],
    slowRepairs: 3,
    staples: ['troubledLoad', 'troubledLoad', 'troubledLoad', 'gap', 'missedLoad', 'decommission'],
    disturbances: [
      ...['lag', 'lag', 'stalledPublish', 'stalledPublish', 'stuckLoad', 'openLoad', 'slowLoad', 'quorum'],
      ...['quorum', 'missedLoad', 'failingWrites', 'failingPublications', 'forgottenLoad', 'expiredLoad'],
      ...['loadAmidClone', 'loadAmidClone', 'crash', 'badMark', 'decommission', 'replicationNum'],
      ...['surplus', 'unreliableBackends', 'replacedBackend', 'truncation', 'fullDisk'],
    ],
    settings: [
      ['quorum_publish_wait_time_ms', '0', '2000', '5000', '8000'],
      ['max_running_txn_num_per_db', '1', '2'],
      ['enable_new_publish_mechanism', 'true'],
      ['enable_sync_publish', 'false'],
      ['stream_load_default_timeout_second', '10', '40'],
      ['label_keep_max_num', '2'],
    ],
  },
  repairs: {
    ...usual,
    code: /clone\/(Tablet|Sched)|LocalTablet|CloneTask|DropReplica|Replica\.|finishClone|AgentTask/,
    buckets: [1, 2, 4, 6],
    slowRepairs: 1,
    staples: ['troubledLoad', 'gap', 'scatteredDamage'],
    disturbances: [
      ...['lag', 'unevenLag', 'crash', 'crash', 'missedLoad', 'badMark', 'lostReplica', 'scatteredDamage'],
      ...['decommission', 'decommission', 'replicationNum', 'surplus', 'surplus', 'hint', 'hint'],
      ...['badClones', 'badClonesOfOne', 'loadAmidClone', 'interruptedClone', 'stuckLoad', 'openLoad'],
      ...['fullDisk', 'failedDisk', 'replacedBackend', 'compactedGap', 'inRecycleBin', 'recycledDatabase'],
      ...['partitionReplicas', 'schemaChange', 'newTable', 'cleanQueue', 'longWait', 'setting'],
    ],
    settings: [
      ...among(/slot|max_sched|repair_delay|tolerate|timeout|not_being/),
      ['tablet_sched_consecutive_full_clone_delay_sec', '0', '40'],
      ['tablet_sched_always_force_decommission_replica', 'true'],
      ['recover_with_empty_tablet', 'true'],
      ['tablet_checker_partition_batch_num', '1'],
    ],
  },
  balancing: {
    code: /[bB]alanc|LoadStatistic|LoadScore|PathSlot|DiskInfo/,
    topology: balancedTopology,
    replicationNums: [1, 1, 2, 3],
    buckets: [4, 6, 10],
    slowRepairs: 0,
    staples: ['unevenDisks'],
    disturbances: [
      ...['newBackend', 'newBackend', 'unevenDisks', 'unevenDisks', 'unevenDisks', 'fullDisk', 'openLoad'],
      ...['decommission', 'crash', 'badClones', 'secondTable', 'otherMedium', 'failedDisk', 'lag'],
      ...['longWait', 'badMark', 'newPartition', 'recycled', 'schemaChange', 'setting'],
    ],
    settings: [
      ...among(/slot|max_balancing|threshold/),
      ...ofDisks,
      ['tablet_sched_num_based_balance_threshold_ratio', '0.1', '1'],
      ['capacity_used_percent_high_water', '0.55', '0.9'],
    ],
  },
  reports: {
    ...usual,
    code: /leader\/|consistency\/|InvertedIndex|DiskInfo|[dD]isks|task\/|RecycleBin/,
    buckets: [1, 2, 3],
    slowRepairs: 2,
    staples: ['troubledLoad'],
    disturbances: [
      ...['lostReplica', 'lostReplica', 'lostVersion', 'badMark', 'failedDisk', 'failedDisk', 'removedDisk'],
      ...['unreliableBackends', 'unreliableBackends', 'expiredLoad', 'expiredLoad', 'forgottenLoad', 'lag'],
      ...['restarts', 'interruptedClone', 'rejoin', 'missedLoad', 'newLeader', 'inRecycleBin', 'newTable'],
      ...['recycledDatabase', 'otherMedium', 'surplus', 'stuckLoad', 'loadAmidClone', 'scatteredDamage', 'anySwitch'],
      ...['busyBackends', 'busyBackends', 'slowBackend'],
    ],
    settings: [
      ['recover_with_empty_tablet', 'true'],
      ['tablet_report_drop_tablet_delay_sec', '0', '10'],
      ['agent_task_resend_wait_time_ms', '1000', '20000'],
    ],
  },
  backends: {
    ...usual,
    code: /system\/|SystemHandler|LocalMetastore|TabletTaskExecutor/,
    buckets: [1, 2, 4],
    slowRepairs: 1,
    staples: ['decommission', 'crash'],
    disturbances: [
      ...['decommission', 'decommission', 'decommission', 'crash', 'crash', 'cautiousDrop', 'newBackend'],
      ...['replacedBackend', 'rejoin', 'restarts', 'unevenDisks', 'failedDisk', 'removedDisk', 'newTable'],
      ...['secondTable', 'newPartition', 'truncation', 'partitionReplicas', 'inRecycleBin', 'openLoad'],
      ...['otherMedium', 'replicationNum', 'badMark', 'missedLoad', 'lostHeartbeat'],
      ...['busyBackends', 'busyBackends', 'slowBackend'],
    ],
    settings: [
      ...among(/tolerate/),
      ...ofDisks,
      ['heartbeat_retry_times', '0', '3'],
      ['enable_strict_storage_medium_check', 'true'],
      ['catalog_trash_expire_second', '10'],
    ],
  },
  journal: {
    ...usual,
    code: /[rR]eplay|persist\/|[gG]son|TxnLogApplier|LocalMetastore|\.(load|save|read|write)$/,
    buckets: [1, 2],
    slowRepairs: 2,
    staples: ['troubledLoad'],
    disturbances: [
      ...['lag', 'stuckLoad', 'openLoad', 'badMark', 'badMark', 'lostReplica', 'lostVersion', 'surplus'],
      ...['decommission', 'crash', 'missedLoad', 'quorum', 'replicationNum', 'failedDisk', 'loadAmidClone'],
      ...['replacedBackend', 'inRecycleBin', 'truncation', 'unreliableBackends', 'otherMedium', 'lostHeartbeat'],
    ],
    settings: among(/slot|tolerate/),
  },
  views: {
    ...usual,
    code: /proc\/|MetadataViewer|Show|Admin|OlapScanNode|[qQ]ueryable|getBrief|Info$/,
    buckets: [2, 4],
    slowRepairs: 2,
    staples: ['filteredListings', 'reads'],
    disturbances: [
      ...['filteredListings', 'filteredListings', 'filteredListings', 'reads', 'reads', 'hint', 'lag'],
      ...['crash', 'badMark', 'replacedBackend', 'decommission', 'badClones', 'stuckLoad', 'surplus'],
      ...['replicationNum', 'compactedGap', 'unevenDisks', 'newBackend', 'secondTable'],
    ],
    settings: among(/slot|tolerate/),
  },
} as const satisfies Record<string, Topic>;

/** The topics of this code, the one with most of it first; all if it has none. */
export function topicsOf(code: readonly string[]): readonly Topic[] {
  const counted = Object.values<Topic>(topics)
    .map((topic) => ({ topic, count: code.filter((each) => topic.code.test(each)).length }))
    .sort((one, other) => other.count - one.count);
  const concerned = counted.filter(({ count }) => count > 0);
  return (concerned.length > 0 ? concerned : counted).map(({ topic }) => topic);
}
