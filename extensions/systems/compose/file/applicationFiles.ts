/** Finds the volumes in which the application of a compose file keeps files that it cannot make anew, such as uploads. */

import { basename } from 'node:path';
import { statOf } from './hostPaths.ts';
import type { Mount, Project } from './project.ts';
import { protocolOf } from './servers.ts';
import { isApplication } from './stores.ts';
import { type CachedServiceView, viewOf } from './view.ts';

/** The names of what the application can do without, or what no row of its database names. */
const REPLACEABLE =
  /(^|[^a-z])(caches?|te?mp|logs?|conf|configs?|settings|etc|certs?|ssl|tls|acme|letsencrypt|secrets?|run|sockets?|static(files)?|modules|vendor|venv|build|dist|index|backups?|dumps?)([^a-z]|$)/i;
/** A folder of the host is more often code or settings, so its name must speak for data. */
const FOR_FILES = /upload|media|storage|data|files|attachment|library|document|photo|image|avatar|content/i;

/** A mount of the application that holds such files. */
export interface FileMount {
  readonly service: CachedServiceView;
  readonly mount: Mount;
}

/** Whether two mounts of a file have the same volume or folder. */
export const isSameSource = (one: Mount, other: Mount): boolean =>
  one.source !== undefined && one.type === other.type && one.source === other.source;

function holdsFiles({ type, source, target, read_only }: Mount): boolean {
  if (source === undefined || read_only) return false;
  const names = `${basename(source)} ${target}`;
  if (REPLACEABLE.test(names)) return false;
  return type === 'volume' || (type === 'bind' && statOf(source)?.isDirectory() !== false && FOR_FILES.test(names));
}

/** Each volume once, with the first service that writes to it. */
export function applicationFilesIn(project: Project): readonly FileMount[] {
  const views = Object.keys(project.services).map((name) => viewOf(project, name));
  const ofServers = views.filter((view) => protocolOf(view)).flatMap(({ service }) => service.volumes ?? []);
  const isOfServer = (mount: Mount): boolean =>
    ofServers.some((each) => isSameSource(each, mount) && !FOR_FILES.test(basename(each.target).replace(/data/, '')));
  const all = views
    .filter(isApplication)
    .flatMap((service) => (service.service.volumes ?? []).map((mount) => ({ service, mount })))
    .filter(({ mount }) => holdsFiles(mount) && !isOfServer(mount));
  return all.filter((each) => all.find(({ mount }) => isSameSource(mount, each.mount)) === each);
}
