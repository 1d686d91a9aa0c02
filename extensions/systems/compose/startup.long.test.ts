// Starts that take their time. These tests need the images `base` and `valkey` of tools/compose/standIns.sh, and run
// only on an engine of tools/compose/withEngine.sh, which sets the variable below.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { Engine } from '../../host/containers/engine.ts';
import { Scope } from '../../host/processes/scope.ts';
import type { Store } from '../stores/driver/store.ts';
import { composeSystem } from './index.ts';
import { createFixedNetworks } from './networks.ts';
import { Stack } from './stack.ts';
import { clusterOf } from './testing/projects.ts';

const slowStore = `
services:
  store: { image: 'valkey/valkey:9', command: valkey-server }
x-tabletproof:
  client: commands
  nodes: [store]
  service: store
  setup: [{ service: store, run: valkey-cli ping }]
  write: valkey-cli sadd ids $$ID
  read: valkey-cli smembers ids`;

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1')('a start', () => {
  test('repeats a setup for a minute if the client cannot ask the nodes', async () => {
    const path = join(tempFolder(), 'compose.yaml');
    writeFileSync(path, slowStore);
    // The clock moves only with the attempts.
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    vi.spyOn(Stack.prototype, 'run').mockImplementation(async () => {
      nowMs += 15_000;
      if (nowMs < 60_000) throw new Error('Connection refused');
    });
    const scope = new Scope();
    onTestFinished(() => scope.close().then(() => void vi.restoreAllMocks()));
    expect(await scope.run(composeSystem<Store>(path))).toMatchObject({ nodes: ['store'] });
  });

  test('waits for a fixed subnet that an earlier copy still has', async () => {
    const engine = await Engine.open();
    const cluster = clusterOf({}, {}, { networks: { default: { ipam: { config: [{ subnet: '10.77.0.0/24' }] } } } });
    const earlier = engine.lease();
    const later = engine.lease();
    onTestFinished(later.release);
    await createFixedNetworks(engine.docker, earlier, cluster);
    const attempts = vi.spyOn(engine.docker, 'createNetwork');
    const creating = createFixedNetworks(engine.docker, later, cluster);
    await Promise.race([creating, vi.waitUntil(() => attempts.mock.calls.length > 1, { timeout: 120_000 })]);
    await earlier.release();
    await expect(creating).resolves.toBeUndefined();
  });
});
