/** Finds the passwords of a compose file, and keeps them out of what the kit quotes. */
import { readFileSync, statSync } from 'node:fs';
import { LEAST_SECRET } from '../../../../reports/redactor.ts';
import { noteSecrets, redact, secret } from '../../support/secrets.ts';
import { type GrantedFile, mapValues, type Project, type Service, wordsOf } from './project.ts';

const LARGEST_TEXT = 1_000_000;
const VARIABLE = /(PASS(WORD|WD)?|PWD|SECRET(_KEY)?|_AUTH)$/i;
const NO_PASSWORD = /^(|yes|no|true|false|0|1)$/i;
/** As in `--requirepass x`, `password = x`, `auth-pass main x`, `IDENTIFIED BY 'x'` and `-px`. */
const IN_TEXT = [
  /(?:requirepass|masterauth|primaryauth|auth-pass[ \t]+\S+|identified[ \t]+by)[ \t]+["']?([^\s"';]+)/gi,
  /(?:password|passwd|secret(?:_?key)?)["']?(?:[ \t]*[=:][ \t]*["']?|[ \t]+["'])([^\s"';,]+)/gi,
  /\b(?:mysql|mariadb)[\w-]*\b[^\n;|&]*?\s-p["']?([^\s"';]+)/g,
];

/** Passwords that are too short to be hidden wherever they stand. They are hidden where they are a word of their own. */
const shortPasswords = new Set<string>();

/** Keeps a password of any length out of reports. */
export function notePassword(password: string): void {
  if (NO_PASSWORD.test(password) || password.startsWith('$')) return;
  if (password.length < LEAST_SECRET) shortPasswords.add(password);
  else secret(password);
}

/** Notes the passwords in a script or a file of settings. */
export function notePasswordsIn(text: string): void {
  for (const pattern of IN_TEXT) for (const [, password = ''] of text.matchAll(pattern)) notePassword(password);
}

/** The text of a small regular file; undefined for anything else. */
export function smallText(path: string): string | undefined {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > LARGEST_TEXT) return undefined;
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(readFileSync(path));
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}

/** What a container finds in a config or a secret. */
export function contentOf({ file, content, environment }: GrantedFile): string | undefined {
  return content ?? (file === undefined ? process.env[environment ?? ''] : smallText(file));
}

function noteSecretsOfService(service: Service): void {
  const variables = mapValues(service.environment ?? {}, (value) => value ?? '');
  noteSecrets(variables, wordsOf(service));
  for (const [name, value] of Object.entries(variables)) {
    if (VARIABLE.test(name)) notePassword(value);
    else notePasswordsIn(value);
  }
  notePasswordsIn([...(service.entrypoint ?? []), ...(service.command ?? [])].join(' '));
  for (const { type, source = '' } of service.volumes ?? [])
    if (type === 'bind') notePasswordsIn(smallText(source) ?? '');
}

/** Notes the passwords in variables, commands, mounted files, configs and secrets. */
export function noteSecretsOf({ services, configs = {}, secrets = {} }: Project): void {
  Object.values(services).forEach(noteSecretsOfService);
  for (const config of Object.values(configs)) notePasswordsIn(contentOf(config) ?? '');
  for (const each of Object.values(secrets)) notePassword(contentOf(each)?.trim() ?? '');
}

/** What a container or Compose has printed, without any password. */
export function withoutPasswords(text: string): string {
  const asWord = (password: string) => new RegExp(`(?<!\\w)${password.replace(/\W/g, '\\$&')}(?!\\w)`, 'g');
  return [...shortPasswords].reduce((shown, password) => shown.replace(asWord(password), '***'), redact(text));
}
