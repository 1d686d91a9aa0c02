/**
 * Finds where a backup service sends its backups beside its volumes: to a bucket in the same file, to a bucket outside
 * that the kit's own can replace, or to a remote that cannot be imitated. It also finds which database the service saves.
 */

import { s3 } from '../../clients/s3.ts';
import type { Project } from './project.ts';
import { type CachedServiceView, viewOf } from './view.ts';

const ENDPOINT_NAME = /(^|(S3|AWS|MINIO|R2|B2|BUCKET|BACKUP)\w*_)ENDPOINT(_URL)?(_S3)?$/;
/** restic names the endpoint, the bucket and the folder in one variable. */
const RESTIC_ON_S3 = /^s3:(?!\/\/)(?:https?:\/\/)?([^/]+)/;
const REMOTE_VALUE = /^(sftp|ssh|rclone|b2|gs|azure|swift|rest|webdavs?|ftps?|smb):/;
const REMOTE_NAME = /^(SSH_HOST_NAME|WEBDAV_URL|AZURE_STORAGE_ACCOUNT_NAME|DROPBOX_REMOTE_PATH)$/;
const REMOTE_PROGRAM = /\b(rclone|scp|sftp|ssh|gsutil|azcopy|s3cmd|lftp|smbclient|aws s3)\s/;

/** What a user can do about a remote. */
export const FOR_A_REMOTE =
  'For the test, point it at a mounted folder, or at an S3 bucket whose endpoint a variable names. A second compose file can do that';

const variablesOf = ({ variables }: CachedServiceView): readonly (readonly [name: string, value: string])[] =>
  Object.entries(variables).flatMap(([name, value]) => (value ? [[name, value] as const] : []));

/** Whether a text has one of the names of a service as a host. */
export function namesHost(text: string, { name, service }: CachedServiceView): boolean {
  const names = [name, service.container_name, service.hostname];
  return text.split(/[^\w.-]+/).some((word) => names.includes(word));
}

function isInFile(project: Project, address: string): boolean {
  return Object.keys(project.services).some((name) =>
    namesHost(address.replace(/^\w+:(?!\d)/, ''), viewOf(project, name)),
  );
}

/** The object stores of the file that a service names. */
export function bucketServicesOf(project: Project, job: CachedServiceView): readonly string[] {
  const texts = [...variablesOf(job).map(([, value]) => value), ...job.texts];
  return Object.keys(project.services).filter((name) => {
    const view = viewOf(project, name);
    const isServer = view.isLabelled(s3.recognition.servers) && !view.isLabelled(/^mc$|init|setup|create|client/);
    return name !== job.name && isServer && texts.some((text) => namesHost(text, view));
  });
}

/** The variables that lead a service to the bucket at this host in place of one outside the file. Empty if it has none. */
export function redirectedTo(
  host: string,
  project: Project,
  view: CachedServiceView,
): Readonly<Record<string, string>> {
  const variables = variablesOf(view);
  const changed = variables.flatMap(([name, value]) => {
    const [, ofRestic] = RESTIC_ON_S3.exec(value) ?? [];
    if (ofRestic !== undefined)
      return isInFile(project, ofRestic) ? [] : [[name, value.replace(RESTIC_ON_S3, `s3:http://${host}`)]];
    if (!ENDPOINT_NAME.test(name) || isInFile(project, value)) return [];
    return [[name, value.includes('://') ? `http://${host}` : host]];
  });
  const usesAws = view.setting(['AWS_ACCESS_KEY_ID']) && !variables.some(([name]) => ENDPOINT_NAME.test(name));
  const hasOwnEndpoint = variables.some(([, value]) => RESTIC_ON_S3.test(value));
  if (changed.length === 0 && (!usesAws || hasOwnEndpoint)) return {};
  return {
    AWS_ENDPOINT_URL: `http://${host}`,
    AWS_ENDPOINT_PROTO: 'http',
    AWS_S3_FORCE_PATH_STYLE: 'true',
    ...Object.fromEntries(changed),
  };
}

/** The variable that names a remote, with the sort of that remote. Its value is left out, since it may have a password. */
export function remoteOf(project: Project, job: CachedServiceView): string | undefined {
  return variablesOf(job).flatMap(([name, value]) => {
    const [, scheme] = REMOTE_VALUE.exec(value) ?? [];
    if (isInFile(project, value)) return [];
    return scheme === undefined ? (REMOTE_NAME.test(name) ? name : []) : `${name} (${scheme})`;
  })[0];
}

/** A program for remotes that the scripts of a service call, though perhaps not with its settings. */
export function remoteProgramOf(job: CachedServiceView, command: string): string | undefined {
  return [command, ...job.texts].map((text) => REMOTE_PROGRAM.exec(text)?.[1]).find(Boolean);
}

/** The database that the variables of a backup service name, by itself or in a URL. Of a list it is the first. */
export function databaseOf(job: CachedServiceView): string | undefined {
  const variables = variablesOf(job);
  const [, named] = variables.find(([name]) => /^PGDATABASE$|(^|_)(DB|DATABASE)(_?NAME)?$/.test(name)) ?? [];
  const ofUrls = variables.map(([, value]) => /^(?:postgres|mysql|mongodb)\w*:\/\/[^/]+\/([\w-]+)/.exec(value)?.[1]);
  return /^[\w-]+(?=$|[, ])/.exec(named ?? '')?.[0] ?? ofUrls.find(Boolean);
}
