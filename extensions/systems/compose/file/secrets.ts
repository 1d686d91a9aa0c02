/** Finds the passwords of a compose file and of the files that it mounts, and keeps them out of what the kit quotes. */
import { join } from 'node:path';
import { isObject } from '../../../../model/util/json.ts';
import { isSecretName, LEAST_SECRET, redactor } from '../../../../reports/redactor.ts';
import { isPassword, passwordsInCommand } from '../../../host/processes/passwords.ts';
import { noteSecrets, redact, secret } from '../../../host/processes/secrets.ts';
import { buildTexts, contentOf, mountedText, settingsAt } from './mounted.ts';
import { commandsIn, mapValues, type Project, type Service, wordsOf } from './project.ts';

const VARIABLE = /(PASS(WORD|WD)?|PWD|SECRET(_KEY)?|_AUTH)$/i;
/**
 * As in `--requirepass x`, `password = x`, `auth-pass main x`, `IDENTIFIED BY 'x'` and `-px`. The password ends each
 * match. What lies between a program and its option is bounded, or a dump that repeats "mysql" would take minutes.
 */
const IN_TEXT = [
  /(?:requirepass|masterauth|primaryauth|auth-pass[ \t]+\S+|identified(?:[ \t]+with[ \t]+\w+)?[ \t]+by)[ \t]+["']?([^\s"';]+)/gi,
  /(?:password|passwd|pwd(?=["']?:)|secret(?:_?key)?)["']?(?:[ \t]*[=:][ \t]*["']?|[ \t]+["'])([^\s"';,]+)/gi,
  /\b(?:mysql|mariadb)[\w-]{0,20}\b[^\n;|&]{0,300}?\s-p["']?([^\s"';]+)/g,
];
/** A dump of a table of users may have any number of passwords, and each costs a pass over every log. */
const most = { perFile: 50, inAll: 1000 };

/**
 * Passwords that are hidden only in what containers print: those that are too short to be hidden wherever they stand,
 * and those of files, which reach the kit in no other way. A wrong guess among them renames no node.
 */
const ofContainers = new Set<string>();

function passwordsIn(text: string): readonly string[] {
  const found = IN_TEXT.flatMap((pattern) => [...text.matchAll(pattern)].map(([, password = '']) => password));
  return [...new Set(found)].filter(isPassword);
}

/** Keeps a password of any length out of reports. */
export function notePassword(password: string): void {
  if (!isPassword(password)) return;
  if (password.length < LEAST_SECRET) ofContainers.add(password);
  else secret(password);
}

/** The passwords in a command or a variable. */
export function passwordsOfCommand(command: string | readonly string[]): readonly string[] {
  return [...passwordsIn([command].flat().join(' ')), ...passwordsInCommand(command)];
}

/** Notes the passwords in a command or a variable. */
export function notePasswordsIn(command: string | readonly string[]): void {
  passwordsOfCommand(command).forEach(notePassword);
}

/** Compose puts the variables of its environment and of the file `.env` into commands, where no name marks them. */
export function noteSecretsOfVariables(folder: string): void {
  const lines = settingsAt(join(folder, '.env')).join('\n');
  const settings = [...lines.matchAll(/^(?:export +)?(\w+) *= *(?:"(.*)"|'(.*)'|(\S*))/gm)];
  const ofFile = Object.fromEntries(settings.map(([, name, ...forms]) => [name, forms.join('')]));
  noteSecrets({ ...ofFile, ...process.env });
}

function notePasswordsOfFile(text: string): void {
  if (ofContainers.size >= most.inAll) return;
  for (const password of passwordsIn(text).slice(0, most.perFile)) ofContainers.add(password);
}

function noteSecretsOfService(project: Project, service: Service): void {
  const buildArguments = isObject(service.build?.args) ? service.build.args : {};
  const variables = mapValues({ ...buildArguments, ...service.environment }, (value) => String(value ?? ''));
  noteSecrets(variables, wordsOf(service));
  for (const [name, value] of Object.entries(variables)) {
    const meant = name.replace(/_FILE$/, '');
    if (!VARIABLE.test(meant) || !isSecretName(meant)) notePasswordsIn(value);
    else notePassword(meant === name ? value : (mountedText(project, service, value)?.trim() ?? ''));
  }
  notePasswordsIn([...(service.entrypoint ?? []), ...(service.command ?? [])]);
  [service.healthcheck, service.post_start, service.pre_stop].flatMap(commandsIn).forEach(notePasswordsIn);
  for (const text of buildTexts(service).values()) notePasswordsOfFile(text);
}

/** Notes the passwords in variables, commands, configs, secrets, and mounted files and folders. */
export function noteSecretsOf(project: Project): void {
  const { services, configs = {}, secrets = {} } = project;
  for (const service of Object.values(services)) noteSecretsOfService(project, service);
  for (const each of Object.values(secrets)) notePassword(contentOf(each)?.trim() ?? '');
  const granted = [...Object.values(configs), ...Object.values(secrets)];
  for (const each of granted) if (each.file === undefined) notePasswordsOfFile(contentOf(each) ?? '');
  const mounts = Object.values(services).flatMap(({ volumes = [] }) => volumes.filter(({ type }) => type === 'bind'));
  const paths = [...granted.flatMap(({ file }) => file ?? []), ...mounts.flatMap(({ source }) => source ?? [])];
  for (const path of new Set(paths)) settingsAt(path).forEach(notePasswordsOfFile);
}

/** A password may also come from an image or an archive, which the kit does not read. */
function withoutNamedPasswords(text: string): string {
  const hide = (match: string, password: string) =>
    isPassword(password) ? `${match.slice(0, -password.length)}***` : match;
  return IN_TEXT.reduce((shown, pattern) => shown.replace(pattern, hide), text);
}

/** What a container or Compose has printed, without any password. */
export function withoutPasswords(text: string): string {
  const long = [...ofContainers].filter(({ length }) => length >= LEAST_SECRET);
  const short = [...ofContainers].filter(({ length }) => length < LEAST_SECRET);
  const asWord = (password: string) => new RegExp(`(?<!\\w)${password.replace(/\W/g, '\\$&')}(?!\\w)`, 'g');
  // A password that contains a known secret goes first, or its rest would stay.
  const containing = long.filter((password) => redact(password) !== password);
  const withoutLong = redactor(long)(redact(redactor(containing)(text)));
  return withoutNamedPasswords(short.reduce((shown, each) => shown.replace(asWord(each), '***'), withoutLong));
}
