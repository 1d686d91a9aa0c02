import type { CampaignOptions, CampaignResult, FailureKind, Progress } from '../../engine/index.ts';
import { findingKey, isUnexcused } from '../../engine/index.ts';
import { interimResult, type Standing, withCounterexample } from '../../reports/interim.ts';
import { UNLIMITED_RUNS } from '../options.ts';
import { progressText, type SearchProgress } from '../progress.ts';
import { runCampaign } from '../runCampaign.ts';
import type { LiveFindings } from './liveFindings.ts';

/** What happens while a campaign runs. */
export interface Watching {
  readonly progress: SearchProgress;
  readonly findings: LiveFindings;
  /** Called with what is known whenever a counterexample was found or became shorter, before the campaign goes on. */
  readonly onFinding: (result: CampaignResult) => void;
  /** Called when all scenarios were judged, before each failure that is tried again, and told which one. */
  readonly onShrinking?: (finding: FailureKind | undefined) => void;
  /** Once it is true, nothing more is told, and no result is given: the process is ending. */
  readonly isInterrupted: () => boolean;
  /** What judges in place of a campaign. */
  readonly judge?: (options: CampaignOptions) => Promise<CampaignResult>;
}

/** Runs a campaign, shows its progress, and tells every finding at once, so that a killed run keeps it. */
export async function watchCampaign(
  options: CampaignOptions,
  { progress, findings, onFinding, onShrinking, isInterrupted, judge = runCampaign }: Watching,
): Promise<CampaignResult> {
  let standing: Standing = { runs: 0, commands: 0, counterexamples: [] };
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
    if (reached.phase === 'scenarios') standing = { ...standing, runs: reached.done, commands: reached.commands };
    if (reached.phase === 'shrinking') onShrinking?.(reached.finding);
    latest = reached;
    show();
  };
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
          standing = { ...standing, counterexamples: withCounterexample(standing.counterexamples, counterexample) };
          // What is known need not be saved from a run that is killed.
          if (isInterrupted() || !isUnexcused(options, counterexample)) return;
          violations.add(findingKey(counterexample));
          findings.onUnexcused(counterexample);
          onFinding(interimResult(options, standing));
        },
      }),
    )
    .finally(() => isInterrupted() && new Promise(() => undefined));
}
