/** Says which data of a compose file no backup service reaches, and which files a tested backup may save unchecked. */

import { basename, posix } from 'node:path';
import { listed } from '../../../../reports/outline/sentences.ts';
import { applicationFilesIn, type FileMount } from './applicationFiles.ts';
import { isBackupService, saves } from './backupProposal.ts';
import type { Block } from './block.ts';
import type { Mount, Project } from './project.ts';
import { type SeenStore, storesIn } from './stores.ts';
import { type CachedServiceView, viewOf } from './view.ts';

/** What the backups of a file leave out. */
export interface BackupCoverage {
  /** The stores and the volumes that no backup service of the file reaches. */
  readonly withoutBackup: readonly string[];
  /** The volumes that a tested backup mounts and that `files` does not name, each with its remedy in parentheses. */
  readonly unchecked: readonly string[];
}

const isWithin = (path: string, folder: string): boolean => posix.join(path, '/').startsWith(posix.join(folder, '/'));

/** The folders in which a service has the files of a mount, or a part of them. */
function foldersWith({ service }: CachedServiceView, { type, source = '' }: Mount): readonly string[] {
  return (service.volumes ?? []).flatMap((own) => {
    if (own.type !== type || own.source === undefined) return [];
    if (isWithin(source, own.source)) return posix.join(own.target, posix.relative(own.source, source));
    return isWithin(own.source, source) ? own.target : [];
  });
}

/** Such a service can reach data that the file does not show it to have. */
function reachesAnything({ service }: CachedServiceView): boolean {
  return service.volumes_from !== undefined || (service.volumes ?? []).some(({ source }) => source?.endsWith('.sock'));
}

function nameOf({ service, mount: { type, source = '', target } }: FileMount): string {
  return `the files in the ${type === 'bind' ? 'folder' : 'volume'} ${basename(source)} (${target} in ${service.name})`;
}

/**
 * A file without a backup service and without such files gets no list, since its table says that a lost disk needs a backup.
 * @param allProfiles the same project with the services of all profiles, among which a backup service may be.
 * @param blocks those of the stores that are tested.
 * @param caches the services whose loss the user accepts.
 */
export function backupCoverageOf(
  project: Project,
  allProfiles: Project,
  blocks: readonly Block[],
  caches: readonly string[],
): BackupCoverage {
  const viewsOf = (some: Project) => Object.keys(some.services).map((name) => viewOf(some, name));
  const tested = blocks.flatMap(({ backup }) => backup ?? []);
  const jobs = viewsOf(allProfiles).filter(
    (view) => isBackupService(view) || tested.some(({ service }) => service === view.name),
  );
  const stores = storesIn(project, viewsOf(project));
  const nodes = [...blocks.flatMap((block) => block.nodes), ...caches];
  const files = applicationFilesIn(project).filter(
    ({ service }) => !nodes.includes(service.name) && !jobs.some(({ name }) => name === service.name),
  );
  const unchecked = files.flatMap((file) => {
    const mounting = tested.flatMap((backup) =>
      foldersWith(viewOf(allProfiles, backup.service), file.mount).map((folder) => ({ ...backup, folder })),
    );
    const isNamed = mounting.some(({ files: named = [], folder }) =>
      named.some((each) => isWithin(each, folder) || isWithin(folder, each)),
    );
    const [first] = mounting;
    if (first === undefined || isNamed) return [];
    return `the backup of ${first.folder} (if ${first.service} saves that folder, name it under files in x-tabletproof)`;
  });
  if (jobs.length + files.length === 0 || jobs.some(reachesAnything)) return { withoutBackup: [], unchecked };

  const needsBackup = ({ nodes: own }: SeenStore): boolean =>
    !own.every(({ name }) => caches.includes(name)) &&
    !own.some((node) => stores.some(({ protocol }) => protocol?.recognition.isVoter?.(node))) &&
    !own.some((node) => files.some(({ service }) => service === node));
  const isSaved = (store: SeenStore): boolean =>
    blocks.some((block) => block.backup && store.nodes.some(({ name }) => block.nodes.includes(name))) ||
    store.nodes.some(
      (node) => node.says(/archive_command/) || jobs.some((job) => saves(allProfiles, job, node, store.protocol)),
    );
  const ofStores = stores.filter((store) => needsBackup(store) && !isSaved(store));
  const ofFiles = files.filter(({ mount }) => jobs.every((job) => foldersWith(job, mount).length === 0));
  return {
    withoutBackup: [
      ...ofStores.map((store) => `the data of ${listed(store.nodes.map(({ name }) => name))}`),
      ...ofFiles.map(nameOf),
    ],
    unchecked,
  };
}
