import type { Code, SeedCorpus, Way } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Sample } from './search.ts';

/** So many scenarios are kept for a probe, since a branch can be taken without any effect that a client sees. */
const WAYS = 3;
/** A probe that one in so many scenarios hits needs no corpus. */
const COMMON_ONE_IN = 4;
/** A reset costs about as much as so many commands, and so many seconds of waiting as one. */
const costs = { reset: 8, secondsPerCommand: 6 };

interface Goal {
  readonly method: string;
  readonly line: number;
  readonly probe: number;
  /** How many scenarios of the corpus hit it so far. */
  rank: number;
}

/** Chooses few and cheap scenarios that hit all rare probes, by greedy set cover. */
export function distil(code: Code, samples: readonly Sample[]): SeedCorpus {
  const goals = goalsIn(code).filter(({ probe }) => isRare(probe, samples));
  const left = samples.map((sample) => ({ ...sample, goals: goals.filter(({ probe }) => sample.hits.has(probe)) }));
  const scenarios: Scenario[] = [];
  const ways: Record<string, Way[]> = {};
  for (;;) {
    const worths = left.map((each) => gainOf(each.goals) / costOf(each.scenario));
    const [best] = left.splice(worths.indexOf(Math.max(...worths)), 1);
    if (best === undefined || gainOf(best.goals) === 0) return { scenarios, ways };
    for (const goal of best.goals.filter(({ rank }) => rank < WAYS)) {
      const way = {
        line: goal.line,
        scenario: scenarios.length,
        step: best.hits.get(goal.probe) ?? 0,
        rank: goal.rank++,
      };
      ways[goal.method] = [...(ways[goal.method] ?? []), way];
    }
    scenarios.push({ ...best.scenario, choices: best.scenario.commands.map(() => []) });
  }
}

/** Whether so few of these runs have hit a probe that it is worth knowing which. */
export function isRare(probe: number, runs: readonly Pick<Sample, 'hits'>[]): boolean {
  return COMMON_ONE_IN * runs.filter(({ hits }) => hits.has(probe)).length <= runs.length;
}

/** The probes that are worth reaching. Other lines follow from the start of their method and its branches. */
export function goalsIn({ methods }: Code): Goal[] {
  return methods.flatMap(({ name, lines }) =>
    lines.flatMap(({ digest, probe, branches, lookUps = [] }, nth) =>
      [...(nth === 0 ? [probe] : []), ...branches, ...lookUps].map((each) => ({
        method: name,
        line: digest,
        probe: each,
        rank: 0,
      })),
    ),
  );
}

function gainOf(goals: readonly Goal[]): number {
  return goals.reduce((sum, { rank }) => sum + (rank < WAYS ? 8 ** -rank : 0), 0);
}

function costOf({ commands }: Scenario): number {
  return commands.reduce(
    (sum, each) => sum + 1 + ('seconds' in each ? each.seconds / costs.secondsPerCommand : 0),
    costs.reset,
  );
}
