import { Command, CommanderError, Option } from 'commander';
import { type Io, print } from '../cli/context.ts';
import { exitOfError, UsageError } from '../cli/errors.ts';
import { exits } from '../cli/exits.ts';
import { withFormat, withProfile } from '../cli/options.ts';
import { progressLine } from '../cli/progress.ts';
import { type Format, integerValue, seedValue } from '../cli/values.ts';
import { messageOf } from '../fixtures/errors.ts';
import type { Profile } from '../model/profile.ts';
import { bench } from './bench.ts';
import { failuresIn } from './document.ts';
import { gateAims, gateCost, gateTable } from './gate.ts';
import { type Attempt, attempts, scoreTable, type Way, ways } from './history.ts';
import { tablesOf } from './tables.ts';
import { thisClone, usageOf } from './usage.ts';
import { settingOf } from './variant.ts';

interface Options {
  readonly format: Format;
  readonly profile: Profile;
  readonly rounds: number;
  readonly roundMs: number;
  readonly seed: number;
  readonly tablets: readonly number[];
  readonly depth?: number;
  readonly repeats: number;
  readonly pasteKb: number;
  readonly runs?: number;
  readonly against?: string;
  readonly program?: string;
  readonly frontend?: string;
  readonly gate?: string;
  readonly gateSeconds: number;
  readonly history?: string;
  readonly ways: readonly Way[];
  readonly out: string;
}

const mostTablets = 1_000_000;

/**
 * Runs the benchmark as a command.
 *
 * @param args what the user wrote after the command.
 * @param io where the numbers go; progress is shown on a terminal only.
 * @returns the exit code: 0, 1 when a variant finds the reference wrong or a frontend fails its gate, 64 for wrong usage. Nothing is thrown.
 */
export async function runBench(args: readonly string[], io: Io): Promise<number> {
  try {
    const command = commandFor(io).parse([...args], { from: 'user' });
    const options = command.opts<Options>();
    if (options.history !== undefined) return scoreHistory(options.history, options, io);
    return await (options.gate === undefined ? measureAndPrint(options, io) : measureGate(options.gate, options, io));
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exits.conforms : exits.usage;
    io.stderr.write(`bench: ${messageOf(error)}\n`);
    return exitOfError(error);
  }
}

function commandFor(io: Io): Command {
  const command = new Command('bench')
    .description(
      'times whole commands, and measures the campaign against a bare loop, the cost of a step, and the exhaustive search',
    )
    .option('--rounds <n>', 'turns of each variant', integerValue('--rounds', 1, 1_000), 15)
    .option('--round-ms <ms>', 'how long a turn lasts', integerValue('--round-ms', 1, 600_000), 200)
    .option('--seed <n>', 'what the scenarios are drawn from', seedValue, 1)
    .option(
      '--tablets <counts>',
      'sizes of the clusters, the smallest first',
      sizesValue,
      [100, 1_000, 10_000, 100_000],
    )
    .option('--depth <n>', 'most commands of a run in the exhaustive search', integerValue('--depth', 1, 1_000))
    .option('--repeats <n>', 'how often each whole command is timed', integerValue('--repeats', 0, 100), 3)
    .option('--paste-kb <n>', 'size of the large pastes', integerValue('--paste-kb', 1, 60_000), 10_000)
    .option('--runs <n>', 'scenarios of each whole command', integerValue('--runs', 1, 1_000_000))
    .option('--against <clone>', 'a built clone of an earlier commit, whose commands are timed beside these')
    .option('--program <command>', 'what is checked over stdio: (default: the example in Python)')
    .option(
      '--frontend <folder>',
      'a StarRocks frontend, which is then checked for five minutes on each clock, and with shared data',
    )
    .option(
      '--gate <folder>',
      "measures only the gate on this frontend: commands, memory, and the kit's share of the time",
    )
    .option(
      '--gate-seconds <n>',
      'how long that gate runs, and each run of --history',
      integerValue('--gate-seconds', 1, 86_400),
      gateAims.seconds,
    )
    .option(
      '--history <folder>',
      'only scores how many frontends with a bug are found: FOLDER/CLASS/NAME, beside FOLDER/main',
    )
    .addOption(new Option('--ways <ways...>', 'how --history looks for them').choices(ways).default(ways))
    .option('--out <folder>', 'where --history keeps the reports', 'tabletproof-history')
    .exitOverride()
    .configureOutput({ writeOut: (text) => io.stdout.write(text), writeErr: (text) => io.stderr.write(text) });
  return withProfile(withFormat(command));
}

/** The value of `--tablets`: numbers with commas between. Throws a UsageError. */
function sizesValue(text: string): readonly number[] {
  const sizes = text.split(',').map(integerValue('--tablets', 1, mostTablets));
  if (sizes.some((size, nth) => size < (sizes[nth - 1] ?? 0))) {
    throw new UsageError(
      `--tablets is '${text}', but must begin with the smallest cluster: the others are compared with it`,
    );
  }
  return sizes;
}

function scoreHistory(folder: string, { format, gateSeconds, seed, runs, ...rest }: Options, io: Io): number {
  const options = [
    '--time',
    `${gateSeconds}s`,
    '--seed',
    String(seed),
    ...(runs === undefined ? [] : ['--runs', String(runs)]),
  ];
  const all: Attempt[] = [];
  for (const each of attempts({ ...rest, folder, options }, (args) => usageOf(thisClone, args))) {
    io.stderr.write(`${each.class}/${each.build}, ${each.way}: ${each.result} after ${each.seconds} s\n`);
    all.push(each);
  }
  print(io, format, all, () => scoreTable(all));
  return exits.conforms;
}

async function measureGate(frontend: string, { format, gateSeconds }: Options, io: Io): Promise<number> {
  const cost = await gateCost(frontend, gateSeconds);
  print(io, format, cost, () => gateTable(cost));
  if (cost.exitCode !== exits.violates) return exits.conforms;
  io.stderr.write('bench: the frontend has failed, so some of the time went into shrinking\n');
  return exits.violates;
}

async function measureAndPrint({ format, profile, ...effort }: Options, io: Io): Promise<number> {
  const progress = progressLine(io.stderr);
  const document = await bench(settingOf(profile), {
    ...effort,
    onPhase: (phase) => progress.show(`measuring ${phase}`),
  });
  progress.clear();
  print(io, format, document, () => tablesOf(document));
  const failures = failuresIn(document);
  for (const failure of failures.slice(0, 5)) io.stderr.write(`bench: ${failure}\n`);
  if (failures.length > 0) io.stderr.write(`bench: ${wrongReference(failures.length)}\n`);
  return failures.length === 0 ? exits.conforms : exits.violates;
}

function wrongReference(failures: number): string {
  return `${failures} failures, though the reference keeps every promise: repair the kit, then measure again`;
}
