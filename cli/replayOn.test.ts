import { expect, onTestFinished, test, vi } from 'vitest';
import { serve } from '../extensions/server/serve.ts';
import { expectProfile } from '../fixtures/read.ts';
import { referenceRules } from '../model/replication/rules.ts';
import { replayOn } from './replayOn.ts';

const file = new URL('../fixtures/corpus/slot-kept-on-timeout.json', import.meta.url);

test('a file is replayed on the target that is named, under the options that are given', async () => {
  expect(await replayOn(file, 'memory')).toEqual({ verdict: 'pass', failures: [] });
  expect(await replayOn(file, 'memory:slot-kept-on-timeout', { profile: 'documented-3.4' })).toMatchObject({
    verdict: 'fail',
    failures: [{ property: 'SL-4' }],
  });
  await expect(replayOn(file, 'mysql://root@127.0.0.1:1/')).rejects.toThrow(/--allow-destructive/);
});

test('the environment allows harm to the one target that it names', { tags: 'long' }, async () => {
  const server = await serve({
    host: '127.0.0.1',
    port: 0,
    profile: expectProfile('documented-3.4', 'test', ''),
    rules: referenceRules,
  });
  onTestFinished(() => server.close());
  onTestFinished(() => void vi.unstubAllEnvs());
  const target = `mysql://root@127.0.0.1:${server.port}/`;
  vi.stubEnv('TABLETPROOF_ALLOW_DESTRUCTIVE', `mysql://other@127.0.0.1:${server.port}/`);
  await expect(replayOn(file, target)).rejects.toThrow(`TABLETPROOF_ALLOW_DESTRUCTIVE=${target}`);
  vi.stubEnv('TABLETPROOF_ALLOW_DESTRUCTIVE', target);
  expect(await replayOn(file, target)).toEqual({ verdict: 'pass', failures: [] });
});
