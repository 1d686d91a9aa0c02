import { designOf } from '../../model/design.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Pattern } from './expectation.ts';
import { restingAt, snapshotRestIn } from './rest.ts';
import { ofRest } from './rules/atRest.ts';
import { ofLoads, ofReplicas } from './rules/replicas.ts';
import type { Rule } from './rules/rule.ts';
import { ofJobs, ofRestWhileOff, ofRestWhileOn } from './rules/snapshots.ts';
import { ofStatistics } from './rules/statistics.ts';
import { ofSlots, ofTasks } from './rules/tasks.ts';

/** Rows that no sound system shows after any command, wherever it has put its replicas and however quick it is. */
export interface Invariant {
  /** What such a row means. */
  readonly wrong: string;
  /** One of the views of `links.ts`. */
  readonly view: string;
  readonly where: Pattern;
  /** The property that demands the same, and allows no more. */
  readonly property: string;
  /** It begins to hold after so many commands of its case. */
  readonly from?: number;
  /** It holds for so many commands of its case; for all when absent. */
  readonly until?: number;
}

/** The invariants of a scenario, each for as long as nothing happens there that might excuse a system. */
export function invariantsOf(scenario: Scenario): readonly Invariant[] {
  const { keep, slots } = designOf(scenario);
  return usualInvariantsOf(scenario).filter(({ property, where }) => {
    // A row of a job does not say how many newer ones there are, and a row of slots not how many waiting tasks hold.
    if (keep > 1 && ['SN-4', 'SN-5', 'SP-7'].includes(property)) return false;
    return slots === 'together' || !('used' in where);
  });
}

function usualInvariantsOf(scenario: Scenario): readonly Invariant[] {
  const { topology, commands } = scenario;
  const rules =
    topology.sharedData === undefined ? [ofReplicas, ofLoads, ofTasks, ofSlots, ofStatistics].flat() : ofJobs;
  const lasting = rules.flatMap(([property, wrong, view, where, endsAt]) => {
    const until = commands.findIndex((command) => endsAt?.(command, scenario));
    return until === 0 ? [] : [{ wrong, view, where, property, ...(until < 0 ? {} : { until }) }];
  });
  const after = (from: number | undefined, resting: readonly Rule[]): readonly Invariant[] =>
    resting
      .filter(([, , , , endsAt]) => !commands.some((command) => endsAt?.(command, scenario)))
      .flatMap(([property, wrong, view, where]) =>
        from === undefined ? [] : [{ wrong, view, where, property, from, until: from + 1 }],
      );
  if (topology.sharedData === undefined) return [...lasting, ...after(restingAt(scenario), ofRest)];
  const waits = snapshotRestIn(scenario);
  return [...lasting, ...after(waits?.on, ofRestWhileOn), ...after(waits?.off, ofRestWhileOff)];
}
