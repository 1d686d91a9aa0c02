import type { Command, Scenario, Topology } from '../../../../model/scenario.ts';
import type { ClusterObject, Restore, VolumeSpec } from '../../../../model/snapshot/commands.ts';

/** How new names of each kind begin. */
const prefixes = {
  table: 't',
  partition: 'p',
  load: 'l',
  volume: 'v',
  database: 'd',
  view: 'w',
  user: 'u',
  role: 'r',
  catalog: 'c',
  loadJob: 'j',
  resourceGroup: 'g',
  function: 'f',
  frontend: 'fe',
  computeNode: 'cn',
  location: 's3://bucket/v',
} as const;
type Kind = keyof typeof prefixes;

/** What is named in order to be refused keeps its name, which says so. */
const NOWHERE = 'nowhere';

/** New names, given in the order in which the old ones are first used. */
class Names {
  readonly #byKind = new Map<Kind, Map<string, string>>();

  /** The new name of what was called so. */
  of(kind: Kind, name: string): string {
    if (name === NOWHERE) return name;
    const names = this.#byKind.get(kind) ?? new Map<string, string>();
    this.#byKind.set(kind, names);
    const renamed = names.get(name) ?? `${prefixes[kind]}${names.size + 1}`;
    names.set(name, renamed);
    return renamed;
  }

  /** The same place with and without a slash at its end is one place. */
  location(location: string): string {
    const folder = location.replace(/\/+$/, '');
    return this.of('location', folder) + location.slice(folder.length);
  }

  volume({ name, location }: VolumeSpec): VolumeSpec {
    return { name: this.of('volume', name), location: this.location(location) };
  }
}

/**
 * The scenario with everything renamed in order of appearance, and everywhere at once, so that equal bugs give equal
 * counterexamples: tables, partitions and loads; on a shared-data cluster also volumes, nodes and all other objects.
 */
export function renamed(scenario: Scenario): Scenario {
  const names = new Names();
  const topology = renamedTopology(scenario.topology, names);
  return { ...scenario, topology, commands: scenario.commands.map((command) => renamedCommand(command, names)) };
}

function renamedTopology(topology: Topology, names: Names): Topology {
  const { sharedData } = topology;
  if (sharedData === undefined) return topology;
  const volumes = sharedData.volumes.map((volume) => names.volume(volume));
  const frontends = sharedData.frontends.map((host) => names.of('frontend', host));
  const computeNodes = sharedData.computeNodes.map((host) => names.of('computeNode', host));
  return { ...topology, sharedData: { ...sharedData, volumes, frontends, computeNodes } };
}

function renamedCommand(command: Command, names: Names): Command {
  if (command.do === 'createObject' || command.do === 'dropObject')
    return { ...command, object: renamedObject(command.object, names) };
  if (command.do === 'restore') return renamedRestore(command, names);
  const plain = withNewNames(command, names);
  if ('location' in plain) return { ...plain, location: names.location(plain.location) };
  if (!('partitions' in plain) || plain.partitions === undefined) return plain;
  return { ...plain, partitions: plain.partitions.map((name) => names.of('partition', name)) };
}

/** Members whose names are those of their kind. */
const members = ['table', 'partition', 'load', 'volume', 'database', 'user'] as const;

function withNewNames<T extends object & { readonly [member in (typeof members)[number]]?: string }>(
  value: T,
  names: Names,
): T {
  let result = value;
  for (const member of members) {
    const name = value[member];
    if (name !== undefined) result = { ...result, [member]: names.of(member, name) };
  }
  return result;
}

function renamedObject(object: ClusterObject, names: Names): ClusterObject {
  const plain = withNewNames(object, names);
  return plain.kind === 'grant' ? plain : { ...plain, name: names.of(plain.kind, plain.name) };
}

function renamedRestore(restore: Restore, names: Names): Restore {
  const { source, frontends, computeNodes, volumes } = restore;
  return {
    ...restore,
    source: withNewNames(source, names),
    ...(frontends && { frontends: frontends.map((each) => ({ ...each, host: names.of('frontend', each.host) })) }),
    ...(computeNodes && { computeNodes: computeNodes.map((host) => names.of('computeNode', host)) }),
    ...(volumes && { volumes: volumes.map((volume) => names.volume(volume)) }),
  };
}
