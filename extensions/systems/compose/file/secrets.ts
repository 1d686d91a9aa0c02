/** Notes the secrets of a compose file and of the files that it mounts, and the names that must stay readable. */
import { noteNames, secret } from '../../../../adapters/secrets/known.ts';
import { isPassword, passwordsOfCommand } from '../../../../adapters/secrets/passwords.ts';
import { namesPassword } from '../../../../adapters/secrets/patterns.ts';
import { noteEnvironment, noteSecrets } from '../../../../adapters/secrets/sources.ts';
import { isObject } from '../../../../model/util/json.ts';
import { noteSecretsOfText, noteSettings, noteVariables } from '../../../host/processes/settings.ts';
import { dotEnvIn } from './interpolation.ts';
import { buildTexts, contentOf, mountedText, settingsAt } from './mounted.ts';
import { commandsIn, mapValues, type Project, type Service, wordsOf } from './project.ts';

/** A doubled dollar sign matches too, so that its second half begins no variable. */
const INTERPOLATION = /\$(?:\$|\{?([A-Za-z_]\w*))/g;

/** Keeps a password of any length out of reports. */
export function notePassword(password: string): void {
  if (isPassword(password)) secret(password);
}

/** Notes the passwords in a command or a variable. */
export function notePasswordsIn(command: string | readonly string[]): void {
  passwordsOfCommand(command).forEach(notePassword);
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
  noteEnvironment();
  for (const variables of [Object.fromEntries(dotEnvIn(folder)), ofShell, ...ofEnvFiles]) {
    noteSecrets(variables);
    // What a compose file spells out is not kept apart.
    noteSettings(
      Object.fromEntries(Object.entries(variables).filter(([, value]) => !texts.some((text) => text.includes(value)))),
    );
  }
}

/** Reports and advice name these, whatever the passwords are. */
function namesIn(project: Project): readonly string[] {
  const ofServices = Object.entries(project.services).flatMap(([name, service]) => [
    [name, service.image, service.container_name, service.hostname],
    service.volumes?.flatMap(({ source, target }) => [source, target]),
    Object.keys(service.networks ?? {}),
  ]);
  const { procedures, stores } = Object(project['x-tabletproof']);
  const ofBlock = [procedures, stores].flatMap((byName) => Object.keys(Object(byName)));
  return [project.name, ...ofServices.flat(), ...ofBlock].filter((name) => typeof name === 'string');
}

function noteSecretsOfService(project: Project, service: Service): void {
  const buildArguments = isObject(service.build?.args) ? service.build.args : {};
  const variables = mapValues({ ...buildArguments, ...service.environment }, (value) => String(value ?? ''));
  noteSecrets(variables, wordsOf(service));
  noteVariables(variables);
  for (const [name, value] of Object.entries(variables)) {
    const meant = name.replace(/_FILE$/, '');
    if (!namesPassword(meant)) notePasswordsIn(value);
    else notePassword(meant === name ? value : (mountedText(project, service, value)?.trim() ?? ''));
  }
  notePasswordsIn([...(service.entrypoint ?? []), ...(service.command ?? [])]);
  [service.healthcheck, service.post_start, service.pre_stop].flatMap(commandsIn).forEach(notePasswordsIn);
  for (const [name, text] of buildTexts(service)) noteSecretsOfText(name, text);
}

/** Notes the passwords in variables, commands, configs, secrets, and mounted files and folders. */
export function noteSecretsOf(project: Project): void {
  const { services, configs = {}, secrets = {} } = project;
  noteNames(namesIn(project));
  for (const service of Object.values(services)) noteSecretsOfService(project, service);
  for (const each of Object.values(secrets)) notePassword(contentOf(each)?.trim() ?? '');
  const granted = [...Object.entries(configs), ...Object.entries(secrets)];
  for (const [name, each] of granted) if (each.file === undefined) noteSecretsOfText(name, contentOf(each) ?? '');
  const mounts = Object.values(services).flatMap(({ volumes = [] }) => volumes.filter(({ type }) => type === 'bind'));
  const paths = [...granted.flatMap(([, { file }]) => file ?? []), ...mounts.flatMap(({ source }) => source ?? [])];
  for (const path of new Set(paths)) for (const [file, text] of settingsAt(path)) noteSecretsOfText(file, text);
}
