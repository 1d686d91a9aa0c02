/** Tells a proposal how the user's files write what it repeats, so that it keeps their variables and not their values. */

import { join } from 'node:path';
import { isObject } from '../../../../model/util/json.ts';
import { isSecretName } from '../../../../reports/redactor.ts';
import { settingsIn } from '../../../host/processes/settings.ts';
import { settingsAt } from './mounted.ts';
import type { ComposeFiles } from './read.ts';
import { type Launch, unresolvedFiles, writtenLaunches, writtenVariable } from './written.ts';

/** A value that the files take from a variable. */
export interface Source {
  readonly value: string;
  /** Absent for the block. */
  readonly service?: string | undefined;
  /** The key, option and variable that name it. Equal values may mean different things, such as a user and a database. */
  readonly names: string;
  /** Such as `${PORT:-6379}`. Absent if only an `env_file` has the value, which Compose puts into no other place. */
  readonly written?: string | undefined;
  /** The variable that has it in the container. */
  readonly variable?: string;
}

/** What a proposal may repeat of the files. */
export interface AsWritten {
  launchOf(service: string): Launch | undefined;
  readonly sources?: readonly Source[];
}

type Variables = Readonly<Record<string, string | undefined>>;

/** The groups are the name in braces, the sign before its default, that default, and the name without braces. */
const VARIABLE = /\$\{(\w+)(?:(:?[-?])([^{}]*))?\}|\$([A-Za-z_]\w*)/g;
const WORD = /(?:[\w./-]|\$\{[^{}]*\}|\$\w+)+/g;
/** Published ports and the like say nothing of what the container holds. */
const KEYS = ['command', 'entrypoint', 'environment', 'working_dir', 'tmpfs'];

function resolved(word: string, variables: Variables): string {
  return word.replace(VARIABLE, (_, braced?: string, sign?: string, fallback?: string, bare?: string) => {
    const value = variables[braced ?? bare ?? ''];
    return (sign === ':-' && !value) || (sign === '-' && value === undefined) ? (fallback ?? '') : (value ?? '');
  });
}

/** The texts within a value of YAML, each after its key. */
function textsIn(value: unknown, key = ''): readonly string[] {
  if (isObject(value)) return Object.entries(value).flatMap(([name, member]) => textsIn(member, name));
  return [`${key} ${[value ?? []].flat().join(' ')}`];
}

function sourcesWithin(value: unknown, variables: Variables, service?: string): readonly Source[] {
  return textsIn(value).flatMap((text) => {
    const words = text.replaceAll('$$', ' ').match(WORD) ?? [];
    return words.flatMap((written, nth) => {
      const names = `${words[nth - 1]} ${written}`;
      const isSource = written.includes('$') && !isSecretName(names);
      return isSource ? { value: resolved(written, variables), service, names, written } : [];
    });
  });
}

/** The variables that an `env_file` gives, or that a service takes over by their names. */
function sourcesOutside(files: ComposeFiles, variables: Variables): readonly Source[] {
  return Object.entries((files.allProfiles ?? files.project).services).flatMap(([service, { environment = {} }]) =>
    Object.entries(environment).flatMap(([name, value]) => {
      if (!value || isSecretName(name) || writtenVariable(files, service, name) !== undefined) return [];
      const written = variables[name] === value ? `\${${name}}` : undefined;
      return { value, service, names: name, written, variable: name };
    }),
  );
}

/** All values that the files take from variables, except for secrets. */
export function sourcesIn(files: ComposeFiles): readonly Source[] {
  const variables = { ...settingsIn(settingsAt(join(files.folder, '.env')).join('\n')), ...process.env };
  const within = unresolvedFiles(files).flatMap((file) => [
    ...Object.entries(isObject(file.services) ? file.services : {}).flatMap(([name, service]) =>
      KEYS.flatMap((key) => sourcesWithin({ [key]: Object(service)[key] }, variables, name)),
    ),
    ...sourcesWithin(file['x-tabletproof'], variables),
  ]);
  return [...within, ...sourcesOutside(files, variables)];
}

/**
 * How the block or these services write a value. Undefined if they take it from no variable that Compose can fill in.
 * @param meaning matches a name that such a value has.
 */
export function writtenForm(
  sources: readonly Source[] | undefined,
  value: string,
  meaning: RegExp,
  services: readonly string[],
): string | undefined {
  const fitting = sources?.filter((each) => each.value === value && meaning.test(each.names)) ?? [];
  return [...services, undefined]
    .flatMap((service) => fitting.filter((each) => each.service === service))
    .find(({ written }) => written !== undefined)?.written;
}

/** The names of a data folder. */
export const DATA_FOLDER = /data|dir|path|tmpfs/i;

/**
 * A written value as a word of the reader's shell, with the variables that it needs. The shell does not read `.env`,
 * and a default might name another folder than Compose does, so the word fails without them.
 */
export function forShell(written: string): { readonly word: string; readonly variables: readonly string[] } {
  const variables = [...written.matchAll(VARIABLE)].map(([, braced, , , bare]) => braced ?? bare ?? '');
  const text = written.replace(VARIABLE, (_, braced?: string, ...rest) => `\${${braced ?? rest[2]}:?}`);
  return { word: `"${text}"`, variables };
}

/** The values alone, for which Compose need not be asked. */
export function valuesAsWritten(files: ComposeFiles): AsWritten {
  return { launchOf: () => undefined, sources: sourcesIn(files) };
}

/** The values and the commands. */
export async function asWritten(files: ComposeFiles): Promise<AsWritten> {
  const launchOf = await writtenLaunches({ ...files, project: files.allProfiles ?? files.project });
  return { ...valuesAsWritten(files), launchOf };
}
