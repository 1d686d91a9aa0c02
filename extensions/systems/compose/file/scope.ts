/** Says which part of a compose file a run tests, and which stores and backups of that file it leaves out. */

import { redact } from '../../../../adapters/secrets/redact.ts';
import { listed } from '../../../../reports/outline/sentences.ts';
import { protocolNamed } from '../../clients/protocols.ts';
import type { SystemDriver } from '../../scenarios/driver.ts';
import { backupCoverageOf } from './backupCoverage.ts';
import { isBackupService } from './backupProposal.ts';
import type { Block } from './block.ts';
import { blockIn, type DeclaredCluster } from './cluster.ts';
import { furtherStoresIn, servicesNamed, withDependencies } from './parts.ts';
import type { Project } from './project.ts';
import { type SeenStore, storesIn } from './stores.ts';
import { viewOf } from './view.ts';

/** A masked name would tell the reader that it is also the password. */
function named(noun: string, name: string | undefined): readonly string[] {
  return name === undefined || redact(name) !== name ? [] : [`${noun} ${name}`];
}

/** Such as `the service db (database shop, account web)`. The user of S3 is a key, which is not named. */
export function systemNameOf({ block, protocol: { usualLogin, keys = {} }, login }: DeclaredCluster): string {
  const { nodes } = block;
  const services = `the ${nodes.length === 1 ? 'service' : 'services'} ${listed(nodes)}`;
  const textOf = (key: string) => (key in block ? String(Reflect.get(block, key)) || undefined : undefined);
  const details = [
    ...named('database', login.database ?? usualLogin?.database),
    ...named('bucket', textOf('bucket')),
    ...named('account', 'bucket' in keys ? undefined : (login.writer?.user ?? login.user ?? usualLogin?.user)),
    ...named('options', textOf('sessionOptions')),
    ...named('write concern', textOf('writeConcern')),
  ];
  return details.length === 0 ? services : `${services} (${details.join(', ')})`;
}

/** Whether a store of the file only serves one that is tested, as the etcd of Patroni does. */
function serves(project: Project, { protocol, nodes }: SeenStore, block: Block): boolean {
  const { isVoter } = protocolNamed(block.client).recognition;
  const awaited = withDependencies(project, servicesNamed(project, block.nodes));
  // The commands of a user may reach a store through any service that is started.
  const mayUse = (name: string) => protocol === undefined && block.client === 'commands' && !block.skip?.includes(name);
  return nodes.some((node) => isVoter?.(node) || awaited.has(node.name) || mayUse(node.name));
}

/** What the whole run leaves out: the backup services and the stores that the block does not name, its caches, and the data without a backup. */
export function leftOutOf({
  files,
}: DeclaredCluster): Pick<SystemDriver, 'untestedParts' | 'caches' | 'withoutBackup'> {
  const { project, allProfiles = project } = files;
  const top = blockIn(files);
  const { caches = [] } = top;
  const blocks = [top, ...furtherStoresIn(top).values()];
  const viewsOf = (some: Project) => Object.keys(some.services).map((name) => viewOf(some, name));
  const tested = blocks.flatMap(({ nodes, backup }) => [...nodes, backup?.service]);
  const backups = viewsOf(allProfiles).filter((view) => isBackupService(view) && !tested.includes(view.name));
  const stores = storesIn(project, viewsOf(project)).filter(
    (store) =>
      !blocks.some((block) => serves(project, store, block)) && !store.nodes.every(({ name }) => caches.includes(name)),
  );
  const forBackup = top.backup ? 'a run tests one backup of a store' : 'describe it under backup in x-tabletproof';
  const lineOf = ({ protocol, nodes }: SeenStore): string => {
    const how = protocol ? 'describe it' : 'the kit has no client for it; give it commands';
    return `the store ${listed(nodes.map(({ name }) => name))} (${how} under stores in x-tabletproof, or name it under caches)`;
  };
  const { withoutBackup, unchecked } = backupCoverageOf(project, allProfiles, blocks, caches);
  const ofBackups = backups.map(({ name }) => `the backup by ${name} (${forBackup})`);
  return {
    untestedParts: [...ofBackups, ...unchecked, ...stores.map(lineOf)],
    ...(withoutBackup.length > 0 && { withoutBackup }),
    ...(caches.length > 0 && { caches }),
  };
}
