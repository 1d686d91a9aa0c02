/**
 * Writes the compose file that the kit starts in place of the user's. Its networks have no route outside, and nothing
 * in it has a name that something of the user's could have. It adds three sorts of service:
 *
 * - A holder owns the network of each node. The node's address, names and firewall thus outlive a crash, as a machine's do.
 * - The gate relays ports on 127.0.0.1 to the services, since Docker publishes no port of a closed network.
 * - The copier fills the volumes that replace folders of the host, before any other service starts.
 */
import type { Cluster, Endpoint } from '../file/cluster.ts';
import { type Attachment, mapValues, type Network, type Service, type Settings, without } from '../file/project.ts';
import { ipv4Subnets, withAllAddresses } from './addresses.ts';
import type { Access, Storage, Volume } from './storage.ts';

export const GATE = 'tabletproof-gate';
const COPIER = 'tabletproof-copier';
const OUTER_NETWORK = 'tabletproof-outer';
const FIRST_GATE_PORT = 10_000;

/** What differs between two copies of a cluster, or depends on the engine. */
export interface Copy {
  /** The name of the project, which no other has. */
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The image of each service. */
  readonly images: ReadonlyMap<string, string>;
  /** The kit's own image. */
  readonly toolImage: string;
  readonly hasFirewall: boolean;
}

/** A compose file, ready for JSON. */
export interface Rewritten extends Settings {
  readonly services: Readonly<Record<string, Service>>;
}

/** Settings that would name, publish, rebuild or report the copy as if it were the original. */
const droppedKeys =
  `annotations attach build container_name develop dns dns_opt dns_search env_file expose label_file labels links
  logging ports profiles pull_refresh_after tty`.split(/\s+/);
const networkKeys = ['networks', 'hostname', 'domainname', 'extra_hosts', 'mac_address', 'dns'];

/** The service that owns the network of a node. */
export const holderOf = (service: string): string => `${service}-tabletproof-net`;

/** The name of a disk's volume in the engine. */
export const diskVolumeName = (copy: string, volume: string): string => `${copy}-${volume}`;

/** The services that can be cut off: the nodes, and those on a node's side. */
export function heldServices({ nodes, block }: Cluster): readonly string[] {
  return [...nodes, ...Object.keys(block.sides ?? {})];
}

/** Each endpoint of the client, with the port of the gate that leads to it. */
export function gatePorts({ nodeEndpoints, entry, locators }: Cluster): readonly (readonly [Endpoint, number])[] {
  return [...nodeEndpoints, ...entry, ...locators].map((endpoint, nth) => [endpoint, FIRST_GATE_PORT + nth]);
}

/** Whether the file has its engine start a service again that has ended with this exit code. */
export function isRestarted({ restart, deploy }: Service, exitCode: number): boolean {
  const policy = deploy?.restart_policy ? (deploy.restart_policy.condition ?? 'any') : (restart ?? 'no');
  return policy.startsWith('on-failure') ? exitCode !== 0 : !['no', 'none'].includes(policy);
}

/** All names by which other services may reach a service. */
export function namesOf({ project }: Cluster, name: string): readonly string[] {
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

/** Whether the file fixes addresses, so that only one copy of it can run at a time. */
export function hasFixedSubnets({ project }: Cluster): boolean {
  return Object.values(project.networks ?? {}).some((network) => ipv4Subnets(network).length > 0);
}

/** Without an address on the bridge, the host itself is out of reach too. */
function closedNetwork(network: Network, { labels }: Copy): Settings {
  const driver_opts = { 'com.docker.network.bridge.inhibit_ipv4': 'true' };
  return { internal: true, enable_ipv6: false, driver_opts, ipam: { config: ipv4Subnets(network) }, labels };
}

function networkingOf(cluster: Cluster, name: string, { network_mode: mode, networks = {} }: Service): Service {
  if (mode === 'none') return { network_mode: mode };
  if (mode?.startsWith('service:')) {
    const owner = mode.slice('service:'.length);
    return { network_mode: `service:${heldServices(cluster).includes(owner) ? holderOf(owner) : owner}` };
  }
  const attach = (joined: Attachment | null): Attachment => ({
    aliases: namesOf(cluster, name),
    ...(joined?.ipv4_address !== undefined && { ipv4_address: joined.ipv4_address }),
  });
  // Docker would pass unknown names on to the host's resolver. This address is the container itself.
  return { networks: mapValues(mode === undefined ? networks : { default: null }, attach), dns: ['127.0.0.1'] };
}

const commonSettings = ({ labels }: Copy): Service => ({
  labels,
  pull_policy: 'never',
  logging: { driver: 'json-file' },
});

const permissionsOf = ({ mode }: Access): string => (mode & 0o7777).toString(8).padStart(4, '0');

function confined(cluster: Cluster, storage: Storage, copy: Copy, name: string, service: Service): Service {
  const copiedFiles = storage.files.flatMap(({ service: owner, target, access }, nth) => {
    const grant = {
      source: `tabletproof-file${nth}`,
      target,
      uid: `${access.uid}`,
      gid: `${access.gid}`,
      mode: access.mode & 0o777,
    };
    return owner === name ? [grant] : [];
  });
  const hasCopier = storage.volumes.some(({ replaces }) => replaces !== undefined);
  return {
    ...without(service, [...droppedKeys, 'networks', 'network_mode']),
    ...commonSettings(copy),
    ...networkingOf(cluster, name, service),
    image: copy.images.get(name) ?? '',
    // With `always`, a container that was left behind would come back with the engine.
    restart: isRestarted(service, 1) ? 'on-failure' : 'no',
    deploy: { resources: service.deploy?.resources ?? {} },
    volumes: storage.mountsOf(name),
    configs: [...(service.configs ?? []), ...copiedFiles],
    depends_on: {
      ...service.depends_on,
      ...(hasCopier && { [COPIER]: { condition: 'service_completed_successfully' } }),
    },
  };
}

function withHolder(name: string, service: Service, copy: Copy): Record<string, Service> {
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

function gate(cluster: Cluster, copy: Copy, networks: readonly string[]): Service {
  const relays = gatePorts(cluster).map(
    ([{ service, port }, own]) =>
      `socat -b65536 TCP4-LISTEN:${own},fork,reuseaddr,nodelay,backlog=256 TCP4:${service}:${port},nodelay &`,
  );
  return {
    ...commonSettings(copy),
    image: copy.toolImage,
    command: ['sh', '-c', `${relays.join(' ')} wait`],
    user: 'nobody',
    cap_drop: ['ALL'],
    sysctls: { 'net.ipv4.ip_forward': '0' },
    dns: ['127.0.0.1'],
    networks: Object.fromEntries([OUTER_NETWORK, ...networks].map((network) => [network, null])),
    ports: gatePorts(cluster).map(([, target]) => ({ target, host_ip: '127.0.0.1' })),
  };
}

/** Gives a folder the owner and permissions of the one that it replaces. One that replaces none is open to any user. */
export function accessScript(folder: string, access: Access | undefined): string {
  if (access === undefined) return `chmod 777 ${folder}`;
  return `chown ${access.uid}:${access.gid} ${folder}; chmod ${permissionsOf(access)} ${folder}`;
}

function copier(volumes: readonly Volume[], copy: Copy): Record<string, Service> {
  const replacing = volumes.flatMap(({ volume, replaces }) => (replaces ? [{ volume, ...replaces }] : []));
  const copied = replacing.filter(({ isCopied }) => isCopied);
  const steps = replacing.map(({ volume, access, isCopied }) =>
    isCopied ? `cp -a /from/${volume}/. /to/${volume}` : accessScript(`/to/${volume}`, access),
  );
  const service: Service = {
    ...commonSettings(copy),
    image: copy.toolImage,
    command: ['sh', '-ec', steps.join('; ')],
    network_mode: 'none',
    volumes: [
      ...replacing.map(({ volume }) => ({ type: 'volume', source: volume, target: `/to/${volume}` })),
      ...copied.map(({ volume, path }) => ({ type: 'bind', source: path, target: `/from/${volume}`, read_only: true })),
    ],
  };
  return replacing.length === 0 ? {} : { [COPIER]: service };
}

/** The compose file of one copy of a cluster. The volumes of its disks must exist already. */
export function rewrite(cluster: Cluster, storage: Storage, copy: Copy): Rewritten {
  const { project } = cluster;
  const { labels } = copy;
  const services: Record<string, Service> = copier(storage.volumes, copy);
  for (const [name, given] of Object.entries(project.services)) {
    const service = confined(cluster, storage, copy, name, given);
    Object.assign(
      services,
      heldServices(cluster).includes(name) ? withHolder(name, service, copy) : { [name]: service },
    );
  }
  const joined = [...new Set(Object.values(services).flatMap(({ networks = {} }) => Object.keys(networks)))];
  const outer = {
    driver_opts: { 'com.docker.network.bridge.enable_ip_masquerade': 'false' },
    enable_ipv6: false,
    labels,
  };
  return {
    services: withAllAddresses({ ...services, [GATE]: gate(cluster, copy, joined) }, project.networks ?? {}),
    networks: {
      ...Object.fromEntries(joined.map((name) => [name, closedNetwork(project.networks?.[name] ?? {}, copy)])),
      [OUTER_NETWORK]: outer,
    },
    volumes: Object.fromEntries([
      ...storage.disks.map(({ volume }) => [volume, { external: true, name: diskVolumeName(copy.name, volume) }]),
      ...storage.volumes.map(({ volume }) => [volume, { labels }]),
    ]),
    configs: {
      ...project.configs,
      ...Object.fromEntries(storage.files.map(({ content }, nth) => [`tabletproof-file${nth}`, { content }])),
    },
    secrets: project.secrets ?? {},
  };
}
