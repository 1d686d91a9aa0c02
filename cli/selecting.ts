import type { Command } from 'commander';
import type { Profile } from '../model/profile.ts';
import { inSuites, propertiesOf, propertiesWithSafety } from '../properties/catalog.ts';
import type { Property, Suite } from '../properties/questions/index.ts';
import { selectedAmong, suitesOf } from '../properties/selection.ts';
import type { Custom } from './customProperties.ts';
import { UsageError } from './errors.ts';

/** Options that choose less than whole suites. */
export type SelectOptions = { readonly property?: readonly string[]; readonly clause?: readonly string[] };

/** The ids of the only properties that are judged; absent where whole suites are. */
export type Only = { readonly only?: readonly string[] };

/** Adds `--property` and `--clause`. */
export function withSelection(command: Command): Command {
  const ids = (text: string, before: readonly string[] = []): readonly string[] => [...before, ...text.split(',')];
  return command
    .option('--property <ids>', 'only these properties, separated by commas: WQ-3,DU-1', ids)
    .option('--clause <ids>', 'only the properties of these clauses: R03,R12', ids);
}

/**
 * The options with the selected properties, and with no suite but theirs.
 *
 * @param profile by which they are judged; any when absent.
 * @throws UsageError when an id means nothing in these suites.
 */
export function narrowed<Options extends SelectOptions & Custom & { readonly suite: readonly Suite[] }>(
  options: Options,
  profile?: Profile,
): Options & Only {
  const { property: properties, clause: clauses, suite, custom = [] } = options;
  if (properties === undefined && clauses === undefined) return options;
  try {
    const chosen = selectedAmong(
      [...propertiesOf(suite), ...inSuites(custom, suite)],
      { properties, clauses },
      profile,
    );
    return { ...options, suite: suitesOf(chosen), only: chosen.map(({ id }) => id) };
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

/** What a campaign on these suites is judged by. */
export function judgedIn(suites: readonly Suite[], { only, custom = [] }: Only & Custom): readonly Property[] {
  return [...propertiesWithSafety(suites), ...inSuites(custom, suites)].filter(({ id }) => only?.includes(id) ?? true);
}
