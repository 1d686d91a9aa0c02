import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { testCampaign } from '../engine/testing/index.ts';
import { simulationSources } from '../extensions/simulation/scenarios/sources.ts';
import { sharedDataAbilities } from '../extensions/simulation/sharedData/stepped/abilities.ts';
import { profiles } from '../model/profile.ts';
import { runCampaign } from './runCampaign.ts';

test("a user's dense adapter with shared data gets the scenarios of a stepped frontend", async () => {
  const adapter = {
    ...memoryAdapter(profiles['documented-3.4']),
    topology: sharedDataAbilities.topology,
    isDense: true,
  };
  const rows = vi.spyOn(simulationSources, 'sharedData');
  onTestFinished(() => rows.mockRestore());
  const result = await runCampaign(testCampaign({ adapter, suites: ['snapshot'], properties: [], runs: 1, length: 5 }));
  expect([result.runs, rows.mock.calls.length > 0]).toEqual([1, true]);
});
