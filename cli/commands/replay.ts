import type { Command } from 'commander';
import { fold, recordOf } from '../../engine/search/index.ts';
import { isCycle } from '../../properties/incidents.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { stackLines } from '../../reports/stacks.ts';
import { measuredOf } from '../../reports/story/harm.ts';
import { targetText } from '../../reports/summary.ts';
import { plain } from '../../reports/text.ts';
import { inert } from '../../reports/wrapping.ts';
import { withSimulate } from '../cases/simulate.ts';
import { caseTargetFor } from '../cases/targets.ts';
import { withConfiguredTarget } from '../certifying/configuredTarget.ts';
import { type Context, print } from '../context.ts';
import { withCustomProperties } from '../customProperties.ts';
import { UsageError } from '../errors.ts';
import { exitOf, exits } from '../exits.ts';
import { expectOnly, type OutputOptions, withConventions, withFormat, withTarget } from '../options.ts';
import { SearchProgress } from '../progress.ts';
import { type ReplayOptions as NamedOptions, type ReplayedFile, replayFiles } from '../replayOn.ts';
import { parseTarget } from '../targets/registry.ts';
import { integerValue, profileValue } from '../values.ts';

type ReplayOptions = OutputOptions & NamedOptions;

/** `replay FILE...`: runs fixtures, scenarios and counterexamples again. */
export function defineReplay(command: Command, context: Context): void {
  command
    .argument('<file...>', 'for example tabletproof-report/counterexamples/SL-4/fixture.json')
    .option(
      '--profile <name>',
      'the specification to test against; by default the one that each file names',
      profileValue,
    )
    .option('--trace', 'also show what happened step by step, as in the trace.md of a counterexample')
    .option(
      '--save <name>',
      'on a stepped frontend: shrink, confirm and measure the failure, and write NAME.json and NAME.bug-report.md',
    )
    .option('--failure <words>', 'with --save: a part of the id or kind of the failure, where there are several')
    .option(
      '--shrink <n>',
      'with --save: how many shorter scenarios may be tried',
      integerValue('--shrink', 0, 1_000_000),
    )
    .option('--out <folder>', 'on cluster:FOLDER: where recordings and bug reports go', 'tabletproof-reproduced')
    .option(
      '--no-script',
      'on cluster:FOLDER: write those reports without a script, which needs one more cluster to try it',
    )
    .option('--no-harm', "do not continue a failure to measure its harm, nor try it with StarRocks' default timings");
  withFormat(withSimulate(withConfiguredTarget(withConventions(withCustomProperties(withTarget(command)))))).action(
    async (paths: readonly string[], options: ReplayOptions) => {
      const entry = caseTargetFor(options.target);
      if (entry !== undefined) expectOnly(command, ['target', 'format', 'trace', 'config', 'simulate'], entry.form);
      context.exitWith(await replay(paths, options, entry !== undefined, context));
    },
  );
}

async function replay(
  paths: readonly string[],
  options: ReplayOptions,
  hasCases: boolean,
  context: Context,
): Promise<number> {
  if (options.save !== undefined && paths.length > 1) throw new UsageError('--save takes one file at a time');
  if (options.save === undefined && (options.failure ?? options.shrink) !== undefined)
    throw new UsageError('--failure and --shrink need --save');
  const { env, stderr: terminal } = context;
  const target = hasCases ? options.target : parseTarget(options.target, env).name;
  const progress = new SearchProgress(terminal, { inPipe: { firstSeconds: 10, everySeconds: 15 } });
  const fixtures = await progress.during(() =>
    replayFiles(paths, { simulate: false, ...options }, { env, terminal, progress }),
  );
  if (fixtures === undefined) return exits.interrupted;
  const document = { target, fixtures: fixtures.map(({ profile: _, ...result }) => result) };
  print(context, options.format, document, () =>
    inert(hasCases ? fixtures.map(caseText).join('\n') : scenariosText(fixtures, target)),
  );
  return exitOf(fold(fixtures.map((each, nth) => recordOf(`file ${nth}`, each))).verdict);
}

/** The verdict on a case, its trace if that was asked for, and all that has failed. */
function caseText({ verdict, path, reason, failures, notes = [], trace }: ReplayedFile): string {
  const seen = [...failures, ...notes].flatMap(({ property, kind, message }) =>
    `${property} (${kind}): ${message}`.split('\n'),
  );
  const why = reason === undefined || failures.length > 0 ? [] : [reason];
  const lines = [...why, ...seen].map((line) => `  ${plain(line)}`);
  return [plain(`${verdict} ${path}`), ...(trace ? [trace] : []), ...lines].join('\n');
}

/** A table of the files, then traces where they were asked for, all failures of a file that has several, and what was measured. */
function scenariosText(fixtures: readonly ReplayedFile[], target: string): string {
  const rows = fixtures.map(({ path, verdict, reason, notes }) => [verdict, path, reason ?? notesText(notes)]);
  const profiles = [...new Set(fixtures.map(({ profile }) => profile))];
  return [
    alignedTable(['verdict', 'file', 'reason'], rows),
    ...fixtures.flatMap(detailsOf),
    `replayed on ${plain(targetText(target))}, checked against ${profiles.join(', ')}`,
  ].join('\n\n');
}

function notesText(notes: ReplayedFile['notes']): string {
  const named = notes?.map(({ property, kind }) => `${property} (${kind})`);
  return named === undefined ? '' : `${notes?.some(isCycle) ? 'notes' : 'differs from StarRocks'}: ${named.join(', ')}`;
}

function detailsOf({ path, failures, trace, notes = [], saved = [], ...replayed }: ReplayedFile): readonly string[] {
  const measured = measuredOf(replayed).map(([label, text]) => plain(`${label}: ${text}`, 1_000));
  const isBrief = trace === undefined && failures.length < 2 && failures[0]?.stacks === undefined;
  const listed = isBrief ? [] : [...failures, ...(trace === undefined ? [] : notes.filter(isCycle))];
  if (trace === undefined && listed.length + measured.length + saved.length === 0) return [];
  const seen = listed.flatMap(({ property, kind, message, index, stacks }) => {
    const place = index < 0 ? '' : ` after command ${index + 1}`;
    return [
      plain(`${property} (${kind})${place}: ${message}`),
      ...stackLines(stacks, trace === undefined ? 'brief' : 'full').map((line) => `  ${line}`),
    ];
  });
  return [
    [
      plain(path),
      ...(trace === undefined ? [] : [trace]),
      ...seen,
      ...measured,
      ...(replayed.script === undefined ? [] : [plain(`script: ${replayed.script}`)]),
      ...saved.map((file) => plain(`saved: ${file}`)),
    ].join('\n'),
  ];
}
