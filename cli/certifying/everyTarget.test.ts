/** A list of known deviations, a baseline and a shard mean the same on a target with scenarios and on one with its own kind of case. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { caseTargets } from '../cases/targets.ts';
import { kind as toy } from '../cases/testing/toy.ts';
import { tabletproof } from '../testing/judging.ts';

/** The toy, with ids that a list may name, and with a second promise that it keeps. */
const store: typeof toy = {
  ...toy,
  open: async (limit, options) => ({
    ...(await toy.open(limit, options)),
    properties: ['DU-1', 'RD-1'].map((id) => ({ id, title: 'it holds' })),
    check: (written, read) => ({
      exercised: { 'DU-1': written.length, 'RD-1': read.length },
      failures: read.length < written.length ? [{ property: 'DU-1', kind: 'lost number', message: 'it is gone' }] : [],
    }),
  }),
};

// Test files share their modules. The registry reads the table when it loads, so it must load before the toy is added.
await import('../targets/registry.ts');
const shipped = caseTargets.length;
afterAll(() => void caseTargets.splice(shipped));
caseTargets.push({ form: 'store:LIMIT', load: async () => ({ kind: store }) });

const kinds = [
  {
    sound: 'memory',
    faulty: 'memory:all-replicas-must-live',
    options: '--property WQ-12,WQ-2 --runs 4 --length 30 --shrink 0 --jobs 1',
  },
  { sound: 'store:100', faulty: 'store:50', options: '--runs 8 --shrink 0' },
];

describe.each(kinds)('on $sound', { tags: 'long' }, ({ sound, faulty, options }) => {
  const folder = tempFolder();
  const out = join(folder, 'report');
  const report = () => JSON.parse(readFileSync(join(out, 'report.json'), 'utf8'));
  const certify = async (target: string, ...more: string[]) =>
    (await tabletproof(['certify', '--target', target, ...options.split(' '), '--no-history', '--out', out, ...more]))
      .code;
  const merge = async (...more: string[]) =>
    (await tabletproof(['merge', join(folder, 'shards'), '--out', out, ...more])).code;
  const draft = join(folder, 'draft.yaml');

  /** The options that name the draft with its reasons filled in, and with these edits. */
  function listed(edit = (text: string) => text): readonly string[] {
    const path = join(folder, 'known.yaml');
    writeFileSync(path, edit(readFileSync(draft, 'utf8').replaceAll('reason: ""', 'reason: we ship it')));
    return ['--deviations', path];
  }
  const expired = (text: string) => text.replaceAll('reason: we', 'until: 2001-01-01\n    reason: we');

  beforeAll(async () => expect(await certify(faulty, '--write-deviations', draft)).toBe(1));

  test('a drafted list tolerates what was found, and nothing else', async () => {
    expect(await certify(faulty, ...listed())).toBe(0);
    expect(report().tolerated).toContainEqual(expect.objectContaining({ rule: 'known deviation' }));
    expect(report().deviations.known).toContainEqual(expect.objectContaining({ reason: 'we ship it', seen: true }));
    for (const file of ['report.md', 'report.html'])
      expect(readFileSync(join(out, file), 'utf8')).toContain('we ship it');
    expect((await tabletproof(['validate', join(out, 'report.json')])).code).toBe(0);
    expect(await certify(faulty, ...listed((text) => text.replaceAll('kinds: [', 'kinds: [another ')))).toBe(1);
    expect(await certify(faulty, '--deviations', 'none')).toBe(1);
  });

  test('a list that is out of date forbids a pass', async () => {
    expect(await certify(faulty, ...listed(expired))).toBe(1);
    expect(await certify(sound, ...listed(expired))).toBe(2);
    expect(await certify(sound, ...listed((text) => text.replaceAll(/withinRuns: \d+/g, 'withinRuns: 1')))).toBe(2);
    expect(report().deviations.outdated[0]).toContain('is listed, but passes');
  });

  test('shards keep their list for merge, which may be given another', async () => {
    for (const index of [1, 2]) {
      const part = ['--shard', `${index}/2`, '--out', join(folder, 'shards', `${index}`)];
      expect(await certify(faulty, ...listed(), ...part)).toBe(0);
    }
    expect(await merge()).toBe(0);
    expect(await merge('--deviations', 'none')).toBe(1);
  });

  test('an old bug is stored, stays one entry, goes with its fix, and excuses nothing by itself', async () => {
    const old = join(folder, 'old');
    const night = async (target: string, baseline: string, ...more: string[]) => {
      const code = await certify(target, '--baseline', baseline, '--old-bugs', old, ...more);
      const statuses: readonly { status: string }[] = report().baseline.oldBugs;
      return [code, ...new Set(statuses.map(({ status }) => status))];
    };
    expect(await night(faulty, faulty)).toEqual([0, 'first seen']);
    for (const file of ['report.md', 'report.html'])
      expect(readFileSync(join(out, file), 'utf8')).toContain('Old bugs seen for the first time');
    expect((await tabletproof(['validate', join(out, 'report.json')])).code).toBe(0);
    const files = readdirSync(old, { recursive: true });
    expect(await night(faulty, faulty)).toEqual([0, 'seen']);
    expect(readdirSync(old, { recursive: true })).toEqual(files);
    expect(await night(sound, faulty)).toEqual([0, 'gone']);
    expect(await night(faulty, faulty)).toEqual([0, 'back']);
    expect(await night(faulty, sound)).toEqual([1, 'seen']);
  });

  test('shards with different options are refused in the same words', async () => {
    const [first, second] = [join(folder, 'first'), join(folder, 'second')];
    await certify(sound, '--shard', '1/2', '--out', first);
    await certify(sound, '--shard', '2/2', '--out', second, '--shrink', '7');
    const { code, err } = await tabletproof(['merge', first, second, '--out', out]);
    expect([code, err]).toEqual([64, expect.stringContaining('belongs to another campaign: it has shrink 7, not 0')]);
  });

  test('a shard that ends with 0 does not call its verdict unknown', async () => {
    const words = ['certify', '--target', sound, ...options.split(' '), '--shard', '2/2', '--out', out];
    const { code, out: screen } = await tabletproof(words);
    expect([code, screen]).toEqual([0, expect.stringMatching(/^no violation in shard 2\/2/m)]);
  });

  test('a shard that has checked nothing does not pass', async () => {
    expect(await certify(sound, '--shard', '9999/9999')).toBe(2);
  });
});
