import { Command, CommanderError, Option } from 'commander';
import { type Io, print } from '../cli/context.ts';
import { exitOfError } from '../cli/errors.ts';
import { exits } from '../cli/exits.ts';
import { withFormat } from '../cli/options.ts';
import { progressLine } from '../cli/progress.ts';
import { type Format, integerValue, seedValue } from '../cli/values.ts';
import { messageOf } from '../fixtures/errors.ts';
import { backendRate } from './backends.ts';
import { stateCost } from './crashStates.ts';
import { documentOf } from './document.ts';
import { type GateCost, gateCost, gateTable } from './gate.ts';
import { type Attempt, attempts, scoreTable, type Way, ways } from './history.ts';
import { simulationCost, simulationTable } from './simulation.ts';
import { historyCost } from './systemHistory.ts';
import { writeRates } from './systemWrites.ts';
import { tablesOf } from './tables.ts';
import { thisClone, usageOf } from './usage.ts';
import { commandTimes } from './wholeCommands.ts';

interface Options {
  readonly format: Format;
  readonly seed: number;
  readonly repeats: number;
  readonly runs?: number;
  readonly against?: string;
  readonly program?: string;
  readonly frontend?: string;
  readonly gate?: string;
  readonly gateSuite?: string;
  readonly gateBase?: string;
  readonly backend?: string;
  readonly system?: string;
  readonly simulation?: string;
  readonly crashStates?: string;
  readonly events?: number;
  readonly gateSeconds: number;
  readonly history?: string;
  readonly ways: readonly Way[];
  readonly out: string;
}

/**
 * Runs the benchmark as a command.
 *
 * @param args what the user wrote after the command.
 * @param io where the numbers go; progress is shown on a terminal only.
 * @returns the exit code: 0, 1 when a frontend fails its gate, 64 for wrong usage. Nothing is thrown.
 */
export async function runBench(args: readonly string[], io: Io): Promise<number> {
  try {
    const command = commandFor(io).parse([...args], { from: 'user' });
    const options = command.opts<Options>();
    if (options.backend !== undefined) return measureBackends(options.backend, options, io);
    if (options.system !== undefined) return await measureWrites(options.system, options, io);
    if (options.simulation !== undefined) return measureSimulation(options.simulation, options, io);
    if (options.crashStates !== undefined) return await measureStates(options.crashStates, options, io);
    if (options.events !== undefined) return measureEvents(options.events, options, io);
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
    .description('times whole commands')
    .option('--seed <n>', 'what the scenarios are drawn from', seedValue, 1)
    .option('--repeats <n>', 'how often each whole command is timed', integerValue('--repeats', 0, 100), 3)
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
    .option('--gate-suite <suites>', 'the suites of that gate, such as snapshot,restore')
    .option('--gate-base <folder>', 'that gate is a comparison with this frontend')
    .option('--system <file>', "only compares the kit's write rate with a bare loop over this driver")
    .option('--simulation <file>', 'only compares --runs simulated scenarios of this driver with real processes')
    .option('--crash-states <file>', "only compares the check of a crash state with this driver's start and read")
    .option(
      '--events <n>',
      'only times the check of stored histories with up to so many events',
      integerValue('--events', 4, 10_000_000),
    )
    .option('--backend <folder>', 'only counts the operations that are checked on these backends in --gate-seconds')
    .option(
      '--gate-seconds <n>',
      'how long that gate runs, each run of --history, the search of --crash-states, and the real run of --simulation',
      integerValue('--gate-seconds', 1, 86_400),
      300,
    )
    .option(
      '--history <folder>',
      'only scores how many frontends with a bug are found: FOLDER/CLASS/NAME, beside FOLDER/main',
    )
    .addOption(new Option('--ways <ways...>', 'how --history looks for them').choices(ways).default(ways))
    .option('--out <folder>', 'where --history keeps the reports', 'tabletproof-history')
    .exitOverride()
    .configureOutput({ writeOut: (text) => io.stdout.write(text), writeErr: (text) => io.stderr.write(text) });
  return withFormat(command);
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

async function measureGate(frontend: string, options: Options, io: Io): Promise<number> {
  const { format, against, gateSeconds: seconds, gateSuite: suite, gateBase: base } = options;
  const gate = { frontend, seconds, suite, base };
  const cost = await gateCost(gate);
  const earlier = against === undefined ? undefined : await gateCost(gate, against);
  const beside = (other: GateCost): string =>
    `\nearlier: ${gateTable(other)}\n${(cost.commands / other.commands).toFixed(2)} times the earlier commands\n`;
  print(io, format, { ...cost, ...(earlier && { earlier }) }, () => gateTable(cost) + (earlier ? beside(earlier) : ''));
  if (![cost, earlier].some((each) => each?.exitCode === exits.violates)) return exits.conforms;
  io.stderr.write('bench: the frontend has failed, so some of the time went into shrinking\n');
  return exits.violates;
}

function measureBackends(folder: string, { format, gateSeconds, seed }: Options, io: Io): number {
  const rate = backendRate(folder, gateSeconds, seed);
  print(io, format, rate, () =>
    [...rate.remarks, `${rate.operations} operations in ${rate.seconds} s: ${rate.verdict}`].join('\n'),
  );
  return rate.verdict === 'violates' ? exits.violates : exits.conforms;
}

async function measureWrites(driver: string, { format, repeats }: Options, io: Io): Promise<number> {
  const rounds = await writeRates(driver, repeats);
  const lines = rounds.map(
    ({ bare, kit }) => `bare loop ${bare} writes/s, kit ${kit}: ${Math.round((100 * kit) / bare)} %`,
  );
  print(io, format, rounds, () => lines.join('\n'));
  return exits.conforms;
}

function measureSimulation(driver: string, { format, gateSeconds, runs = 10_000, seed }: Options, io: Io): number {
  const cost = simulationCost(driver, { runs, realSeconds: gateSeconds, seed });
  print(io, format, cost, () => simulationTable(cost));
  return exits.conforms;
}

async function measureStates(driver: string, { format, gateSeconds }: Options, io: Io): Promise<number> {
  const cost = await stateCost(driver, gateSeconds);
  const { states, bareMs, stateMs, memory } = cost;
  const lines = [
    `start and read ${bareMs.toFixed(1)} ms, each of ${states} states ${stateMs.toFixed(1)} ms: ${(stateMs / bareMs).toFixed(2)} times`,
    ...memory.map((each) => `${each.mb} MB after ${each.states} states`),
  ];
  print(io, format, cost, () => lines.join('\n'));
  return exits.conforms;
}

function measureEvents(most: number, { format }: Options, io: Io): number {
  const costs = [4, 2, 1].map((part) => historyCost(Math.round(most / part)));
  const lines = costs.map(
    ({ events, wallS, processorS, peakMb }) =>
      `${events} events: ${wallS.toFixed(1)} s, ${processorS.toFixed(1)} processor seconds, ${Math.round(peakMb)} MB`,
  );
  print(io, format, costs, () => lines.join('\n'));
  return exits.conforms;
}

function measureAndPrint({ format, ...effort }: Options, io: Io): number {
  const progress = progressLine(io.stderr);
  const document = documentOf(commandTimes({ ...effort, onPhase: (phase) => progress.show(`measuring ${phase}`) }));
  progress.clear();
  print(io, format, document, () => tablesOf(document));
  return exits.conforms;
}
