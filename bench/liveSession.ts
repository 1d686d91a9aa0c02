import type { Observation } from '../adapters/adapter.ts';
import { firstObservation, nextObservation } from '../adapters/views.ts';
import type { Profile } from '../model/profile.ts';
import type { Choose } from '../model/replication/draft.ts';
import type { Rules } from '../model/replication/rules.ts';
import type { State } from '../model/replication/state.ts';
import { initialState, step } from '../model/replication/step.ts';
import type { Command, Outcome, Topology } from '../model/scenario.ts';
import { at } from '../model/util/vector.ts';

/** The memory target with its state in the open, so that commands can be drawn from where it is. */
export interface LiveSession {
  readonly state: State;
  apply(command: Command, choose: Choose): Outcome;
  /** What a client sees now. */
  observe(): Observation;
}

/** Opens a session over an empty cluster; only what a command touched is looked at again. */
export function openSession(profile: Profile, rules: Rules, topology: Topology): LiveSession {
  let state = initialState(profile, topology);
  const indices = new Map<string, number>();
  let shown = state;
  let view = firstObservation(state, indices);
  let touched = new Set<number>();
  return {
    get state() {
      return state;
    },
    apply: (command, choose) => {
      const result = step(rules, state, command, choose);
      state = result.state;
      for (const ordinal of result.touched) touched.add(ordinal);
      return result.outcome;
    },
    observe: () => {
      view = nextObservation(state, shown, view, [...touched]);
      for (const ordinal of touched) index(state, indices, ordinal);
      shown = state;
      touched = new Set();
      return view;
    },
  };
}

function index(state: State, indices: Map<string, number>, ordinal: number): void {
  const tablet = at(state.tablets, ordinal);
  if (tablet !== undefined) indices.set(String(tablet.id), ordinal);
}
