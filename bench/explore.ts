import { type Scope, type SearchResult, scopes, search } from '../engine/exploring/index.ts';
import { type Measured, measure, median } from './rounds.ts';
import type { Setting, Variant } from './variant.ts';

/** How fast the exhaustive search of the smallest scope is. */
export interface ExploreSpeed {
  readonly scope: string;
  readonly states: number;
  readonly transitions: number;
  /** Medians of the rounds. */
  readonly statesPerSecond: number;
  readonly transitionsPerSecond: number;
  /** What the search has found wrong with the reference. */
  readonly failures: readonly string[];
}

/**
 * Measures the search of the smallest scope.
 *
 * @param depth the most commands of a run; all runs of the scope when absent.
 */
export async function exploreSpeed(
  setting: Setting,
  rounds: number,
  roundMs: number,
  depth?: number,
): Promise<ExploreSpeed> {
  const scope = { ...smallest(), ...(depth === undefined ? {} : { depth }) };
  const whole = searchOf(setting, scope);
  const [searched] = await measure([searching(setting, scope)], { rounds, roundMs, warmUpMs: 10 * roundMs, seed: 0 });
  return speedOf(whole, searched ?? nothing);
}

const nothing: Measured = { name: '', commands: 0, rates: [], failures: [] };

function speedOf({ scope, states, transitions }: SearchResult, searched: Measured): ExploreSpeed {
  const transitionsPerSecond = median(searched.rates);
  return {
    scope,
    states,
    transitions,
    statesPerSecond: Math.round((transitionsPerSecond * states) / transitions),
    transitionsPerSecond: Math.round(transitionsPerSecond),
    failures: searched.failures,
  };
}

function smallest(): Scope {
  const [scope] = scopes;
  if (scope === undefined) throw new Error('there is no scope to search');
  return scope;
}

function searchOf({ profile, rules, properties }: Setting, scope: Scope): SearchResult {
  return search({ scope, profile, rules, properties, maxStates: 1_000_000 });
}

/** The search as `explore` makes it, again and again. */
function searching(setting: Setting, scope: Scope): Variant {
  return {
    name: 'search',
    run: async (_seed, { timeMs }) => {
      const endMs = performance.now() + timeMs;
      const failures: string[] = [];
      let commands = 0;
      do {
        const { transitions, violations } = searchOf(setting, scope);
        commands += transitions;
        for (const { property, message } of violations) failures.push(`${property}: ${message}`);
      } while (performance.now() < endMs);
      return { commands, failures };
    },
  };
}
