/**
 * Declares the types and the schema of a compose file as `docker compose config` prints it: merged, with its variables
 * resolved, and in the long syntax. A few helpers read a service's command, options and number of replicas.
 */

import { lex, substitutionsIn } from '../../../../adapters/stdio/words.ts';
import { checkOf } from '../../../../fixtures/schemas.ts';
import { isObject } from '../../../../model/util/json.ts';
import {
  anything,
  flag,
  listOf,
  mapOf,
  natural,
  open,
  optional,
  orNull,
  texts,
  words,
} from '../../../../model/util/schema.ts';

/** Settings that the kit passes on or refuses as a whole. */
export type OtherSettings = Readonly<Record<string, unknown>>;

/** An entry of a service's `volumes`. */
export interface Mount {
  readonly type: string;
  readonly source?: string;
  readonly target: string;
  readonly read_only?: boolean;
  readonly volume?: { readonly nocopy?: boolean; readonly subpath?: string };
}

/** How a service joins a network. */
export interface Attachment {
  readonly aliases?: readonly string[];
  readonly ipv4_address?: string;
}

/** An entry of a service's `configs` or `secrets`. */
export interface Grant {
  readonly source: string;
  readonly target?: string;
}

/** An entry of a service's `post_start` or `pre_stop`. */
export interface Hook {
  readonly command: readonly string[];
  readonly user?: string;
  readonly working_dir?: string;
  readonly environment?: Readonly<Record<string, string | null>>;
}

/** The settings of a service that the kit looks into. */
interface KnownSettings {
  readonly image?: string;
  readonly build?: OtherSettings;
  readonly command?: readonly string[] | null;
  readonly entrypoint?: readonly string[] | null;
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly container_name?: string;
  readonly hostname?: string;
  readonly restart?: string;
  readonly pull_policy?: string;
  readonly read_only?: boolean;
  readonly volumes?: readonly Mount[];
  readonly tmpfs?: readonly string[];
  readonly configs?: readonly Grant[];
  readonly secrets?: readonly Grant[];
  readonly networks?: Readonly<Record<string, Attachment | null>>;
  readonly network_mode?: string;
  readonly links?: readonly string[];
  readonly ports?: readonly { readonly target: number }[];
  readonly sysctls?: OtherSettings;
  readonly depends_on?: OtherSettings;
  readonly cap_add?: readonly string[];
  readonly security_opt?: readonly string[];
  readonly post_start?: readonly Hook[];
  readonly pre_stop?: readonly Hook[];
  readonly scale?: number;
  readonly deploy?: {
    readonly replicas?: number;
    readonly resources?: OtherSettings;
    readonly restart_policy?: { readonly condition?: string; readonly max_attempts?: number };
  };
}

export type Service = KnownSettings & OtherSettings;

/** A top-level entry of `configs` or `secrets`. */
export interface GrantedFile {
  readonly file?: string;
  readonly content?: string;
  readonly environment?: string;
}

/** An entry of a network's `ipam.config`. */
export interface Subnet {
  readonly subnet?: string;
  readonly ip_range?: string;
  readonly gateway?: string;
  readonly aux_addresses?: Readonly<Record<string, string>>;
}

export interface Network {
  readonly ipam?: { readonly config?: readonly Subnet[] };
}

/** A top-level entry of `volumes`. */
export interface VolumeSettings {
  readonly name?: string;
  readonly driver?: string;
  readonly driver_opts?: Readonly<Record<string, string>>;
}

export interface Project {
  readonly name: string;
  readonly services: Readonly<Record<string, Service>>;
  readonly networks?: Readonly<Record<string, Network>>;
  readonly volumes?: Readonly<Record<string, VolumeSettings>>;
  readonly configs?: Readonly<Record<string, GrantedFile>>;
  readonly secrets?: Readonly<Record<string, GrantedFile>>;
  readonly 'x-tabletproof'?: unknown;
  /** By service, the name that its first container had before a procedure scaled it. Compose does not print this. */
  readonly firstContainers?: Readonly<Record<string, string>>;
}

const settings = optional(mapOf(anything));
const grants = optional(listOf(open<Grant>({ source: words, target: optional(words) })));
const grantedFiles = optional(
  mapOf(open<GrantedFile>({ file: optional(words), content: optional(words), environment: optional(words) })),
);

const mount = open<Mount>({
  type: words,
  source: optional(words),
  target: words,
  read_only: optional(flag),
  volume: optional(open<NonNullable<Mount['volume']>>({ nocopy: optional(flag), subpath: optional(words) })),
});

const variables = optional(mapOf(orNull(words)));
const hooks = optional(
  listOf(open<Hook>({ command: texts, user: optional(words), working_dir: optional(words), environment: variables })),
);

const service = open<KnownSettings>({
  image: optional(words),
  build: settings,
  command: optional(orNull(texts)),
  entrypoint: optional(orNull(texts)),
  environment: variables,
  container_name: optional(words),
  hostname: optional(words),
  restart: optional(words),
  pull_policy: optional(words),
  read_only: optional(flag),
  volumes: optional(listOf(mount)),
  tmpfs: optional(texts),
  configs: grants,
  secrets: grants,
  networks: optional(mapOf(orNull(open<Attachment>({ aliases: optional(texts), ipv4_address: optional(words) })))),
  network_mode: optional(words),
  links: optional(texts),
  ports: optional(listOf(open<{ target: number }>({ target: natural }))),
  sysctls: settings,
  depends_on: settings,
  cap_add: optional(texts),
  security_opt: optional(texts),
  post_start: hooks,
  pre_stop: hooks,
  scale: optional(natural),
  deploy: optional(
    open<NonNullable<KnownSettings['deploy']>>({
      replicas: optional(natural),
      resources: settings,
      restart_policy: optional(
        open<{ condition?: string; max_attempts?: number }>({
          condition: optional(words),
          max_attempts: optional(natural),
        }),
      ),
    }),
  ),
});

const subnets = listOf(
  open<Subnet>({
    subnet: optional(words),
    ip_range: optional(words),
    gateway: optional(words),
    aux_addresses: optional(mapOf(words)),
  }),
);
const network = open<Network>({ ipam: optional(open<NonNullable<Network['ipam']>>({ config: optional(subnets) })) });

/** Checks what Compose has printed, which may be of a release that the kit does not know. */
export const checkProject = checkOf<Project>(
  open<Omit<Project, 'services' | 'firstContainers'>>({
    name: words,
    services: mapOf(service),
    networks: optional(mapOf(network)),
    volumes: optional(
      mapOf(
        open<VolumeSettings>({ name: optional(words), driver: optional(words), driver_opts: optional(mapOf(words)) }),
      ),
    ),
    configs: grantedFiles,
    secrets: grantedFiles,
    'x-tabletproof': optional(anything),
  }).json,
);

/** Scripts stand within the words of other scripts, as after `su -c`. */
const DEEPEST_SCRIPT = 4;

function wordsWithin(text: string, depth: number): readonly string[] {
  if (depth === 0 || !/\s/.test(text)) return [text];
  const words = lex(text).tokens.filter(({ kind }) => kind === 'word');
  return words.flatMap((word) => {
    const scripts = substitutionsIn(word);
    if (scripts.length === 0) return wordsWithin(word.text, depth - 1);
    return [word.text, ...scripts.flatMap((each) => wordsWithin(each, depth - 1))];
  });
}

/** The words of a service's entry point and command, also those within the script of a shell. */
export function wordsOf({ entrypoint, command }: Service): readonly string[] {
  const given = [...(entrypoint ?? []), ...(command ?? [])];
  return given.flatMap((word) => wordsWithin(word, DEEPEST_SCRIPT));
}

/** The value of an option in a service's command, written with a space or an equals sign. */
export function optionOf(service: Service, name: string): string | undefined {
  const all = wordsOf(service);
  const joined = all.find((word) => word.startsWith(`${name}=`));
  return joined?.slice(name.length + 1) ?? (all.includes(name) ? all[all.indexOf(name) + 1] : undefined);
}

/** The commands within any settings, such as those of a health check or a hook. */
export function commandsIn(settings: unknown): readonly string[] {
  if (isObject(settings)) return Object.values(settings).flatMap(commandsIn);
  if (!Array.isArray(settings)) return [];
  return [settings.filter((word) => typeof word === 'string').join(' '), ...settings.flatMap(commandsIn)];
}

/** How many containers a service has. */
export function replicasOf({ deploy, scale }: Service): number {
  return deploy?.replicas ?? scale ?? 1;
}

/** The entries of an object but those with these keys. */
export function without<Value>(all: Readonly<Record<string, Value>>, keys: readonly string[]): Record<string, Value> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => !keys.includes(key)));
}

/** An object with the same keys and other values. */
export function mapValues<Value, Mapped>(
  all: Readonly<Record<string, Value>>,
  map: (value: Value, key: string) => Mapped,
): Record<string, Mapped> {
  return Object.fromEntries(Object.entries(all).map(([key, value]) => [key, map(value, key)]));
}
