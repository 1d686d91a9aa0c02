import { expect, test } from 'vitest';
import { gridFacts } from '../../../reports/cases/grid.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import { type BackupFlaw, type BackupFreedom, memoryBackups } from '../testing/memoryBackups.ts';
import { check, complaints, withVerdict } from '../testing/verdicts.ts';
import { backups } from './kind.ts';

const mutants: readonly [BackupFlaw, property: string, ...BackupFreedom[]][] = [
  ['runs once', 'SN-1'],
  ['dies with a failed job', 'SN-1'],
  ['deletes first', 'SN-2'],
  ['deletes first', 'SN-2', 'keeps three'],
  ['deletes first', 'SN-2', 'retries'],
  ['deletes first', 'SN-2', 'takes a lock'],
  ['deletes before the manifest', 'SN-2'],
  ['deletes the newer', 'SN-2', 'keeps three'],
  ['ignores a failed upload', 'SN-2'],
  ['never deletes', 'SN-4'],
  ['forgets a failed deletion', 'SN-5'],
  ['leaves partial uploads', 'SN-5'],
  ['ignores a failed deletion', 'SP-3'],
];
/** These need the faults of a job file. Each comes with what its finding must say. */
const subtleMutants: readonly [BackupFlaw, property: string, words: string, ...BackupFreedom[]][] = [
  ['hides failures', 'SN-25', 'reports success'],
  ['cleans up after a failure', 'SN-2', 'deny all uploads', 'keeps a week'],
  ['expires too early', 'SN-2', 'before it was 7 days old', 'keeps a week'],
  ['takes a failed listing for an empty one', 'SN-2', 'refused request 3, `LIST manifests`'],
  ['takes a failed listing for an empty one', 'SN-2', 'refused every try of request 3', 'retries once'],
  ['reads one page', 'SN-25', 'short pages'],
  ['rolls back blindly', 'SP-3', 'lost the answer to request 2'],
  ['sorts as text', 'SN-25', 'run 10 reports success'],
  ['has no mutex', 'SP-3', 'a second run overlapped at request 2'],
  ['leaves its mutex', 'SN-1', 'the job fails: locked'],
  ['leaves its mutex', 'SN-1', 'the job does not end', 'waits for its mutex'],
  ['saves a failed dump', 'SP-3', 'the source is missing'],
  ['deletes by prefix', 'SP-10', 'belongs to a neighbour'],
  ['moves its source', 'SP-10', 'changed its source'],
];
const freedoms: readonly BackupFreedom[][] = [
  [],
  ['keeps three'],
  ['one object'],
  ['retries'],
  ['waits for its mutex'],
  ['retries once'],
  ['sweeps late'],
  ['takes a lock'],
  ['expires before it uploads'],
];
const changed = (change: object) => () => ({ ...memoryBackups(), ...change });

test.for(mutants)(
  'a job that %s breaks %s, called or scheduled (%#)',
  { tags: 'long' },
  async ([flaw, property, ...traits]) => {
    const only = { bail: true, properties: [property] };
    // A false report of success would count too, and may come before the harm that the mutant is made for.
    const notPromised = property === 'SN-25' ? {} : { 'SN-25': 'it has mutants of its own' };
    for (const all of [traits, [...traits, 'scheduled' as const]]) {
      const result = await check(() => ({ ...memoryBackups(flaw, ...all), notPromised }), only);
      expect(withVerdict('fail', result)).toContain(property);
    }
  },
);

test.for(subtleMutants)('a job that %s breaks %s: %s', { tags: 'long' }, async ([flaw, property, words, ...traits]) => {
  const open = () => memoryBackups(flaw, 'controlled', ...traits);
  const { findings } = await check(open, { bail: true });
  const found = findings.find(({ failure, alsoBreaks = [] }) => [failure.property, ...alsoBreaks].includes(property));
  expect(found).toMatchObject({ status: 'violation', failure: { message: expect.stringContaining(words) } });
  expect(found?.scenario.steps.map((step) => step.do)).not.toContain('sweep');
});

test('a sample of a large job has its last upload, and counts what it leaves out', { tags: 'long' }, async () => {
  const open = () => ({ ...memoryBackups('rolls back blindly', 'many objects', 'controlled'), sweepMs: 1 });
  const { findings, summaries } = await check(open, { bail: true, scenarios: ['in turn, kill', 'in turn, lose'] });
  expect(findings[0]?.failure.message).toContain('lost the answer to request 22');
  expect(gridFacts(summaries)[0]).toMatch(/kill 6 of 45, overlap 0 of 45/);
});

test('the last upload is found by denials alone', { tags: 'long' }, async () => {
  const open = () => {
    const job = memoryBackups('deletes before the manifest', 'many objects');
    const denySome: typeof job.denySome = async (request, ...rest) =>
      request === 'put' && job.denySome?.('put', ...rest);
    return { ...job, denySome, sweepMs: 1 };
  };
  expect((await check(open, { bail: true })).findings[0]?.failure.message).toContain('allow 21 uploads');
});

test('a counter that starts at 10 is followed until it has three digits', { tags: 'long' }, async () => {
  const { findings } = await check(() => memoryBackups('sorts as text', 'starts at ten'), { bail: true });
  expect(findings[0]?.scenario.steps).toEqual([{ do: 'nights', until: 91 }]);
});

test('what a job declares is respected', { tags: 'long' }, async () => {
  expect(
    complaints(await check(() => ({ ...memoryBackups('controlled', 'has no mutex'), overlaps: false }), { runs: 9 })),
  ).toEqual([]);
  expect(complaints(await check(() => memoryBackups('controlled', 'leaves its mutex', 'can be unlocked')))).toEqual([]);
  expect(complaints(await check(() => memoryBackups('controlled', 'keeps a week'), { runs: 9 }))).toEqual([]);
});

test('a copy named latest is no snapshot too many', { tags: 'long' }, async () => {
  expect(complaints(await check(() => memoryBackups('controlled', 'keeps three', 'lists a copy')))).toEqual([]);
});

test('a copy named latest replaces no snapshot', { tags: 'long' }, async () => {
  const open = () => ({ ...memoryBackups('controlled', 'keeps three', 'lists a copy'), keep: 4 });
  const { findings } = await check(open, { bail: true });
  expect(findings[0]?.failure.message).toContain('(copies count once)');
});

test('a flaw that needs no fault is not blamed on the fault that came before it', { tags: 'long' }, async () => {
  const { findings } = await check(() => memoryBackups('controlled', 'keeps three', 'deletes the newer'));
  expect(findings).toMatchObject([{ failure: { message: expect.stringMatching(/^snapshot s\d+ was lost/) } }]);
});

test('ordinary nights come first, then each fault, and the certificate tells what happened', {
  tags: 'long',
}, async () => {
  const { summaries = [], caught } = await check(() => memoryBackups('controlled', 'keeps three'));
  const names = summaries.map(({ name = '' }) => name);
  expect(names.slice(0, 3)).toEqual(['night after night', 'uploads are denied', 'the source is missing']);
  for (const fault of ['read', 'kill', 'refuse', 'lose', 'second run', 'pages', 'neighbour', 'deletions'])
    expect(names.join()).toContain(fault);
  expect(caught.join('\n')).toContain(
    'the job was killed at 5 of 5 requests, and each time at least 3 backups could be restored',
  );
  expect(caught.join('\n')).toContain(
    'in 7 runs, uploads were refused: the job reported failure, and each time 3 backups',
  );
});

test('a whole week of nights in a row passes, however many runs came before', { tags: 'long' }, async () => {
  const open = () => ({ ...memoryBackups('controlled', 'keeps a week', 'expires too early'), keepAtMost: 7 });
  expect((await check(open, { bail: true })).findings[0]?.failure.message).toContain('before it was 7 days old');
});

test('expiry by age that is never seen does not pass', async () => {
  const open = () => memoryBackups('controlled', 'keeps a week', 'never deletes');
  expect(complaints(await check(open, { properties: ['SN-4'] }))).toEqual([
    expect.stringContaining('clock cannot be moved'),
  ]);
});

test('a repository that can no longer be read has failed, though only one ever does', async () => {
  let opened = 0;
  const open = () => {
    const [job, isFirst] = [memoryBackups(), ++opened === 1];
    return {
      ...job,
      sweepMs: 1,
      list: () => (isFirst && job.denied() ? Promise.reject(new Error('corrupt')) : job.list()),
    };
  };
  const { findings } = await check(open, { bail: true });
  expect(findings).toMatchObject([{ status: 'violation', failure: { kind: 'repository cannot be read' } }]);
});

test('every property has a mutant', () => {
  expect(new Set([...mutants, ...subtleMutants].map(([, id]) => id))).toEqual(
    new Set(propertiesOf(backups).map(({ id }) => id)),
  );
});

test.for(freedoms)('a sound job conforms, called or scheduled (%#)', { tags: 'long' }, async (traits) => {
  // A job that never gives up cannot show what it would report then.
  const unchecked = traits.includes('retries') ? [expect.stringMatching(/^SN-25: the job still waited/)] : [];
  for (const all of [traits, [...traits, 'controlled' as const]]) {
    const result = await check(() => memoryBackups(...all), { runs: 20 });
    expect([result.verdict, complaints(result)]).toEqual(['conforms', unchecked]);
  }
  expect(complaints(await check(() => memoryBackups(...traits, 'scheduled', 'racy listing'), { runs: 1 }))).toEqual([]);
});

test('a restore that needs to write is no loss while uploads are denied, and hides none', {
  tags: 'long',
}, async () => {
  expect(complaints(await check(() => memoryBackups('locks for a restore')))).toEqual([]);
  expect(withVerdict('fail', await check(() => memoryBackups('locks for a restore', 'deletes first')))).toEqual([
    'SN-2',
  ]);
});

test('a listing beside a running job may fail now and then', { tags: 'long' }, async () => {
  const open = () => {
    const job = memoryBackups('scheduled');
    let calls = 0;
    return { ...job, list: () => (++calls % 7 ? job.list() : Promise.reject(new Error('no such key'))) };
  };
  expect(complaints(await check(open, { properties: ['SN-2'] }))).toEqual([]);
});

test('keepAtMost excuses no job that never deletes', async () => {
  const result = await check(() => ({ ...memoryBackups('never deletes'), keepAtMost: 9 }), { properties: ['SN-4'] });
  expect(withVerdict('fail', result)).toEqual(['SN-4']);
  await expect(check(changed({ keep: 2, keepAtMost: 1 }))).rejects.toThrow('keepAtMost must not be less than keep');
});

test('a fault that the job never meets decides nothing', async () => {
  const result = await check(changed({ deny: async () => {}, denySome: undefined }));
  expect(withVerdict('unknown', result)).toEqual(['SN-2', 'SP-3', 'SN-25', 'SN-1', 'SN-5']);
});

test.each([
  [{ list: async () => ['s1'] }, 'list() returned a wrong form'],
  [{ backup: () => Promise.reject(new Error('wrong password')) }, 'backup() threw: wrong password'],
  [{ backup: () => new Promise(() => {}) }, 'backup() did not return'],
])('a broken driver gives unknown (%#)', async (change, why) => {
  expect(await check(changed(change))).toMatchObject({
    verdict: 'unknown',
    interrupted: { message: expect.stringContaining(why) },
  });
});

test('a driver must say how its job runs', async () => {
  await expect(check(changed({ backup: undefined }))).rejects.toThrow('either backup() or intervalMs');
});
