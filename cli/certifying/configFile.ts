import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command, Option } from 'commander';
import { parseYaml } from '../../adapters/documents/yaml.ts';
import { messageOf } from '../../fixtures/errors.ts';
import { expectValue, readAs } from '../../fixtures/fileForm.ts';
import { bytesOf } from '../../fixtures/input.ts';
import { didYouMean } from '../../model/util/closest.ts';
import type { Checked, Flaw } from '../../model/util/flaw.ts';
import { UsageError } from '../errors.ts';

const usualFiles = ['ts', 'mts', 'cts', 'js', 'mjs', 'cjs', 'yaml', 'yml', 'json'].map(
  (ending) => `tabletproof.config.${ending}`,
);

const plurals: ReadonlyMap<string, string> = new Map([
  ['suites', 'suite'],
  ['properties', 'property'],
  ['clauses', 'clause'],
  ['reporters', 'reporter'],
]);

/** What a file allows and knows of its own target must not pass to another one that the command line names. */
export const ofItsTarget: ReadonlySet<string> = new Set([
  'allowDestructive',
  'faults',
  'nemesis',
  'simulate',
  'tune',
  'without',
  'deviations',
  'baseline',
  'oldBugs',
]);

/** Often a variable that was not set. To take the default would certify the reference in the place of the user's system. */
const blankTarget: Flaw = {
  pointer: '/target',
  found: 'the target is empty',
  expected: 'the system to check, or "memory" for the built-in reference',
};

/** Values by the names of their options. */
type Settings = ReadonlyMap<string, unknown>;

/** Adds `--config`, and fills the options that the command line leaves out from that file or the one in the working directory. */
export function withConfigFile(command: Command): Command {
  return withConfigOptions(command).hook('preAction', async () => {
    const path = configFileOf(command);
    const hasTarget = command.getOptionValueSource('target') === 'cli';
    if (path !== undefined) apply(await settingsIn(path, command, hasTarget), command);
  });
}

/** Adds `--config` and `--no-config`. */
export function withConfigOptions(command: Command): Command {
  return command
    .option('--config <file>', 'read options from this file (default: tabletproof.config.ts, .js, .yaml or .json)')
    .option('--no-config', 'read no such file');
}

/** The file that these two options mean; undefined when there is none. */
export function configFileOf(command: Command): string | undefined {
  const path = command.opts<{ config?: string | false }>().config ?? usualFile();
  return path === false ? undefined : path;
}

function usualFile(): string | undefined {
  const found = usualFiles.filter((name) => existsSync(name));
  if (found.length > 1) throw new UsageError(`there are ${found.join(' and ')}: remove one, or choose with --config`);
  return found[0];
}

function apply(settings: Settings, command: Command): void {
  const isGiven = (name: string): boolean => command.getOptionValueSource(name) === 'cli';
  const isOtherTarget =
    isGiven('target') && settings.has('target') && settings.get('target') !== command.getOptionValue('target');
  for (const [name, value] of settings) {
    if (!isGiven(name) && !(isOtherTarget && ofItsTarget.has(name)))
      command.setOptionValueWithSource(name, value, 'config');
  }
}

/**
 * What a file says, checked against the options of a command.
 *
 * @param hasTarget whether the command line names a target, so that the file may leave its own blank.
 */
export async function settingsIn(path: string, command: Command, hasTarget: boolean): Promise<Settings> {
  const check = (value: unknown): Checked<Settings> => checkedSettings(value ?? {}, command, hasTarget);
  return isScript(path) ? expectValue(path, check(await exportOf(path))) : readAs({ parse: parseYaml, check }, path);
}

/** Whether a configuration is code rather than data. */
export function isScript(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}

/** Runs a script, and gives what it exports. */
export async function exportOf(path: string): Promise<unknown> {
  // Says what is wrong with a file that is missing or unreadable.
  bytesOf(path);
  const { createJiti } = await import('jiti');
  try {
    return await createJiti(import.meta.url, { fsCache: false, moduleCache: false }).import(resolve(path), {
      default: true,
    });
  } catch (error) {
    throw new UsageError(`${path} cannot be loaded: ${messageOf(error)}`);
  }
}

/** The options that a configuration sets, or all that is wrong with it. */
export function checkedSettings(config: unknown, { options }: Command, hasTarget: boolean): Checked<Settings> {
  if (typeof config !== 'object' || config === null || Array.isArray(config)) {
    return { flaws: [{ pointer: '', found: 'it is no object', expected: 'options by name, such as target' }] };
  }
  const known = new Map(options.map((option) => [option.attributeName(), option]));
  const settings = new Map<string, unknown>();
  const flaws: Flaw[] = [];
  for (const [key, value] of Object.entries(config)) {
    const option = known.get(plurals.get(key) ?? key);
    if (key === 'target' && (isBlank(value) || String(value).trim() === '')) {
      if (!hasTarget) flaws.push(blankTarget);
      continue;
    }
    try {
      if (option === undefined)
        throw new UsageError(`unknown option${didYouMean(key, [...plurals.keys(), ...known.keys()])}`);
      // The file is shared with machines that are not disposable.
      if (key === 'allowUnconfined') throw new UsageError('only the command line or the environment can allow this');
      if (!isBlank(value)) settings.set(option.attributeName(), valueFor(option, value));
    } catch (error) {
      flaws.push({
        pointer: `/${key}`,
        found: messageOf(error),
        expected: 'what `tabletproof certify --help` describes',
      });
    }
  }
  return flaws.length === 0 ? { value: settings } : { flaws };
}

function isBlank(value: unknown): boolean {
  return value === null || value === undefined || (Array.isArray(value) && value.length === 0);
}

/** Truth values of YAML too. The parser leaves them as texts, because other files must keep their spelling. */
const inCapitals = new Map<unknown, boolean>(Object.entries({ True: true, TRUE: true, False: false, FALSE: false }));

/** The value that the option would have on the command line, where a switch that is off is absent. */
function valueFor(option: Option, value: unknown): unknown {
  if (!option.required) {
    const isOn = typeof value === 'boolean' ? value : inCapitals.get(value);
    if (isOn === undefined) throw new UsageError('it is neither true nor false');
    return option.negate ? isOn : isOn || undefined;
  }
  const parts = option.parseArg === undefined ? [value] : [value].flat();
  if (parts.some((part) => typeof part !== 'string' && typeof part !== 'number'))
    throw new UsageError(
      option.flags.endsWith('<file>') ? 'it is not the path of a file' : 'it is neither a text nor a number',
    );
  return option.parseArg?.(parts.join(), undefined) ?? parts.join();
}
