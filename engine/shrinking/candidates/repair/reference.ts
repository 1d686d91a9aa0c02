import { profileNamed } from '../../../../model/profile.ts';
import type { RecordedStep, Run } from '../../../../model/recall.ts';
import { tabletRuns } from '../../../../model/replication/recall.ts';
import type { Command, Outcome, Scenario } from '../../../../model/scenario.ts';
import { sharedDataRuns } from '../../../../model/snapshot/recall.ts';

/** The reference while it walks along a scenario. */
export interface Reference {
  /** What becomes of a command now; nothing has happened until it is kept. */
  outcomeOf(command: Command, choices: readonly number[]): Outcome;
  /** Lets happen what was asked about last. */
  keep(): void;
  /** How many snapshot jobs there have been so far. */
  jobs(): number;
}

/** The reference where the scenario starts; undefined when there is no such profile. */
export function referenceAt({ profile: name, topology }: Scenario): Reference | undefined {
  const profile = profileNamed(name);
  if (profile === undefined) return undefined;
  if (topology.sharedData === undefined) return along(tabletRuns.begin(topology, profile), () => 0);
  return along(sharedDataRuns.begin(topology, profile), ({ launched }) => launched.length);
}

function along<State, Result extends { readonly state: State; readonly outcome: Outcome }>(
  run: Run<State, Result>,
  jobsIn: (state: State) => number,
): Reference {
  let state = run.start;
  let asked: RecordedStep<Result> | undefined;
  return {
    outcomeOf: (command, choices) => {
      asked = run.attempt(command, choices);
      return asked.result.outcome;
    },
    keep: () => {
      if (asked !== undefined) state = run.keep(asked).state;
      asked = undefined;
    },
    jobs: () => jobsIn(state),
  };
}
