import type { Counterexample } from '../running/findings.ts';
import { type EndMs, endAfter } from '../running/pacing/timeLimit.ts';
import { accuses, tolerate } from '../tolerating/tolerate.ts';
import type { Gathered } from '../verdict/result.ts';
import type { CampaignOptions } from './options.ts';

/** So long the findings that have ended a search may be run again and shortened, all together. */
const SHRINKING_MS = { usual: 30_000, stepped: 300_000 };

/** Whether a counterexample is held against the target, and no known deviation excuses it. */
export function isUnexcused(options: CampaignOptions, counterexample: Counterexample): boolean {
  return tolerate(options, counterexample) === undefined;
}

/** The same campaign. With `bail`, its first unexcused finding marks what is gathered as cut short, whoever has met it. */
export function bailing(options: CampaignOptions, gathered: Gathered): CampaignOptions {
  if (options.bail !== true) return options;
  const onCounterexample = (counterexample: Counterexample): void => {
    if (isUnexcused(options, counterexample)) gathered.bailed = true;
    options.onCounterexample?.(counterexample);
  };
  return { ...options, onCounterexample };
}

/** When shrinking that begins now must end. */
export function briefIfBailed({ adapter }: CampaignOptions, { bailed }: Gathered, endMs: EndMs): EndMs {
  return bailed ? Math.min(endMs, endAfter(SHRINKING_MS[adapter.stepping ? 'stepped' : 'usual'])) : endMs;
}

/** The same campaign, whose listener hears only of what is held against the target. */
export function tellingAccusations(options: CampaignOptions): CampaignOptions {
  const onCounterexample = (each: Counterexample): void => {
    if (accuses(options, each)) options.onCounterexample?.(each);
  };
  return { ...options, onCounterexample };
}
