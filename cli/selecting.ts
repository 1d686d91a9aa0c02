import type { Command } from 'commander';
import type { Adapter } from '../adapters/adapter.ts';
import type { Profile } from '../model/profile.ts';
import { propertiesOf, propertiesWithSafety } from '../properties/catalog.ts';
import { incidentProperties, isListedFor } from '../properties/incidents.ts';
import { missingFor, type Property, type Suite } from '../properties/questions/index.ts';
import { isCheckedIn, selectedAmong, suitesFor, whyNotChecked } from '../properties/selection.ts';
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
      [...propertiesOf(suite), ...incidentProperties, ...custom.filter((each) => isCheckedIn(each, suite))],
      { properties, clauses },
      profile,
    );
    const only = chosen.map(({ id }) => id);
    return { ...options, suite: takesAnySuite({ only }) ? suite : suitesFor(chosen, suite), only };
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

/** What a campaign on these suites is judged by. */
export function judgedIn(suites: readonly Suite[], { only, custom = [] }: Only & Custom): readonly Property[] {
  const own = custom.filter((each) => isCheckedIn(each, suites));
  return [...propertiesWithSafety(suites), ...own].filter(({ id }) => only?.includes(id) ?? true);
}

/** Names the custom properties that these suites leave out, unless the user has chosen the properties. */
export function uncheckedCustomLines(
  suites: readonly Suite[],
  { only, custom = [] }: Only & Custom,
): readonly string[] {
  const unchecked = only ? [] : custom.filter((each) => !isCheckedIn(each, suites));
  return unchecked.map((each) => `warning: ${each.id} is not checked, since ${whyNotChecked(each)}`);
}

/** Whether the selection leaves the suites open: a check inside the target can fail in any scenario. */
export function takesAnySuite({ only }: Only): boolean {
  return only === undefined || incidentProperties.some(({ id }) => only.includes(id));
}

/** @throws UsageError when a selected property needs a look inside this target, which it does not allow. */
export function expectInspectable({ only }: Only, adapter: Adapter): void {
  const lacking = incidentProperties.find((each) => only?.includes(each.id) && !isListedFor(adapter, each));
  if (lacking === undefined) return;
  const needs = missingFor(lacking, adapter).join(', ');
  throw new UsageError(`${lacking.id} is checked inside a stepped frontend; this target lacks: ${needs}`);
}
