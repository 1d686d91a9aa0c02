/** The secrets of all open systems together, since an uncaught error does not say to which it belongs. */
import {
  formsOf,
  HIDDEN,
  isOrdinary,
  isSecretName,
  LEAST_SECRET,
  PASSWORD_IN_URL,
  redactor,
  secretsIn,
  secretsOfUrls,
} from '../../../reports/redactor.ts';
import type { Redact } from '../../../reports/text.ts';
import { isPassword, passwordsInCommand } from './passwords.ts';
import { shared } from './shared.ts';

/** A long search opens thousands of systems, each with a new password. Those that were used last are kept. */
const MOST_SECRETS = 500;
/** A dump of a table of users may have any number of passwords, and each slows the search of every log. */
const MOST_OF_OUTPUT = 2000;
const NAME = '(?:pass(?:word|wd|phrase)?|pwd|secret|token|auth|(?<!val)key|credentials?)';
const OPTION = new RegExp(`^-[\\w.-]*${NAME}$`, 'i');
const SETTING = new RegExp(
  `(?:${NAME}=|-\\w*${NAME} +|(?:identified by|password) (?='))('[^']*'|"[^"]*"|[^\\s;&]+)`,
  'gi',
);
/** The names of variables whose value is a password, however short it is. */
const PASSWORD_NAME = /(PASS(WORD|WD|PHRASE)?|_PWD?|SECRET(_KEY)?|_AUTH)$/i;

interface State {
  /** Made from the known secrets when it is needed. */
  remove?: Redact | undefined;
  removeFromOutput?: Redact | undefined;
  listener?: (value: string) => void;
}

const known = shared('secrets', new Set<string>());
/**
 * What is hidden only in what programs print, with the text that stands in its place. These are secrets that are too
 * short to be hidden wherever they stand, and guesses. A wrong guess among them renames no node and changes no file.
 */
const ofOutput = shared('secrets of output', new Map<string, string>());
const state = shared<State>('redaction', {});

/** Keeps a value out of what the kit quotes of programs. A short one is hidden only where it is a whole word. */
export function hideInOutput(value: string, shown = HIDDEN): void {
  if (value === '' || ofOutput.has(value) || ofOutput.size >= MOST_OF_OUTPUT) return;
  ofOutput.set(value, shown);
  state.removeFromOutput = undefined;
}

/**
 * Keeps a value out of all reports and messages, and returns it. One of fewer than six characters is hidden only in
 * logs and errors.
 */
export function secret(value: string): string {
  if (value.length < LEAST_SECRET) {
    // An option is taken for a password if the variable before it is empty.
    if (isPassword(value) && !value.startsWith('-')) hideInOutput(value);
    return value;
  }
  if (!known.delete(value)) {
    state.remove = undefined;
    state.removeFromOutput = undefined;
    state.listener?.(value);
  }
  const [oldest = ''] = known.add(value);
  if (known.size > MOST_SECRETS) known.delete(oldest);
  return value;
}

/** Tells another process each secret, the known ones first. */
export function forwardSecrets(tell: (value: string) => void): void {
  state.listener = tell;
  for (const value of known) tell(value);
}

function secretsWithin(text: string): readonly string[] {
  const settings = [...text.matchAll(SETTING)].map(([, value = '']) => value.replace(/^(['"])(.*)\1$/s, '$2'));
  return [...settings, ...secretsOfUrls(text)];
}

function secretsAmong(args: readonly string[]): readonly string[] {
  return args.flatMap((arg, nth) => {
    const [name = '', ...value] = arg.split('=');
    if (OPTION.test(name)) return value.join('=');
    return OPTION.test(args[nth - 1] ?? '') ? arg : secretsWithin(arg);
  });
}

/** Whether the value of a variable of this name is a password. */
export const namesPassword = (name: string): boolean => PASSWORD_NAME.test(name) && isSecretName(name);

/** Finds secrets by the names of variables and options, and in URLs. By default those of the kit's own environment. */
export function noteSecrets(env: NodeJS.ProcessEnv = process.env, args: readonly string[] = []): void {
  // Drivers without types also pass numbers.
  const found = [...secretsAmong(args.map(String)), ...Object.values(env).map(String).flatMap(secretsWithin)];
  for (const value of secretsIn(env)) secret(value);
  for (const [name, value = ''] of Object.entries(env)) if (namesPassword(name)) secret(String(value));
  for (const value of found.filter((each) => !each.startsWith('--'))) {
    const withoutUser = value.slice(value.indexOf(':') + 1);
    // The names that mark these values are vague: a short value after `--key` is seldom a secret.
    [value, withoutUser].filter(({ length }) => length >= LEAST_SECRET).forEach(secret);
  }
}

/** Notes the passwords in the commands and variables of a user's file, before anything can quote them. */
export function noteSecretsOfCommands(commands: readonly (string | undefined)[], env: object = {}): void {
  const variables = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)]));
  const texts = [...commands.flatMap((command) => command ?? []), ...Object.values(variables)];
  noteSecrets(variables, texts);
  texts.flatMap(passwordsInCommand).forEach(secret);
}

/** Logs are often JSON, and messages quote single lines of them. */
function loggedFormsOf(value: string): readonly string[] {
  const forms = [value, JSON.stringify(value).slice(1, -1), ...value.split('\n')];
  return forms.filter(({ length }) => length >= LEAST_SECRET);
}

/** Removes the known secrets, and the password of any URL. */
export function redact(text: string): string {
  state.remove ??= redactor([...known].flatMap(loggedFormsOf));
  return state.remove(text).replace(PASSWORD_IN_URL, `$1${HIDDEN}`);
}

/** All values are replaced in one pass, the longest first, so that none leaves the rest of another. */
function outputRedactor(): Redact {
  const values = [...ofOutput, ...[...known].map((value) => [value, HIDDEN] as const)];
  const shownFor = new Map(
    values.flatMap(([value, shown]) =>
      [value, ...loggedFormsOf(value).flatMap(formsOf)].map((form) => [form, shown] as const),
    ),
  );
  if (shownFor.size === 0) return (text) => text;
  const patterns = [...shownFor.keys()]
    .toSorted((one, other) => other.length - one.length)
    .map((form) => {
      const escaped = form.replace(/\W/g, '\\$&');
      return form.length < LEAST_SECRET ? `(?<!\\w)${escaped}(?!\\w)` : escaped;
    });
  const pattern = new RegExp(patterns.join('|'), 'g');
  return (text) => text.replace(pattern, (form) => shownFor.get(form) ?? HIDDEN);
}

/** What a program has printed, without the known secrets and without those of `hideInOutput`. */
export function redactOutput(text: string): string {
  state.removeFromOutput ??= outputRedactor();
  return state.removeFromOutput(text).replace(PASSWORD_IN_URL, `$1${HIDDEN}`);
}

/** Whether some bytes hold a known secret. An ordinary word may stand there by chance. */
export function holdsSecret(bytes: Buffer): boolean {
  return [...known].some((value) => !isOrdinary(value) && bytes.includes(value));
}
