import { expect, test } from 'vitest';
import { TargetError } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { profileNamed } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';

const profile = profileNamed('documented-3.4') ?? expect.fail('no such profile');

test('a target that answers only some decisions is judged by those, and the rest is unknown', async () => {
  const reference = memoryAdapter(profile);
  const law: typeof reference.law = (call) => {
    if (call.law !== 'quorumSize') throw new TargetError('unable', `nobody can say ${call.law}`);
    return reference.law(call);
  };
  const options = { adapter: { ...reference, law }, profile, seed: 1, runs: 2, length: 5, timeLimitMs: undefined };
  const laws = propertiesOf(['replication']).filter(({ form }) => form === 'law');
  const result = await runCampaign({ ...options, properties: laws, suites: ['replication'], shrinkExecutions: 0 });
  expect(result.interrupted).toBeUndefined();
  const verdicts = new Map(result.properties.map(({ id, verdict, reason }) => [id, reason ?? verdict]));
  expect(verdicts.get('WQ-1')).toBe('pass');
  expect(verdicts.get('WQ-17')).toBe('nobody can say updateVersions');
});
