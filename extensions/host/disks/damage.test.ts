import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { administer } from '../network/namespaces.ts';
import { damage, dataFiles } from './damage.ts';

const files = { wal: 'head w10 w11 w12'.padEnd(50_000, '\0'), meta: 'term 3', spare: '\0'.repeat(900), 'a.jar': 'w10' };

async function damaged(how: 'flip' | 'truncate', pick: number) {
  const folder = mkdtempSync(join(tmpdir(), 'damage-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  symlinkSync('a.jar', join(folder, 'link'));
  const proof = await damage(
    folder,
    dataFiles(folder, () => true),
    how,
    pick,
  );
  return Object.entries(files).flatMap(([name, before]) => {
    const after = readFileSync(join(folder, name), 'latin1');
    return after === before ? [] : { name, proof, offset: [...before].findIndex((byte, nth) => byte !== after[nth]) };
  });
}

test.each(['flip', 'truncate'] as const)(
  '%s hits data, mostly records, and says where',
  { tags: 'long' },
  async (how) => {
    const hits = (await Promise.all(Array.from({ length: 18 }, (_, pick) => damaged(how, pick)))).flat();
    expect(hits).toHaveLength(18);
    expect(new Set(hits.map(({ name }) => name))).toEqual(new Set(['wal', 'meta']));
    expect(hits.filter(({ name }) => name === 'wal').length).toBeGreaterThanOrEqual(12);
    for (const { name, offset, proof } of hits) {
      expect(offset).toBeLessThan(16);
      expect(proof?.split(' ')).toEqual(expect.arrayContaining([name, `${offset}`]));
    }
  },
);

test.runIf(process.platform === 'linux')('no script runs outside the namespaces of the kit', async () => {
  await expect(administer('true')).rejects.toThrow('only in namespaces of the kit');
});
