import { join } from 'node:path';
import {
  ownConfiguration,
  sharedNothingConfiguration,
  steppedConfiguration,
  withoutTimings,
} from '../../simulation/launching/configuration.ts';
import { configurationIn, javaOptionLines } from '../../simulation/supervisor/variables.ts';

/** How quick a cluster is: as quick as is safe, as the simulation, or as StarRocks is by default. */
export type Timings = 'short' | 'simulated' | 'default';

/** A run is too short for the second compiler of Java to pay, and the cores are shared by all nodes. */
const JAVA_OPTIONS = '-Xmx1g -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.io.tmpdir=$STARROCKS_HOME/tmp';

const ofFrontends = [
  // All backends share a few cores.
  'tablet_create_timeout_second = 20',
  // An alter whose creations are lost in a partition waits this long. The measure of harm must outlast that.
  'max_create_table_timeout_second = 50',
  // Followers notice after this time that the leader is cut off.
  'bdbje_heartbeat_timeout_second = 10',
  'stream_load_default_timeout_second = 86400',
];

/** The defaults are for a backend that has a large machine to itself. */
const ofBackends = [
  'mem_limit = 2G',
  'min_file_descriptor_number = 1024',
  'datacache_enable = false',
  'disable_storage_page_cache = true',
  'be_http_num_workers = 16',
  'fragment_pool_thread_num_min = 4',
  'scanner_thread_pool_thread_num = 4',
  // The clients of object stores would otherwise look for the metadata service of a cloud.
  'AWS_EC2_METADATA_DISABLED = true',
];

/** What a node syncs is the user's choice, so these items come from the release's own files. */
const durabilityItems = {
  fe: ['master_sync_policy', 'replica_sync_policy', 'replica_ack_policy'],
  be: ['sync_tablet_meta'],
};

/** The lines of a release's own `fe.conf` or `be.conf` that decide what survives a power loss. */
export function durabilitySettings(folder: string, kind: 'fe' | 'be'): readonly string[] {
  const lines = configurationIn(join(folder, kind), `${kind}.conf`);
  return lines.filter((line) => durabilityItems[kind].includes(line.split('=')[0]?.trim() ?? ''));
}

/** The settings of the frontends that decide how they behave. A bug report names them. */
export function frontendSettings(timings: Timings): readonly string[] {
  const simulated = steppedConfiguration.filter((line) => withoutTimings([line]).length === 0);
  const lines = [
    ...ownConfiguration,
    ...(timings === 'short' ? sharedNothingConfiguration : simulated),
    ...ofFrontends,
  ];
  const byName = new Map(lines.map((line) => [line.split(' ')[0], line]));
  return timings === 'default' ? withoutTimings(lines) : [...byName.values()];
}

/** The same of the backends. */
export function backendSettings(timings: Timings): readonly string[] {
  if (timings === 'default') return [];
  const reports = ['tablet', 'task', 'disk_state'].map((what) => `report_${what}_interval_seconds = 2`);
  return [...reports, 'tablet_stat_cache_update_interval_second = 2'];
}

/** The lines of `fe.conf`. Of the release's own it takes the options for Java, which may open modules that the frontend needs. */
export function frontendConfiguration(folder: string, timings: Timings): readonly string[] {
  const java = [...javaOptionLines(configurationIn(join(folder, 'fe'))), `JAVA_OPTS="$JAVA_OPTS ${JAVA_OPTIONS}"`];
  return [...java, ...frontendSettings(timings), ...durabilitySettings(folder, 'fe')];
}

/** The lines of `be.conf`. */
export function backendConfiguration(timings: Timings): readonly string[] {
  return [...ofBackends, ...backendSettings(timings)];
}
