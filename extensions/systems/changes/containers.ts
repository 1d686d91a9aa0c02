/** Proposes the changes that concern the containers, and not the servers in them: volumes for their data. */

import { isForData, memoryFoldersOf, normalized } from '../compose/copy/dataFolders.ts';
import { nodesOf, type Proposal, serviceOf } from './saferFile.ts';
import type { Site } from './site.ts';

function volumesAt(site: Site, title: string, foldersOf: (node: string) => readonly string[]): Proposal | undefined {
  const { nodes, project } = site.cluster;
  // The replicas of one service would share a named volume.
  const mounts = nodes
    .filter((node) => serviceOf(site, node) === node)
    .flatMap((node) => foldersOf(node).map((folder, nth) => ({ node, folder, name: `${node}-kept-${nth + 1}` })));
  if (mounts.length === 0) return undefined;
  const keysOf = (node: string) => {
    const own = mounts.filter((each) => each.node === node);
    const { tmpfs = [] } = project.services[node] ?? {};
    const others = tmpfs.filter((entry) => !own.some(({ folder }) => folder === normalized(entry.replace(/:.*/, ''))));
    const volumes = own.map(({ name, folder }) => `${name}:${folder}`);
    return { volumes, ...(others.length < tmpfs.length && { tmpfs: others }) };
  };
  return {
    title: `${title} ${[...new Set(mounts.map(({ folder }) => folder))].join(', ')}`,
    against: ['unsynced writes'],
    keys: new Map(mounts.map(({ node }) => [node, keysOf(node)])),
    volumes: mounts.map(({ name }) => name),
  };
}

/** The data folders of a node that lie in memory, and so are empty after each restart. */
export function foldersInMemory({ cluster, blueprint }: Site, node: string): readonly string[] {
  return memoryFoldersOf(cluster, node).filter((folder) => isForData(cluster, node, blueprint.images.volumes, folder));
}

/** The data folders of a node that lie in the container itself. Compose hands on even an anonymous volume. */
export function foldersInContainer({ blueprint }: Site, node: string): readonly string[] {
  return blueprint.storage.disks.flatMap((disk) =>
    disk.node === node && disk.backing === 'container' ? disk.folder : [],
  );
}

/** For data that lies in memory. */
export function volumesForMemory(site: Site): Proposal | undefined {
  return volumesAt(site, 'a volume in place of the memory at', (node) => foldersInMemory(site, node));
}

/** For the data that would go with the old containers when Compose recreates them for these proposals. */
export function volumesNeededBy(site: Site, proposals: readonly Proposal[]): Proposal | undefined {
  const recreated = proposals.flatMap(nodesOf);
  return volumesAt(site, 'a volume at', (node) => (recreated.includes(node) ? foldersInContainer(site, node) : []));
}
