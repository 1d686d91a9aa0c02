import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import type { Manifest } from '../../fixtures/parts/format.ts';
import { thisKit } from '../sharding/manifest.ts';
import { otherFrontends } from './otherFrontends.ts';

const manifest: Manifest = {
  ...{ kit: thisKit, target: 'slow', title: 'slow', capabilities: [], profile: 'documented-3.4' },
  ...{ suites: ['replication'], seed: 1, runs: 30, length: 5, shrink: 0 },
};
const noScenarios = { do: 'scenarios', first: 1, last: 0 } as const;

/** A module stands in for the frontend: it is slow to start, and logs its start and its end. */
async function startedEarly(whileStarting = '') {
  const folder = tempFolder();
  const [module, log] = [join(folder, 'slow.mjs'), join(folder, 'log')];
  writeFileSync(
    module,
    `import { appendFileSync } from 'node:fs';
    import { setTimeout } from 'node:timers/promises';
    const note = async (event) => appendFileSync(${JSON.stringify(log)}, event + ';');
    export default async ({ name }) => {
      await note('start');
      await setTimeout(200);
      ${whileStarting}
      const capabilities = new Set(['virtualTime']);
      return { mode: 'async', target: 'slow', profile: name, capabilities, open() {}, law() {}, close: () => note('end') };
    };`,
  );
  const others = await otherFrontends(1, { manifest, target: `module:${module}`, without: [], env: {} });
  onTestFinished(() => others.end());
  others.startEarly();
  return { others, events: () => readFileSync(log, 'utf8') };
}

test('the first job gets the target that was started early', async () => {
  const { others, events } = await startedEarly();
  await others.runWith(undefined)(noScenarios, 0);
  expect(events()).toBe('start;');
});

test('a target that is still starting is closed, and only once', async () => {
  const { others, events } = await startedEarly();
  await Promise.all([others.end(), others.end()]);
  expect(events()).toBe('start;end;');
});

test('the first job reports why the target does not start', async () => {
  const { others } = await startedEarly("throw new Error('no memory');");
  await expect(others.runWith(undefined)(noScenarios, 0)).rejects.toThrow('no memory');
});
