import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { tabletproof } from '../testing/judging.ts';

const folder = tempFolder();

describe('replay', () => {
  test('of several files tells each and ends with the worst', { tags: 'long' }, async () => {
    const generated = join(folder, 'generated');
    const made = await tabletproof([
      'generate',
      'queued-twice',
      'quorum-exactly',
      '--runs',
      '50',
      '--shrink',
      '200',
      '--out',
      generated,
    ]);
    expect(made).toMatchObject({ code: 0 });
    const files = ['queued-twice', 'quorum-exactly'].map((name) => join(generated, `${name}.json`));
    const passed = await tabletproof(['replay', ...files, '--format', 'json']);
    expect(JSON.parse(passed.out).fixtures.map(({ verdict }: { verdict: string }) => verdict)).toEqual([
      'pass',
      'pass',
    ]);
    expect(passed.code).toBe(0);
    const failed = await tabletproof(['replay', ...files, '--target', 'memory:queued-twice', '--format', 'json']);
    expect(JSON.parse(failed.out).fixtures).toMatchObject([{ path: files[0], verdict: 'fail' }, { verdict: 'pass' }]);
    expect(failed.code).toBe(1);
  });

  test('of a failure says what is left of it when the faults have ended, unless told not to', async () => {
    const replaying = [
      'replay',
      'fixtures/corpus/one-succeeds-with-none.json',
      '--target',
      'memory:one-succeeds-with-none',
    ];
    expect((await tabletproof(replaying)).out).toMatch(
      /^harm: lost for good: \d+ min after the faults have ended, no replica/m,
    );
    expect((await tabletproof([...replaying, '--no-harm'])).out).not.toContain('harm:');
  });

  test('of a missing file is 66, of a broken one 65, and nothing is printed', async () => {
    const broken = join(folder, 'broken.json');
    writeFileSync(broken, '{"profile": "documented-3.4", "suite": "replication", "topology": {}}');
    expect(await tabletproof(['replay', join(folder, 'nowhere.json')])).toMatchObject({ code: 66, out: '' });
    const { code, out, err } = await tabletproof(['replay', broken]);
    expect([code, out]).toEqual([65, '']);
    expect(err).toMatch(/broken\.json:1:1: "commands" is missing; expected the keys profile, suite/);
  });

  test('of nothing that can be judged is 2', async () => {
    const empty = join(folder, 'empty.json');
    const backends = [{ name: 'b1', disks: [{ medium: 'HDD', totalBytes: 1 }] }] as const;
    const scenario = testScenario([], { topology: { backends } });
    writeFileSync(empty, JSON.stringify(scenario));
    expect(await tabletproof(['replay', empty])).toMatchObject({ code: 2, out: expect.stringContaining('vacuous') });
  });

  test('shows with --trace what trace.md tells of a counterexample', { tags: 'long' }, async () => {
    const target = ['--target', 'memory:lagging-replica-read'];
    const out = join(folder, 'traced');
    // A trace picks its rows for the property that fails, so the replay must fail the same one first.
    const drawn = ['--property', 'DU-1', '--runs', '20', '--shrink', '60', '--bail'];
    await tabletproof(['certify', ...target, ...drawn, '--out', out]);
    const [name = ''] = readdirSync(join(out, 'counterexamples'));
    const place = join(out, 'counterexamples', name);
    const told = readFileSync(join(place, 'trace.md'), 'utf8').replace(/\\|\*\*/g, '');
    const { out: text } = await tabletproof(['replay', join(place, 'fixture.json'), ...target, '--trace']);
    const steps = told.slice(told.indexOf('\n1. '), told.indexOf('## On the reference')).trim();
    expect(steps).toMatch(/\n {3}- tablet /);
    expect(text).toContain(steps);
  });
});
