/**
 * Writes the compose file that the kit starts in place of the user's. Its networks have no route outside, and nothing
 * in it has a name that something of the user's could have. It adds three sorts of service:
 *
 * - A holder owns the network of each node. The node's address, names and firewall thus outlive a crash, as a machine's do.
 * - The gate relays ports on 127.0.0.1 to the services.
 * - The copier fills the volumes that replace folders and files of the host, before any other service starts.
 */
import type { DeclaredCluster } from '../file/cluster.ts';
import {
  type Attachment,
  type Mount,
  mapValues,
  type OtherSettings,
  type Service,
  type Subnet,
  without,
} from '../file/project.ts';
import { isRestarted, mostRestarts } from '../file/restartPolicy.ts';
import { confinedCapability } from '../file/safety.ts';
import { ipv4Subnets, networksOf, withAllAddresses } from './addresses.ts';
import { GATE, gate, namesByNetwork } from './gate.ts';
import type { Access, Storage } from './storage.ts';

const COPIER = 'tabletproof-copier';
const OUTER_NETWORK = 'tabletproof-outer';
/** The volume with the copies of single files. */
export const FILES = 'files';

/** What differs between two copies of a cluster, or depends on the engine. */
export interface CopyOptions {
  /** The name of the project, which no other has. */
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The image of each service. */
  readonly images: ReadonlyMap<string, string>;
  /** The kit's own image. */
  readonly toolImage: string;
  readonly hasFirewall: boolean;
  /** Where the engine keeps the volume `FILES`. Absent if it cannot mount a file from there. */
  readonly filesFolder: string | undefined;
}

/** A compose file, ready for JSON. */
export interface Rewritten extends OtherSettings {
  readonly services: Readonly<Record<string, Service>>;
}

/** Settings that would name, publish, rebuild or report the copy as if it were the original. */
const droppedKeys =
  `annotations attach build container_name develop dns dns_opt dns_search env_file expose label_file labels links
  logging ports profiles pull_refresh_after tty`.split(/\s+/);
const networkKeys = ['networks', 'hostname', 'domainname', 'extra_hosts', 'mac_address', 'dns'];

/** The service that owns the network of a node. */
export const holderOf = (service: string): string => `${service}-tabletproof-net`;

/** The name of a volume or a network that the kit creates before Compose starts the copy. */
export const nameInEngine = (copy: string, name: string): string => `${copy}-${name}`;

/** The services that can be cut off: the nodes, and those on a node's side. */
export function heldServices({ nodes, block }: DeclaredCluster): readonly string[] {
  return [...nodes, ...Object.keys(block.sides ?? {})];
}

/** All names by which other services may reach a service. */
export function namesOf({ project }: DeclaredCluster, name: string): readonly string[] {
  const { container_name, hostname, networks = {} } = project.services[name] ?? {};
  const links = Object.values(project.services).flatMap(({ links = [] }) => links.map((link) => link.split(':')));
  const all = [
    name,
    container_name ?? `${project.name}-${name}-1`,
    hostname,
    ...Object.values(networks).flatMap((joined) => joined?.aliases ?? []),
    ...links.map(([linked, alias]) => (linked === name ? alias : undefined)),
  ];
  return [...new Set(all.flatMap((each) => each ?? []))];
}

/** The networks to which the file gives subnets, with those. Only one copy of such a file can run at a time. */
export function fixedNetworks({
  project,
}: DeclaredCluster): readonly (readonly [name: string, subnets: readonly Subnet[]])[] {
  const isJoined = (name: string) => Object.values(project.services).some(({ networks = {} }) => name in networks);
  return Object.entries(networksOf(project))
    .map(([name, network]) => [name, ipv4Subnets(network)] as const)
    .filter(([name, subnets]) => subnets.length > 0 && isJoined(name));
}

/** Without an address on the bridge, the host itself is out of reach too. */
export const CLOSED_BRIDGE = { 'com.docker.network.bridge.inhibit_ipv4': 'true' };

function closedNetwork(cluster: DeclaredCluster, name: string, copy: CopyOptions): OtherSettings {
  return fixedNetworks(cluster).some(([fixed]) => fixed === name)
    ? { external: true, name: nameInEngine(copy.name, name) }
    : { internal: true, enable_ipv6: false, driver_opts: CLOSED_BRIDGE, labels: copy.labels };
}

function networkingOf(cluster: DeclaredCluster, name: string, { network_mode: mode, networks = {} }: Service): Service {
  if (mode === 'none') return { network_mode: mode };
  if (mode?.startsWith('service:')) {
    const owner = mode.slice('service:'.length);
    return { network_mode: `service:${heldServices(cluster).includes(owner) ? holderOf(owner) : owner}` };
  }
  const attach = (joined: Attachment | null, network: string): Attachment => ({
    aliases: [...namesOf(cluster, name), namesByNetwork(cluster, name).get(network) ?? []].flat(),
    ...(joined?.ipv4_address !== undefined && { ipv4_address: joined.ipv4_address }),
  });
  // Docker would pass unknown names on to the host's resolver. This address is the container itself.
  return { networks: mapValues(mode === undefined ? networks : { default: null }, attach), dns: ['127.0.0.1'] };
}

const commonSettings = ({ labels }: CopyOptions): Service => ({
  labels,
  pull_policy: 'never',
  logging: { driver: 'json-file' },
});

const permissionsOf = ({ mode }: Access): string => (mode & 0o7777).toString(8).padStart(4, '0');

/**
 * The copy of a file is mounted as the original is, so that services share it, and none can rename another file over it.
 * Compose must not look for it, since the copier makes it only after the containers were created. Where no copy can be
 * mounted, the services may only read the original.
 */
function copiedFile(
  { source, ...mount }: Mount,
  { files }: Storage,
  { filesFolder }: CopyOptions,
): Mount & OtherSettings {
  if (filesFolder === undefined)
    return { ...mount, type: 'bind', source: files[Number(source)] ?? '', read_only: true };
  return { ...mount, type: 'bind', source: `${filesFolder}/${source}`, bind: { create_host_path: true } };
}

function confined(
  cluster: DeclaredCluster,
  storage: Storage,
  copy: CopyOptions,
  name: string,
  service: Service,
): Service {
  const hasCopier = storage.files.length > 0 || storage.volumes.some(({ replaces }) => replaces !== undefined);
  return {
    ...without(service, [...droppedKeys, 'networks', 'network_mode']),
    ...commonSettings(copy),
    ...networkingOf(cluster, name, service),
    image: copy.images.get(name) ?? '',
    ...(service.cap_add && { cap_add: [...new Set(service.cap_add.map(confinedCapability))] }),
    // With `always`, a container that was left behind would come back with the engine.
    restart: isRestarted(service, 1) ? ['on-failure', mostRestarts(service) ?? []].flat().join(':') : 'no',
    deploy: { resources: service.deploy?.resources ?? {} },
    volumes: storage.mountsOf(name).map((mount) => (mount.type === 'file' ? copiedFile(mount, storage, copy) : mount)),
    depends_on: {
      ...service.depends_on,
      ...(hasCopier && { [COPIER]: { condition: 'service_completed_successfully' } }),
    },
  };
}

function withHolder(name: string, service: Service, copy: CopyOptions): Record<string, Service> {
  const ofNetwork = Object.keys(service.sysctls ?? {}).filter((key) => key.startsWith('net.'));
  const ownSysctls = without(service.sysctls ?? {}, ofNetwork);
  const own = without(service, networkKeys);
  const holder: Service = {
    ...without(service, Object.keys(own)),
    ...commonSettings(copy),
    image: copy.toolImage,
    command: ['sleep', 'infinity'],
    cap_add: copy.hasFirewall ? ['NET_ADMIN'] : [],
    sysctls: without(service.sysctls ?? {}, Object.keys(ownSysctls)),
  };
  return {
    [holderOf(name)]: holder,
    [name]: { ...own, sysctls: ownSysctls, network_mode: `service:${holderOf(name)}` },
  };
}

/** Gives a folder the owner and permissions of the one that it replaces. One that replaces none is open to any user. */
export function accessScript(folder: string, access: Access | undefined): string {
  if (access === undefined) return `chmod 777 ${folder}`;
  return `chown ${access.uid}:${access.gid} ${folder}; chmod ${permissionsOf(access)} ${folder}`;
}

function copier({ volumes, files }: Storage, copy: CopyOptions): Record<string, Service> {
  const replacing = volumes.flatMap(({ volume, replaces }) => (replaces ? [{ volume, ...replaces }] : []));
  const copied = replacing.filter(({ isCopied }) => isCopied);
  const steps = replacing.map(({ volume, access, isCopied }) =>
    isCopied ? `cp -a /from/${volume}/. /to/${volume}` : accessScript(`/to/${volume}`, access),
  );
  const service: Service = {
    ...commonSettings(copy),
    image: copy.toolImage,
    command: [
      'sh',
      '-ec',
      [...steps, ...files.map((_, nth) => `cp -a /from/file${nth} /to/${FILES}/${nth}`)].join('; '),
    ],
    network_mode: 'none',
    volumes: [
      ...replacing.map(({ volume }) => ({ type: 'volume', source: volume, target: `/to/${volume}` })),
      ...copied.map(({ volume, path }) => ({ type: 'bind', source: path, target: `/from/${volume}`, read_only: true })),
      ...(files.length === 0 ? [] : [{ type: 'volume', source: FILES, target: `/to/${FILES}` }]),
      ...files.map((path, nth) => ({ type: 'bind', source: path, target: `/from/file${nth}`, read_only: true })),
    ],
  };
  return replacing.length + files.length === 0 ? {} : { [COPIER]: service };
}

/** The compose file of one copy of a cluster. Its fixed networks, and the volumes of its disks and files, must exist already. */
export function rewrite(cluster: DeclaredCluster, storage: Storage, copy: CopyOptions): Rewritten {
  const { project } = cluster;
  const { labels } = copy;
  const networks = networksOf(project);
  const services: Record<string, Service> = copier(storage, copy);
  for (const [name, given] of Object.entries(project.services)) {
    const service = confined(cluster, storage, copy, name, given);
    Object.assign(
      services,
      heldServices(cluster).includes(name) ? withHolder(name, service, copy) : { [name]: service },
    );
  }
  const joined = [...new Set(Object.values(services).flatMap(({ networks = {} }) => Object.keys(networks)))];
  const relay = { ...commonSettings(copy), image: copy.toolImage, ...gate(cluster, [OUTER_NETWORK, ...joined]) };
  const existing = [...storage.disks.map(({ volume }) => volume), ...(storage.files.length > 0 ? [FILES] : [])];
  const outer = {
    driver_opts: { 'com.docker.network.bridge.enable_ip_masquerade': 'false' },
    enable_ipv6: false,
    labels,
  };
  return {
    services: withAllAddresses({ ...services, [GATE]: relay }, networks),
    networks: {
      ...Object.fromEntries(joined.map((name) => [name, closedNetwork(cluster, name, copy)])),
      [OUTER_NETWORK]: outer,
    },
    volumes: Object.fromEntries([
      ...existing.map((volume) => [volume, { external: true, name: nameInEngine(copy.name, volume) }]),
      ...storage.volumes.map(({ volume, memory }) => [volume, { labels, ...(memory && { driver_opts: memory }) }]),
    ]),
    configs: project.configs ?? {},
    secrets: project.secrets ?? {},
  };
}
