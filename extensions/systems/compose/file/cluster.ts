/**
 * Combines a compose file and its section `x-tabletproof` into a `Cluster`: the nodes, endpoints and login that the kit
 * will use. It refuses a file that is wrong or unsafe, and needs no Docker engine.
 */

import { DataError } from '../../../../fixtures/errors.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { type Block, type Command, checkBlock, containersOf, serviceIn } from './block.ts';
import { mapValues, optionOf, type Project, replicasOf, type Service, without } from './project.ts';
import { blankProposal, proposalFor } from './proposal.ts';
import { type Login, loginFor, protocols, settingOf } from './protocols.ts';
import { type ComposeFiles, errorOf, expectFewContainers } from './read.ts';
import { unsafeSettings } from './safety.ts';
import { notePassword, notePasswordsIn } from './secrets.ts';

/** A port of a service that the client uses. */
export interface Endpoint {
  /** The name by which the client knows it. */
  readonly name: string;
  readonly service: string;
  readonly port: number;
}

/** A cluster as the user has declared it. */
export interface Cluster {
  readonly files: ComposeFiles;
  /** The services that are started, each with one container. */
  readonly project: Project;
  readonly block: Block;
  readonly nodes: readonly string[];
  /** Those of the nodes, if they speak the protocol. */
  readonly nodeEndpoints: readonly Endpoint[];
  readonly entry: readonly Endpoint[];
  readonly sentinels: readonly Endpoint[];
  readonly setup: readonly Command[];
  readonly repair: readonly Command[];
  readonly login: Login;
  readonly notes: readonly string[];
}

const SENTINEL_PORT = 26_379;

function withoutBlock({ paths, project }: ComposeFiles): DataError {
  const proposal = proposalFor(project);
  const advice =
    proposal === undefined
      ? `No service looks like a store that the kit knows. Add one like this:\n\n${blankProposal}`
      : `This one is a guess. Check it, and add it to the file, or let \`tabletproof init compose ${paths[0]}\` write it to a second one:\n\n${proposal}`;
  const found = 'this compose file has no block x-tabletproof';
  return new DataError(paths.join(','), { pointer: '', found, expected: `one that names the cluster. ${advice}` });
}

/** Gives each replica a service of its own, which also answers to the common name, and drops the skipped services. */
function withOneContainerEach(project: Project, skip: readonly string[]): Project {
  const startedAs = (name: string) => (skip.includes(name) ? [] : containersOf(project, name));
  const services = Object.entries(project.services).flatMap(([name, service]) => {
    const dependencies = Object.entries(service.depends_on ?? {});
    const depends_on = Object.fromEntries(
      dependencies.flatMap(([on, how]) => startedAs(on).map((each) => [each, how])),
    );
    const networks = mapValues(service.networks ?? {}, (joined) => ({
      ...joined,
      aliases: [name, ...(joined?.aliases ?? [])],
    }));
    const single: Service = {
      ...without(service, ['scale']),
      depends_on,
      networks,
      deploy: { ...service.deploy, replicas: 1 },
    };
    return startedAs(name).map((each) => [each, single] as const);
  });
  return { ...project, services: Object.fromEntries(services) };
}

function isRedisCluster(service: Service): boolean {
  const { image = '', environment = {} } = service;
  return (
    optionOf(service, '--cluster-enabled') === 'yes' ||
    'REDIS_NODES' in environment ||
    /(redis|valkey)-cluster/.test(image)
  );
}

/** Nodes that the kit cannot treat as the machines of a replicated store. */
function unfitNodes({ client, nodes, sides = {} }: Block, { services }: Project): readonly Flaw[] {
  const sharded = nodes.find((node) => client === 'redis' && isRedisCluster(services[node] ?? {}));
  const shardedFlaw = {
    pointer: `/services/${sharded}`,
    found: `${sharded} is part of a Redis Cluster, which is sharded and redirects clients to the addresses of containers`,
    expected: 'a primary with its replicas. A sharded store needs a driver',
  };
  const joined = [...nodes, ...Object.keys(sides)].filter((name) =>
    /^(none|service:)/.test(services[name]?.network_mode ?? ''),
  );
  return [
    ...(sharded === undefined ? [] : [shardedFlaw]),
    ...joined.map((name) => ({
      pointer: `/services/${name}`,
      key: 'network_mode',
      found: `${name} has no network of its own, so it cannot be cut off`,
      expected: 'networks instead of network_mode',
    })),
  ];
}

function endpointsAt(project: Project, addresses: readonly string[], usualPort: number): readonly Endpoint[] {
  return addresses.flatMap((address) => {
    const port = Number(/:(\d+)$/.exec(address)?.[1] ?? usualPort);
    return containersOf(project, serviceIn(address)).map((service) => ({ name: `${service}:${port}`, service, port }));
  });
}

function portOf({ client, port }: Block, project: Project, node: string): number {
  const declared = typeof port === 'object' ? port[node] : port;
  const configured = Number(settingOf(project, project.services[node] ?? {}, protocols[client].portFrom)?.value);
  return declared ?? (configured > 0 ? configured : protocols[client].port);
}

function noteBlockSecrets({ setup = [], repair = [], sentinelPassword = '' }: Block, { password = '' }: Login): void {
  [password, sentinelPassword].forEach(notePassword);
  for (const { run } of [...setup, ...repair]) notePasswordsIn([run].flat().join(' '));
}

/** The first of these services whose variables have credentials, with those. */
function findLogin(block: Block, project: Project, candidates: readonly string[]) {
  const all = candidates.map((from) => ({ from, login: loginFor(block, project, project.services[from] ?? {}) }));
  return (
    all.find(({ login }) => login.password !== undefined) ?? all[0] ?? { from: '', login: loginFor(block, project, {}) }
  );
}

/** @throws DataError if the block is missing or wrong, or the file asks for something unsafe. */
export function clusterIn(files: ComposeFiles): Cluster {
  expectFewContainers(files);
  const given = files.project;
  if (given['x-tabletproof'] === undefined) throw withoutBlock(files);
  const checked = checkBlock(given);
  if ('flaws' in checked) throw errorOf(files, checked.flaws);
  const block = checked.value;
  const { skip = [], leader } = block;
  const started = Object.entries(given.services).filter(
    ([name, service]) => !skip.includes(name) && replicasOf(service) > 0,
  );
  const flaws = [...unsafeSettings({ ...given, services: Object.fromEntries(started) }), ...unfitNodes(block, given)];
  if (flaws.length > 0) throw errorOf(files, flaws);

  const project = withOneContainerEach(given, skip);
  const nodes = block.nodes.flatMap((node) => containersOf(given, node));
  const usualPort = typeof block.port === 'number' ? block.port : protocols[block.client].port;
  const entry = endpointsAt(given, [block.entry ?? []].flat(), usualPort);
  const speakers = block.ownCopies === false ? [] : nodes;
  const leaderFirst = [...nodes.filter((node) => node === leader), ...nodes, ...entry.map(({ service }) => service)];
  const { from, login } = findLogin(block, project, leaderFirst);
  noteBlockSecrets(block, login);
  const inEachContainer = (commands: readonly Command[] = []) =>
    commands.flatMap(({ service, run }) => containersOf(given, service).map((each) => ({ service: each, run })));
  return {
    files,
    project,
    block,
    nodes,
    nodeEndpoints: speakers.map((node) => ({ name: node, service: node, port: portOf(block, project, node) })),
    entry,
    sentinels: endpointsAt(given, block.sentinels ?? [], SENTINEL_PORT),
    setup: inEachContainer(block.setup),
    repair: inEachContainer(block.repair),
    login,
    notes: [
      ...files.notes,
      ...(login.sources.length > 0 ? [`The client takes ${login.sources.join(', ')} from ${from}.`] : []),
      ...(skip.length > 0 ? [`Not started: ${skip.join(', ')}.`] : []),
    ],
  };
}
