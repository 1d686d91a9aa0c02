import type { Counterexample, ScenarioFinding } from '../running/findings.ts';

/** A failure in doubt, after one more run that has shown it again, or not. */
export function afterRun(found: ScenarioFinding, hasShown: boolean): ScenarioFinding {
  return { ...found, repetition: { runs: (found.repetition?.runs ?? 0) + 1, failures: Number(hasShown) } };
}

/** The failures of a campaign that have not come again. */
export function unconfirmedIn<Found extends Pick<Counterexample, 'unconfirmed'>>({
  setAside = [],
}: {
  readonly setAside?: readonly Found[];
}): readonly Found[] {
  return setAside.filter(({ unconfirmed }) => unconfirmed === true);
}

/** Whether an unconfirmed failure never had the chance to come again. Nobody knows what it is, so it forbids a certificate. */
export function isUntried({ unconfirmed, repetition }: Pick<Counterexample, 'unconfirmed' | 'repetition'>): boolean {
  return unconfirmed === true && repetition?.runs === 0;
}

/** What a failure says, with how seldom it showed where it did not show again. */
export function reasonOf({ message, repetition, shrinkExecutions }: Omit<Counterexample, 'evidence'>): string {
  if (repetition === undefined || repetition.failures > 0 || shrinkExecutions > 0) return message;
  const { runs } = repetition;
  return runs === 0 ? `seen once, and not run again: ${message}` : `seen in 1 of ${runs + 1} runs: ${message}`;
}
