/** The secrets of all open systems together, since an uncaught error does not say to which it belongs. */
import { unescape as decoded } from 'node:querystring';
import { LEAST_SECRET, redactor, secretsIn } from '../../../reports/redactor.ts';
import type { Redact } from '../../../reports/text.ts';
import { passwordsInCommand } from './passwords.ts';
import { shared } from './shared.ts';

/** A long search opens thousands of systems, each with a new password. Those that were used last are kept. */
const MOST_SECRETS = 500;
const NAME = '(?:pass(?:word|wd|phrase)?|pwd|secret|token|auth|(?<!val)key|credentials?)';
const OPTION = new RegExp(`^-[\\w.-]*${NAME}$`, 'i');
const SETTING = new RegExp(
  `(?:${NAME}=|-\\w*${NAME} +|(?:identified by|password) (?='))('[^']*'|"[^"]*"|[^\\s;&]+)`,
  'gi',
);
const IN_URL = /(:\/\/[^\s:/@]*:)([^\s/]+)(?=@)/g;

interface State {
  /** Made from the known secrets when it is needed. */
  remove?: Redact | undefined;
  listener?: (value: string) => void;
}

const known = shared('secrets', new Set<string>());
const state = shared<State>('redaction', {});

/** Keeps a value of six or more characters out of all reports and messages, and returns it. */
export function secret(value: string): string {
  if (value.length < LEAST_SECRET) return value;
  if (!known.delete(value)) {
    state.remove = undefined;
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
  return [...settings, ...[...text.matchAll(IN_URL)].flatMap(([, , value = '']) => [value, decoded(value)])];
}

function secretsAmong(args: readonly string[]): readonly string[] {
  return args.flatMap((arg, nth) => {
    const [name = '', ...value] = arg.split('=');
    if (OPTION.test(name)) return value.join('=');
    return OPTION.test(args[nth - 1] ?? '') ? arg : secretsWithin(arg);
  });
}

/** Finds secrets by the names of variables and options, and in URLs. By default those of the kit's own environment. */
export function noteSecrets(env: NodeJS.ProcessEnv = process.env, args: readonly string[] = []): void {
  // Drivers without types also pass numbers.
  const found = [...secretsAmong(args.map(String)), ...Object.values(env).map(String).flatMap(secretsWithin)];
  for (const value of secretsIn(env)) secret(value);
  for (const value of found.filter((each) => !each.startsWith('--'))) {
    const withoutUser = value.slice(value.indexOf(':') + 1);
    [value, withoutUser].forEach(secret);
  }
}

/** Notes the passwords in the commands and variables of a user's file, before anything can quote them. */
export function noteSecretsOfCommands(commands: readonly (string | undefined)[], env: object = {}): void {
  const variables = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)]));
  const texts = [...commands.flatMap((command) => command ?? []), ...Object.values(variables)];
  noteSecrets(variables, texts);
  texts.flatMap(passwordsInCommand).forEach(secret);
}

/** Removes the known secrets, and the password of any URL. */
export function redact(text: string): string {
  // Logs are often JSON, and messages quote single lines of them.
  const formsOf = (value: string) => [value, JSON.stringify(value).slice(1, -1), ...value.split('\n')];
  state.remove ??= redactor([...known].flatMap(formsOf).filter(({ length }) => length >= LEAST_SECRET));
  return state.remove(text).replace(IN_URL, '$1***');
}
