import type { CampaignOptions, CampaignResult, Counterexample, FailureKind, Progress } from '../../engine/index.ts';
import { findingKey, interimResult, isUnexcused } from '../../engine/index.ts';
import { UNLIMITED_RUNS } from '../options.ts';
import { progressText } from '../progress.ts';
import { runCampaign } from '../runCampaign.ts';
import type { Follower } from './following.ts';
import type { LiveFindings } from './liveFindings.ts';

/** What happens while a campaign runs. */
export interface Watching {
  readonly follower: Follower<CampaignResult>;
  readonly findings: LiveFindings;
  /** Called when all scenarios were judged, before each failure that is tried again, and told which one. */
  readonly onShrinking?: (finding: FailureKind | undefined) => void;
  /** What judges in place of a campaign. */
  readonly judge?: (options: CampaignOptions) => Promise<CampaignResult>;
}

/** Runs a campaign, shows its progress, and tells every finding at once, so that a killed run keeps it. */
export async function watchCampaign(
  options: CampaignOptions,
  { follower, findings, onShrinking, judge = runCampaign }: Watching,
): Promise<CampaignResult> {
  const { progress, signal } = follower;
  let standing = { runs: 0, commands: 0 };
  const best = new Map<string, Counterexample>();
  follower.track(() => interimResult(options, { ...standing, counterexamples: [...best.values()] }));
  // A real frontend shows dozens of known bugs, which must not look like failures in a log.
  const violations = new Set<string>();
  const startMs = performance.now();
  let latest: Progress | undefined;
  let isInFixedScenarios = false;
  const show = (): void => {
    if (latest === undefined) return;
    const of = latest.phase === 'scenarios' && options.runs === UNLIMITED_RUNS ? Infinity : latest.of;
    const state = { ...latest, of, failures: violations.size, isInFixedScenarios };
    progress.show(progressText(state, performance.now() - startMs, options.timeLimitMs));
  };
  const follow = (reached: Progress): void => {
    if (reached.phase === 'scenarios') standing = { runs: reached.done, commands: reached.commands };
    if (reached.phase === 'shrinking') onShrinking?.(reached.finding);
    latest = reached;
    show();
  };
  // After an interrupt the process is ending, so nothing may follow the campaign.
  return progress
    .during(() =>
      judge({
        ...options,
        onProgress: follow,
        onScenario: (isFixed) => {
          isInFixedScenarios = isFixed === true;
          show();
          options.onScenario?.(isFixed);
        },
        onFailure: findings.onFailure,
        onCounterexample: (counterexample) => {
          best.set(findingKey(counterexample), counterexample);
          // What is known need not be saved from a run that is killed.
          if (signal.aborted || !isUnexcused(options, counterexample)) return;
          violations.add(findingKey(counterexample));
          findings.onUnexcused(counterexample);
          follower.save();
        },
      }),
    )
    .finally(() => signal.aborted && new Promise(() => undefined));
}
