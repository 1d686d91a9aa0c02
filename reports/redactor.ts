import type { Redact } from './text.ts';

const HIDDEN = '***';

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
function formsOf(secret: string): readonly string[] {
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

const SECRET_NAME = /KEY|TOKEN|SECRET|PASS|CREDENTIAL|AUTH|_PWD$/i;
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

/** A program that breaks may print its environment. */
export function secretsIn(env: Readonly<Record<string, string | undefined>>): readonly string[] {
  return Object.entries(env).flatMap(([name, value = '']) =>
    isSecretName(name) && value.length >= LEAST_SECRET ? [value] : [],
  );
}
