import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';
import { nameWithRelease } from './frontend.ts';
import { parseTarget } from './registry.ts';

const root = tempFolder();

function conf(name: string, content: string | Buffer): string {
  writeFileSync(join(root, name), content);
  return `frontend:./fe?conf=${join(root, name)}`;
}

test.each([
  ['frontend:', /must be followed by a folder/],
  ['frontend:./fe?kep', /did you mean keep/],
  ['frontend:./fe?clock=virtal', /did you mean virtual/],
  ['frontend:./fe?release=3.3', /unknown release.*starrocks-3.5/],
  ['frontend:./fe?debug=many', /debug/],
  [
    conf('ports.conf', '\uFEFF# mine\r\n\r\nquery_port = 9030\r\n'),
    /ports.conf, line 3: query_port is the kit's to choose/,
  ],
  [conf('wide.conf', Buffer.from('\uFEFFa = 1\nb: 2\n', 'utf16le')), /wide.conf, line 2: expected name = value/],
  ['frontend:mysql://root:secret@127.0.0.1:9030/', /adds and drops backends.*--allow-destructive/s],
])('%s is refused before anything is started', async (target, why) => {
  const { code, err } = await tabletproof(['doctor', '--target', target]);
  expect({ code, err }).toEqual({ code: 64, err: expect.stringMatching(why) });
  expect(err).not.toContain('secret');
});

test('a frontend that the kit starts needs no permission, and the name of one that runs has no password', () => {
  expect(parseTarget('frontend:starrocks/fe-ubuntu:3.5-latest', {}).harm).toBeUndefined();
  expect(parseTarget('frontend:mysql://root:secret@127.0.0.1:9030/', {}).name).toBe(
    'frontend:mysql://root@127.0.0.1:9030/',
  );
});

test('with the parameter confined, a machine that cannot confine starts nothing', async () => {
  vi.stubEnv('PATH', root);
  onTestFinished(() => void vi.unstubAllEnvs());

  const { code, err } = await tabletproof([
    'certify',
    '--target',
    'frontend:./fe?confined',
    '--out',
    join(root, 'out'),
  ]);

  expect({ code, err }).toEqual({ code: 69, err: expect.stringMatching(/cannot be confined.*util-linux/s) });
});

test.each([
  ['frontend:fe', 'UNKNOWN', 'frontend:fe?release=starrocks-3.5'],
  ['frontend:fe?confined', 'main-1', 'frontend:fe?confined&release=starrocks-3.5'],
  ['frontend:fe?release=3.5', 'UNKNOWN', 'frontend:fe?release=3.5'],
  ['frontend:fe', '3.5.1-1', 'frontend:fe'],
])('with the deviations of 3.5, %s of version %s is replayed as %s', (name, version, replayed) => {
  expect(parseTarget(nameWithRelease(name, version, 'starrocks-3.5'), {}).name).toBe(replayed);
});
