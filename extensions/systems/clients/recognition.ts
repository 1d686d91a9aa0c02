/** Declares how a client recognises its servers among the services of a compose file, and finds their settings. */

import type { Flaw } from '../../../model/util/flaw.ts';
import type { ApplicationUse } from './application.ts';

/**
 * Where a setting may stand; the first that a service has counts. A text names a variable, or an option if it begins
 * with a dash. A pattern is sought in the service's `texts`, and its first group is the value.
 */
export type Sources = readonly (string | RegExp)[];

/** A setting of a service, and where it was found. */
export interface Found {
  readonly value: string;
  readonly source: string;
}

/** A service of a compose file. */
export interface ServiceView {
  readonly name: string;
  /** Its image, or else the one on which its Dockerfile builds. */
  readonly image: string;
  /** The words of its entry point and its command. Here and in `variables`, its Dockerfile counts too. */
  readonly words: readonly string[];
  readonly variables: Readonly<Record<string, string | null>>;
  /** Its commands, and the scripts and settings that it mounts or is built with. */
  readonly texts: readonly string[];
  setting(sources?: Sources): Found | undefined;
  /** Whether its program, its image or its own name matches. */
  isLabelled(pattern: RegExp): boolean;
  /** Whether its image, one of its words or the name of one of its variables matches. */
  mentions(pattern: RegExp): boolean;
  /** Whether one of its `texts` matches. */
  says(pattern: RegExp): boolean;
}

/** Keys for the block, each with its value and the reason for that. */
export type Guesses = Readonly<Record<string, readonly [value: unknown, reason: string]>>;

/** Where an image takes the name and the password of an account from. */
export interface Account {
  readonly user: Sources;
  readonly password: Sources;
  /** Whether other settings keep the client from logging in with them. */
  isClosed?(service: ServiceView): boolean;
}

/** The conventions of the usual images of a protocol's servers. */
export interface Recognition {
  /** Matches the names of its images and programs. */
  readonly servers: RegExp;
  /** Where two clients know the same servers: whether a service is one for this client. */
  isOwn?(service: ServiceView): boolean;
  /** Matches a script that starts such a server. One that runs another program of the image makes no node. */
  readonly starts?: RegExp;
  /** Matches a script or a setting that makes one server follow another. */
  readonly replicates?: RegExp;
  readonly portFrom?: Sources;
  readonly dataFrom?: Sources;
  /** Matches the folders in which its images keep their data. */
  readonly dataFolders?: RegExp;
  /** Each is a way to log in. */
  readonly logins?: readonly Account[];
  /** Only the servers of a database have this. */
  readonly databaseFrom?: Sources;
  /** How the settings of an application say where, as whom and how it writes. */
  readonly application?: ApplicationUse;
  /** The user and the password that an image has without any variable. */
  presetLogin?(service: ServiceView): { readonly user: string; readonly password: string } | undefined;
  /** Where the server keeps its data if nothing in `dataFrom` is set. A relative path begins in its working folder. */
  presetData?(service: ServiceView): readonly string[];
  /** Whether a service of such an image holds no data. */
  isAuxiliary?(service: ServiceView): boolean;
  /** Whether a service helps to elect the leader without holding data. */
  isVoter?(service: ServiceView): boolean;
  /** For how long these services wait before they replace a silent leader or connect to it again, each as it is set up. */
  waitsMs?(services: readonly ServiceView[]): readonly number[];
  /** Why the client cannot test this node, if it cannot. */
  refusal?(node: ServiceView): Pick<Flaw, 'found' | 'expected'> | undefined;
  /** What `init compose` proposes beside, or in place of, its general guesses. */
  guess?(nodes: readonly ServiceView[], others: readonly ServiceView[]): Guesses;
}

/** Bitnami's images all keep their data by one rule, whatever the server would do unasked. */
function bitnamiDataOf(service: ServiceView): readonly string[] | undefined {
  const name = service.variables.BITNAMI_APP_NAME ?? /bitnami\w*\/([\w-]+)/.exec(service.image)?.[1];
  const server = name?.replace(/-.*/, '');
  if (server === undefined) return undefined;
  const moved = service.setting([`${server.toUpperCase()}_DATA_DIR`])?.value;
  return [moved ?? `/bitnami/${server}/data`];
}

/** The folders in which a server keeps its data. A path that only a script completes is left out. */
export function serverDataOf({ dataFrom, presetData }: Recognition, service: ServiceView): readonly string[] {
  const given = service.setting(dataFrom)?.value;
  const folders = given === undefined ? (bitnamiDataOf(service) ?? presetData?.(service) ?? []) : [given];
  return folders.filter((folder) => !/[$`{]/.test(folder));
}

/** An option with its value, to be appended to a command. It is empty without a value. */
export function optionWith(value: string | undefined, option: string): string {
  return value === undefined ? '' : ` ${option} ${value}`;
}
