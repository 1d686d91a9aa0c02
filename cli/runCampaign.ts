import { type CampaignOptions, type CampaignResult, runCampaign as run } from '../engine/index.ts';
import { redactorOfEnvironment, withoutSecrets } from './secrets.ts';
import { sourcesLackedBy } from './targets/scenarioSources.ts';

/**
 * Checks a target: the fixed scenarios of its main promises, its pure decisions, then random scenarios until their number or the time is
 * reached; then each failure is shrunk. A property that fails keeps its first failure of each kind, and the others go on being checked.
 */
export async function runCampaign(given: CampaignOptions): Promise<CampaignResult> {
  return withoutSecrets(await runWithBaseline(given), redactorOfEnvironment());
}

async function runWithBaseline(given: CampaignOptions): Promise<CampaignResult> {
  const options = { ...given, targetSources: await sourcesLackedBy(given.adapter) };
  const { baseline } = options;
  if (baseline === undefined) return run(options);
  const { Baseline } = await import('../extensions/compare/baseline/baseline.ts');
  return run(options, (fitted, endMs) => new Baseline(fitted, baseline, endMs));
}
