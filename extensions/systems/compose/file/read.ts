/** Lets Compose read the user's files, so that anchors, variables, `.env` and overrides mean what they always do. */

import { dirname, resolve } from 'node:path';
import type { PlacedFlaw } from '../../../../adapters/documents/document.ts';
import { parseAnyYaml, topOfYaml } from '../../../../adapters/documents/yaml.ts';
import { noteNames } from '../../../../adapters/secrets/known.ts';
import { DataError, dataErrorOf } from '../../../../fixtures/errors.ts';
import { readTextFile } from '../../../../fixtures/fileForm.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { isObject, jsonIn } from '../../../../model/util/json.ts';
import { ComposeFailure, type ComposeOutput, runCompose } from '../../../host/containers/compose.ts';
import { type Guarding, startGuard } from '../../../host/containers/guard.ts';
import { durations } from '../../../host/durations.ts';
import { aliasFlaws, replicaFlaws } from './limits.ts';
import { namedFiles, overrideOf } from './names.ts';
import { backupServicesIn } from './parts.ts';
import { checkProject, type Project, without } from './project.ts';
import { referenceFlaws, withReferencesFilled } from './references.ts';
import { rewordingsIn } from './rewordings.ts';
import { noteSecretsOf, noteSecretsOfVariables } from './secrets.ts';

let guarding: Guarding | undefined;

const parsedFiles = new Map<string, { readonly text: string; readonly parsed: ReturnType<typeof parseAnyYaml> }>();

/** The user's compose files, merged. */
export interface ComposeFiles {
  /** In the order in which they were merged. */
  readonly paths: readonly string[];
  /** The folder of the first, to which relative paths refer. */
  readonly folder: string;
  readonly project: Project;
  /** The same with the services of all profiles, if the files have any. */
  readonly allProfiles?: Project;
  /** The entry under `stores` that the files are read for. Pointers into the block then mean the keys of that entry. */
  readonly store?: string | undefined;
  /** What the user may not expect of how they were read. */
  readonly notes: readonly string[];
  /** The commands of the block in which Compose has emptied a variable. */
  readonly warnings?: readonly Flaw[];
}

/** Compose's first format had the services at the top. */
function isOfFirstFormat(path: string): boolean {
  const parsed = parsedFile(path);
  const top = 'value' in parsed && isObject(parsed.value) ? Object.entries(parsed.value) : [];
  return top.some(([key, value]) => !key.startsWith('x-') && isObject(value) && ('image' in value || 'build' in value));
}

function adviceOn(paths: readonly string[]): string {
  const tops = paths.map((path) => topOfYaml(readTextFile(path)));
  const hasServices = tops.some((top) => top.has('services') || top.has('include'));
  if (!hasServices && tops.every((top) => top.has('x-tabletproof')))
    return `your compose file before this one, as in system:compose.yaml,${paths.join(',')}`;
  return !hasServices && paths.some(isOfFirstFormat)
    ? 'the key `services` at the top. Compose no longer reads its first format, which had none'
    : 'files that `docker compose config` accepts';
}

function unreadable(paths: readonly string[], { message }: ComposeFailure): DataError {
  // Compose repeats a value that it cannot interpolate or parse, and that value is often a password.
  const found = message
    .replace(/(escape any \$ with another \$\.).*/s, '$1')
    .replace(/( in variable name| quoted value) .*/s, '$1');
  const expected = adviceOn(paths);
  return new DataError(paths.join(','), { pointer: '', found: `Compose says: ${found}`, expected });
}

function unsetVariables(warnings: string): ReadonlySet<string> {
  return new Set([...warnings.matchAll(/"(\w+)\\?" variable is not set/g)].map(([, name = '']) => name));
}

function notesOnUnset(unset: ReadonlySet<string>): readonly string[] {
  // A name in lower case is mostly the rest of a password with a dollar sign.
  const names = [...unset].filter((name) => /^[A-Z][A-Z_]+$/.test(name));
  return names.length === 0 ? [] : [`These variables are not set, and count as empty: ${names.join(', ')}.`];
}

async function mergedByCompose(paths: readonly string[], options: readonly string[]): Promise<ComposeOutput> {
  for (const path of paths) {
    const flaws = aliasFlaws(readTextFile(path));
    if (flaws.length > 0) throw dataErrorOf(path, flaws);
  }
  const args = [...paths.flatMap((path) => ['--file', resolve(path)]), ...options, 'config', '--format', 'json'];
  const signal = AbortSignal.timeout(durations.compose.readMs);
  guarding ??= startGuard();
  try {
    return await runCompose(args, { signal, onStart: guarding });
  } catch (error) {
    if (!signal.aborted) throw error instanceof ComposeFailure ? unreadable(paths, error) : error;
    const found = `Compose has not read the files within ${durations.compose.readMs / 1000} s`;
    const expected = 'fewer aliases and variables within each other, also in included files';
    throw new DataError(paths.join(','), { pointer: '', found, expected });
  }
}

/**
 * @param target one file, or several with commas between them.
 * @throws MissingInputError
 * @throws DataError with what Compose has to say against the files.
 * @throws TargetError if Compose is not installed.
 */
export async function readComposeFiles(target: string): Promise<ComposeFiles> {
  const [first = '', ...others] = namedFiles(target);
  const override = overrideOf([first, ...others]);
  const files = await readMerged([first, ...(override === undefined ? [] : [override]), ...others]);
  return override === undefined ? files : { ...files, notes: [`${override} was merged in.`, ...files.notes] };
}

/** The same for exactly these files. */
export async function readMerged(paths: readonly string[]): Promise<ComposeFiles> {
  const files = await readWithProfiles(paths);
  const flaws = referenceFlaws(files.allProfiles ?? files.project);
  if (flaws.length > 0) throw errorOf(files, flaws);
  return files;
}

async function readWithProfiles(paths: readonly string[]): Promise<ComposeFiles> {
  const files = await readWith(paths, []);
  if (!paths.some((path) => /^\s+profiles:/m.test(readTextFile(path)))) return files;
  // A backup service is often under a profile, since only a scheduler starts it.
  const { project: all } = await readWith(paths, ['--profile', '*']).catch(() => files);
  const named = backupServicesIn(files.project);
  const others = Object.keys(all.services).filter((name) => !named.includes(name) && !(name in files.project.services));
  const isUnderProfile = named.some((name) => !(name in files.project.services));
  return {
    ...files,
    allProfiles: all,
    project: isUnderProfile
      ? { ...all, services: without(all.services, others) }
      : withReferencesFilled(files.project, all),
  };
}

/**
 * The project that `docker compose config` has printed as JSON.
 * @throws DataError at this path.
 */
export function projectIn(path: string, output: string): Project {
  // Compose doubles each dollar sign, so that its output can be read again.
  const checked = checkProject(jsonIn(output.replaceAll('$$', '$')));
  if ('value' in checked) return checked.value;
  const found = `Compose has printed what the kit cannot read, at ${checked.flaws[0]?.pointer || 'its top'}`;
  throw new DataError(path, { pointer: '', found, expected: 'services, and Compose 2.24 or newer' });
}

async function readWith(paths: readonly string[], options: readonly string[]): Promise<ComposeFiles> {
  const [first = ''] = paths;
  const { output, warnings } = await mergedByCompose(paths, options);
  const project = projectIn(first, output);
  const folder = dirname(resolve(first));
  noteNames(paths);
  noteSecretsOf(project);
  noteSecretsOfVariables(folder, paths.map(readTextFile), project);
  const unset = unsetVariables(warnings);
  const rewordings = [...new Set(paths)].map((path) => rewordingsIn(readTextFile(path), project, unset));
  const files = { paths, folder, project: withReferencesFilled(project), notes: notesOnUnset(unset) };
  const flaws = rewordings.flatMap((each) => each.flaws);
  if (flaws.length > 0) throw errorOf(files, flaws);
  const doubts = rewordings.flatMap((each) => each.warnings);
  const told = doubts.map(({ pointer, found, expected }) => `${placeOf(files, pointer)}: ${found}; write ${expected}.`);
  return { ...files, notes: [...files.notes, ...told], warnings: doubts };
}

/** Whether the text of a file has something at this pointer, or at least at its first two steps, or at its procedure or store. */
function mentions(value: unknown, pointer: string): boolean {
  const steps = pointer.split('/').slice(1, /^\/x-tabletproof\/(procedures|stores)\//.test(pointer) ? 4 : 3);
  const child = (parent: unknown, step: string) =>
    typeof parent === 'object' && parent !== null ? Reflect.get(parent, step) : undefined;
  return steps.reduce(child, value) !== undefined;
}

/** Each step of a procedure asks for its line, and parsing the file for each would take quadratic time. */
function parsedFile(path: string): ReturnType<typeof parseAnyYaml> {
  const text = readTextFile(path);
  const known = parsedFiles.get(path);
  if (known?.text === text) return known.parsed;
  const parsed = parseAnyYaml(text);
  parsedFiles.set(path, { text, parsed });
  return parsed;
}

function errorAt({ paths, store }: ComposeFiles, given: Flaw): DataError {
  const within = store === undefined ? '/x-tabletproof' : `/x-tabletproof/stores/${store}`;
  const flaw = { ...given, pointer: given.pointer.replace(/^\/x-tabletproof/, within) };
  for (const path of paths.toReversed()) {
    const parsed = parsedFile(path);
    if ('value' in parsed && mentions(parsed.value, flaw.pointer))
      return new DataError(path, parsed.placed([flaw])[0] ?? flaw);
  }
  const { key: _, ...withoutKey } = flaw;
  return new DataError(paths[0] ?? '', withoutKey);
}

/** These flaws at their lines, as warnings. Those that no file has a line for are put at the top. */
export function placed(files: ComposeFiles, flaws: readonly Flaw[]): readonly PlacedFlaw[] {
  return flaws.map((flaw) => ({ line: 1, column: 1, ...errorAt(files, flaw).flaw }));
}

/** Where the files have what a pointer means, as `FILE:LINE`. */
export function placeOf(files: ComposeFiles, pointer: string): string {
  const { path, flaw } = errorAt(files, { pointer, found: '', expected: '' });
  return [path, ...('line' in flaw ? [flaw.line] : [])].join(':');
}

/** One error with all of these flaws, each at its line in the last file that has it. */
export function errorOf(files: ComposeFiles, flaws: readonly Flaw[]): Error {
  const errors = flaws.map((flaw) => errorAt(files, flaw));
  const [error = new Error()] = errors;
  error.message = [...new Set(errors.map(({ message }) => message))].join('\n');
  return error;
}

/** @throws DataError if the files ask for more containers than the kit will count. */
export function expectFewContainers(files: ComposeFiles): void {
  const flaws = replicaFlaws(files.project);
  if (flaws.length > 0) throw errorOf(files, flaws);
}
