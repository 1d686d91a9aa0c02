import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ContainerCluster } from '../../extensions/cluster/containers/cluster.ts';
import { type ClusterDefinition, filledIn } from '../../extensions/cluster/containers/definition.ts';
import {
  starrocks,
  starrocksFrom,
  starrocksSharedData,
  tagOfVersion,
} from '../../extensions/cluster/containers/starrocks.ts';
import { codeOf, MissingInputError } from '../../fixtures/errors.ts';
import type { Profile } from '../../model/profile.ts';
import { ConfigurationError, UsageError } from '../errors.ts';
import { unknownName } from '../names.ts';
import { openAccess } from './mysql.ts';
import type { OpenTarget, TargetKind, TargetSpec, TargetWishes } from './target.ts';

/** Clusters that need no file. */
const known: Readonly<Record<string, ClusterDefinition>> = {
  starrocks,
  'starrocks-shared-data': starrocksSharedData,
};

/** A cluster that the kit starts in containers, breaks, and removes. */
export const containerTargets: TargetKind = {
  scheme: 'containers',
  forms: ['containers:starrocks@VERSION', 'containers:FOLDER|FILE.yaml'],
  parse: (text) => {
    const [, name = '', version] = /^containers:(.*?)(?:@([\w.-]+))?$/s.exec(text) ?? [];
    if (/\.(?:ya?ml|json)$/i.test(name))
      return specOf(text, async () => withVersion(await definitionIn(name), version));
    const definition = known[name];
    if (definition === undefined && (name.includes('/') || existsSync(name)))
      return specOf(text, async () => withVersion(builtIn(name), tagOfVersion(version ?? 'latest')));
    if (definition === undefined) throw unknownName('cluster', name, [...Object.keys(known), 'any FILE.yaml']);
    const chosen = withVersion(definition, version === undefined ? undefined : tagOfVersion(version));
    return specOf(text, async () => chosen);
  },
  complete: (text) => (known[text.split('@', 1)[0] ?? ''] === undefined ? undefined : `containers:${text}`),
};

/** No permission is asked for: whatever is harmed was made for it. */
function specOf(name: string, definition: () => Promise<ClusterDefinition>): TargetSpec {
  return {
    name,
    isRecorded: true,
    open: async (profile, wishes) => openCluster(name, await definition(), profile, wishes),
  };
}

function withVersion(definition: ClusterDefinition, version: string | undefined): ClusterDefinition {
  const isNeeded = JSON.stringify(definition).includes('{version}');
  if (!isNeeded) return definition;
  if (version !== undefined) return filledIn(definition, { version });
  throw new UsageError('the version of the images is missing: add it after an @, as in containers:starrocks@3.4');
}

/** The cluster from the folder `output` of a build. */
function builtIn(folder: string): ClusterDefinition {
  const missing = ['fe/bin/start_fe.sh', 'be/bin/start_be.sh'].find((part) => !existsSync(join(folder, part)));
  if (missing === undefined) return starrocksFrom(resolve(folder));
  const cure = 'name the folder that build.sh --fe --be leaves; for a frontend alone use frontend:FOLDER';
  throw new MissingInputError(folder, `it has no ${missing}; ${cure}`);
}

async function definitionIn(path: string): Promise<ClusterDefinition> {
  // Only who names a file needs to read one.
  const { readClusterDefinition } = await import('../../extensions/cluster/containers/file.ts');
  return readClusterDefinition(path);
}

async function openCluster(
  name: string,
  definition: ClusterDefinition,
  profile: Profile,
  wishes: TargetWishes,
): Promise<OpenTarget> {
  const cluster = await started(definition, wishes);
  try {
    const { url, bucket, faults } = cluster;
    const target = await openAccess(
      { url, password: '', bucket, live: { faults, mayConfigure: true } },
      profile,
      wishes,
    );
    return {
      ...target,
      adapter: { ...target.adapter, target: name },
      close: async () => {
        await target.close();
        await cluster.close();
      },
    };
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

function started(definition: ClusterDefinition, { tell }: TargetWishes): Promise<ContainerCluster> {
  return withTestcontainers(async () =>
    (await import('../../extensions/cluster/containers/cluster.ts')).startCluster(definition, tell),
  );
}

/**
 * Does what may need a package that users install themselves.
 * @throws ConfigurationError when they have not
 */
export async function withTestcontainers<T>(start: () => Promise<T>): Promise<T> {
  try {
    return await start();
  } catch (error) {
    if (codeOf(error) !== 'ERR_MODULE_NOT_FOUND') throw error;
    const why = 'clusters in containers need the package testcontainers: npm install testcontainers';
    throw new ConfigurationError(why, error);
  }
}
