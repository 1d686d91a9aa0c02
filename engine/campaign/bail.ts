import type { Counterexample } from '../running/findings.ts';
import { accuses, tolerate } from '../tolerating/tolerate.ts';
import type { CampaignOptions } from './options.ts';

/** Whether a counterexample is held against the target, and no known deviation excuses it. */
export function isUnexcused(options: CampaignOptions, counterexample: Counterexample): boolean {
  return tolerate(options, counterexample) === undefined;
}

/** The same campaign, whose listener hears only of what is held against the target. Every finding passes here, whichever thread has met it. */
export function watchingFindings(options: CampaignOptions, onViolation: () => void): CampaignOptions {
  const onCounterexample = (counterexample: Counterexample): void => {
    if (isUnexcused(options, counterexample)) onViolation();
    if (accuses(options, counterexample)) options.onCounterexample?.(counterexample);
  };
  return { ...options, onCounterexample };
}
