import type { Observation, SyncAdapter } from '../../../adapters/adapter.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { Combinations } from './combinations.ts';
import { sharedDataNaming } from './sharedData.ts';
import { tabletNaming } from './tablets.ts';

/** Told of each step of one scenario. */
export type Naming = (command: Command, before: Observation, after: Observation) => void;

/**
 * Names what a step meets, two things at a time: its command with its clauses, the conditions of tablets or snapshots, the faults in force,
 * and how tasks and jobs go on. Bugs hide in such pairs, and there are few enough of them to meet most.
 *
 * @param onMet told of each combination when the scenario first meets it.
 */
export function naming(onMet: (name: string) => void): Naming {
  const met = new Combinations(onMet);
  const [ofTablets, ofSharedData] = [tabletNaming(met), sharedDataNaming(met)];
  return (command, before, after) => {
    met.addClauses(command);
    if (before.sharedData === undefined || after.sharedData === undefined) ofTablets(command, before, after);
    else ofSharedData(command, before.sharedData, after.sharedData);
  };
}

/** The combinations that a scenario meets on the reference. Nothing is judged, since even an idle judge would add half to the cost. */
export function metBy(reference: SyncAdapter, { topology, commands, choices }: Scenario): ReadonlySet<string> {
  const names = new Set<string>();
  const step = naming((name) => names.add(name));
  const session = reference.open(topology);
  let after = session.observe();
  for (const [nth, command] of commands.entries()) {
    const before = after;
    session.apply(command, choices[nth] ?? []);
    after = session.observe();
    step(command, before, after);
  }
  return names;
}
