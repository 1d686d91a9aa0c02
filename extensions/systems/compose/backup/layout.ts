/**
 * Plans the copy of a compose file in which its backup is tried. The backup service only waits there, so that its own
 * schedule starts no run. The folders for backups become empty disks, and a bucket outside the file becomes the kit's.
 * Planning needs no Docker engine, and refuses what the kit cannot imitate.
 */

import { basename, posix } from 'node:path';
import { didYouMean } from '../../../../model/util/closest.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { serviceBackups } from '../../backups/service.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import { isForData, isWithin, normalized, serverFoldersOf, sourceKey } from '../copy/dataFolders.ts';
import { GATE } from '../copy/gate.ts';
import { backupFaults, type WrittenBackup } from '../file/backup.ts';
import { clusterWith, type DeclaredCluster } from '../file/cluster.ts';
import { bucketServicesOf, FOR_A_REMOTE, redirectedTo, remoteOf } from '../file/destinations.ts';
import { statOf } from '../file/hostPaths.ts';
import { type Mount, mapValues, type Project, type Service, without } from '../file/project.ts';
import { errorOf } from '../file/read.ts';
import { leftOutOf } from '../file/scope.ts';
import { viewOf } from '../file/view.ts';

/** The port of the gate at which the containers find the kit's bucket. */
export const BUCKET_PORT = 9000;
/** A folder in memory for the kit's own programs. */
export const PROGRAMS = '/.tabletproof';

const FOR_BACKUPS = /backup|dump|archive|snapshot|repo|bak\b|export|dest/i;
/** The programs that restore through a connection to a running server. */
const CLIENTS = /\b(psql|pg_restore|mysql|mariadb|myloader|mongorestore|mongoimport|(redis|valkey)-cli)(?![\w/.:-])/;

const ARCHIVES_LOG = /archive_command|archive-push|wal-push/;

/** How the backup of a compose file is tried. */
export interface BackupLayout {
  readonly cluster: DeclaredCluster;
  readonly backup: WrittenBackup;
  /** The database. */
  readonly node: string;
  /** The service in which `restore` runs. */
  readonly restorer: string;
  /** Whether `restore` runs while the database is stopped. */
  readonly isOffline: boolean;
  /** Whether the backup service mounts the data of the database. */
  readonly readsFiles: boolean;
  /** The object stores of the file that may hold the backups. */
  readonly bucketServices: readonly string[];
  readonly usesKitBucket: boolean;
  /** The folders of the backup service that hold the application's files. */
  readonly fileFolders: readonly string[];
  /** Whether a restore may replay a log that the database has written after the backup. */
  readonly mayReplayLog: boolean;
  /** The data of the file that no backup covers. A run of the backup alone names it too. */
  readonly withoutBackup: readonly string[];
}

/** Those of a node's folders that hold the data of its server, by the surest sign that any of them has. */
export function dataAmong(cluster: DeclaredCluster, node: string, folders: readonly string[]): readonly string[] {
  const own = serverFoldersOf(cluster, node);
  const signs = [
    (folder: string) =>
      cluster.protocol.recognition.dataFolders?.test(folder) || own.some((each) => isWithin(each, folder)),
    (folder: string) => isForData(cluster, node, new Map(), folder),
    (folder: string) => !FOR_BACKUPS.test(folder),
  ];
  return signs.map((sign) => folders.filter(sign)).find(({ length }) => length > 0) ?? [];
}

/** The mounts of a node that hold the data of its server. */
export function dataMountsOf(cluster: DeclaredCluster, node: string): readonly Mount[] {
  const { volumes = [] } = cluster.project.services[node] ?? {};
  const writable = volumes.filter(({ read_only }) => !read_only);
  const folders = dataAmong(
    cluster,
    node,
    writable.map(({ target }) => normalized(target)),
  );
  return writable.filter(({ target }) => folders.includes(normalized(target)));
}

function flawsOf({ files, nodes, block }: DeclaredCluster, backup: WrittenBackup): readonly Flaw[] {
  const { service, notPromised = {} } = backup;
  const job = viewOf(files.project, service);
  const socket = job.service.volumes?.find(({ source }) => /(docker|podman)\.sock$/.test(source ?? ''));
  const remote = remoteOf(files.project, job);
  const known = [...propertiesOf(serviceBackups).map(({ id }) => id), ...backupFaults];
  const strays = Object.keys(notPromised).filter((name) => !known.includes(name));
  return [
    (nodes.length > 1 || block.ownCopies === false) && {
      pointer: '/x-tabletproof/backup',
      found: 'a backup of a store that is more than one server',
      expected: 'one node. Check the backup in a second block that names only the leader, and skips the others',
    },
    (socket !== undefined || job.service.use_api_socket === true) && {
      pointer: `/services/${service}`,
      key: socket ? 'volumes' : 'use_api_socket',
      found: `${service} has Docker's socket, through which it would reach your real containers`,
      expected:
        'a service without it. Remove it for the test. If the job runs `docker exec`, name the database as the service of the backup, and give that command as run',
    },
    remote !== undefined && {
      pointer: `/services/${service}`,
      key: 'environment',
      found: `${service} sends its backups to the remote in ${remote}, which the kit cannot imitate`,
      expected: `another destination. ${FOR_A_REMOTE}`,
    },
    ...strays.map((name) => ({
      pointer: '/x-tabletproof/backup/notPromised',
      found: `${name} is no property or fault of a backup${didYouMean(name, known)}`,
      expected: `one of ${known.join(', ')}`,
    })),
  ].flatMap((flaw) => flaw || []);
}

/** The innermost mount of a service that holds a folder. */
function mountOf({ volumes = [] }: Service, folder: string): Mount | undefined {
  const around = volumes.filter(({ target }) => isWithin(folder, normalized(target)));
  return around.toSorted((one, other) => other.target.length - one.target.length)[0];
}

function fileFlaws(job: Service, { service, files = [] }: WrittenBackup, isData: (mount: Mount) => boolean): Flaw[] {
  return files.flatMap((folder, nth) => {
    const mount = mountOf(job, posix.resolve('/', folder));
    const pointer = `/x-tabletproof/backup/files/${nth}`;
    const expected = `a folder in which ${service} has the application's files, by its path in that container`;
    const isFile = mount?.type === 'bind' && statOf(mount.source ?? '')?.isDirectory() === false;
    if (mount?.source === undefined || isFile || !['volume', 'bind'].includes(mount.type))
      return {
        pointer,
        found: `${folder} lies in no named volume or folder of the host that ${service} mounts`,
        expected,
      };
    return isData(mount) ? { pointer, found: `${folder} lies in the volume of the database`, expected } : [];
  });
}

/** The service with a command that only waits. */
function idle(service: Service, node: string): Service {
  return {
    ...without(service, ['post_start', 'pre_stop']),
    entrypoint: ['sh', '-c', 'trap exit TERM; while :; do sleep 3600 & wait; done'],
    command: [],
    restart: 'no',
    healthcheck: { disable: true },
    deploy: { ...service.deploy, replicas: 1 },
    depends_on: without(service.depends_on ?? {}, [node]),
  };
}

/** A separate file for the backup joins the network of the database as an external one, which the copy would keep apart. */
function withNetworksOf({ networks = {} }: Project, job: Service, node: Service): Service {
  const isExternal = Object.keys(job.networks ?? {}).some((name) => Object(networks[name]).external === true);
  return isExternal ? { ...job, networks: { ...mapValues(node.networks ?? {}, () => null), ...job.networks } } : job;
}

/** A second container of the service, which may write to the database's disk, as `docker compose run` would start it. */
function restorerOf(job: Service, isData: (mount: Mount) => boolean): Service {
  return {
    ...without(job, ['container_name', 'hostname', 'mac_address']),
    depends_on: {},
    networks: mapValues(job.networks ?? {}, () => null),
    volumes: (job.volumes ?? []).map((mount) => (isData(mount) ? { ...mount, read_only: false } : mount)),
  };
}

/** The folders of the service that may get backups. Any other folder of the host is copied, as for every service. */
function backupFoldersOf(
  { volumes = [], environment = {} }: Service,
  { run, list, restore }: WrittenBackup,
): readonly string[] {
  const settings = Object.entries(environment).flatMap(([name, value]) => (FOR_BACKUPS.test(name) ? value : []));
  const mayGetBackups = ({ type, source = '', target }: Mount): boolean => {
    if (type !== 'bind') return type === 'volume';
    const isNamed =
      FOR_BACKUPS.test(`${basename(source)} ${target}`) || [list, restore, ...settings].join(' ').includes(target);
    const isOfScripts = run.includes(`${target}/`) && !list.includes(target);
    return (
      statOf(source)?.isDirectory() === undefined || (statOf(source)?.isDirectory() === true && isNamed && !isOfScripts)
    );
  };
  return volumes.filter((mount) => !mount.read_only && mayGetBackups(mount)).map(({ target }) => normalized(target));
}

/**
 * Gives undefined if the block has no backup.
 * @throws DataError if the backup cannot be tried, or its service is unsafe.
 */
export function layoutOf(first: DeclaredCluster): BackupLayout | undefined {
  const { backup, procedures: _, entry: _entry, skip = [], ...block } = first.block;
  if (backup === undefined) return undefined;
  const flaws = flawsOf(first, backup);
  if (flaws.length > 0) throw errorOf(first.files, flaws);

  const { project } = first.files;
  const { service } = backup;
  const [node = ''] = first.nodes;
  const given = viewOf(project, service);
  const dataKeys = dataMountsOf(first, node).flatMap((mount) => sourceKey(project, mount) ?? []);
  const isData = (mount: Mount): boolean => dataKeys.includes(sourceKey(project, mount) ?? '');
  const readsFiles = given.service.volumes?.some(isData) === true;
  const isOffline = backup.offline ?? (readsFiles && !CLIENTS.test(backup.restore));
  if (isOffline && !readsFiles) {
    const found = `restore is offline, but ${service} does not mount the volume that holds the data of ${node}`;
    throw errorOf(first.files, [{ pointer: '/x-tabletproof/backup', found, expected: 'that volume in both services' }]);
  }

  const ofFiles = fileFlaws(given.service, backup, isData);
  if (ofFiles.length > 0) throw errorOf(first.files, ofFiles);
  const fileFolders = [...new Set(backup.files?.map((folder) => posix.resolve('/', folder)))];
  const fileMounts = fileFolders.flatMap((folder) => mountOf(given.service, folder) ?? []);

  const toBucket = (name: string) => redirectedTo(`${GATE}:${BUCKET_PORT}`, project, viewOf(project, name));
  const redirected = (name: string): Service => {
    const own = project.services[name] ?? {};
    return { ...own, environment: { ...own.environment, ...toBucket(name) } };
  };
  const database = redirected(node);
  const own = withNetworksOf(project, redirected(service), database);
  // `restore` writes the files, which the job itself may only read. They get a disk, so the real ones stay out of reach.
  const volumes = (own.volumes ?? []).map((mount) =>
    fileMounts.includes(mount) ? { ...mount, read_only: false } : mount,
  );
  const job = { ...own, volumes, tmpfs: [...(own.tmpfs ?? []), `${PROGRAMS}:exec,mode=1777`] };
  const restorer = isOffline ? `${service}-restore` : service;
  const others = mapValues(project.services, (each) =>
    // The job never ends or becomes healthy, so no service may wait for that.
    service === node ? each : { ...each, depends_on: without(each.depends_on ?? {}, [service]) },
  );
  const services = {
    ...others,
    [node]: { ...database, depends_on: others[node]?.depends_on ?? {} },
    [service]: service === node ? job : idle(job, node),
    ...(isOffline && { [restorer]: restorerOf(idle(job, node), isData) }),
  };
  const bucketServices = bucketServicesOf(project, given).filter((name) => name !== node);
  const started = [service, ...bucketServices];
  const cluster = clusterWith(
    { ...first.files, project: { ...project, services } },
    { ...block, skip: skip.filter((name) => !started.includes(name)) },
  );
  const furtherDisks = {
    [service]: [...backupFoldersOf(job, backup), ...fileMounts.map(({ target }) => normalized(target))],
    ...Object.fromEntries(bucketServices.map((name) => [name, 'data' as const])),
  };
  const usesKitBucket = [service, node].some((name) => Object.keys(toBucket(name)).length > 0);
  return {
    cluster: { ...cluster, furtherDisks },
    backup,
    node,
    restorer,
    isOffline,
    readsFiles,
    bucketServices,
    usesKitBucket,
    fileFolders,
    withoutBackup: leftOutOf(first).withoutBackup ?? [],
    mayReplayLog: (isOffline && viewOf(project, node).says(ARCHIVES_LOG)) || /binlog/.test(backup.restore),
  };
}
