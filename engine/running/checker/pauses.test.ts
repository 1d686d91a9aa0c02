import { expect, test } from 'vitest';
import type { AsyncAdapter, Capability } from '../../../adapters/adapter.ts';
import { inspectedAdapter } from '../../../adapters/testing/inspected.ts';
import { compareBuilds } from '../../../extensions/compare/compare.ts';
import { profiles } from '../../../model/profile.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import { runCampaign } from '../../runCampaign.ts';
import { testScenario } from '../../testing/index.ts';

const profile = profiles['documented-3.4'];
const scenario = testScenario([{ do: 'pause', method: 'Bin.erase', lock: 'database', seconds: 3 }]);
const remark = expect.stringMatching(/old-bug proves nothing, since command 1 .* lacks Bin.erase/);

function build(hasPoint: boolean): AsyncAdapter {
  const adapter = inspectedAdapter(
    () => [],
    ({ command }) =>
      command.do === 'pause' && !hasPoint ? { kind: 'refused', message: 'it lacks Bin.erase' } : undefined,
  );
  const stepping = { ...(adapter.stepping ?? expect.unreachable()), seeds: () => ({ scenarios: [], ways: {} }) };
  return { ...adapter, capabilities: new Set<Capability>([...adapter.capabilities, 'pause']), stepping };
}

test.each([true, false])(
  'a campaign tells of a stored case only if its point is missing (there: %s)',
  async (hasPoint) => {
    const remarks: string[] = [];
    await runCampaign({
      ...{ adapter: build(hasPoint), profile, suites: ['replication'], properties: incidentProperties },
      ...{ seed: 1, runs: 0, length: 1, shrinkExecutions: 0, timeLimitMs: undefined },
      earlier: [{ property: 'LK-3', scenario, source: 'old-bug' }],
      onUntried: (text) => remarks.push(text),
    });
    expect(remarks).toEqual(hasPoint ? [] : [remark]);
  },
);

test('so does a comparison', async () => {
  const fixedBugs = [{ id: 'old-bug', scenario }];
  const { remarks } = await compareBuilds({ base: build(false), target: build(false), fixedBugs, runs: 1, length: 1 });
  expect(remarks).toContainEqual(remark);
});
