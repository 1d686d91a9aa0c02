import { expect, test } from 'vitest';
import { TargetError } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { profileNamed } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import { judgeLaw } from './laws.ts';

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

test('a target may diagnose by the table of the releases if it says so, and is then held to that table', {
  tags: 'long',
}, async () => {
  const reference = memoryAdapter(profile);
  const brokenBy = async (table: string, said: object): Promise<readonly string[]> => {
    const rules = { ...profile, forceRedundantBy: table };
    const law: typeof reference.law = (call) =>
      Object.assign({}, reference.law({ ...call, args: [call.args[0], rules] }), said);
    const laws = propertiesOf(['replication'])
      .filter((each) => each.form === 'law')
      .filter(({ id }) => ['TH-1', 'TH-8', 'TH-12'].includes(id));
    const results = await Promise.all(laws.map((each) => judgeLaw(each, { ...reference, law }, profile, 1, 100)));
    return results.flatMap(({ counterexample }) => counterexample?.property ?? []);
  };
  expect(await brokenBy('count', {})).toEqual(['TH-1', 'TH-8', 'TH-12']);
  expect(await brokenBy('count', { forceRedundantBy: 'count' })).toEqual([]);
  expect(await brokenBy('backend', { forceRedundantBy: 'count' })).toContain('TH-1');
});
