import { isDeepStrictEqual } from 'node:util';
import { memoryAdapter } from '../../adapters/memory.ts';
import { firstObservation, nextObservation } from '../../adapters/views.ts';
import { newJudge, rowsOf, type Witness, witnessSync } from '../../engine/index.ts';
import type { Profile } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import type { State } from '../../model/replication/state.ts';
import { initialState, step } from '../../model/replication/step.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { choiceTape } from '../../model/util/choiceTape.ts';
import { compareRows, differs, essentials, type Rows } from './comparison.ts';
import { stillsOf } from './frames.ts';

/** How many decisions of a command are reconsidered, and in how many commands. */
const DECISIONS = 8;
const COMMANDS = 40;

/** The same steps on the reference: with the scenario's decisions, and if there are any, with ones closer to the target's. */
export function onReference(seen: Witness, profile: Profile): readonly Witness[] {
  const closer = following(seen, profile);
  const scenarios = isDeepStrictEqual(closer.choices, seen.scenario.choices) ? [closer] : [seen.scenario, closer];
  return scenarios.map((scenario) =>
    witnessSync(memoryAdapter(profile), scenario, newJudge([], profile), seen.timeline?.isFine === true),
  );
}

/**
 * The scenario with the free decisions that bring the reference closest to the target. Most targets place replicas as they like,
 * and that should not be shown as the place where they go wrong.
 */
function following({ scenario, timeline }: Witness, profile: Profile): Scenario {
  if (scenario.topology.sharedData !== undefined || scenario.commands.length > COMMANDS) return scenario;
  const stills = stillsOf(timeline);
  let state = initialState(profile, scenario.topology);
  const choices = scenario.commands.map((command, nth) => {
    const goal = stills.findLast((still) => still.step === nth + 1)?.rows ?? new Map();
    const best = closest(state, command, scenario.choices[nth] ?? [], goal);
    state = best.state;
    return best.choices;
  });
  return { ...scenario, choices };
}

interface Attempt {
  readonly state: State;
  readonly choices: readonly number[];
  /** How many ways each decision had. */
  readonly counts: readonly number[];
  readonly distance: number;
}

function closest(state: State, command: Command, given: readonly number[], goal: Rows): Attempt {
  let best = attempt(state, command, given, goal);
  for (let place = 0; place < DECISIONS; place += 1) {
    for (let way = 0; way < Math.min(DECISIONS, best.counts[place] ?? 0) && best.distance > 0; way += 1) {
      const choices = best.counts.map((_, nth) => (nth === place ? way : (best.choices[nth] ?? 0)));
      const other = attempt(state, command, choices, goal);
      if (other.distance < best.distance) best = other;
    }
  }
  return best;
}

function attempt(before: State, command: Command, choices: readonly number[], goal: Rows): Attempt {
  const counts: number[] = [];
  const tape = choiceTape(choices);
  const { state } = step(referenceRules, before, command, (count) => {
    counts.push(count);
    return tape(count);
  });
  return { state, choices, counts, distance: counts.length === 0 ? 0 : distance(state, goal) };
}

/** How many replicas differ. */
function distance(state: State, goal: Rows): number {
  const tablets = Array.from({ length: state.tablets.size }, (_, nth) => nth);
  const rows = rowsOf(nextObservation(state, state, firstObservation(state, new Map()), tablets));
  return compareRows(rows, goal, essentials).filter((row) => row.subject === 'replica' && differs(row)).length;
}
