import { fileURLToPath } from 'node:url';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { type CampaignResult, runCampaign } from '../../engine/index.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { suites } from '../../properties/questions/index.ts';
import { type Findings, findingsOf } from '../findings.ts';
import { namedByAdapter } from '../namedTarget.ts';

/** The recorded case of a planted fault. */
export function recordedCase(mutant: string): Scenario {
  return readFixture(fileURLToPath(new URL(`../../fixtures/corpus/${mutant}.json`, import.meta.url))).scenario;
}

/** What a campaign gives that meets a planted fault in this one scenario. */
export function planted(
  mutant: string,
  scenario = recordedCase(mutant),
  shrinkExecutions = 0,
): Promise<CampaignResult> {
  const profile = profiles['documented-3.4'];
  return runCampaign({
    ...{ profile, suites, seed: 1, runs: 0, length: 1, timeLimitMs: undefined, shrinkExecutions },
    adapter: memoryAdapter(profile, mutantNamed(mutant), `memory:${mutant}`),
    properties: properties.filter(({ form }) => form !== 'law'),
    earlier: [{ property: 'DU-1', scenario }],
  });
}

/** The findings of some results together. */
export function told(result: CampaignResult, ...more: readonly CampaignResult[]): Findings {
  const counterexamples = [result, ...more].flatMap((each) => each.counterexamples);
  return findingsOf({ ...result, counterexamples }, { out: 'out', named: namedByAdapter(result), complete: true });
}

/** A result in which the table is named `<script>`, and the target tries to break out of every format. */
export async function hostile(): Promise<CampaignResult> {
  const evil = '"><img src=x onerror=alert(1)></script>]]> %0A\n::error::x \u001b[2J\uffff ``` {0}';
  const text = JSON.stringify(await planted('lagging-replica-read'));
  return JSON.parse(text.replace(/\bt1\b/g, '<script>').replace(/\bl1\b/g, JSON.stringify(evil).slice(1, -1)));
}
