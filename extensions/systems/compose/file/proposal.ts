/**
 * Guesses the section `x-tabletproof` for a compose file that lacks one, from the images, commands and variables of its
 * services. `init compose` writes the guess to a file, and the error about a missing section quotes it.
 */

import { basename } from 'node:path';
import { stringify } from 'yaml';
import { type ClientName, clientNames, containersOf } from './block.ts';
import { optionOf, type Project, type Service, wordsOf } from './project.ts';
import { holdsData, protocols, settingOf } from './protocols.ts';
import { unsafeSettings } from './safety.ts';

/** Where several stores stand in one file, the earlier ones mostly use the later ones. */
const preference: readonly ClientName[] = ['postgres', 'mysql', 's3', 'redis', 'etcd'];

const SENTINEL = /sentinel/;
const PROXY = /haproxy|nginx|proxysql|pgpool|pgbouncer|maxscale|router|^tidb$/;
const HELPER = /exporter|admin|backup|dump|init|setup|client|insight|commander|^mc$|^ui$|-ui$/;
const FOLLOWER = /slave|replica|secondary|standby|follower/;
const FAILOVER = /patroni|repmgr|spilo|stolon|group[-_]replication/i;
const MULTI_PRIMARY = /galera|wsrep|xtradb/i;

/** A key of the block, with the reason for its value. */
type Line = readonly [key: string, value: unknown, reason: string];

/** A service with its name. */
interface Named {
  readonly name: string;
  readonly service: Service;
}

function imageName({ image = '' }: Service): string {
  return basename(image.replace(/@.*/, '')).replace(/:.*/, '');
}

/** The program that a service runs, as far as its command names one, then its image, then its own name. */
function labelsOf({ name, service }: Named): readonly string[] {
  return [basename(wordsOf(service)[0] ?? ''), imageName(service), name].map((label) => label.toLowerCase());
}

const isLabelled = (named: Named, pattern: RegExp): boolean => labelsOf(named).some((label) => pattern.test(label));

function mentions({ service }: Named, pattern: RegExp): boolean {
  return [imageName(service), ...wordsOf(service), ...Object.keys(service.environment ?? {})].some((word) =>
    pattern.test(word),
  );
}

const isSentinel = (named: Named): boolean =>
  isLabelled(named, SENTINEL) || wordsOf(named.service).includes('--sentinel');

function clientOf(named: Named): ClientName | undefined {
  if (named.service.network_mode?.startsWith('service:')) return undefined;
  if (isLabelled(named, PROXY) || isLabelled(named, HELPER) || isSentinel(named)) return undefined;
  const [program = '', image = '', name = ''] = labelsOf(named);
  const labels = named.service.image === undefined ? [program, name] : [program, image];
  const client = labels.flatMap((label) => clientNames.filter((each) => protocols[each].servers.test(label)))[0];
  // Of SeaweedFS, only the volume servers hold the objects.
  const holdsNothing =
    /seaweedfs/.test(image) && !['volume', 'server'].some((word) => wordsOf(named.service).includes(word));
  return holdsNothing ? undefined : client;
}

function follows(named: Named): boolean {
  const modes = Object.entries(named.service.environment ?? {}).filter(([name]) => name.endsWith('REPLICATION_MODE'));
  if (modes.length > 0) return modes.some(([, mode]) => FOLLOWER.test(mode ?? ''));
  return FOLLOWER.test(named.name) || mentions(named, /^(--replicaof|--slaveof|pg_basebackup)$/);
}

function roleLines(client: ClientName, nodes: readonly Named[], others: readonly Named[]): readonly Line[] {
  if (client === 'etcd' || client === 's3') return [];
  const sentinels = client === 'redis' ? others.filter(isSentinel).map(({ name }) => name) : [];
  if (sentinels.length > 0) return [['sentinels', sentinels, 'the application asks these for the primary']];
  if (nodes.some((node) => mentions(node, FAILOVER))) return [['failover', true, 'the images elect a leader']];
  if (nodes.some((node) => mentions(node, MULTI_PRIMARY) || isLabelled(node, /tikv/)))
    return [['leader', 'any', 'no node is a fixed primary']];
  const leaders = nodes.filter((node) => !follows(node));
  return leaders.length === 1 ? [['leader', leaders[0]?.name, 'the others look like its replicas']] : [];
}

function entryLines(client: ClientName, nodes: readonly Named[], others: readonly Named[]): readonly Line[] {
  const gateway = others.find(
    ({ service }) => /seaweedfs/.test(imageName(service)) && /(^| )-?s3( |$)/.test(wordsOf(service).join(' ')),
  );
  if (gateway !== undefined)
    return [['entry', `${gateway.name}:${optionOf(gateway.service, '-port') ?? 8333}`, 'the S3 gateway']];
  const proxy = others.find((named) => isLabelled(named, PROXY) && (client === 's3' || !isLabelled(named, /nginx/)));
  if (proxy === undefined) return [];
  const ports = proxy.service.ports?.map(({ target }) => target) ?? [];
  const port = ports.length === 0 || ports.includes(protocols[client].port) ? protocols[client].port : ports[0];
  const entry: Line = ['entry', `${proxy.name}:${port}`, 'it looks like the proxy that the application uses'];
  const areStorage = nodes.every((node) => isLabelled(node, /tikv/));
  return areStorage ? [entry, ['ownCopies', false, 'the nodes speak no SQL']] : [entry];
}

/** Where an image keeps its data if the file does not say. Others declare a volume themselves. */
function presetData(client: ClientName, { name, service }: Named): string | undefined {
  const image = imageName(service);
  if (/bitnami/.test(service.image ?? ''))
    return `/bitnami/${image.replace(/-.*/, '')}${client === 'redis' ? '/data' : ''}`;
  if (image === 'patroni') return '/home/postgres';
  return client === 'etcd'
    ? `/${optionOf(service, '--name') ?? service.environment?.ETCD_NAME ?? name}.etcd`
    : undefined;
}

function dataLines(project: Project, client: ClientName, nodes: readonly Named[]): readonly Line[] {
  const isMounted = ({ service }: Named) =>
    service.volumes?.some(({ type, target }) => type === 'volume' || holdsData(project, service, target));
  const folders = nodes.flatMap((node) => {
    const folder = settingOf(project, node.service, protocols[client].dataFrom)?.value ?? presetData(client, node);
    return isMounted(node) || !folder?.startsWith('/')
      ? []
      : containersOf(project, node.name).map((name) => [name, folder] as const);
  });
  if (folders.length === 0) return [];
  const isCommon = folders.length >= nodes.length && new Set(folders.map(([, folder]) => folder)).size === 1;
  return [
    ['data', isCommon ? folders[0]?.[1] : Object.fromEntries(folders), 'no volume holds the data; check the path'],
  ];
}

function quorumLine(client: ClientName, count: number, roles: readonly Line[]): Line {
  const hasLeader = client !== 'etcd' && client !== 's3' && roles[0]?.[1] !== 'any';
  return hasLeader
    ? ['quorum', 1, 'nodes that hold an acknowledged write; raise it if replication is synchronous']
    : ['quorum', Math.floor(count / 2) + 1, 'nodes that hold an acknowledged write; this is a majority'];
}

function skipLines(project: Project, others: readonly Named[]): readonly Line[] {
  const unsafe = unsafeSettings(project).map(({ pointer }) => basename(pointer));
  const mountsSocket = ({ service }: Named) => service.volumes?.some(({ source }) => source?.endsWith('.sock'));
  const skipped = others.filter((named) => unsafe.includes(named.name) || mountsSocket(named)).map(({ name }) => name);
  return skipped.length === 0 ? [] : [['skip', skipped, 'these would reach the host']];
}

function render(lines: readonly Line[]): string {
  const inFlow = (value: unknown) =>
    stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim();
  return ['x-tabletproof:', ...lines.map(([key, value, reason]) => `  ${key}: ${inFlow(value)} # ${reason}`), ''].join(
    '\n',
  );
}

/** The block as YAML, with a comment on each guess. It has no password. Undefined if no service looks like a known store. */
export function proposalFor(project: Project): string | undefined {
  const all = Object.entries(project.services).map(([name, service]) => ({ name, service }));
  const countOf = (client: ClientName) =>
    all.filter((named) => clientOf(named) === client).flatMap(({ name }) => containersOf(project, name)).length;
  const client = preference.find((each) => countOf(each) > 1) ?? preference.find((each) => countOf(each) > 0);
  if (client === undefined) return undefined;
  const nodes = all.filter((named) => clientOf(named) === client);
  const others = all.filter((named) => !nodes.includes(named));
  const roles = roleLines(client, nodes, others);
  return render([
    ['client', client, 'by the images and commands'],
    ['nodes', nodes.map(({ name }) => name), 'the services that hold the data'],
    ...roles,
    quorumLine(client, countOf(client), roles),
    ...entryLines(client, nodes, others),
    ...dataLines(project, client, nodes),
    ...skipLines(project, others),
  ]);
}

/** What to write where nothing can be proposed. */
export const blankProposal = render([
  ['client', 'mysql', `one of ${clientNames.join(', ')}`],
  ['nodes', ['db1', 'db2', 'db3'], 'the services that hold the data'],
]);
