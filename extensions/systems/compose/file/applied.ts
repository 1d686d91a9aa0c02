/**
 * Reads a compose file that a procedure applies, and tells which services it adds, changes and removes. The merged
 * files make a cluster of their own, which passes the same refusals as the first.
 */

import { dirname, isAbsolute, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { isObject } from '../../../../model/util/json.ts';
import { distinctBy } from '../../../../model/util/lists.ts';
import { type Block, checkBlockForm, containersOf } from './block.ts';
import { clusterWith, type DeclaredCluster } from './cluster.ts';
import { keysOfStore } from './parts.ts';
import { type Project, without } from './project.ts';
import { type ComposeFiles, errorOf, expectFewContainers, readMerged } from './read.ts';
import { imageName, viewOf } from './view.ts';

/** The network of a node outlives its containers, so these cannot change. */
const FIXED_KEYS = ['networks', 'network_mode', 'hostname', 'container_name'];

/** The services that differ between two clusters. */
export interface ChangedServices {
  readonly added: readonly string[];
  readonly changed: readonly string[];
  readonly removed: readonly string[];
}

/** Whether a new service runs the same server as a node does. A job in that image has another program, or only a shell. */
function looksLikeNode(project: Project, name: string, before: DeclaredCluster): boolean {
  const view = viewOf(project, name);
  const isAlike = (node: string): boolean => {
    const other = viewOf(before.project, node);
    const hasLikeMounts = Boolean(view.service.volumes?.length) === Boolean(other.service.volumes?.length);
    const isShell = /^(ba|a|da)?sh$/.test(view.labels[0] ?? '');
    const isSameProgram = view.labels[0] === other.labels[0] && !isShell;
    return imageName(view.image) === imageName(other.image) && isSameProgram && hasLikeMounts;
  };
  return before.nodes.some(isAlike);
}

/** The block of the cluster before, with the nodes that the file adds and without those that it removes. */
function blockAfter(before: DeclaredCluster, merged: Block, project: Project): Block {
  const { block } = before;
  const started = Object.keys(without(project.services, block.skip ?? []));
  const isStarted = (name: string) =>
    started.some((service) => containersOf(project, service).some((container) => [service, container].includes(name)));
  const isNew = (name: string) => containersOf(project, name).every((each) => !(each in before.project.services));
  const alike = Object.keys(project.services).filter((name) => isNew(name) && looksLikeNode(project, name, before));
  const nodes = [...new Set([...block.nodes, ...merged.nodes, ...alike])].filter(isStarted);
  const sides = Object.entries({ ...block.sides, ...merged.sides }).filter(([service]) => isStarted(service));
  const { data = block.data, port = block.port } = merged;
  return { ...block, nodes, sides: Object.fromEntries(sides), ...(data && { data }), ...(port && { port }) };
}

/** Compose appends lists when it merges files, so that only the keys which name nodes are taken from the merged block. */
function nodeKeysOf({ project, store }: ComposeFiles, { client }: Block): object {
  const block = keysOfStore(project, store);
  const { nodes, sides, data, port } = isObject(block) ? block : {};
  return { client, nodes: Array.isArray(nodes) ? [...new Set(nodes)] : nodes, sides, data, port };
}

function firstContainersOf(project: Project): Readonly<Record<string, string>> {
  const firsts = Object.keys(project.services).flatMap((service) =>
    containersOf(project, service)
      .slice(0, 1)
      .map((container) => [service, container]),
  );
  return { ...project.firstContainers, ...Object.fromEntries(firsts) };
}

/**
 * The cluster after a file was applied to it.
 * @param file relative to the folder of the first compose file, as all paths in Compose are.
 * @throws DataError if the merged files are wrong or unsafe.
 */
export async function applied(before: DeclaredCluster, file: string): Promise<DeclaredCluster> {
  const { paths, store } = before.files;
  const read = await readMerged([...paths, isAbsolute(file) ? file : join(dirname(paths[0] ?? ''), file)]);
  const files = {
    ...read,
    store,
    project: { ...read.project, firstContainers: firstContainersOf(before.files.project) },
  };
  expectFewContainers(files);
  const merged = checkBlockForm(JSON.parse(JSON.stringify(nodeKeysOf(files, before.block))));
  if ('flaws' in merged) throw errorOf(files, merged.flaws);
  return clusterWith(files, blockAfter(before, merged.value, files.project));
}

/** All that decides how a service is started. */
function definitionOf({ services, configs = {}, secrets = {} }: Project, name: string): unknown {
  const service = services[name] ?? {};
  return [
    without(service, ['depends_on']),
    service.configs?.map(({ source }) => configs[source]),
    service.secrets?.map(({ source }) => secrets[source]),
  ];
}

/** The nodes come last, in their order in the block. */
export function differenceOf(before: DeclaredCluster, after: DeclaredCluster): ChangedServices {
  const namesIn = ({ project, nodes }: DeclaredCluster) => [...Object.keys(without(project.services, nodes)), ...nodes];
  const [old, fresh] = [namesIn(before), namesIn(after)];
  const isChanged = (name: string) =>
    old.includes(name) && !isDeepStrictEqual(definitionOf(before.project, name), definitionOf(after.project, name));
  return {
    added: fresh.filter((name) => !old.includes(name)),
    changed: fresh.filter(isChanged),
    removed: old.filter((name) => !fresh.includes(name)),
  };
}

/** A cluster with all services that any of these ever has, each as it first appears. */
export function unionOf(first: DeclaredCluster, later: readonly DeclaredCluster[]): DeclaredCluster {
  const all = [first, ...later];
  function firstOfEach<Value>(of: (each: DeclaredCluster) => Readonly<Record<string, Value>> | undefined) {
    const entries = all.flatMap((each) => Object.entries(of(each) ?? {}));
    return Object.fromEntries(distinctBy(entries, ([name]) => name));
  }
  const { data } = (later.at(-1) ?? first).block;
  return {
    ...first,
    block: { ...first.block, ...(data && { data }), sides: firstOfEach(({ block }) => block.sides) },
    project: {
      ...first.project,
      services: firstOfEach(({ project }) => project.services),
      networks: firstOfEach(({ project }) => project.networks),
      volumes: firstOfEach(({ project }) => project.volumes),
      configs: firstOfEach(({ project }) => project.configs),
      secrets: firstOfEach(({ project }) => project.secrets),
    },
    nodes: [...new Set(all.flatMap(({ nodes }) => nodes))],
    nodeEndpoints: distinctBy(
      all.flatMap(({ nodeEndpoints }) => nodeEndpoints),
      ({ name }) => name,
    ),
  };
}

/** The settings of an applied file that would move a service in the network, or change whether it is a node. */
export function movedServices(whole: DeclaredCluster, after: DeclaredCluster): readonly Flaw[] {
  return Object.entries(after.project.services).flatMap(([name, service]) => {
    const key = FIXED_KEYS.find((each) => !isDeepStrictEqual(service[each], whole.project.services[name]?.[each]));
    const pointer = `/services/${name}`;
    if (key !== undefined)
      return { pointer, key, found: `${name} changes its ${key}`, expected: 'the same in all files, or a new service' };
    return whole.nodes.includes(name) === after.nodes.includes(name)
      ? []
      : { pointer, found: `${name} is a node in only some files`, expected: 'it under nodes in all or in none' };
  });
}
