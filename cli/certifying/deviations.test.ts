import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof, unwrapped } from '../testing/judging.ts';

const folder = tempFolder();

/** Runs `certify` on a day; what the file of deviations says is written first. */
async function certify(args: readonly string[], day = '2026-06-15', deviations?: string) {
  const file = join(folder, 'known.yaml');
  if (deviations !== undefined) writeFileSync(file, deviations);
  const known = deviations === undefined ? [] : ['--deviations', file];
  const report = join(folder, 'report');
  const certifying = ['certify', ...args, ...known, '--shrink', '0', '--out', report];
  return { ...unwrapped(await tabletproof(certifying, {}, () => new Date(`${day}T23:59:59Z`))), report };
}

describe('the main branch judged by the documents', () => {
  const main = ['--target', 'memory:starrocks-main', '--suite', 'snapshot'];

  test('conforms with the deviations that are shipped, and says so', { tags: 'long' }, async () => {
    const { code, out, report } = await certify([
      ...main,
      '--runs',
      '20',
      '--deviations',
      'starrocks-main',
      '--verbose',
    ]);
    expect(out).toMatch(/\nconforms with \d+ known deviations: \d+ pass, \d+ known\n/);
    expect(out).toMatch(
      /(^|\n)SN-3 \(nothing listed\) is known, seen: the old snapshot expires .* \[docs\/.*#hand-over\]\n/,
    );
    expect(code).toBe(0);
    expect(readFileSync(join(report, 'report.md'), 'utf8')).toContain('## Known deviations');
    expect((await tabletproof(['validate', join(report, 'report.json')])).code).toBe(0);
  });

  test('is given the time in which it gives a dead backend up', { tags: 'long' }, async () => {
    const replacing = ['--target', 'memory:starrocks-main', '--property', 'SC-11', '--runs', '1'];
    expect(await certify([...replacing, '--deviations', 'starrocks-main'])).toMatchObject({ code: 0 });
  });

  test('violates them without', { tags: 'long' }, async () => {
    const { code, out } = await certify([...main, '--runs', '3']);
    expect(out).toMatch(/\nviolates: \d+ pass, .*\d+ fail\b/);
    expect(code).toBe(1);
  });
});

describe('a fault that is known', () => {
  const faulty = ['--target', 'memory:quorums-swapped', '--suite', 'replication', '--runs', '1', '--length', '5'];

  test('becomes a first list, which is refused until it has reasons and is never replaced unasked', {
    tags: 'long',
  }, async () => {
    const file = join(folder, 'first.yaml');
    const write = [...faulty, '--write-deviations', file];
    expect(await certify(write)).toMatchObject({ code: 1, err: expect.stringContaining('first.yaml was written') });
    const refused = await certify([...faulty, '--deviations', file]);
    expect(refused).toMatchObject({
      code: 65,
      err: expect.stringMatching(/first\.yaml:\d+:\d+: the text is empty; expected why it is so and tolerated/),
    });
    expect((await tabletproof(['validate', file])).code).toBe(65);
    expect(await certify(write)).toMatchObject({ code: 78, err: expect.stringContaining('add --overwrite') });
    expect(await certify([...write, '--overwrite'])).toMatchObject({ code: 1 });

    const known = readFileSync(file, 'utf8').replaceAll(
      'reason: ""',
      'reason: not repaired yet\n    until: 2026-06-15',
    );
    const tolerated = await certify(faulty, '2026-06-15', known);
    expect(tolerated.out).toMatch(/\nunknown: \d+ pass, \d+ vacuous, \d+ unknown, .*\d+ known\n/);
    expect(tolerated.code).toBe(2);
    const expired = await certify(faulty, '2026-06-16', known);
    expect(expired.out).toMatch(/was tolerated until 2026-06-15: it still fails; repair it/);
    expect(expired.code).toBe(1);
  });

  test.each([
    [['--deviations', 'starrocks-mian'], 64, /no file starrocks-mian .*did you mean starrocks-main\?/],
    [['--deviations', 'no/such.yaml'], 66, /no\/such\.yaml: there is no such file/],
    [
      ['--deviations', 'starrocks-main', '--profile', 'starrocks-main'],
      64,
      /is for the profile documented-3\.4, not for starrocks-main: leave/,
    ],
    [['--deviations', 'starrocks-main', '--write-deviations', 'x.yaml'], 64, /leave out --deviations/],
    [['--overwrite'], 64, /only together with --write-deviations/],
  ])('%j is refused before anything is judged', async (args, code, message) => {
    const refused = await certify(args);
    expect(refused.err).toMatch(message);
    expect(refused).toMatchObject({ code, out: '' });
  });
});
