/**
 * Builds compose projects and clusters for unit tests, in the form that `docker compose config` would print, so that
 * those tests need no Docker Compose.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { clusterIn, type DeclaredCluster } from '../file/cluster.ts';
import { mapValues, type Project, type Service } from '../file/project.ts';

/** A project of these services, each on the default network unless it says otherwise. */
export function projectOf(services: Readonly<Record<string, Service>>, more: Partial<Project> = {}): Project {
  const completed = mapValues(services, (service) => ({ image: 'store', networks: { default: null }, ...service }));
  return { name: 'shop', services: completed, ...more };
}

/** The cluster of these services, of which `a` and `b` are the nodes unless the block says otherwise. */
export function clusterOf(
  services: Readonly<Record<string, Service>>,
  block: object = {},
  more: Partial<Project> = {},
): DeclaredCluster {
  const declared = { 'x-tabletproof': { client: 'mysql', nodes: ['a', 'b'], ...block }, ...more };
  const project = projectOf({ a: {}, b: {}, ...services }, declared);
  const folder = tempFolder();
  const path = join(folder, 'compose.yaml');
  writeFileSync(path, stringify(project));
  return clusterIn({ paths: [path], folder, project, notes: [] });
}
