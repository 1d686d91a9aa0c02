/** How `--time` is divided between opening the target, the search and the report. The engine's `Budget` divides the search. */
import type { CampaignOptions } from '../engine/index.ts';
import { partOf, type TimeShare } from '../engine/search/index.ts';

/**
 * The `ending` is for starting the program, for the step that runs last, and for closing the target and a report without findings.
 * However long the target takes to open, that costs the search no more than the `openingShare`, and leaves it the `leastShare`.
 */
const overheads = {
  campaign: { ending: { share: 0.15, mostMs: 10_000 }, openingShare: 0.4, leastShare: 0 },
  cases: { ending: { share: 0.04, mostMs: 15_000 }, openingShare: 1, leastShare: 0 },
  comparison: { ending: { share: 0.04, mostMs: 4_000 }, openingShare: 1, leastShare: 0.3 },
};
/** For telling the findings on a running cluster, whose whole recording is read and judged again. */
const forRecording: TimeShare = { share: 0.04, mostMs: 600_000 };
/** For running each finding again beside the reference, and writing its files. */
const forFindings = { share: 0.25, eachMs: 200 };

/** How long a search may take so that the whole command ends within `--time`, of which `openingMs` have passed. */
export function searchTime(
  search: keyof typeof overheads,
  timeMs: number | undefined,
  openingMs: number,
): number | undefined {
  const { ending, openingShare, leastShare } = overheads[search];
  return (
    timeMs &&
    Math.max(leastShare * timeMs, timeMs - partOf(timeMs, ending) - Math.min(openingShare * timeMs, openingMs))
  );
}

/**
 * The same for a campaign, which also keeps time to report each finding.
 * @param isRunning whether the target's time passes by itself.
 */
export function timeBudget(
  timeMs: number | undefined,
  openingMs: number,
  isRunning: boolean,
): Pick<CampaignOptions, 'timeLimitMs' | 'reportMs'> {
  if (timeMs === undefined) return { timeLimitMs: undefined };
  return {
    timeLimitMs: searchTime('campaign', timeMs, openingMs),
    reportMs: (findings) =>
      Math.min(forFindings.share * timeMs, findings * forFindings.eachMs) +
      (isRunning && findings > 0 ? partOf(timeMs, forRecording) : 0),
  };
}
