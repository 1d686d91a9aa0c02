import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { type Files, filesIn, Versions } from './versions.ts';

const below = (folder: string, files: Files): Files => new Map([...files].map(([name, data]) => [folder + name, data]));

test('a restore is compared byte for byte, at any depth', () => {
  const versions = new Versions({});
  const files = versions.add(7);
  expect(versions.compare(below('a/b/', files))).toEqual({ restorable: true, version: 7 });
  const zeros = Buffer.alloc(files.get('db/data.bin')?.length ?? 0);
  const damaged = new Map([...files, ['db/data.bin', zeros]]);
  expect(versions.compare(damaged)).toMatchObject({ problem: 'db/data.bin has other content', lacksUnreadable: false });
  expect(versions.firstDifference(new Map([...files].slice(1)))).toBe('constant.txt is missing');
});

test('a backup that has an earlier copy of the unreadable file lacks only that file', () => {
  const versions = new Versions({});
  const earlier = versions.add(1).get('db/data.bin') ?? Buffer.alloc(0);
  const stale = new Map([...versions.add(2), ['db/data.bin', earlier]]);
  expect(versions.compare(stale)).toMatchObject({ restorable: false, lacksUnreadable: true });
});

test('a link is no restored file', () => {
  const folder = tempFolder();
  writeFileSync(join(folder, 'file'), '');
  symlinkSync('file', join(folder, 'link'));
  expect([...filesIn(folder).keys()]).toEqual(['file']);
});

test('a change that one run has missed is not made good by the next, and need not show in a size', () => {
  const versions = new Versions({});
  const [first, second, third] = [2, 4, 6].map((version) => versions.add(version).get('db/1.log'));
  expect(second).not.toEqual(first);
  expect(second).toEqual(third);
  expect(second?.length).toBe(first?.length);
});

test('a source that changes during a run may be saved before or after the change, but not in between', () => {
  const versions = new Versions({});
  const before = versions.add(3);
  const change = [...versions.amend()];
  const after = (files: number) => versions.compare(new Map([...before, ...change.slice(0, files)]));
  expect([0, 1, 2].map((files) => after(files).problem)).toEqual([
    undefined,
    expect.stringContaining('mixes'),
    undefined,
  ]);
});
