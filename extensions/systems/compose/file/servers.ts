/** Guesses which services of a compose file are the servers of a store, and which of them follow another. */

import type { Protocol } from '../../clients/protocol.ts';
import { protocols } from '../../clients/protocols.ts';
import { PROXY } from './proxy.ts';
import type { View } from './view.ts';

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
export function followsBySettings(service: View): boolean | undefined {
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

/** An image of any name is that of a server if the service mounts a writable folder where only that server keeps data. */
function protocolByFolder({ service }: View): Protocol | undefined {
  const folders = (service.volumes ?? []).flatMap(({ target, read_only }) =>
    read_only ? [] : target.replace(/\/$/, ''),
  );
  return protocols.find(
    ({ recognition, isSharded }) => !isSharded && folders.some((folder) => recognition.dataFolders?.test(folder)),
  );
}

/** The client of a service that runs a server of a known store. */
export function protocolOf(view: View): Protocol | undefined {
  if (view.isLabelled(NAMESAKE)) return undefined;
  if (view.service.network_mode?.startsWith('service:') || view.isLabelled(PROXY)) return undefined;
  const labels = view.service.build === undefined ? view.labels.slice(0, -1) : view.labels;
  const [protocol = protocolByFolder(view)] = labels.flatMap((label) =>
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
export function primaryAmong(nodes: readonly View[]): View | undefined {
  const leaders = nodes.filter((node) => !(followsBySettings(node) ?? FOLLOWER.test(node.name)));
  return leaders.length === 1 ? leaders[0] : undefined;
}
