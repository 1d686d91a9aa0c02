/**
 * Finds the stores that a block describes. The keys at its top describe the first, and each entry under `stores` a
 * further one. Each store is tested on copies of the file that have only the services it needs.
 */

import { isObject } from '../../../../model/util/json.ts';
import { type Block, containersOf, locatorsIn, serviceIn } from './block.ts';
import type { Project } from './project.ts';

/** These services, and all that they wait for. */
export function withDependencies(project: Project, names: readonly string[]): ReadonlySet<string> {
  const all = new Set(names);
  // The loop also visits what it adds.
  for (const name of all) for (const other of Object.keys(project.services[name]?.depends_on ?? {})) all.add(other);
  return all;
}

/** The services that have these names, or containers with these names. */
export function servicesNamed(project: Project, names: readonly string[]): readonly string[] {
  return Object.keys(project.services).filter((service) =>
    [service, ...containersOf(project, service)].some((name) => names.includes(name)),
  );
}

function namesIn(block: Block): readonly string[] {
  const { nodes, entry = [], sides = {}, setup = [], repair = [], procedures = {} } = block;
  const steps = Object.values(procedures).flatMap(({ steps, recover = [] }) => [...steps, ...recover]);
  const ofClient: unknown = Reflect.get(block, 'service');
  return [
    ...[nodes, entry, locatorsIn(block)].flat().map(serviceIn),
    ...Object.keys(sides),
    ...[...setup, ...repair, ...steps].flatMap(({ service }) => service ?? []),
    ...(typeof ofClient === 'string' ? [ofClient] : []),
  ];
}

/** The services that a further store does without unless it says so: all that its keys neither name nor wait for. */
export function usualSkipOf(project: Project, block: Block): readonly string[] {
  const needed = withDependencies(project, servicesNamed(project, namesIn(block)));
  return Object.keys(project.services).filter((service) => !needed.has(service) && service !== block.backup?.service);
}

/** The further stores that are tested, by their names. A declared cache is not. */
export function furtherStoresIn({ stores = {}, caches = [] }: Block): ReadonlyMap<string, Block> {
  return new Map(Object.entries(stores).filter(([, { nodes }]) => !nodes.every((node) => caches.includes(node))));
}

/** The keys of a block that has not been checked: those of a further store, or else those at its top. */
export function keysOfStore({ 'x-tabletproof': block }: Project, store: string | undefined): unknown {
  return store === undefined ? block : Object(Object(block).stores)[store];
}

/** The backup services that such a block names for any of its stores. */
export function backupServicesIn({ 'x-tabletproof': block }: Project): readonly string[] {
  const { stores } = isObject(block) ? block : {};
  const named: unknown[] = [block, ...Object.values(Object(stores))].map((each) => Object(Object(each).backup).service);
  return named.filter((service) => typeof service === 'string');
}
