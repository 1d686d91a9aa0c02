import { unescape as decoded } from 'node:querystring';
import type { Redact } from './text.ts';

/** What stands in the place of a secret. */
export const HIDDEN = '***';

/**
 * A function that takes secrets out of texts, as they are, as they stand in a URL and in SQL.
 *
 * @param secrets what must never be shown; empty ones are ignored.
 */
export function redactor(secrets: readonly string[]): Redact {
  const forms = [...new Set(secrets.flatMap(formsOf))]
    .filter((secret) => secret !== '')
    // A form that holds another goes first, or its rest would stay.
    .sort((left, right) => right.length - left.length);
  return (text) => forms.reduce((shown, secret) => shown.replaceAll(secret, HIDDEN), text);
}

/** A secret as it may stand in a text, a URL, or between quotes of SQL. */
export function formsOf(secret: string): readonly string[] {
  const escaped = secret.replaceAll('\\', '\\\\');
  return [
    secret,
    encodeURIComponent(secret),
    encodeURI(secret),
    escaped.replaceAll("'", "''"),
    escaped.replaceAll('"', '""'),
    escaped.replace(/['"]/g, '\\$&'),
  ];
}

const SECRET_NAME = /KEY|TOKEN|SECRET|PASS|CREDENTIAL|AUTH|_PWD?$/i;
/** Words that have one of those within them by chance. */
const OTHER_WORDS =
  /VALKEY|KEYDB|KEYCLOAK|KEYSPACE|KEYBOARD|KEYMAP|MONKEY|HOTKEY|AUTHOR(?!I[SZ])|BYPASS|COMPASS|PASSIVE/gi;
/** The last word of a name that says how or where a secret is used, as in `AUTH_METHOD`. */
const ABOUT_A_SECRET = /_(METHOD|MODE|TYPE|PLUGIN|MECHANISMS?|ENCRYPTION|ENABLED|HOST|SIZE|TTL|TIMEOUT|FILE|DIR)$/i;
/** What is shorter stands in many a text by chance. */
export const LEAST_SECRET = 6;

/** Whether a variable of this name may hold a secret. In doubt it does. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.replace(OTHER_WORDS, '_')) && !ABOUT_A_SECRET.test(name);
}

/** The password of a URL is the second group. */
export const PASSWORD_IN_URL = /(:\/\/[^\s:/@]*:)([^\s/]+)(?=@)/g;

/** Whether a word looks drawn at random, as keys and tokens do: it mixes letters with digits, or changes case often. */
export function looksRandom(word: string): boolean {
  if (!/^\w[\w+/=.~-]{9,}$/.test(word) || /\.[a-z]{2,4}$/.test(word)) return false;
  return (/[a-z]/i.test(word) && /\d.*\d/.test(word)) || (word.match(/[a-z][A-Z]/g) ?? []).length >= 3;
}

/** Whether a secret is a word or a number that many texts have by chance, as the password `postgres` is. */
export function isOrdinary(secret: string): boolean {
  return /^([a-z]{1,12}|\d{1,9})$/.test(secret);
}

/** The passwords of the URLs in a text, and the tokens with which the addresses of webhooks end. */
export function secretsOfUrls(text: string): readonly string[] {
  const passwords = [...text.matchAll(PASSWORD_IN_URL)].flatMap(([, , password = '']) => [password, decoded(password)]);
  const tokens = [...text.matchAll(/https:\/\/[^\s/"']+(\/[^\s"']*)/g)].flatMap(([, rest = '']) => {
    const [path = '', query = ''] = rest.split('?');
    return [path.split('/').findLast(looksRandom) ?? [], query.split(/[&=]/).filter(looksRandom)].flat();
  });
  return [...passwords, ...tokens];
}

/** A program that breaks may print its environment. */
export function secretsIn(env: Readonly<Record<string, string | undefined>>): readonly string[] {
  // Drivers without types also pass numbers.
  const found = Object.entries(env).flatMap(([name, value = '']) => [
    ...(isSecretName(name) ? [String(value)] : []),
    ...secretsOfUrls(String(value)),
  ]);
  return found.filter(({ length }) => length >= LEAST_SECRET);
}
