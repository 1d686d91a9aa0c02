/** Finds the passwords of a compose file and of the files that it mounts, and keeps them out of what the kit quotes. */
import { isObject } from '../../../../model/util/json.ts';
import { isPassword, passwordsInCommand } from '../../../host/processes/passwords.ts';
import { hideInOutput, namesPassword, noteSecrets, redactOutput, secret } from '../../../host/processes/secrets.ts';
import { noteSettings, noteVariables } from '../../../host/processes/settings.ts';
import { dotEnvIn } from './interpolation.ts';
import { buildTexts, contentOf, mountedText, settingsAt } from './mounted.ts';
import { commandsIn, mapValues, type Project, type Service, wordsOf } from './project.ts';

/** A doubled dollar sign matches too, so that its second half begins no variable. */
const INTERPOLATION = /\$(?:\$|\{?([A-Za-z_]\w*))/g;
/**
 * As in `--requirepass x`, `password = x`, `auth-pass main x`, `IDENTIFIED BY 'x'` and `-px`. The password ends each
 * match. What lies between a program and its option is bounded, or a dump that repeats "mysql" would take minutes.
 */
const IN_TEXT = [
  /(?:requirepass|masterauth|primaryauth|auth-pass[ \t]+\S+|identified(?:[ \t]+with[ \t]+\w+)?[ \t]+by)[ \t]+["']?([^\s"';]+)/gi,
  /(?:password|passwd|pwd(?=["']?:)|secret(?:_?key)?)["']?(?:[ \t]*[=:][ \t]*["']?|[ \t]+["'])([^\s"';,]+)/gi,
  /\b(?:mysql|mariadb)[\w-]{0,20}\b[^\n;|&]{0,300}?\s-p["']?([^\s"';]+)/g,
];
/** A dump of a table of users may have any number of passwords. */
const MOST_PER_FILE = 50;

function passwordsIn(text: string): readonly string[] {
  const found = IN_TEXT.flatMap((pattern) => [...text.matchAll(pattern)].map(([, password = '']) => password));
  return [...new Set(found)].filter(isPassword);
}

/** Keeps a password of any length out of reports. */
export function notePassword(password: string): void {
  if (isPassword(password)) secret(password);
}

/** The passwords in a command or a variable. */
export function passwordsOfCommand(command: string | readonly string[]): readonly string[] {
  return [...passwordsIn([command].flat().join(' ')), ...passwordsInCommand(command)];
}

/** Notes the passwords in a command or a variable. */
export function notePasswordsIn(command: string | readonly string[]): void {
  passwordsOfCommand(command).forEach(notePassword);
}

/** Reports must still say which node is meant. */
function withoutServiceNames(variables: Readonly<Record<string, string>>, { services }: Project) {
  return Object.fromEntries(Object.entries(variables).filter(([, value]) => !Object.hasOwn(services, value)));
}

/**
 * Compose puts the variables of its environment and of the file `.env` into commands, where no name marks them.
 * What a service gets from an `env_file` is kept apart for the same reason.
 * @param texts of the compose files.
 */
export function noteSecretsOfVariables(folder: string, texts: readonly string[], project: Project): void {
  const names = texts.flatMap((text) => [...text.matchAll(INTERPOLATION)].flatMap(([, name]) => name ?? []));
  const ofShell = Object.fromEntries(names.map((name) => [name, process.env[name] ?? '']));
  const words = new Set(texts.flatMap((text) => text.match(/[\w.]+/g) ?? []));
  const ofEnvFiles = Object.values(project.services).map(({ environment = {} }) =>
    Object.fromEntries(
      Object.entries(environment).flatMap(([name, value]) => (value && !words.has(name) ? [[name, value]] : [])),
    ),
  );
  noteSecrets();
  for (const variables of [Object.fromEntries(dotEnvIn(folder)), ofShell, ...ofEnvFiles])
    noteSettings(withoutServiceNames(variables, project));
}

/** These passwords reach the kit only through what containers print. */
function notePasswordsOfFile(text: string): void {
  for (const password of passwordsIn(text).slice(0, MOST_PER_FILE)) hideInOutput(password);
}

function noteSecretsOfService(project: Project, service: Service): void {
  const buildArguments = isObject(service.build?.args) ? service.build.args : {};
  const variables = mapValues({ ...buildArguments, ...service.environment }, (value) => String(value ?? ''));
  noteSecrets(variables, wordsOf(service));
  noteVariables(withoutServiceNames(variables, project));
  for (const [name, value] of Object.entries(variables)) {
    const meant = name.replace(/_FILE$/, '');
    if (!namesPassword(meant)) notePasswordsIn(value);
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
  return withoutNamedPasswords(redactOutput(text));
}
