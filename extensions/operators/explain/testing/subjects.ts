import type * as fc from 'fast-check';
import type { State } from '../../../../model/replication/state.ts';
import { type Sampling, sample } from '../../../../properties/fastCheck.ts';
import type { Explanation } from '../explain.ts';
import { allStatements, inquired, pasted, refusalOf } from './reference.ts';
import { pastedSnapshots, trialOfSnapshots, withTroubledSnapshots } from './snapshots.ts';
import { withFailingLoads, withLeavingBackends, withUnwellTablets, withWaitingRepairs } from './stuck.ts';
import { type Trial, trialOf } from './trial.ts';
import { trialOfLayout, withFullDisks, withUnevenBackends, withUnevenDisks } from './uneven.ts';

/** Draws states of the reference, explains each, and compares that with the truth. */
export type Subject = (sampling: Sampling) => Promise<readonly Trial[]>;

/** Every second state is printed, and the others are asked as a cluster is. */
function inTurn(states: fc.Arbitrary<State>, trial: (state: State, explanation: Explanation) => Trial): Subject {
  return (sampling) =>
    Promise.all(
      sample(states, sampling).map(async (state, nth) =>
        trial(state, nth % 2 === 0 ? pasted(state, allStatements(state)) : await inquired(state)),
      ),
    );
}

/** The text begins with the errors of loads, which only whoever has sent them knows. */
function trialOfLoads(state: State): Trial {
  const errors = state.tables.flatMap((table) => refusalOf(state, table) ?? []);
  return trialOf(state, pasted(state, allStatements(state), 'table', errors), { errors });
}

/** All that `explain` covers. */
export const subjects: Readonly<Record<string, Subject>> = {
  'unhealthy and unreadable tablets': inTurn(withUnwellTablets, trialOf),
  'refused and invisible loads': async (sampling) => sample(withFailingLoads, sampling).map(trialOfLoads),
  'repairs that wait': inTurn(withWaitingRepairs, (state, said) => trialOf(state, said, { passing: true })),
  decommission: inTurn(withLeavingBackends, trialOf),
  'balance between backends': inTurn(withUnevenBackends, (state, said) => trialOfLayout(state, said, 'backends')),
  'balance between disks': inTurn(withUnevenDisks, (state, said) => trialOfLayout(state, said, 'disks')),
  'full disks': inTurn(withFullDisks, (state, said) => trialOfLayout(state, said, 'full')),
  snapshots: async (sampling) =>
    sample(withTroubledSnapshots, sampling).map((drawn) => trialOfSnapshots(drawn, pastedSnapshots(drawn.cluster))),
};

/** The sums of some trials. */
export function tallyOf(trials: readonly Trial[]) {
  const stuck = trials.filter(({ isStuck }) => isStuck);
  return {
    stuck: stuck.length,
    named: stuck.filter(({ isNamed }) => isNamed).length,
    wrongCauses: trials.flatMap(({ wrongCauses }) => wrongCauses),
    triedRemedies: trials.reduce((sum, { triedRemedies }) => sum + triedRemedies, 0),
    vainRemedies: trials.flatMap(({ vainRemedies }) => vainRemedies),
  };
}
