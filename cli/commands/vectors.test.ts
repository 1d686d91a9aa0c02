import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';

const folder = tempFolder();

describe('vectors', () => {
  const recorded = join(import.meta.dirname, '../..', 'fixtures', 'vectors');

  test('agree with the rules of the release that they were recorded from', { tags: 'long' }, async () => {
    const { code, out } = await tabletproof(['vectors', recorded, '--profile', 'starrocks-main', '--format', 'json']);
    const { profile, files } = JSON.parse(out);
    expect(profile).toBe('starrocks-main');
    expect(files.length).toBeGreaterThan(3);
    expect(files[0]).toMatchObject({ file: expect.any(String), rows: expect.any(Number), agree: expect.any(Number) });
    expect(code).toBe(files.some(({ disagree }: { disagree: number }) => disagree > 0) ? 1 : 0);
  });

  test('end with 1 when a row disagrees, 2 without rows, 65 on a broken row, 66 without a folder', async () => {
    expect(
      await tabletproof([
        'vectors',
        folderWith('vectors-1', 'replication_num,write_quorum,quorum_num\n3,MAJORITY,3\n'),
      ]),
    ).toMatchObject({
      code: 1,
    });
    expect(await tabletproof(['vectors', folderWith('vectors-2', undefined)])).toMatchObject({ code: 2 });
    expect(
      await tabletproof([
        'vectors',
        folderWith('vectors-3', 'replication_num,write_quorum,quorum_num\nthree,MAJORITY,2\n'),
      ]),
    ).toMatchObject({
      code: 65,
    });
    expect(await tabletproof(['vectors', join(folder, 'nowhere')])).toMatchObject({ code: 66, out: '' });
  });
});

function folderWith(name: string, quorums: string | undefined): string {
  const made = join(folder, name);
  mkdirSync(made);
  if (quorums !== undefined) writeFileSync(join(made, 'quorum_num.csv'), quorums);
  return made;
}
