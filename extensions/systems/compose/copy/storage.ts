/**
 * Plans the mounts for the kit's copy of a Compose cluster. It replaces all that the services mount, so that no
 * container can write to anything that existed before:
 *
 * - A data folder of a node gets an empty disk.
 * - A volume in memory becomes a new one in memory.
 * - Any other volume, and a data folder of another service, becomes a new, empty volume.
 * - Any other writable folder or file of the host is copied.
 * - The rest is mounted read-only, unless it leads to a socket or a device.
 */

import type { Stats } from 'node:fs';
import { posix } from 'node:path';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import type { DeclaredCluster } from '../file/cluster.ts';
import { isSystemPath, specialKind, statOf, survey } from '../file/hostPaths.ts';
import type { Mount, Service } from '../file/project.ts';
import { errorOf } from '../file/read.ts';
import { refusal } from '../file/safety.ts';
import {
  type Backing,
  backingOf,
  dataFoldersOf,
  type ImageVolumes,
  isForData,
  isWithin,
  mountAround,
  normalized,
  serverFoldersOf,
  sourceKey,
} from './dataFolders.ts';
import { boundFolder, memoryOptions } from './volumes.ts';

const LARGEST_COPY_MB = 256;

/** The owner and the permissions of a folder or file. */
export type Access = Pick<Stats, 'uid' | 'gid' | 'mode'>;

/** What the images add to the file, by service. */
export interface ImageFacts {
  /** The folders that the images declare, so that Docker makes an anonymous volume for each. */
  readonly declaredVolumes: ImageVolumes;
  /** Who runs the nodes that do not start as root. */
  readonly users: ReadonlyMap<string, Pick<Access, 'uid' | 'gid'>>;
}

/** The disk under one data folder. */
export interface Disk {
  /** The name of its volume in the rewritten file. */
  readonly volume: string;
  readonly node: string;
  readonly folder: string;
  /** What the file has in its place. The disk must not outlast that. */
  readonly backing: Backing;
  /** Those of the folder that it replaces. */
  readonly access: Access | undefined;
  /** The other services that mount it. */
  readonly sharers: string[];
}

/** A new volume that is no disk. */
export interface Volume {
  readonly volume: string;
  /** The host's folder that it replaces, and whether it starts with a copy of that. */
  readonly replaces?: { readonly path: string; readonly access: Access | undefined; readonly isCopied: boolean };
  /** The options with which it lies in memory. */
  readonly memory?: Readonly<Record<string, string>>;
}

/** A path of the host that no container may have. Its message follows the path in a sentence. */
class UnsafePath extends Error {}

function expectOrdinary(path: string): Stats | undefined {
  if (isSystemPath(path))
    throw new UnsafePath(path.endsWith('.sock') ? 'is a socket of the host' : "belongs to the host's system");
  const stats = statOf(path);
  const kind = stats && specialKind(stats);
  if (kind !== undefined) throw new UnsafePath(`is ${kind} of the host`);
  return stats;
}

function pathFlaw({ nodes }: DeclaredCluster, service: string, key: string, path: string, error: unknown): Flaw {
  const reason = error instanceof UnsafePath ? error.message : `cannot be checked (${messageOf(error)})`;
  return refusal(service, key, `has ${path || 'a path'}, which ${reason}`, nodes);
}

/** What the copy has in the place of the file's mounts. A file that a procedure applies finds the same again. */
interface Places {
  readonly disks: Map<string, Disk>;
  readonly volumes: Map<string, Volume>;
  readonly files: string[];
}

/** The mounts of a cluster's copy. */
export class Storage {
  private readonly cluster: DeclaredCluster;
  private readonly images: ImageVolumes;
  private readonly facts: ImageFacts;
  readonly places: Places;
  readonly disks: Disk[] = [];
  /** The files of the host that are copied. A mount of the type `file` has the index of one as its source. */
  readonly files: string[];
  readonly flaws: Flaw[] = [];
  readonly #mounts = new Map<string, readonly Mount[]>();
  readonly #volumes: Map<string, Volume>;
  /** By the key of a source, the disks that replace it. There are several if nodes share a folder. */
  readonly #disksBySource = new Map<string, Disk[]>();

  constructor(
    cluster: DeclaredCluster,
    images: ImageVolumes,
    facts: ImageFacts,
    places: Places = { disks: new Map(), volumes: new Map(), files: [] },
  ) {
    this.cluster = cluster;
    this.images = images;
    this.facts = facts;
    this.places = places;
    this.files = places.files;
    this.#volumes = places.volumes;
    for (const node of cluster.nodes) this.#guarded(node, '', () => this.#addDisks(node));
    for (const disks of this.#disksBySource.values()) this.#expectApart(disks);
    for (const [service, folders] of Object.entries(cluster.furtherDisks ?? {}))
      this.#guarded(service, '', () => this.#addFurtherDisks(service, folders));
    for (const [name, service] of Object.entries(cluster.project.services)) {
      this.#mounts.set(name, this.#mountsFor(name, service));
      this.#checkGrantedFiles(name, service);
    }
  }

  get volumes(): readonly Volume[] {
    return [...this.#volumes.values()];
  }

  mountsOf(service: string): readonly Mount[] {
    return this.#mounts.get(service) ?? [];
  }

  /** A folder that has a disk already is shared with that. */
  #addFurtherDisks(service: string, given: readonly string[] | 'data'): void {
    const mounts = this.cluster.project.services[service]?.volumes ?? [];
    const hasDisk = (folder: string): boolean =>
      this.disks.some((disk) => disk.node === service && disk.folder === folder) ||
      mounts.some((mount) => normalized(mount.target) === folder && this.#disksBySource.has(this.#keyOf(mount) ?? ''));
    const folders = given === 'data' ? dataFoldersOf(this.cluster, service, this.images) : given;
    for (const folder of folders) if (!hasDisk(folder)) this.#addDisks(service, [folder]);
  }

  #addDisks(node: string, folders = dataFoldersOf(this.cluster, node, this.images)): void {
    const mounts = this.cluster.project.services[node]?.volumes ?? [];
    for (const folder of folders) {
      const mount = mounts.find(({ target }) => normalized(target) === folder);
      const bound = mount && boundFolder(this.cluster.project, mount);
      if (bound !== undefined && /^\/(dev\/shm|run)(\/|$)/.test(bound))
        throw new UnsafePath(`lies in the host's memory, at ${bound}`);
      const { disks } = this.places;
      const key = mount && this.#keyOf(mount);
      const backing = backingOf(this.cluster, node, folder, this.facts.declaredVolumes.get(node) ?? []);
      // A server that is not root would have made this folder itself, and PostgreSQL refuses one that it does not own.
      const ofUser = backing === 'container' ? this.facts.users.get(node) : undefined;
      const access = mount?.type === 'bind' ? statOf(mount.source ?? '') : ofUser && { ...ofUser, mode: 0o700 };
      const identity = `${node} ${backing === 'named' ? this.#placeInMount(node, folder) : folder}`;
      const volume = `disk${disks.size + 1}`;
      const known = disks.get(identity) ?? { volume, node, folder, backing, access, sharers: [] };
      const disk = { ...known, folder, backing };
      disks.set(identity, known);
      this.disks.push(disk);
      if (key !== undefined) this.#disksBySource.set(key, [...(this.#disksBySource.get(key) ?? []), disk]);
    }
  }

  /** A named volume stays the same disk if an upgrade mounts it elsewhere, and another volume is another disk. */
  #placeInMount(node: string, folder: string): string {
    const mount = mountAround(this.cluster, node, folder);
    return mount === undefined ? folder : `${this.#keyOf(mount)}:${posix.relative(mount.target, folder)}`;
  }

  /** Nodes with one volume get a disk each only if each has a folder of its own in it. Else they overwrite each other. */
  #expectApart(disks: readonly Disk[]): void {
    const places = disks.map(({ node, folder }) => {
      const own = serverFoldersOf(this.cluster, node, { workingFolder: folder });
      return posix.relative(folder, own.find((each) => isWithin(each, folder)) ?? folder);
    });
    const clashing = disks.filter((_, nth) => places.filter((place) => place === places[nth]).length > 1);
    const nodes = [...new Set(clashing.map(({ node }) => node))];
    if (nodes.length < 2) return;
    const folder = clashing[0]?.folder;
    this.flaws.push({
      pointer: `/services/${nodes[1]}`,
      key: 'volumes',
      found: `${nodes.join(', ')} mount the same files at ${folder}, so they would overwrite each other's data`,
      expected: `a volume for each node. If their data lies elsewhere, name that folder under data in x-tabletproof`,
    });
  }

  #mountsFor(name: string, { volumes: given = [] }: Service): readonly Mount[] {
    const own = this.disks.filter(({ node }) => node === name);
    const mountAt = (folder: string) => given.find(({ target }) => normalized(target) === folder);
    const others = given.filter(({ target }) => !own.some(({ folder }) => folder === normalized(target)));
    return [
      ...own.map(({ volume, folder }) => inVolume(volume, mountAt(folder) ?? { type: 'volume', target: folder })),
      ...others.flatMap((mount) => this.#guarded(name, mount.source ?? '', () => this.#replace(name, mount)) ?? []),
    ];
  }

  #replace(service: string, mount: Mount): Mount {
    if (mount.type === 'tmpfs' || mount.type === 'image') return mount;
    if (mount.type !== 'volume' && mount.type !== 'bind') throw new UnsafePath(`has the type ${mount.type}`);
    const key = this.#keyOf(mount);
    if (key === undefined) return mount;
    const [disk, ...furtherDisks] = this.#disksBySource.get(key) ?? [];
    if (disk !== undefined && furtherDisks.length === 0) {
      if (disk.node !== service) disk.sharers.push(service);
      return inVolume(disk.volume, mount);
    }
    if (mount.type === 'bind') return this.#replaceBind(service, key, mount);
    const memory = memoryOptions(this.cluster.project, mount);
    return inVolume(this.#volumeFor(key, memory && { memory }), mount);
  }

  #replaceBind(service: string, key: string, mount: Mount): Mount {
    const { source: path = '', target, read_only = false } = mount;
    const access = expectOrdinary(path);
    const readOnly = { type: 'bind', source: path, target, read_only: true };
    const isWrittenByAny = this.#allMounts().some((each) => this.#keyOf(each) === key && !each.read_only);
    if (access?.isFile()) {
      if (!isWrittenByAny || access.size > LARGEST_COPY_MB * 1e6) return readOnly;
      if (!this.files.includes(path)) this.files.push(path);
      return { type: 'file', source: `${this.files.indexOf(path)}`, target, read_only };
    }
    const isData =
      isWrittenByAny &&
      (this.#disksBySource.has(key) || isForData(this.cluster, service, this.images, normalized(target)));
    if (access === undefined || isData)
      return inVolume(this.#volumeFor(key, { replaces: { path, access, isCopied: false } }), mount);
    const { bytes, danger } = survey(path);
    if (danger !== undefined) throw new UnsafePath(danger);
    if (!isWrittenByAny) return readOnly;
    if (bytes > LARGEST_COPY_MB * 1e6)
      throw new UnsafePath(
        `is writable, and too large to copy (over ${LARGEST_COPY_MB} MB); add :ro, or name ${target} under data`,
      );
    return inVolume(this.#volumeFor(key, { replaces: { path, access, isCopied: true } }), mount);
  }

  #keyOf(mount: Mount): string | undefined {
    return sourceKey(this.cluster.project, mount);
  }

  #allMounts(): readonly Mount[] {
    return Object.values(this.cluster.project.services).flatMap(({ volumes = [] }) => volumes);
  }

  #volumeFor(key: string, settings?: Omit<Volume, 'volume'>): string {
    const volume = this.#volumes.get(key) ?? {
      volume: `volume${this.#volumes.size + 1}`,
      ...settings,
    };
    this.#volumes.set(key, volume);
    return volume.volume;
  }

  /** Compose mounts these read-only, which does not help against a socket. */
  #checkGrantedFiles(name: string, service: Service): void {
    for (const kind of ['configs', 'secrets'] as const) {
      for (const path of service[kind]?.flatMap(({ source }) => this.cluster.project[kind]?.[source]?.file ?? []) ??
        []) {
        const check = () => {
          const danger = expectOrdinary(path)?.isDirectory() ? survey(path).danger : undefined;
          if (danger !== undefined) throw new UnsafePath(danger);
        };
        this.#guarded(name, path, check, kind);
      }
    }
  }

  #guarded<Result>(service: string, path: string, work: () => Result, key = 'volumes'): Result | undefined {
    try {
      return work();
    } catch (error) {
      this.flaws.push(pathFlaw(this.cluster, service, key, path, error));
      return undefined;
    }
  }
}

/**
 * Refuses sockets, devices and the host's system, which needs no image and so no engine.
 * @throws DataError
 */
export function expectOrdinaryMounts(cluster: DeclaredCluster): void {
  const { files, project } = cluster;
  const flaws = Object.entries(project.services).flatMap(([name, { volumes = [] }]) =>
    volumes.flatMap(({ type, source = '' }) => {
      try {
        if (type === 'bind') expectOrdinary(source);
        return [];
      } catch (error) {
        return pathFlaw(cluster, name, 'volumes', source, error);
      }
    }),
  );
  if (flaws.length > 0) throw errorOf(files, flaws);
}

/**
 * @param before that of the same cluster before a file was applied.
 * @throws DataError with each mount that cannot be made safe.
 */
export function storageFor(
  cluster: DeclaredCluster,
  images: ImageVolumes,
  before?: Storage,
  facts: ImageFacts = { declaredVolumes: images, users: new Map() },
): Storage {
  const storage = new Storage(cluster, images, facts, before?.places);
  if (storage.flaws.length > 0) throw errorOf(cluster.files, storage.flaws);
  return storage;
}

/** A bind mount hides what the image has at its target, whereas a new volume gets a copy of that. */
function inVolume(source: string, { type, target, read_only = false, volume }: Mount): Mount {
  return { type: 'volume', source, target, read_only, volume: { nocopy: type === 'bind' || volume?.nocopy === true } };
}
