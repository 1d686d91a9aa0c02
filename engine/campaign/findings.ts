import type { ScenarioFinding } from '../running/findings.ts';
import { isUnconfirmed, unshrunk } from '../running/findings.ts';
import { findingKey } from '../search/finding.ts';
import { checkedAsMet } from '../tolerating/accusations.ts';
import { afterRun } from '../tolerating/doubts.ts';
import { joined } from '../tolerating/occurrences.ts';
import { mustComeAgain } from '../tolerating/recurrence.ts';
import { tolerateFound } from '../tolerating/tolerate.ts';
import type { Totals } from '../verdict/result.ts';
import { addFound, isNews } from '../verdict/tally.ts';
import type { CampaignOptions } from './options.ts';

/** The first failure of each kind is kept, and told at once so that a run that is killed has not lost it. */
export function keep(options: CampaignOptions, totals: Totals, found: ScenarioFinding): void {
  if (!isNews(totals, found)) return;
  addFound(totals, found);
  options.onCounterexample?.(unshrunk(found, options.properties));
}

/** A failure that was met just now, with the sound system that fails alike, if it would count against the target. */
export function asChecked(options: CampaignOptions, found: ScenarioFinding): ScenarioFinding {
  return isNew(options, found) ? checkedAsMet(options, found) : found;
}

/** Whether a failure counts against the target, or will when it comes again. The others are not tried again. */
export function isNew(options: CampaignOptions, found: ScenarioFinding): boolean {
  const rule = tolerateFound(options, found)?.rule;
  return rule === undefined || rule === 'unconfirmed';
}

/** A failure that was met just now, in doubt if it must come again to count. */
export function asUnconfirmed(options: CampaignOptions, found: ScenarioFinding): ScenarioFinding {
  const mustRecur = isNew(options, found) && mustComeAgain(options, found.failure);
  return mustRecur ? { ...found, repetition: { runs: 0, failures: 0 } } : found;
}

/** A failure that a scenario has met, as it stands beside what the campaign has met before. */
export type Weigh = (met: ScenarioFinding) => ScenarioFinding;

/**
 * For scenarios that begin now: they confirm what is in doubt by now, if they show that too. Those that run side by side do not confirm
 * each other, because one bad moment can mislead them all.
 */
export function weighing(options: CampaignOptions, totals: Totals): Weigh {
  const unconfirmed = new Set([...totals.found].filter(([, found]) => isUnconfirmed(found)).map(([key]) => key));
  return (met) => {
    const found = asUnconfirmed(options, met);
    const key = findingKey(found.failure);
    const first = unconfirmed.has(key) && isUnconfirmed(found) ? totals.found.get(key) : undefined;
    if (first === undefined || !isUnconfirmed(first)) return found;
    return afterRun({ ...first, failure: joined(first.failure, found.failure) }, true);
  };
}

/** Whether a failure is to be run again and shortened. */
export function isWorthShrinking(options: CampaignOptions, found: ScenarioFinding): boolean {
  return tolerateFound(options, found) === undefined;
}
