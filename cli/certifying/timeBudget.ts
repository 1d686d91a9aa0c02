import type { CampaignOptions } from '../../engine/index.ts';

/** A part of `--time`, up to a limit. */
interface Reserve {
  readonly share: number;
  readonly mostMs: number;
}

/** For starting the program, for the command that is under way at the end, and for a report without findings. */
const forEnding: Reserve = { share: 0.15, mostMs: 10_000 };

/** For telling the findings on a running cluster, whose whole recording is read and judged again. */
const forRecording: Reserve = { share: 0.04, mostMs: 600_000 };

/** For running one finding again beside the reference, and writing its files. */
const FINDING_MS = 200;

/** However long the rest takes, the target must get some time. */
const mostShares = { opening: 0.4, findings: 0.25 };

/**
 * How long a campaign may take so that the whole run ends within `--time`.
 *
 * @param openingMs how long it took to open the target.
 * @param isRunning whether the target's time passes by itself.
 */
export function timeBudget(
  timeMs: number | undefined,
  openingMs: number,
  isRunning: boolean,
): Pick<CampaignOptions, 'timeLimitMs' | 'reportMs'> {
  if (timeMs === undefined) return { timeLimitMs: undefined };
  const kept = ({ share, mostMs }: Reserve): number => Math.min(share * timeMs, mostMs);
  return {
    timeLimitMs: timeMs - kept(forEnding) - kept({ share: mostShares.opening, mostMs: openingMs }),
    reportMs: (findings) =>
      kept({ share: mostShares.findings, mostMs: findings * FINDING_MS }) +
      (isRunning && findings > 0 ? kept(forRecording) : 0),
  };
}
