import { type Command, Option } from 'commander';
import { UNCONFINED_VARIABLE } from '../adapters/unconfined.ts';
import { campaignDefaults } from '../engine/index.ts';
import { type Profile, profileNames } from '../model/profile.ts';
import type { Suite } from '../properties/questions/index.ts';
import { suiteNames, suites } from '../properties/questions/index.ts';
import { UsageError } from './errors.ts';
import { targetForms } from './targets/registry.ts';
import {
  commandsValue,
  type Format,
  formatValue,
  integerValue,
  profileValue,
  seedValue,
  suitesValue,
  timeValue,
} from './values.ts';

/** Options of every command that prints a result. */
export type OutputOptions = { readonly format: Format };

/** Options of every command that draws scenarios. */
export type DrawOptions = {
  readonly suite: readonly Suite[];
  readonly runs: number;
  readonly length: number;
  readonly seed: number;
  /** Executions that shrinking one counterexample may cost; absent where the target decides. */
  readonly shrink?: number | undefined;
};

/** The profile when it has a default. */
export type ProfileOptions = { readonly profile: Profile };

/** Where a command writes when nothing else is said. */
export const defaultReportFolder = 'tabletproof-report';

const MOST = 10_000_000;
/** No machine gets through so many runs, and each of them still has a seed of its own. */
export const UNLIMITED_RUNS = 2 ** 32 - 1;

/** The most runs that can be asked for by their number. */
export const MOST_RUNS = MOST;
const MOST_COMMANDS = 100_000;

/** Adds `--format`. */
export function withFormat(command: Command): Command {
  return command.option('--format <format>', 'table, or json for a single JSON document', formatValue, 'table');
}

/** Adds `--profile` with the documents as default. */
export function withProfile(command: Command): Command {
  const text = `the specification to test against: ${profileNames.join(', ')}`;
  const name = profileNames[0] ?? '';
  return command.addOption(
    new Option('--profile <name>', text).argParser(profileValue).default(profileValue(name), name),
  );
}

/** Adds `--conventions`. */
export function withConventions(command: Command): Command {
  return command.option('--conventions', 'also require what StarRocks does where its documentation leaves a choice');
}

/** Adds `--allow-unconfined`. */
export function withUnconfined(command: Command): Command {
  const text = 'on a disposable machine: run a backup job or a frontend even if it cannot have its sandbox';
  return command.option('--allow-unconfined', text).on('option:allow-unconfined', () => {
    process.env[UNCONFINED_VARIABLE] = '1';
  });
}

/** Adds `--target` and how it may be treated. */
export function withTarget(command: Command): Command {
  command
    .option('--target <target>', `the system to test: ${targetForms}`, 'memory')
    .option('--allow-destructive', 'allow the run to change the target: inject faults, drop tables and backends')
    .option('--faults <file>', 'a faults.yaml, which names the programs that inject faults into a running StarRocks')
    .option(
      '--tune',
      'shorten the timeouts of a running StarRocks during the run, and restore its configuration afterwards',
    )
    .option(
      '--without <commands>',
      'commands that the target cannot or must not carry out, separated by commas: query,readReplica',
      commandsValue,
    );
  return withUnconfined(command);
}

/** Adds what decides which scenarios are drawn. The default seed is fixed, so that a pipeline sees the same ones every time. */
export function withDrawing(command: Command, runs: number = campaignDefaults.runs): Command {
  return command
    .addOption(
      new Option('--suite <names>', `what to test, separated by commas: ${suiteNames.join(', ')}`)
        .argParser(suitesValue)
        .default(suites, 'all'),
    )
    .option('--runs <n>', 'number of scenarios, or `unlimited` to go on for all of --time', runsValue, runs)
    .option(
      '--length <n>',
      'maximum number of commands in a scenario',
      integerValue('--length', 1, MOST_COMMANDS),
      campaignDefaults.length,
    )
    .option(
      '--seed <n>',
      'seed of the random scenarios: the same seed gives the same ones',
      seedValue,
      campaignDefaults.seed,
    )
    .option(
      '--shrink <n>',
      'most executions spent on shrinking one failure (default: 5000; 250 for remote targets)',
      integerValue('--shrink', 0, MOST),
    );
}

function runsValue(text: string): number {
  return text === 'unlimited' ? UNLIMITED_RUNS : integerValue('--runs', 1, MOST_RUNS)(text);
}

/** Adds `--time`; `text` says what it ends. */
export function withTime(
  command: Command,
  text = 'longest time for the whole run, including shrinking: 30, 30s, 5m or 1h',
): Command {
  return command.option('--time <time>', text, timeValue);
}

/** @throws UsageError for an option on the command line that is not one of these, and so means nothing for `subject` */
export function expectOnly(command: Command, names: readonly string[], subject: string): void {
  // This one reaches every target through the environment.
  const allowed = [...names, 'allowUnconfined'];
  const isStray = (name: string): boolean => command.getOptionValueSource(name) === 'cli' && !allowed.includes(name);
  const stray = command.options.find((each) => isStray(each.attributeName()));
  if (stray !== undefined) throw new UsageError(`leave out ${stray.long}: it has no effect on ${subject}`);
}
