/**
 * Combines a compose file and its section `x-tabletproof` into a `DeclaredCluster`: the nodes, endpoints and login that the kit
 * will use. It refuses a file that is wrong or unsafe, and needs no Docker engine.
 */

import { DataError } from '../../../../fixtures/errors.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import type { Protocol } from '../../clients/protocol.ts';
import { protocolNamed } from '../../clients/protocols.ts';
import type { Sources } from '../../clients/recognition.ts';
import { applicationLogin } from './applicationLogin.ts';
import { valuesAsWritten } from './asWritten.ts';
import { type Block, type Command, checkBlock, containersOf, locatorsIn, passwordsOf, serviceIn } from './block.ts';
import { type Login, loginFor } from './conventions.ts';
import { backupServicesIn, furtherStoresIn, keysOfStore, usualSkipOf } from './parts.ts';
import { mapValues, type Project, replicasOf, type Service, without } from './project.ts';
import { proposalFor } from './proposal.ts';
import { type ComposeFiles, errorOf, expectFewContainers } from './read.ts';
import { unsafeSettings } from './safety.ts';
import { notePassword, notePasswordsIn } from './secrets.ts';
import { type CachedServiceView, viewOf } from './view.ts';

/** A port of a service that the client uses. */
export interface ServicePort {
  /** The name by which the client knows it. */
  readonly name: string;
  readonly service: string;
  readonly port: number;
}

/** A cluster as the user has declared it. */
export interface DeclaredCluster {
  readonly files: ComposeFiles;
  /** The services that are started, each with one container. */
  readonly project: Project;
  readonly block: Block;
  readonly protocol: Protocol;
  readonly nodes: readonly string[];
  /** Those of the nodes, if they speak the protocol. */
  readonly nodeEndpoints: readonly ServicePort[];
  readonly entry: readonly ServicePort[];
  /** The services that the application asks for the leader. */
  readonly locators: readonly ServicePort[];
  readonly setup: readonly Command[];
  readonly repair: readonly Command[];
  readonly login: Login;
  /** The folders of further services that get disks, as those for backups do. `data` stands for a server's data folders. */
  readonly furtherDisks?: Readonly<Record<string, readonly string[] | 'data'>>;
  readonly notes: readonly string[];
}

function withoutBlock(files: ComposeFiles): DataError {
  const { paths, project, allProfiles } = files;
  const { block, doubt } = proposalFor(project, allProfiles, valuesAsWritten(files));
  const advice =
    doubt !== undefined
      ? `${doubt} Add this, with your own commands:\n\n${block}`
      : `This one is a guess. Check it, and add it to the file, or let \`tabletproof init compose ${paths[0]}\` write it to a second one:\n\n${block}`;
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

/** Nodes that the kit cannot treat as the machines of a replicated store. */
function unfitNodes({ client, nodes, sides = {}, sharded }: Block, project: Project): readonly Flaw[] {
  const { services } = project;
  const { recognition } = protocolNamed(client);
  const refused = nodes.flatMap((node) => {
    const refusal = sharded ? undefined : recognition.refusal?.(viewOf(project, node));
    return refusal === undefined ? [] : { pointer: `/services/${node}`, ...refusal };
  });
  const joined = [...nodes, ...Object.keys(sides)].filter((name) =>
    /^(none|service:)/.test(services[name]?.network_mode ?? ''),
  );
  return [
    ...refused.slice(0, 1),
    ...joined.map((name) => ({
      pointer: `/services/${name}`,
      key: 'network_mode',
      found: `${name} has no network of its own, so it cannot be cut off`,
      expected: 'networks instead of network_mode',
    })),
  ];
}

function endpointsAt(
  project: Project,
  addresses: readonly string[],
  portOf: (service: string) => number,
): readonly ServicePort[] {
  return addresses.flatMap((address) => {
    const port = Number(/:(\d+)$/.exec(address)?.[1] ?? portOf(serviceIn(address)));
    return containersOf(project, serviceIn(address)).map((service) => ({ name: `${service}:${port}`, service, port }));
  });
}

function configuredPort(project: Project, service: string, usual?: { port: number; portFrom?: Sources }): number {
  const configured = Number(viewOf(project, service).setting(usual?.portFrom)?.value);
  return configured > 0 ? configured : (usual?.port ?? 0);
}

function portOf({ client, port }: Block, project: Project, node: string): number {
  const { port: usual, recognition } = protocolNamed(client);
  return (
    (typeof port === 'object' ? port[node] : port) ?? configuredPort(project, node, { ...recognition, port: usual })
  );
}

function noteBlockSecrets(block: Block, { password = '', writer }: Login): void {
  const { setup = [], repair = [], procedures = {} } = block;
  const ofProcedures = Object.values(procedures).flatMap(({ steps, recover = [] }) => [...steps, ...recover]);
  [password, writer?.password ?? '', ...passwordsOf(block)].forEach(notePassword);
  for (const { run } of [...setup, ...repair]) notePasswordsIn(run);
  for (const { run, until } of ofProcedures) notePasswordsIn(run ?? until ?? '');
  for (const command of Object.values(block.backup ?? {})) if (typeof command === 'string') notePasswordsIn(command);
  for (const key of ['write', 'read']) notePasswordsIn(String(Reflect.get(block, key) ?? ''));
}

const NO_LOGIN = { database: undefined, account: undefined, lackedUser: undefined };

/** The login and the block with the application's database, account and options, as far as the block names no others. */
function withApplication(login: Login, block: Block, hosts: readonly CachedServiceView[], started: readonly string[]) {
  const protocol = protocolNamed(block.client);
  const { application } = protocol.recognition;
  const found = application && applicationLogin(hosts, started, application);
  if (found === undefined) return { login, block, notes: [] };
  const isOwnLogin = block.user !== undefined || (block.database ?? found.database) !== found.database;
  const { service, database, account, lackedUser } = isOwnLogin ? { ...found, ...NO_LOGIN } : found;
  // The block's own account may have no right to the application's bucket.
  const offered = Object.entries(found.keys).filter(([key]) => !(key in block) && !(isOwnLogin && key === 'bucket'));
  const keys = Object.fromEntries(offered);
  const isAdministrator = account?.user === (login.user ?? protocol.usualLogin?.user);
  const writer = isAdministrator ? undefined : account;
  const settings = offered.map(([key, value]) => `${key}: ${value}`);
  const how = [database && `to the database ${database}`, account && `as ${account.user}`];
  const likeness = [...how, settings.length > 0 && `with ${settings.join(', ')}`].filter(Boolean).join(' ');
  return {
    login: {
      ...login,
      ...(database && { database }),
      ...(writer && { writer }),
      ...(account && hosts.some(({ texts }) => application?.hasNoAdministrator?.(texts)) && account),
    },
    block: { ...keys, ...block },
    notes: [
      ...(likeness ? [`Like ${service}, the client writes ${likeness}.`] : []),
      ...(lackedUser && lackedUser !== login.user
        ? [
            `The client does not write as ${lackedUser}, as ${service} does, since no service of the copy gives that account the right to.`,
          ]
        : []),
    ],
  };
}

/** The first of these services whose variables have credentials, with those. */
function findLogin(block: Block, project: Project, candidates: readonly string[]) {
  const all = candidates.map((from) => ({ from, login: loginFor(block, viewOf(project, from)) }));
  return (
    all.find(({ login }) => login.password !== undefined) ??
    all[0] ?? { from: '', login: loginFor(block, viewOf(project, '')) }
  );
}

/**
 * The whole block of these files.
 * @throws DataError if it is missing or wrong.
 */
export function blockIn(files: ComposeFiles): Block {
  expectFewContainers(files);
  if (files.project['x-tabletproof'] === undefined) throw withoutBlock(files);
  const checked = checkBlock(files.project);
  if ('flaws' in checked) throw errorOf({ ...files, store: undefined }, checked.flaws);
  return checked.value;
}

/**
 * The store that the files are read for: that at the top of the block, unless they name another.
 * @throws DataError if the block is missing or wrong, or the file asks for something unsafe.
 */
export function clusterIn(files: ComposeFiles): DeclaredCluster {
  const { stores = {}, caches: _, ...first } = blockIn(files);
  const further = files.store === undefined ? undefined : stores[files.store];
  return clusterWith(files, further ? { skip: usualSkipOf(files.project, further), ...further } : first);
}

/**
 * All stores of these files that are tested, with that at the top of the block first.
 * @throws as `clusterIn` does.
 */
export function clustersIn(files: ComposeFiles): readonly [DeclaredCluster, ...DeclaredCluster[]] {
  const further = [...furtherStoresIn(blockIn(files)).keys()];
  return [clusterIn(files), ...further.map((store) => clusterIn({ ...files, store }))];
}

/**
 * The cluster of these files by a block that was checked.
 * @throws DataError if the files ask for something unsafe.
 */
export function clusterWith(files: ComposeFiles, block: Block): DeclaredCluster {
  const given = files.project;
  const { leader, backup } = block;
  const own: unknown = Object(Object(keysOfStore(given, files.store)).backup).service;
  // The schedule of a backup service would disturb the faults of the database, so it has a copy of its own.
  const isApart = backup !== undefined && !block.nodes.includes(backup.service);
  const ofOtherStores = backupServicesIn(given).filter((name) => name !== own && !block.nodes.includes(name));
  const skip = [...new Set([...(block.skip ?? []), ...(isApart ? [backup.service] : []), ...ofOtherStores])];
  const protocol = protocolNamed(block.client);
  const started = Object.entries(given.services).filter(
    ([name, service]) => !skip.includes(name) && replicasOf(service) > 0,
  );
  const flaws = [
    ...unsafeSettings({ ...given, services: Object.fromEntries(started) }, block.nodes),
    ...unfitNodes(block, given),
  ];
  if (flaws.length > 0) throw errorOf(files, flaws);

  const project = withOneContainerEach(given, skip);
  const nodes = block.nodes.flatMap((node) => containersOf(given, node));
  const usualPort = typeof block.port === 'number' ? block.port : protocol.port;
  const entry = endpointsAt(given, [block.entry ?? []].flat(), () => usualPort);
  const isBehindEntry = block.ownCopies === false || (block.sharded === true && entry.length > 0);
  const speakers = isBehindEntry || protocol.port === 0 ? [] : nodes;
  const leaderFirst = [...nodes.filter((node) => node === leader), ...nodes, ...entry.map(({ service }) => service)];
  const { from, login: ofServer } = findLogin(block, project, leaderFirst);
  const hosts = [...block.nodes, ...entry.map(({ service }) => service)].map((name) => viewOf(given, name));
  const startedNames = started.map(([name]) => name);
  const { login, notes, block: completed } = withApplication(ofServer, block, hosts, startedNames);
  noteBlockSecrets(block, login);
  const inEachContainer = (commands: readonly Command[] = []) =>
    commands.flatMap(({ service, run }) => containersOf(given, service).map((each) => ({ service: each, run })));
  const hasOthers = Object(given['x-tabletproof']).stores !== undefined;
  return {
    files,
    project,
    block: completed,
    protocol,
    nodes,
    nodeEndpoints: speakers.map((node) => ({ name: node, service: node, port: portOf(block, project, node) })),
    entry,
    locators: endpointsAt(given, locatorsIn(block), (service) => configuredPort(given, service, protocol.locators)),
    setup: inEachContainer(block.setup),
    repair: inEachContainer(block.repair),
    login,
    notes: [
      ...files.notes,
      ...(login.sources.length > 0 ? [`The client takes ${login.sources.join(', ')} from ${from}.`] : []),
      ...notes,
      ...(block.skip?.length ? [`Not started${hasOthers ? ' beside it' : ''}: ${block.skip.join(', ')}.`] : []),
    ],
  };
}
