import { isConclusive } from '../../properties/questions/index.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import type { FailureKind } from '../search/finding.ts';
import type { Campaign } from './terms.ts';

/**
 * Whether a failure must come again before it counts. Where time passes by itself, looks at different moments can show what never was;
 * but hardly twice.
 */
export function mustComeAgain(
  { adapter, properties }: Pick<Campaign, 'adapter' | 'properties'>,
  { property: id, kind }: FailureKind,
): boolean {
  const property = properties.find((each) => each.id === id);
  return !adapter.capabilities.has('virtualTime') && property !== undefined && !isConclusive(property, kind);
}

/** A failure in doubt, after one more run that has shown it again, or not. */
export function afterRun(found: ScenarioFinding, hasShown: boolean): ScenarioFinding {
  return { ...found, repetition: { runs: (found.repetition?.runs ?? 0) + 1, failures: Number(hasShown) } };
}

/** The failures of a campaign that have not come again. */
export function unconfirmedIn({
  setAside = [],
}: {
  readonly setAside?: readonly Counterexample[];
}): readonly Counterexample[] {
  return setAside.filter(({ unconfirmed }) => unconfirmed === true);
}

/** Whether an unconfirmed failure never had the chance to come again. Nobody knows what it is, so it forbids a certificate. */
export function isUntried({ unconfirmed, repetition }: Counterexample): boolean {
  return unconfirmed === true && repetition?.runs === 0;
}
