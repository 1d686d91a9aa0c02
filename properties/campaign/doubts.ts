import { isConclusive } from '../judging/index.ts';
import type { Campaign, CampaignResult, Counterexample, Finding, Found } from './types.ts';

/**
 * Whether a failure must come again before it counts. Where time passes by itself, looks at different moments can show what never was;
 * but hardly twice.
 */
export function mustComeAgain(
  { adapter, properties }: Pick<Campaign, 'adapter' | 'properties'>,
  { property: id, kind }: Finding,
): boolean {
  const property = properties.find((each) => each.id === id);
  return !adapter.capabilities.has('virtualTime') && property !== undefined && !isConclusive(property, kind);
}

/** Whether a failure must come again, and has not. */
export function isInDoubt({ repetition }: Found): boolean {
  return repetition?.failures === 0;
}

/** A failure in doubt, after one more run that has shown it again, or not. */
export function afterRun(found: Found, hasShown: boolean): Found {
  return { ...found, repetition: { runs: (found.repetition?.runs ?? 0) + 1, failures: Number(hasShown) } };
}

/** The failures of a campaign that have not come again. */
export function unconfirmedIn({ setAside = [] }: Pick<CampaignResult, 'setAside'>): readonly Counterexample[] {
  return setAside.filter(({ unconfirmed }) => unconfirmed === true);
}

/** Whether an unconfirmed failure never had the chance to come again. Nobody knows what it is, so it forbids a certificate. */
export function isUntried({ unconfirmed, repetition }: Counterexample): boolean {
  return unconfirmed === true && repetition?.runs === 0;
}
