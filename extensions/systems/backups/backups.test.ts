import { expect, test } from 'vitest';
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
  ['deletes the newer', 'SN-2', 'keeps three'],
  ['ignores a failed upload', 'SN-2'],
  ['never deletes', 'SN-4'],
  ['forgets a failed deletion', 'SN-5'],
  ['leaves partial uploads', 'SN-5'],
  ['ignores a failed deletion', 'SP-3'],
];
const freedoms: readonly BackupFreedom[][] = [
  [],
  ['keeps three'],
  ['one object'],
  ['retries'],
  ['hides failures'],
  ['sweeps late'],
  ['takes a lock'],
  ['expires before it uploads'],
];
const changed = (change: object) => () => ({ ...memoryBackups(), ...change });

test.each(mutants)('a job that %s breaks %s, called or scheduled (%#)', async (flaw, property, ...traits) => {
  for (const all of [traits, [...traits, 'scheduled' as const]])
    expect(withVerdict('fail', await check(() => memoryBackups(flaw, ...all), { bail: true }))).toContain(property);
});

test('every property has a mutant', () => {
  expect(new Set(mutants.map(([, id]) => id))).toEqual(new Set(backups.properties.map(({ id }) => id)));
});

test.for(freedoms)('a sound job conforms, called or scheduled (%#)', { tags: 'long' }, async (traits) => {
  expect(complaints(await check(() => memoryBackups(...traits), { runs: 20 }))).toEqual([]);
  expect(complaints(await check(() => memoryBackups(...traits, 'scheduled', 'racy listing'), { runs: 3 }))).toEqual([]);
});

test('a restore that needs to write is no loss while uploads are denied, and hides none', async () => {
  expect(complaints(await check(() => memoryBackups('locks for a restore')))).toEqual([]);
  expect(withVerdict('fail', await check(() => memoryBackups('locks for a restore', 'deletes first')))).toEqual([
    'SN-2',
  ]);
});

test('a listing beside a running job may fail now and then', async () => {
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
  expect(withVerdict('unknown', result)).toEqual(['SN-1', 'SN-2', 'SN-5']);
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
