/** Guesses which services of a compose file are the servers of a store, and which of them follow another. */

import type { Protocol } from '../../clients/protocol.ts';
import { protocols } from '../../clients/protocols.ts';
import { namesHost } from './destinations.ts';
import { PROXY } from './proxy.ts';
import { type CachedServiceView, imageName } from './view.ts';

/** Matches the labels of services that only act on a store. */
export const HELPER =
  /exporter|admin|backup|dump|restore|init|setup|migrat|client|insight|commander|express|^mc$|^ui$|-ui$/;
/** Matches the labels of services that only show a store. */
export const DASHBOARD =
  /adminer|phpmyadmin|pgadmin|pgbadger|mongo-express|insight|commander|grafana|prometheus|exporter/;
/** Matches the names and modes of replicas. */
export const FOLLOWER = /slave|replica|secondary|standby|follower/;
/** Programs that have the name of a server within their own, and are none. */
const NAMESAKE = /postgrest|postgres-meta|postgres-operator|mongoku|mysql-?workbench/;
const SHELL = /^(ba|a|da)?sh$/;

/** Whether the settings of a service make it copy another. Undefined if they do not say. */
export function followsBySettings(service: CachedServiceView): boolean | undefined {
  const modes = Object.entries(service.variables).filter(([name]) => name.endsWith('REPLICATION_MODE'));
  if (modes.length > 0) return modes.some(([, mode]) => FOLLOWER.test(mode ?? ''));
  return service.mentions(/^(--replicaof|--slaveof|pg_basebackup|\w+_MASTER_HOST)$/) || undefined;
}

/** Whether a service's own command starts the server. Undefined if it has none, or runs a script that cannot be read. */
function startsServer(view: CachedServiceView, starts: RegExp | undefined): boolean | undefined {
  const [program = ''] = view.labels;
  if (starts === undefined || program === '' || /^-|\.conf$/.test(program)) return undefined;
  const { scripts, words } = view;
  if ([view.command, ...scripts].some((text) => starts.test(text) || /entrypoint\S* [\w"$]/.test(text))) return true;
  const isUnread = words.some((word) => word.endsWith('.sh')) || (!SHELL.test(program) && words[0]?.includes('/'));
  return scripts.length === 0 && isUnread ? undefined : false;
}

/** Whether the settings of one service name another as a host. */
export function names(one: CachedServiceView, other: CachedServiceView): boolean {
  const hosts = Object.entries(one.variables).flatMap(([name, value]) =>
    /PASS|USER|(_DB|DATABASE|_NAME)$/.test(name) ? [] : (value ?? []),
  );
  return [one.command, ...hosts].some((text) => namesHost(text, other));
}

/** Whether one service waits for another, or names it. */
export const uses = (one: CachedServiceView, other: CachedServiceView): boolean =>
  other.name in (one.service.depends_on ?? {}) ||
  one.service.links?.some((link) => link.split(':')[0] === other.name) ||
  names(one, other);

/** The writable mounts of a service at the folders where only this protocol's servers keep data. */
function dataMounts({ service }: CachedServiceView, { recognition }: Protocol) {
  return (service.volumes ?? []).filter(
    ({ target, read_only }) => !read_only && recognition.dataFolders?.test(target.replace(/\/$/, '')),
  );
}

/**
 * Whether a service has the name of a protocol's servers, as those and their tools do. An application whose image only
 * ends with that name, such as `monitor-mysql`, has no data folder, and uses a server of another image.
 */
export function isNamedAfter(view: CachedServiceView, protocol: Protocol): boolean {
  const { servers, starts } = protocol.recognition;
  if (!view.isLabelled(servers)) return false;
  const isSuffix = imageName(view.image).search(servers) > 0;
  const keepsData = dataMounts(view, protocol).length > 0 || followsBySettings(view) || startsServer(view, starts);
  const isServerOfIt = (other: CachedServiceView) =>
    other.image !== view.image && imageName(other.image).search(servers) === 0 && uses(view, other);
  return !isSuffix || keepsData === true || !view.others.some(isServerOfIt);
}

/** An image of any name is that of a server if it mounts such a folder, unless that is the folder of a known server. */
function protocolByFolder(view: CachedServiceView): Protocol | undefined {
  return protocols.find((protocol) => {
    const known = view.others.filter((other) => protocol.recognition.servers.test(imageName(other.image)));
    const taken = known.flatMap((other) => dataMounts(other, protocol)).flatMap(({ source }) => source ?? []);
    return !protocol.isSharded && dataMounts(view, protocol).some(({ source = '' }) => !taken.includes(source));
  });
}

/** The client of a service that runs a server of a known store. */
export function protocolOf(view: CachedServiceView): Protocol | undefined {
  if (view.isLabelled(NAMESAKE)) return undefined;
  if (view.service.network_mode?.startsWith('service:') || view.isLabelled(PROXY)) return undefined;
  const labels = view.service.build === undefined ? view.labels.slice(0, -1) : view.labels;
  const [protocol = protocolByFolder(view)] = labels.flatMap((label) =>
    protocols.filter(
      (each) =>
        each.recognition.servers.test(label) && isNamedAfter(view, each) && each.recognition.isOwn?.(view) !== false,
    ),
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
export function primaryAmong(nodes: readonly CachedServiceView[]): CachedServiceView | undefined {
  const leaders = nodes.filter((node) => !(followsBySettings(node) ?? FOLLOWER.test(node.name)));
  return leaders.length === 1 ? leaders[0] : undefined;
}
