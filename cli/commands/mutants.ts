import type { Command } from 'commander';
import type { Mutant } from '../../adapters/mutants/catalog.ts';
import type { MutantReport, MutantResult } from '../../engine/selfCheck/mutation.ts';
import { alignedTable, numeric } from '../../reports/formats/alignedTable.ts';
import { type Context, print } from '../context.ts';
import { exits } from '../exits.ts';
import { type OutputOptions, withDrawing, withFormat, withProfile } from '../options.ts';
import { chosenMutants, type PlantOptions, plant } from '../plantedFaults.ts';
import { judgeVariants, listVariants } from '../soundVariants.ts';
import { withJobs } from '../threads/threads.ts';

type MutantsOptions = OutputOptions & PlantOptions & { readonly list?: true; readonly sound?: true };

/** Variants are judged to the end, not until somebody objects, so that each gets fewer scenarios unless told otherwise. */
const VARIANT_RUNS = 20;

const columns = ['mutant', 'clauses', 'expected', 'caught', ...numeric('runs', 'commands', 'shortest'), 'by'];

/** `mutants [MUTANT...]`: plants faults in turn and says which property caught each. */
export function defineMutants(command: Command, context: Context): void {
  command
    .argument('[mutant...]', 'mutants to run (default: all)')
    .option('--list', 'list the mutants without running them')
    .option('--sound', 'check conforming implementations that differ from the reference: no property may fail')
    .option('--shortest', 'search exhaustively for the shortest counterexample of each mutant');
  withFormat(withProfile(withJobs(withDrawing(command)))).action(
    async (names: readonly string[], options: MutantsOptions) => {
      if (options.sound === true) {
        const runs = command.getOptionValueSource('runs') === 'default' ? VARIANT_RUNS : options.runs;
        if (options.list === true) listVariants(names, options, context);
        else context.exitWith(await judgeVariants(names, { ...options, runs }, context));
        return;
      }
      const chosen = chosenMutants(names, options.suite);
      if (options.list === true) listMutants(chosen, options, context);
      else context.exitWith(await tellMutants(chosen, options, context));
    },
  );
}

function listMutants(chosen: readonly Mutant[], { format }: MutantsOptions, context: Context): void {
  const listed = chosen.map(({ name, clauses, expected, corePromise, story, source }) => ({
    name,
    clauses,
    expected: expected.concat(corePromise ?? []),
    story,
    source,
  }));
  print(context, format, { mutants: listed }, () =>
    alignedTable(
      ['mutant', 'what is wrong'],
      listed.map(({ name, story }) => [name, story]),
    ),
  );
}

async function tellMutants(chosen: readonly Mutant[], options: MutantsOptions, context: Context): Promise<number> {
  const report = await plant(
    chosen,
    { ...options, withCorePromises: true, stopsAtShortestKnown: options.shortest !== true },
    context,
  );
  const document = { ...report, mutants: report.mutants.map(shown) };
  print(context, options.format, document, () => mutantsText(report));
  return report.mutants.every(isCaughtAsExpected) ? exits.conforms : exits.violates;
}

/** Without the counterexample, which `generate` writes. */
function shown({ counterexample: _counterexample, ...result }: MutantResult): Omit<MutantResult, 'counterexample'> {
  return result;
}

/** A fault that only some other property notices is not caught: the property that speaks for it has said nothing. */
function isCaughtAsExpected({ caught, expected, by }: MutantResult): boolean {
  return caught && expected.some((property) => by.includes(property));
}

function mutantsText(report: MutantReport): string {
  const missed = report.mutants.filter((mutant) => !isCaughtAsExpected(mutant)).map(({ name }) => name);
  const lines = [
    alignedTable(columns, report.mutants.map(cells)),
    '',
    ...shrinkingText(report),
    `${report.caught} of ${report.total} caught`,
  ];
  return [...lines, ...(missed.length === 0 ? [] : [`not caught as expected: ${missed.join(', ')}`])].join('\n');
}

/** A mean of fewer cases says no more than their rows. */
const CASES_OF_A_MEAN = 20;

function shrinkingText({ mutants }: MutantReport): readonly string[] {
  const ratios = mutants.flatMap(({ commands, shortestKnown }) =>
    commands && shortestKnown ? [commands / shortestKnown] : [],
  );
  if (ratios.length < CASES_OF_A_MEAN) return [];
  const mean = ratios.reduce((sum, ratio) => sum + ratio, 0) / ratios.length;
  const reached = ratios.filter((ratio) => ratio === 1).length;
  return [
    `${reached} of ${ratios.length} scenarios shrank to the shortest known length; the mean is ${mean.toFixed(3)} times that`,
  ];
}

function cells(result: MutantResult): readonly string[] {
  const { name, clauses, expected, caught, by, runs, commands } = result;
  const numbers = [String(runs), String(commands ?? '-'), shortestText(result)];
  return [name, clauses.join(','), expected.join(','), caught ? 'yes' : 'no', ...numbers, by.join(',')];
}

/** The shortest case that is possible, or, while that is not proven, the shortest that is known. */
function shortestText({ shortest, shortestKnown }: MutantResult): string {
  if (shortest !== null) return String(shortest);
  return shortestKnown === null ? '-' : `<=${shortestKnown}`;
}
