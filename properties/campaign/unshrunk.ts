import type { Property } from '../judging/index.ts';
import { isInDoubt } from './doubts.ts';
import { cutAfter } from './shrinker/scenarios.ts';
import type { Counterexample, Found } from './types.ts';

/** A failure as it was met, before it is shrunk. Its steps end at the violation; one in doubt keeps all, as its repetitions do. */
export function unshrunk(found: Found, properties: readonly Property[]): Counterexample {
  const { failure, scenario, run, soundSystem, repetition } = found;
  return {
    property: failure.property,
    clauses: properties.find((property) => property.id === failure.property)?.clauses ?? [],
    kind: failure.kind,
    message: failure.message,
    evidence: {
      form: 'scenario',
      scenario: isInDoubt(found) ? scenario : cutAfter(scenario, failure.index),
      trace: [],
    },
    foundCommands: scenario.commands.length,
    foundRun: run,
    shrinkExecutions: 0,
    ...(soundSystem === undefined ? {} : { soundSystem }),
    ...(repetition === undefined ? {} : { repetition }),
    ...(isInDoubt(found) ? { unconfirmed: true } : {}),
    ...(failure.circumstances === undefined ? {} : { circumstances: failure.circumstances }),
  };
}
