/** Proposes the changes that concern the containers, and not the servers in them: volumes and restart policies. */

import { isForData, memoryFoldersOf, normalized } from '../compose/copy/dataFolders.ts';
import { restartsOf } from '../compose/file/restartPolicy.ts';
import { type Proposal, serviceOf } from './saferFile.ts';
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
    caution: 'A new volume is empty, so first copy the data of a running container into it.',
    keys: new Map(mounts.map(({ node }) => [node, keysOf(node)])),
    volumes: mounts.map(({ name }) => name),
  };
}

/** For data that lies in memory, and so is gone after each restart. */
export function volumesForMemory(site: Site): Proposal | undefined {
  const { cluster, blueprint } = site;
  return volumesAt(site, 'a volume in place of the memory at', (node) =>
    memoryFoldersOf(cluster, node).filter((folder) => isForData(cluster, node, blueprint.images.volumes, folder)),
  );
}

/** For data that lies in the container itself, or in a volume that only the image asks for. No fault of the kit removes a container. */
export function missingVolumes(site: Site): Proposal | undefined {
  const { cluster, blueprint } = site;
  const isMounted = (node: string, folder: string): boolean =>
    (cluster.project.services[node]?.volumes ?? []).some(({ target }) =>
      `${folder}/`.startsWith(`${normalized(target)}/`),
    );
  return volumesAt(site, 'a volume at', (node) =>
    blueprint.storage.disks.flatMap((disk) => (disk.node === node && !isMounted(node, disk.folder) ? disk.folder : [])),
  );
}

/** For the nodes that stay down after a crash or a power loss, until somebody starts them. */
export function restartPolicies({ cluster }: Site): Proposal | undefined {
  const { afterPowerLoss } = restartsOf(cluster);
  const keysOf = (node: string) =>
    cluster.project.services[node]?.deploy?.restart_policy
      ? { deploy: { restart_policy: { condition: 'any' } } }
      : { restart: 'unless-stopped' };
  const lacking = cluster.nodes.filter((node) => !afterPowerLoss.includes(node));
  if (lacking.length === 0) return undefined;
  return { title: 'restart: unless-stopped', against: [], keys: new Map(lacking.map((node) => [node, keysOf(node)])) };
}
