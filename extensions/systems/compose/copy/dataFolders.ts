/** Decides which folders in a node's container hold its data, and so get a disk that can lose power. */
import { readdirSync } from 'node:fs';
import { isObject } from '../../../../model/util/json.ts';
import type { Block } from '../file/block.ts';
import type { Cluster } from '../file/cluster.ts';
import { holdsData } from '../file/conventions.ts';
import { statOf } from '../file/hostPaths.ts';
import type { Mount } from '../file/project.ts';
import { viewOf } from '../file/view.ts';

/** The folders that each service's image declares by `VOLUME`. */
export type ImageVolumes = ReadonlyMap<string, readonly string[]>;

/** Mounts with the same key show the same files. An anonymous volume has none. */
export function sourceKey({ type, source, volume }: Mount): string | undefined {
  return source === undefined ? undefined : `${type}:${source}:${volume?.subpath ?? ''}`;
}

/** A path in a container without a slash at its end. */
export const normalized = (path: string): string => path.replace(/(?<=.)\/+$/, '');

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);

function declaredFor({ data }: Block, node: string): readonly string[] {
  const given = isObject(data) ? data[node] : data;
  return [given ?? []].flat().map(String).map(normalized);
}

function isWritableFolder({ type, source = '', read_only }: Mount): boolean {
  return !read_only && (type === 'volume' || (type === 'bind' && statOf(source)?.isDirectory() !== false));
}

function isEmptyOrMissing(folder: string): boolean {
  try {
    return statOf(folder) === undefined || readdirSync(folder).length === 0;
  } catch {
    return false;
  }
}

/** Whether a folder in the container of any service is, or contains, one for data. */
export function isForData(
  { project, block, nodes }: Cluster,
  service: string,
  images: ImageVolumes,
  folder: string,
): boolean {
  const declared = nodes.includes(service) ? declaredFor(block, service) : [];
  // Some images declare their folders for scripts and settings as volumes too.
  const ofImage = (images.get(service) ?? []).filter((path) => !/conf|init|etc\/|cert/.test(path));
  return (
    holdsData(viewOf(project, service), folder) || [...declared, ...ofImage].some((path) => isWithin(path, folder))
  );
}

/** The data folders of a node: those of the block, or else its volumes and the mounts at usual places. */
export function dataFoldersOf(cluster: Cluster, node: string, images: ImageVolumes): readonly string[] {
  const { project, nodes, block } = cluster;
  const { volumes: mounts = [], tmpfs = [] } = project.services[node] ?? {};
  const ofOtherNodes = nodes
    .flatMap((other) => (other === node ? [] : (project.services[other]?.volumes ?? [])))
    .map(sourceKey);
  const isOwn = (mount: Mount) => sourceKey(mount) === undefined || !ofOtherNodes.includes(sourceKey(mount));
  const isData = (folder: string) => isForData(cluster, node, images, folder);
  const targetsOf = (some: readonly Mount[]) => some.map(({ target }) => normalized(target));

  const folders = mounts.filter(isWritableFolder);
  const mounted = targetsOf(
    folders.filter((mount) => isData(normalized(mount.target)) || (mount.type === 'volume' && isOwn(mount))),
  );
  const inMemory = [
    ...targetsOf(mounts.filter(({ type }) => type === 'tmpfs')),
    ...tmpfs.map((each) => each.replace(/:.*/, '')),
  ];
  // A disk in place of a tmpfs would keep what the real cluster loses.
  const declared = declaredFor(block, node).filter((folder) => !inMemory.some((each) => isWithin(folder, each)));
  if (declared.length > 0)
    return [...new Set([...declared, ...mounted.filter((path) => declared.some((folder) => isWithin(path, folder)))])];

  const covered = [...targetsOf(mounts), ...inMemory];
  const found = [...mounted, ...(images.get(node) ?? []).filter((path) => isData(path) && !covered.includes(path))];
  if (found.length > 0) return found;
  return targetsOf(folders.filter((mount) => isOwn(mount) && isEmptyOrMissing(mount.source ?? '')));
}
