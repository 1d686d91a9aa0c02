import { join } from 'node:path';
import type { ClusterDefinition } from './definition.ts';

/** Where the kit puts the file of a restore. Under the name that the FE reads, it would still be there at the next start. */
const restoreFile = '/opt/starrocks/fe/conf/next_restore.yaml';

/** What is done before a node starts; `flags` are given to its script. */
const preparations = {
  // The images give an FE a heap of 8 GiB.
  fe: [
    "sed -i -E 's/-Xmx[0-9]+[mg]/-Xmx2g/' /opt/starrocks/fe/conf/fe.conf",
    `if [ -f ${restoreFile} ]; then mv ${restoreFile} /opt/starrocks/fe/conf/cluster_snapshot.yaml; flags=--cluster_snapshot; fi`,
  ],
  be: [],
  // It is started again only after a restore, which asks for an empty storage_root_path.
  cn: ['rm -rf /opt/starrocks/cn/storage/*'],
} as const;

/**
 * Starts a node after these lines were added to its configuration, whose last line may lack its end.
 * @param first what is done before anything else
 */
function nodeWith(
  kind: keyof typeof preparations,
  lines: readonly string[],
  first: readonly string[] = [],
): readonly string[] {
  const home = `/opt/starrocks/${kind}`;
  const configure = `printf "\\n%s" "$@" "" >>${home}/conf/${kind}.conf`;
  const start = `exec ${home}/bin/start_${kind}.sh $flags --logconsole`;
  return ['bash', '-ec', ['flags=', ...first, ...preparations[kind], configure, start].join('; '), kind, ...lines];
}

/** Without it every backend takes 90 % of the machine's memory for its own. */
const littleMemory = 'mem_limit = 1536M';

/** A release looks for broken tablets every 20 seconds, and nobody can change that while it runs. */
const frontendConfig = ['tablet_sched_checker_interval_seconds = 1', 'tablet_collect_interval_seconds = 2'];
/** With frequent reports the delay between full clones can be short and still safe. From 3.5 on the FE's interval counts. */
const backendConfig = [littleMemory, 'report_tablet_interval_seconds = 2'];

/**
 * StarRocks as its own images start it: an FE and four BEs, so that three replicas have one to spare. Ports and paths are
 * those of its documentation (Deploy StarRocks manually) and of its Compose files.
 */
export const starrocks = {
  frontend: {
    image: 'starrocks/fe-ubuntu:{version}',
    command: nodeWith('fe', frontendConfig),
    environment: { TZ: 'UTC' },
    memoryGiB: 3,
    queryPort: 9030,
  },
  backends: {
    count: 4,
    image: 'starrocks/be-ubuntu:{version}',
    command: nodeWith('be', backendConfig),
    environment: { TZ: 'UTC' },
    memoryGiB: 2,
    heartbeatPort: 9050,
  },
  outages: ['kill', 'pause', 'disconnect'],
  clones: { port: 8040, image: 'nicolaka/netshoot:v0.13' },
  startSeconds: 300,
} satisfies ClusterDefinition;

/** Where a container finds its part of a build. */
const BUILD = '/mnt/starrocks-build';

/**
 * The same cluster from what `build.sh` has left. The images only give it Java and the libraries of the system.
 * @param output the absolute path of the folder with `fe` and `be`, which is only read
 */
export function starrocksFrom(output: string): ClusterDefinition {
  const built = (kind: 'fe' | 'be', lines: readonly string[]) => ({
    command: nodeWith(kind, lines, [installing(kind)]),
    mounts: { [BUILD]: join(output, kind) },
  });
  return {
    ...starrocks,
    frontend: { ...starrocks.frontend, ...built('fe', frontendConfig) },
    backends: { ...starrocks.backends, ...built('be', backendConfig) },
  };
}

/**
 * At its first start a node replaces the release of its image by links to the build, without the data of anybody who has run that. What
 * the scripts of StarRocks change is copied.
 */
function installing(kind: 'fe' | 'be'): string {
  const home = `/opt/starrocks/${kind}`;
  const copied = ['bin', 'conf', ...(kind === 'be' ? ['lib/starrocks_be'] : [])].join(' ');
  const steps = [
    `rm -rf ${home}/*`,
    `cp -rs ${BUILD}/. ${home}`,
    `(cd ${home}; rm -rf meta storage log ${copied}; mkdir meta storage; for part in ${copied}; do cp -rL ${BUILD}/$part $part; done)`,
    `rm -f ${home}/bin/*.pid`,
    `touch ${home}/.built`,
  ];
  return `if [ ! -f ${home}/.built ]; then ${steps.join('; ')}; fi`;
}

/** What fe.conf needs so that the data lies in the store, and a snapshot comes every minute instead of every ten. */
const sharedDataConfig = [
  'run_mode = shared_data',
  'cloud_native_storage_type = S3',
  'enable_load_volume_from_conf = true',
  'aws_s3_endpoint = http://store:9000',
  'aws_s3_region = us-east-1',
  'aws_s3_path = tabletproof/cluster',
  'aws_s3_access_key = {accessKey}',
  'aws_s3_secret_key = {secretKey}',
  'automated_cluster_snapshot_interval_seconds = 60',
];

/** The clients of the store would otherwise ask the metadata service of a cloud for keys first, and wait for it. */
const besideStore = { TZ: 'UTC', AWS_EC2_METADATA_DISABLED: 'true' };

/** StarRocks with its data in SeaweedFS: an FE and three compute nodes. */
export const starrocksSharedData: ClusterDefinition = {
  frontend: {
    image: 'starrocks/fe-ubuntu:{version}',
    command: nodeWith('fe', sharedDataConfig),
    environment: besideStore,
    memoryGiB: 3,
    queryPort: 9030,
    restoreFile,
  },
  computeNodes: {
    count: 3,
    image: 'starrocks/cn-ubuntu:{version}',
    command: nodeWith('cn', [littleMemory]),
    environment: besideStore,
    memoryGiB: 2,
    heartbeatPort: 9050,
  },
  store: {
    image: 'chrislusf/seaweedfs:4.18',
    // The FE uploads snapshots to the host tabletproof.store, which names the bucket only for a store that knows its domain.
    command: [
      'server',
      '-s3',
      '-s3.port=9000',
      '-s3.domainName=store',
      '-master.volumePreallocate=false',
      '-master.telemetry=false',
    ],
    environment: { AWS_ACCESS_KEY_ID: '{accessKey}', AWS_SECRET_ACCESS_KEY: '{secretKey}' },
    memoryGiB: 1,
    port: 9000,
    bucket: 'tabletproof',
  },
  startSeconds: 300,
};

/** The tag of a version: `3.4` is the newest of its patches, which the images call `3.4-latest`. */
export function tagOfVersion(version: string): string {
  return /^\d+\.\d+$/.test(version) ? `${version}-latest` : version;
}
