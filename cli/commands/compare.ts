import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { isSharedDataSuite } from '../../engine/index.ts';
import { recordBase } from '../../extensions/compare/bases.ts';
import { readAcceptedChanges } from '../../extensions/compare/files/accepted.ts';
import { bugScenarios } from '../../extensions/compare/files/bugScenarios.ts';
import { expectNoOtherFile } from '../../extensions/compare/files/recordedBase.ts';
import { type ComparisonResult, gateVerdict, type RecordedBase } from '../../extensions/compare/index.ts';
import {
  defaultComparisonFolder,
  openComparisonFolder,
  writeComparison,
} from '../../extensions/compare/reports/folder.ts';
import { readRecordedBase, writeRecordedBase } from '../../extensions/compare/reports/recordedBase.ts';
import { comparisonView } from '../../extensions/compare/reports/view.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { buildLogs, removeVerdict } from '../../reports/folders/comparison.ts';
import { counted, plain } from '../../reports/text.ts';
import { withNemesis } from '../cases/nemesis.ts';
import { withScenario } from '../cases/scenarioOption.ts';
import { Builds, deterministicTarget, isFrontend, recordedFileOf } from '../compare/builds.ts';
import { Session, StartOutOfTime } from '../compare/session.ts';
import { comparisonText } from '../compare/text.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { exitOf, exits } from '../exits.ts';
import {
  type DrawOptions,
  type ProfileOptions,
  withDrawing,
  withFormat,
  withProfile,
  withTime,
  withUnconfined,
} from '../options.ts';
import { SearchProgress } from '../progress.ts';
import { announce, formatFiles, formatPlaces, type ReportingOptions, withReporters } from '../reporting.ts';
import type { TargetSpec } from '../targets/target.ts';
import { paintFor } from '../terminal.ts';
import { searchTime } from '../timeBudget.ts';
import { commandsValue, profileValue } from '../values.ts';

interface CompareOptions extends ReportingOptions, ProfileOptions, Partial<DrawOptions> {
  readonly base: string;
  readonly target?: string;
  readonly record?: string;
  readonly accept?: string;
  readonly time?: number;
  readonly bail?: true;
  readonly failUnchecked?: boolean;
  readonly upgrade?: true;
  readonly confirm: boolean;
  readonly fixedBugs: boolean;
  readonly without?: readonly CommandKind[];
}

/** The options of scenarios whose defaults depend on the builds and on `--time`. */
const ownHelp = new Map([
  [
    'suite',
    `what to test, separated by commas: ${suiteNames.join(', ')} (default: all; for frontends, those that the changed code concerns)`,
  ],
  ['runs', 'number of scenarios (default: as many as fit into --time, or else 300)'],
  ['length', 'maximum number of commands in a scenario (default: 150; mostly 60 for frontends)'],
  ['shrink', 'how many shorter scenarios may be tried for each change (default: 250; 70 for frontends)'],
]);

/** Two builds take long to start, and would show nothing meanwhile. */
const inPipe = { firstSeconds: 2, everySeconds: 15 };

/** `compare`: shows what one build does differently from another. */
export function defineCompare(command: Command, context: Context): void {
  const recording = new Option('--record <file>', 'only run the base, and keep what it does in this file');
  command
    .requiredOption('--base <target>', 'the build before the change, named like --target, or a file of --record')
    .option(
      '--target <target>',
      'the build or the store with the change: system:FILE, frontend:FOLDER, stdio:COMMAND, module:PATH, memory:MUTANT',
    )
    .addOption(recording.conflicts(['target', 'accept', 'bail', 'failUnchecked', 'reporter']))
    .addOption(
      new Option(
        '--upgrade',
        'only try the upgrade from one frontend to the other, and the way back (by default 20 scenarios, and 3 with shared data)',
      ).conflicts(['record', 'length', 'failUnchecked']),
    )
    .option('--accept <file>', 'changes that a reviewer has accepted, from the accept.yaml of a report')
    .option('--out <dir>', 'folder of the report', defaultComparisonFolder)
    .option('--bail', 'end the search with the first scenario that shows a change')
    .option(
      '--fail-unchecked',
      'end with exit code 2 for an untried change anywhere in a frontend, not only in the five subjects',
    )
    .option('--no-fail-unchecked', 'end with exit code 0 even if a change in the five subjects was not tried')
    .option('--no-confirm', 'do not run findings again on fresh JVMs; the logs then have only errors')
    .option('--no-fixed-bugs', 'on a frontend, do not replay the fixtures of the StarRocks bugs that the base lacks')
    .option('--without <commands>', 'commands that no scenario may have, separated by commas', commandsValue);
  withReporters(command, 'html and junit are always written; by default in GitHub Actions also sarif and github');
  withUnconfined(withScenario(withNemesis(command)));
  withFormat(withProfile(withTime(withOwnDefaults(withDrawing(command))))).action(async (options: CompareOptions) => {
    if ([options.base, options.target].some((each) => each?.startsWith('system:'))) {
      const { compareStores } = await import('../systems/compare.ts');
      context.exitWith(await compareStores(command, context));
    } else if (options.record === undefined) await compare(baseOf(command, options, context), options, context);
    else await record(options.record, options, context);
  });
}

function withOwnDefaults(command: Command): Command {
  for (const option of command.options) {
    const help = ownHelp.get(option.name());
    if (help === undefined) continue;
    option.default(undefined).description = help;
    command.setOptionValueWithSource(option.name(), undefined, 'default');
  }
  return command;
}

function baseOf(command: Command, options: CompareOptions, { env }: Context): TargetSpec | RecordedBase {
  const file = recordedFileOf(options.base);
  if (file === undefined) return deterministicTarget(options.base, env);
  const base = readRecordedBase(file);
  const agrees = {
    seed: options.seed === base.seed,
    profile: options.profile.name === base.profile,
    suite: String(options.suite) === String(base.suites),
    length: false,
  };
  const [other] =
    Object.entries(agrees).find(([name, isSame]) => !isSame && command.getOptionValueSource(name) === 'cli') ?? [];
  if (other === undefined) return base;
  throw new UsageError(`a recorded base brings its own scenarios: leave out --${other}, or record it again`);
}

async function compare(given: TargetSpec | RecordedBase, options: CompareOptions, context: Context): Promise<void> {
  if (options.target === undefined)
    throw new UsageError('name the changed build with --target, or a file for the base with --record');
  const { out, without = [], shrink: shrinkExecutions, time: timeMs } = options;
  const target = deterministicTarget(options.target, context.env);
  if (options.upgrade === true && !('open' in given && isFrontend(given) && isFrontend(target)))
    throw new UsageError('--upgrade needs frontend:FOLDER for both --base and --target');
  const accepted = options.accept === undefined ? [] : readAcceptedChanges(options.accept);
  using folder = openComparisonFolder(out, [...formatPlaces(options, context, 'comparison'), buildLogs]);
  removeVerdict(folder);
  const progress = new SearchProgress(context.stderr, { inPipe });
  const chosen =
    'open' in given ? { suites: options.suite } : { suites: given.suites, profile: profileValue(given.profile) };
  const request = { ...options, ...chosen, base: given, target, accepted, without, shrinkExecutions, timeMs };
  let isInterrupted = false;
  const onInterrupt = (soFar: ComparisonResult, logs: readonly string[]): Promise<void> => {
    isInterrupted = true;
    return publish(soFar, logs, options, context);
  };
  const session = new Session(
    { ...request, fixedBugs: options.fixedBugs ? bugScenarios() : [], env: context.env, onInterrupt },
    progress,
  );
  const found = await progress
    .during(() => session.run())
    .catch((error: unknown) => (error instanceof StartOutOfTime ? error : Promise.reject(error)));
  if (found instanceof StartOutOfTime) {
    context.stderr.write(`unknown: ${found.message}\n`);
    return context.exitWith(exits.unknown);
  }
  // An interrupt ends the builds, which the search takes for their failure.
  if (!isInterrupted) await publish(found, session.logs, options, context);
  const verdict = gateVerdict(found, options.failUnchecked);
  context.exitWith(isInterrupted ? exits.interrupted : exitOf(verdict));
}

async function publish(
  found: ComparisonResult,
  logs: readonly string[],
  options: ReportingOptions,
  context: Context,
): Promise<void> {
  const { out } = options;
  const result = { ...found, remarks: [...found.remarks, ...(logs.length > 0 ? [`logs: ${join(out, 'logs')}`] : [])] };
  const view = comparisonView(result, out);
  writeComparison(out, result, logs, await formatFiles(view, options, context));
  announce(view, options, context, () => comparisonText(result, out, paintFor(context)));
}

async function record(file: string, options: CompareOptions, context: Context): Promise<void> {
  const spec = deterministicTarget(options.base, context.env);
  expectNoOtherFile(file);
  const progress = new SearchProgress(context.stderr, { inPipe });
  const builds = new Builds(options.profile, {
    without: options.without ?? [],
    hasSharedData: options.suite?.every(isSharedDataSuite) === true,
    terminal: progress,
  });
  const onProgress = (done: number): void => progress.show(`${counted(done, 'scenario')} run`);
  const recorded = async (): Promise<RecordedBase> =>
    recordBase(await builds.open(spec, 'base'), {
      ...options,
      suites: options.suite,
      fixedBugs: options.fixedBugs ? bugScenarios() : [],
      timeLimitMs: searchTime('comparison', options.time, progress.elapsedMs),
      onProgress,
    });
  const base = await progress.during(() => builds.during(recorded));
  writeRecordedBase(file, base);
  const runs = base.runs.length;
  print(context, options.format, { file, runs }, () => plain(`recorded ${counted(runs, 'scenario')} in ${file}`));
}
