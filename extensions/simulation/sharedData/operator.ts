import type { ObjectStore } from '../../../adapters/objects/store.ts';
import type { Locations } from '../../../adapters/starrocks/sharedData/locations.ts';
import type { SharedNames } from '../../../adapters/starrocks/sharedData/names.ts';
import type { VolumeProperty } from '../../../model/restore/file/file.ts';
import type { Outcome } from '../../../model/scenario.ts';
import type { SnapshotCommand } from '../../../model/snapshot/commands.ts';
import { isPart } from '../../../model/snapshot/faults.ts';
import { withoutSlashes } from '../../../model/snapshot/jobRules.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { Address } from '../wire/network.ts';

/** What an operator, or an accident, does to the objects of a cluster. */

type Of<Kind> = Extract<SnapshotCommand, { do: Kind }>;

/** The objects of a cluster, and what was seen of it last. */
export interface ClusterObjects {
  readonly objects: ObjectStore;
  readonly locations: Locations;
  readonly view: SharedDataView;
}

/** What a cluster is restored onto. */
export interface Site {
  /** How a volume reaches the store. */
  readonly properties: readonly VolumeProperty[];
  /** Where the compute node of this name listens. */
  node(name: string): Promise<Address>;
}

/** Removes a part of a snapshot, or cuts it in half. Copies that lie on no volume stay whole. */
export async function damage(
  stock: ClusterObjects,
  name: string,
  { part, how }: Of<'damageSnapshot'>,
): Promise<Outcome> {
  const { objects, view } = stock;
  const [key] = view.bucket.folders.flatMap((folder) => {
    const start = folder.name === name ? folderOf(stock, folder.volume) : undefined;
    const files = start === undefined ? [] : folder.files.filter(({ path }) => isPart(path, part));
    return files.map(({ path }) => `${start}${folder.serviceId}/meta/image/${name}/${path}`);
  });
  const bytes = key === undefined ? undefined : await objects.get(key);
  if (key === undefined || bytes === undefined) return { kind: 'refused', message: `there is no ${part} of ${name}` };
  await (how === 'remove' ? objects.delete([key]) : objects.put(key, bytes.subarray(0, bytes.length >> 1)));
  return { kind: 'done' };
}

/** Copies all files of a volume to another location. */
export async function copy(stock: ClusterObjects, { volume, location }: Of<'copyVolume'>): Promise<Outcome> {
  const [from, to] = [folderOf(stock, volume), keyOf(stock.locations, location)];
  if (from === undefined) return { kind: 'refused', message: `Storage volume '${volume}' does not exist` };
  for (const { key } of from === to ? [] : await stock.objects.list(from))
    if (!key.endsWith('/')) await stock.objects.copy(key, to + key.slice(from.length));
  return { kind: 'done' };
}

/** The `cluster_snapshot.yaml` of a restore; empty when there is no snapshot to name. The nodes that it lists are started. */
export async function restoreFile(command: Of<'restore'>, names: SharedNames, cluster: Site): Promise<string> {
  const nodes = [];
  for (const name of command.computeNodes ?? []) nodes.push(await cluster.node(name));
  const listed = command.computeNodes === undefined ? {} : { computeNodes: nodes.map(({ host }) => host) };
  const heartbeatPorts = new Map(nodes.map(({ host, port }) => [host, port]));
  return names.restore({ ...command, ...listed }, { properties: cluster.properties, heartbeatPorts }).file;
}

function folderOf({ locations, view }: ClusterObjects, volume: string): string | undefined {
  const location = view.catalog.volumes.find(({ name }) => name === volume)?.location;
  return location === undefined ? undefined : keyOf(locations, location);
}

function keyOf({ prefix }: Locations, location: string): string {
  return `${prefix}${withoutSlashes(location).replace('s3://', '')}/`;
}
