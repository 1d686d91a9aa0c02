import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';

const folder = tempFolder();

const at = (name: string): string => join(folder, name);
const reportIn = (name: string): string => readFileSync(at(`${name}/report.json`), 'utf8');
const certify = (name: string, ...more: string[]) =>
  tabletproof(['certify', '--shrink', '0', '--jobs', '1', '--out', at(name), ...more]);
const merge = (name: string, ...more: string[]) => tabletproof(['merge', at(name), '--out', at('merged'), ...more]);

async function inShards(name: string, ...more: string[]): Promise<void> {
  for (const index of [1, 2]) await certify(`${name}/${index}`, '--shard', `${index}/2`, ...more);
}

const list = ['--deviations', 'starrocks-main'];
const regression = '--target memory:snapshots-protect-nothing --property SN-19,SN-2 --runs 12'.split(' ');
const refused = { code: 64, err: expect.stringMatching(/SN-19 \(needed data deleted\).*the cause was not noted/) };

test.each([
  ['without', '--property WQ-3,WQ-1,DU-1 --runs 10 --length 40 --without query,readReplica'.split(' '), 0],
  [
    'conventions',
    '--target memory:stale-report-lowers-version --property WQ-17,WQ-1 --runs 10 --conventions'.split(' '),
    1,
  ],
  ['deviations', [...regression, ...list], 1],
])('shards that were run with --%s give the report of one process', async (name, options, code) => {
  expect(await certify(`${name}-alone`, ...options)).toMatchObject({ code });
  await inShards(name, ...options);
  expect(await merge(name)).toMatchObject({ code });
  expect(reportIn('merged')).toBe(reportIn(`${name}-alone`));
});

describe('shards that were run without a list', () => {
  beforeAll(() => inShards('bare', ...regression));

  test('are not judged by entries that ask for a cause', async () => {
    expect(await merge('bare', ...list)).toMatchObject(refused);
  });

  test('are judged by entries that do not', async () => {
    const entry = { property: 'SN-19', kinds: ['needed data deleted'], reason: 'not built yet' };
    const known = { kind: 'tabletproof-deviations', version: 1, profile: 'documented-3.4', deviations: [entry] };
    writeFileSync(at('known.yaml'), JSON.stringify(known));
    expect(await merge('bare', '--deviations', at('known.yaml'))).toMatchObject({ code: 0 });
  });

  test('are not merged with one that was run with it', async () => {
    await certify('listed', '--shard', '2/2', ...regression, ...list);
    expect((await merge('bare/1', at('listed'))).err).toContain('another campaign: it differs in --deviations');
  });

  test('are treated alike when they are too old to say their terms', async () => {
    const paths = [1, 2].map((index) => {
      const shard = JSON.parse(readFileSync(at(`bare/${index}/shard.json`), 'utf8'));
      const path = at(`old-${index}.json`);
      writeFileSync(path, JSON.stringify({ ...shard, manifest: { ...shard.manifest, terms: undefined } }));
      return path;
    });
    const merged = (...more: string[]) => tabletproof(['merge', ...paths, '--out', at('merged'), ...more]);
    expect(await merged()).toMatchObject({ code: 1 });
    expect(await merged(...list)).toMatchObject(refused);
  });
});
