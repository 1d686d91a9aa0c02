/**
 * Guesses the section `x-tabletproof` for a compose file that lacks one, from the images, commands and settings of its
 * services. `init compose` writes the guess to a file, and the error about a missing section quotes it.
 */

import { basename } from 'node:path';
import { stringify } from 'yaml';
import type { Protocol } from '../../clients/protocol.ts';
import { protocols } from '../../clients/protocols.ts';
import type { Guesses } from '../../clients/recognition.ts';
import { containersOf } from './block.ts';
import { holdsData, loginFor } from './conventions.ts';
import type { Project } from './project.ts';
import { PROXY, proxyAmong } from './proxy.ts';
import { unsafeSettings } from './safety.ts';
import { switchoverFor } from './switchovers.ts';
import { imageName, type View, viewOf } from './view.ts';

const HELPER = /exporter|admin|backup|dump|init|setup|client|insight|commander|express|^mc$|^ui$|-ui$/;
const DASHBOARD = /adminer|phpmyadmin|pgadmin|pgbadger|mongo-express|insight|commander|grafana|prometheus|exporter/;
const FOLLOWER = /slave|replica|secondary|standby|follower/;
const SHELL = /^(ba|a|da)?sh$/;

/** A proposal for the block. */
export interface Proposal {
  /** As YAML, with a comment on each guess. It has no password. */
  readonly block: string;
  /** Absent if the file's store is none that the kit knows. `block` then has two commands to fill in. */
  readonly protocol?: Protocol;
  /** Why there is no `protocol`, as a sentence. */
  readonly doubt?: string;
  /** A further compose file with a planned switchover, if the system has a command for one. */
  readonly switchover?: string | undefined;
}

/** Whether the settings of a service make it copy another. Undefined if they do not say. */
function followsBySettings(service: View): boolean | undefined {
  const modes = Object.entries(service.variables).filter(([name]) => name.endsWith('REPLICATION_MODE'));
  if (modes.length > 0) return modes.some(([, mode]) => FOLLOWER.test(mode ?? ''));
  return service.mentions(/^(--replicaof|--slaveof|pg_basebackup|\w+_MASTER_HOST)$/) || undefined;
}

/** Whether a service's own command starts the server. Undefined if it has none, or runs a script that cannot be read. */
function startsServer(view: View, starts: RegExp | undefined): boolean | undefined {
  const [program = ''] = view.labels;
  if (starts === undefined || program === '' || /^-|\.conf$/.test(program)) return undefined;
  const { scripts, words } = view;
  if ([view.command, ...scripts].some((text) => starts.test(text) || /entrypoint\S* [\w"$]/.test(text))) return true;
  const isUnread = words.some((word) => word.endsWith('.sh')) || (!SHELL.test(program) && words[0]?.includes('/'));
  return scripts.length === 0 && isUnread ? undefined : false;
}

function protocolOf(view: View): Protocol | undefined {
  if (view.service.network_mode?.startsWith('service:') || view.isLabelled(PROXY)) return undefined;
  const labels = view.service.build === undefined ? view.labels.slice(0, -1) : view.labels;
  const [protocol] = labels.flatMap((label) =>
    protocols.filter(({ recognition }) => recognition.servers.test(label) && recognition.isOwn?.(view) !== false),
  );
  if (protocol === undefined) return undefined;
  const { recognition } = protocol;
  if (recognition.isAuxiliary?.(view) || recognition.isVoter?.(view) || view.isLabelled(DASHBOARD)) return undefined;
  // A name such as "backup" says less than what the service runs.
  const isServer =
    startsServer(view, recognition.starts) ?? (followsBySettings(view) !== undefined || !view.isLabelled(HELPER));
  return isServer ? protocol : undefined;
}

/** The one node that does not look like a replica, if there is just one. */
function primaryAmong(nodes: readonly View[]): View | undefined {
  const leaders = nodes.filter((node) => !(followsBySettings(node) ?? FOLLOWER.test(node.name)));
  return leaders.length === 1 ? leaders[0] : undefined;
}

function leaderGuess({ leadership }: Protocol, nodes: readonly View[], own: Guesses): Guesses {
  if (leadership !== 'primary') return {};
  const leader = primaryAmong(nodes);
  return leader !== undefined && own.failover === undefined
    ? { leader: [leader.name, 'the others look like its replicas'] }
    : {};
}

/** Several pools of MinIO, each a range of servers, share the objects between them. */
const hasPools = ({ words }: View): boolean =>
  words.filter((word) => /^https?:.*\{\d+\.\.\.\d+\}/.test(word)).length > 1;

function quorumGuess(
  { leadership, isSharded }: Protocol,
  nodes: readonly View[],
  count: number,
  own: Guesses,
): Guesses {
  if (isSharded) return {};
  if (nodes.some(hasPools)) return { sharded: [true, 'each pool holds a part of the objects'] };
  return leadership === 'primary' && own.leader?.[0] !== 'any'
    ? { quorum: [1, 'nodes that hold an acknowledged write; raise it if replication is synchronous'] }
    : { quorum: [Math.floor(count / 2) + 1, 'nodes that hold an acknowledged write; this is a majority'] };
}

/**
 * A voter that reaches both sides of a partition never lets the leader be in the minority. Of two nodes, the second gets
 * the majority of the voters, so that it can take over from the first. More nodes get a voter each, or none.
 */
function sidesGuess(nodes: readonly string[], voters: readonly string[]): Guesses {
  if (voters.length === 0 || (nodes.length !== 2 && nodes.length !== voters.length) || nodes.length < 2) return {};
  const sideOf = (nth: number) => (nodes.length === 2 ? Number(nth >= Math.floor((voters.length - 1) / 2)) : nth);
  const sides = Object.fromEntries(voters.map((voter, nth) => [voter, nodes[sideOf(nth)]]));
  return { sides: [sides, 'a partition cuts each voter off with this node; say where yours run'] };
}

function dataGuess(project: Project, { recognition }: Protocol, nodes: readonly View[]): Guesses {
  const isMounted = (node: View) =>
    node.service.volumes?.some(({ type, target }) => type === 'volume' || holdsData(node, target));
  const folders = nodes.flatMap((node) => {
    const ofBitnami = /bitnami/.test(node.image) ? `/bitnami/${imageName(node.image).replace(/-.*/, '')}` : undefined;
    const folder = node.setting(recognition.dataFrom)?.value ?? recognition.presetData?.(node) ?? ofBitnami;
    return isMounted(node) || !folder?.startsWith('/')
      ? []
      : containersOf(project, node.name).map((name) => [name, folder] as const);
  });
  if (folders.length === 0) return {};
  const isCommon = folders.length >= nodes.length && new Set(folders.map(([, folder]) => folder)).size === 1;
  return {
    data: [isCommon ? folders[0]?.[1] : Object.fromEntries(folders), 'no volume holds the data; check the path'],
  };
}

/** The kit's client takes the place of the application, which seldom starts without the rest of its world. */
function isApplication({ services }: Project, view: View): boolean {
  const isNeeded = Object.values(services).some(({ depends_on = {} }) => view.name in depends_on);
  const isKnown = protocols.some(
    ({ recognition }) => view.isLabelled(recognition.servers) || recognition.isVoter?.(view),
  );
  return Boolean(view.service.build && view.service.ports?.length) && !isNeeded && !isKnown && !view.isLabelled(PROXY);
}

function skipGuess(project: Project, others: readonly View[]): Guesses {
  const unsafe = unsafeSettings(project).map(({ pointer }) => basename(pointer));
  const reachesHost = ({ name, service }: View) =>
    unsafe.includes(name) || service.volumes?.some(({ source }) => source?.endsWith('.sock'));
  const skipped = others.filter(
    (each) => reachesHost(each) || each.isLabelled(DASHBOARD) || isApplication(project, each),
  );
  const reason = 'these look like applications or dashboards, or would reach the host';
  return skipped.length === 0 ? {} : { skip: [skipped.map(({ name }) => name), reason] };
}

function render(guesses: Guesses, remarks: readonly string[] = []): string {
  const inFlow = (value: unknown) =>
    stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim();
  const lines = Object.entries(guesses).map(([key, [value, reason]]) => `  ${key}: ${inFlow(value)} # ${reason}`);
  return ['x-tabletproof:', ...lines, ...remarks.map((remark) => `  # ${remark}`), ''].join('\n');
}

const containersOfAll = (project: Project, services: readonly View[]): readonly string[] =>
  services.flatMap(({ name }) => containersOf(project, name));

function blockFor(project: Project, protocol: Protocol, nodes: readonly View[], others: readonly View[]): string {
  const { name: client, recognition, locators, leadership } = protocol;
  const own = recognition.guess?.(nodes, others) ?? {};
  const isLocated = locators !== undefined && locators.key in own;
  const hasElections = isLocated || own.failover !== undefined || own.leader?.[0] === 'any' || leadership === 'elected';
  const voters = hasElections ? others.filter((each) => recognition.isVoter?.(each)) : [];
  const containers = containersOfAll(project, nodes);
  const proxy = proxyAmong(others, protocol);
  const lacksPassword = nodes.every((node) => loginFor({ client }, node).password === undefined);
  const { replicates } = recognition;
  const attaches = (each: View) => replicates === undefined || each.says(replicates) || followsBySettings(each);
  const lacksReplication = containers.length > 1 && !hasElections && ![...nodes, ...others].some(attaches);
  return render(
    {
      client: [client, 'by the images and commands'],
      nodes: [nodes.map(({ name }) => name), 'the services that hold the data'],
      ...(isLocated ? {} : leaderGuess(protocol, nodes, own)),
      ...own,
      ...quorumGuess(protocol, nodes, containers.length, own),
      ...(proxy !== undefined && { entry: [proxy, 'it looks like the proxy that the application uses'] }),
      ...sidesGuess(containers, containersOfAll(project, voters)),
      ...dataGuess(project, protocol, nodes),
      ...skipGuess(project, others),
      // The client's guesses come early, and also have the last word.
      ...own,
    },
    [
      lacksPassword && 'The nodes name no password. If the servers demand one, add user and password here.',
      lacksReplication && 'No service starts the replication. List the commands that do under setup.',
    ].flatMap((remark) => remark || []),
  );
}

/** The most services that have one image, and each a volume. */
function largestGroup(services: readonly View[]): readonly View[] {
  const stateful = services.filter(({ service }) => service.volumes?.some(({ read_only }) => !read_only));
  const groups = stateful.map(({ image }) => stateful.filter((each) => each.image === image));
  return groups.toSorted((one, other) => other.length - one.length)[0] ?? [];
}

function withoutClient(group: readonly View[]): Proposal {
  const names = group.map(({ name }) => name);
  const image = group[0]?.image ? ` (${group[0].image})` : '';
  return {
    block: render({
      client: ['commands', 'two commands of your own write and read'],
      nodes: [names, 'the services that hold the data'],
      service: ['', 'a further service that has your command-line client, and stays running'],
      write: ['', 'stores $$ID, and ends with 0 only once that is acknowledged'],
      read: ['', 'prints all ids, one a line'],
    }),
    doubt:
      names.length > 1
        ? `${names.join(', ')}${image} look like the cluster, but like none that the kit has a client for.`
        : 'No service looks like a store that the kit has a client for.',
  };
}

/** Proposes no client where a single known store only stands beside a cluster of an unknown one. */
export function proposalFor(project: Project): Proposal {
  const all = Object.keys(project.services).map((name) => viewOf(project, name));
  const found = new Map(all.map((view) => [view, protocolOf(view)]));
  const nodesOf = (protocol: Protocol | undefined) => all.filter((view) => found.get(view) === protocol);
  const countOf = (protocol: Protocol) => containersOfAll(project, nodesOf(protocol)).length;
  const isKnown = (view: View) => protocols.some(({ recognition }) => view.isLabelled(recognition.servers));
  const unknown = largestGroup(all.filter((view) => !isKnown(view) && !view.isLabelled(PROXY)));
  // Services that are built in the file are mostly the application, and use the store.
  const isCluster = containersOfAll(project, unknown).length > 1 && unknown.every(({ service }) => !service.build);
  const single = isCluster ? undefined : protocols.find((each) => countOf(each) > 0);
  const protocol = protocols.find((each) => countOf(each) > 1) ?? single;
  if (protocol === undefined) return withoutClient(unknown);
  const nodes = nodesOf(protocol);
  const others = all.filter((view) => !nodes.includes(view));
  const voters = others.filter((each) => protocol.recognition.isVoter?.(each));
  const switchover = switchoverFor(project, { protocol, nodes, voters, leader: primaryAmong(nodes) });
  return { protocol, block: blockFor(project, protocol, nodes, others), switchover };
}
