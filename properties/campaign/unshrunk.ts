import type { Property } from '../judging/index.ts';
import { cutAfter } from './shrinker/scenarios.ts';
import type { Counterexample, Found } from './types.ts';

/** A failure as it was met, before it is shrunk. Its steps end at the violation. */
export function unshrunk(
  { failure, scenario, run, soundSystem }: Found,
  properties: readonly Property[],
): Counterexample {
  return {
    property: failure.property,
    clauses: properties.find((property) => property.id === failure.property)?.clauses ?? [],
    kind: failure.kind,
    message: failure.message,
    evidence: { form: 'scenario', scenario: cutAfter(scenario, failure.index), trace: [] },
    foundCommands: scenario.commands.length,
    foundRun: run,
    shrinkExecutions: 0,
    ...(soundSystem === undefined ? {} : { soundSystem }),
    ...(failure.circumstances === undefined ? {} : { circumstances: failure.circumstances }),
  };
}
