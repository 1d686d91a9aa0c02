import { type SoundVariant, soundVariants } from '../adapters/variants/catalog.ts';
import { campaignDefaults } from '../engine/index.ts';
import { groupsOf, type SoundnessResult } from '../engine/selfCheck/soundness.ts';
import { alignedTable } from '../reports/formats/alignedTable.ts';
import { plain } from '../reports/text.ts';
import { type Context, print } from './context.ts';
import { exits } from './exits.ts';
import { namedAmong } from './names.ts';
import type { DrawOptions, OutputOptions, ProfileOptions } from './options.ts';
import { progressLine } from './progress.ts';
import { judgeAsOrdered } from './threads/mutantOrders.ts';
import { type JobsOptions, mapInThreads, threadCount } from './threads/threads.ts';

/** So many combinations are judged after the variants. */
const COMBINATIONS = 20;

/**
 * Judges variants of the reference that do something in another way that the documents allow, and says who accuses them.
 *
 * @returns the exit code.
 * @throws UsageError when there is no variant of a name.
 */
export async function judgeVariants(
  names: readonly string[],
  options: DrawOptions & ProfileOptions & OutputOptions & JobsOptions,
  context: Context,
): Promise<number> {
  const progress = progressLine(context.stderr);
  const {
    suite: suites,
    profile,
    seed,
    runs,
    length,
    shrink: shrinkExecutions = campaignDefaults.shrinkExecutions,
  } = options;
  const groups = groupsOf(chosenVariants(names), COMBINATIONS, seed).map((group) => group.map(({ name }) => name));
  const results = await mapInThreads(
    threadCount(options, groups.length),
    ['judgeAsOrdered', judgeAsOrdered],
    groups.map((group) => ({ names: group, suites, profile, seed, runs, length, shrinkExecutions })),
    (done) => progress.show(`${done}/${groups.length} variants checked`),
  ).finally(() => progress.clear());
  print(context, options.format, { variants: results.map(shown) }, () => accusationsText(results));
  return results.every(({ accusations }) => accusations.length === 0) ? exits.conforms : exits.violates;
}

/** The table of all variants that `--list` prints. */
export function listVariants(names: readonly string[], { format }: OutputOptions, context: Context): void {
  const variants = chosenVariants(names).map(({ name, clauses, story, stated, differs = [] }) => ({
    name,
    clauses,
    story,
    stated,
    differs,
  }));
  print(context, format, { variants }, () =>
    alignedTable(
      ['variant', 'what it does otherwise'],
      variants.map(({ name, story }) => [name, story]),
    ),
  );
}

function chosenVariants(names: readonly string[]): readonly SoundVariant[] {
  return names.length === 0 ? soundVariants : names.map((name) => namedAmong('variant', name, soundVariants));
}

function shown({ names, accusations }: SoundnessResult) {
  return { names, accusations: accusations.map(({ property, kind, message }) => ({ property, kind, message })) };
}

function accusationsText(results: readonly SoundnessResult[]): string {
  const accused = results.filter(({ accusations }) => accusations.length > 0);
  const lines = accused.flatMap(({ names, accusations }) => [
    names.join(' + '),
    ...accusations.map(({ property, kind, message }) => plain(`  ${property} (${kind}): ${message}`)),
  ]);
  const single = results.filter(({ names }) => names.length === 1).length;
  const total = `${single} conforming implementations and ${results.length - single} combinations of them`;
  return [...lines, `${total} were checked, ${accused.length === 0 ? 'none' : accused.length} of them rejected`].join(
    '\n',
  );
}
