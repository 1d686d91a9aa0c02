/** How scenarios share systems, and that no failure gets lost between them. */

import { expect, test } from 'vitest';
import { searchCases } from '../../../engine/search/index.ts';
import { caseVerdict } from '../../../engine/verdict/cases.ts';
import { replayCase } from '../../../reports/cases/replay.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { Replicated } from '../stores/driver/store.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { check } from '../testing/verdicts.ts';
import { systemFixture } from './fixture.ts';
import type { TargetOptions } from './plannedTarget.ts';
import { reporting } from './reporting.ts';
import { SystemTarget } from './target.ts';

const scenario = (...steps: readonly { do: string; nodes?: string[] }[]): SystemScenario => ({
  system: 'replicated',
  steps,
});
const [write, crash] = [scenario({ do: 'write' }), scenario({ do: 'stop', nodes: ['leader'] })];
const searching = { purpose: 'search', isOver: () => false } as const;

function on<T>(open: OpenSystem, work: (target: SystemTarget) => Promise<T>, options?: TargetOptions): Promise<T> {
  return inFakeTime(async () => {
    const target = await SystemTarget.open(open, options);
    return work(target).finally(() => target.close());
  });
}

/** Each stored scenario is played three times. */
const searched = (open: OpenSystem, stored: readonly SystemScenario[], options?: TargetOptions) =>
  on(
    open,
    async (target) => {
      const result = await searchCases(target, { seed: 1, runs: 0, shrinkExecutions: 30, skipsGoals: true, stored });
      return { ...result, ...caseVerdict(target.properties, result) };
    },
    options,
  );

test('a failure that needs earlier scenarios is stored with just those, and replays', { tags: 'long' }, async () => {
  const open = () => forgetting((crashes) => crashes === 3);
  const [finding] = (await searched(open, [write, crash])).findings;
  const earlier = [{ steps: crash.steps }, { steps: crash.steps }];
  expect(finding).toMatchObject({ replay: 'reproduced', foundSize: 6, scenario: { ...crash, earlier } });
  const stored = { scenario: finding?.scenario ?? write };
  expect(systemFixture.check(systemFixture.write(stored.scenario))).toHaveProperty('value');
  const replayed = (system: OpenSystem) =>
    on(system, (target) => replayCase({ ...reporting, open: async () => target }, target, stored));
  expect([await replayed(open), await replayed(() => forgetting(() => false))]).toMatchObject([
    { verdict: 'fail' },
    { verdict: 'pass' },
  ]);
});

test('a loss that came once is a violation that did not replay', async () => {
  let crashes = 0;
  expect(await searched(() => forgetting(() => ++crashes === 1), [crash])).toMatchObject({
    verdict: 'violates',
    findings: [{ replay: 'not reproduced', repetition: { runs: 3, failures: 0 } }],
  });
});

test('a driver that breaks afterwards does not erase it', async () => {
  const systems = [forgetting(() => true)];
  expect(await searched(() => systems.pop() ?? Promise.reject(new Error('no port')), [crash])).toMatchObject({
    verdict: 'violates',
    interrupted: { message: expect.stringContaining('no port') },
    findings: [{ replay: 'not finished' }],
  });
});

test.each(['run', 'finish'])('an answer that comes after its scenario counts for it, if %s follows', async (next) => {
  const system = forgetting(() => false);
  const refusedLate: Replicated = {
    ...system,
    write: (id) => system.write(id).then((answer) => (id === 'w1' ? pause(60_000).then(() => 'failed') : answer)),
  };
  const systems = [refusedLate];
  await on(
    () => systems.pop() ?? forgetting(() => false),
    async (target) => {
      expect((await target.run(write, searching)).violations).toEqual([]);
      await pause(60_000);
      if (next === 'finish') await target.finish();
      else expect(await target.run(crash, searching)).toMatchObject({ violations: [], steps: 1 });
      expect(target.takeStrayRuns()).toMatchObject([{ scenario: write, run: { violations: [{ property: 'WQ-6' }] } }]);
    },
  );
});

test.each([
  [{}, {}, 1],
  [{ jobs: 2 }, {}, 2],
  [{ jobs: 2 }, { jobs: 3 }, 3],
])('a driver with %j and the options %j has %i systems open at most', async (members, options, expected) => {
  let [open, most] = [0, 0];
  const counting = () => {
    most = Math.max(most, ++open);
    return { ...forgetting(() => true), ...members, close: () => pause(100).then(() => open--) };
  };
  expect((await searched(counting, [crash, write, crash, write], options)).verdict).toBe('violates');
  expect([most, open]).toEqual([expected, 0]);
});

test('systems start together, and a scenario takes the first that is ready', async () => {
  const startsMs = [900_000, 1000, 200_000];
  let open = 0;
  const opening = async () => {
    await pause(startsMs.shift() ?? 0);
    open += 1;
    return { ...forgetting(() => false), close: async () => open-- };
  };
  const tookMs = await inFakeTime(async () => {
    const beganMs = performance.now();
    const target = await SystemTarget.open(opening, { jobs: 3, firstSystems: 3 });
    const runs = await Promise.all([write, write, write].map((each) => target.run(each, searching)));
    expect(runs).toMatchObject([{ steps: 1 }, { steps: 1 }, { steps: 1 }]);
    const endMs = performance.now();
    await target.finish();
    await target.close();
    await pause(900_000);
    return endMs - beganMs;
  });
  expect([startsMs, open]).toEqual([[], 0]);
  expect(tookMs).toBeLessThan(200_000);
});

test('a scenario that waits for a new system takes one that becomes free', async () => {
  let opened = 0;
  const opening = () => pause(opened++ === 0 ? 0 : 200_000).then(() => forgetting(() => false));
  await on(opening, async (target) => {
    const beganMs = performance.now();
    await Promise.all([write, write].map((each) => target.run(each, searching)));
    expect(performance.now() - beganMs).toBeLessThan(200_000);
  });
});

test('several jobs give the certificate of one', { tags: 'long' }, async () => {
  const scenariosOn = async (jobs: number) => {
    const { verdict, summaries = [] } = await check(() => memoryCluster(), { runs: 2, jobs });
    return { verdict, names: summaries.map(({ name }) => name).sort() };
  };
  expect(await scenariosOn(3)).toEqual({ ...(await scenariosOn(1)), verdict: 'conforms' });
});

test('a scenario gets a system of its size', async () => {
  const sizes: unknown[] = [];
  const open = (...size: (number | undefined)[]) => {
    sizes.push(size);
    return { ...(size[0] === 5 ? memoryCluster('five nodes') : memoryCluster()), clusterSizes: [3, 5, 7] };
  };
  await on(open, async (target) => {
    const run = (nodes: number) => target.run({ ...write, nodes }, searching);
    for (const nodes of [3, 5, 5, 3]) await run(nodes);
    expect(sizes).toEqual([[], [5], []]);
    await expect(run(4)).rejects.toThrow('4 among its clusterSizes');
    await expect(run(7)).rejects.toThrow('open() was asked for 7 nodes, and gave 3');
  });
});
