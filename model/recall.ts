import type { Profile } from './profile.ts';
import type { Command, Topology } from './scenario.ts';
import { choiceTape } from './util/choiceTape.ts';

/** One step of a run that was recorded. */
export interface RecordedStep<Result> {
  readonly command: Command;
  readonly choices: readonly number[];
  readonly result: Result;
}

/** The steps that were taken from the first state of a topology. */
export interface RecordedRun<State, Result> {
  readonly profile: Profile;
  readonly start: State;
  readonly steps: readonly RecordedStep<Result>[];
}

/** A run that is under way. */
export interface Run<State, Result> {
  readonly start: State;
  /** What a command would lead to; nothing has happened until the step is kept. */
  attempt(command: Command, choices: readonly number[]): RecordedStep<Result>;
  /** Lets an attempt happen. */
  keep(step: RecordedStep<Result>): Result;
}

/**
 * A state machine that remembers its latest run. A step is pure, so the next run need not take again the steps with which both
 * begin. That is all of a scenario that has just been drawn, and half of a candidate in shrinking. Topologies and commands count
 * as the same only if they are the same objects.
 */
export interface Recall<State, Result> {
  /** Takes a run that was made elsewhere for the latest one. */
  remember(topology: Topology, run: RecordedRun<State, Result>): void;
  /** The latest run, if it was made from this topology under this profile. */
  recall(topology: Topology, profile: Profile): RecordedRun<State, Result> | undefined;
  /** Begins a run, which is the latest one from now on. */
  begin(topology: Topology, profile: Profile): Run<State, Result>;
}

type Step<State, Result> = (state: State, command: Command, choose: (count: number) => number) => Result;

/** A session may go on for ever, and must not keep all of its states. */
const MOST_STEPS = 200;

/**
 * A machine that has not run yet.
 *
 * @param isForgetful whether it remembers no steps. If many machines take turns, collecting their states costs more than it saves.
 */
export function newRecall<State, Result extends { readonly state: State }>(
  startOf: (profile: Profile, topology: Topology) => State,
  step: Step<State, Result>,
  isForgetful = false,
): Recall<State, Result> {
  let latest: { readonly topology: Topology; readonly run: RecordedRun<State, Result> } | undefined;
  const recall = (topology: Topology, profile: Profile) =>
    latest?.topology === topology && latest.run.profile === profile ? latest.run : undefined;
  return {
    recall,
    remember: (topology, run) => {
      latest = { topology, run };
    },
    begin: (topology, profile) => {
      if (isForgetful) return following([], startOf(profile, topology), step);
      const earlier = recall(topology, profile);
      const start = earlier?.start ?? startOf(profile, topology);
      const steps: RecordedStep<Result>[] = [];
      latest = { topology, run: { profile, start, steps } };
      return following(earlier?.steps ?? [], start, step, steps);
    },
  };
}

/** Answers from the steps of an earlier run until it leaves them, and writes its own into `record`. */
function following<State, Result extends { readonly state: State }>(
  earlier: readonly RecordedStep<Result>[],
  start: State,
  step: Step<State, Result>,
  record?: RecordedStep<Result>[],
): Run<State, Result> {
  let ahead = earlier;
  let state = start;
  let taken = 0;
  return {
    start,
    attempt: (command, choices) => {
      const known = ahead[taken];
      if (known?.command === command && areSame(known.choices, choices)) return known;
      return { command, choices, result: step(state, command, choiceTape(choices)) };
    },
    keep: (kept) => {
      if (ahead[taken] !== kept) ahead = [];
      if (taken < MOST_STEPS) record?.push(kept);
      taken += 1;
      state = kept.result.state;
      return kept.result;
    },
  };
}

function areSame(one: readonly number[], other: readonly number[]): boolean {
  return one === other || one.length + other.length === 0;
}
