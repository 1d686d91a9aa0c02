/** A limit may cost a failing run its verdict, but must never turn it into a pass. */

import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../adapters/testing/effort.ts';

const MAIN = fileURLToPath(new URL('./main.ts', import.meta.url));

/** A line of that program. */
interface Changed {
  readonly run: string;
  readonly verdict: string;
  readonly limits: readonly string[];
}

test('no internal limit and no time limit at its least value lets a failing run pass', {
  timeout: 3_600_000,
}, async () => {
  const count = isWhole ? Number.POSITIVE_INFINITY : 16;
  const { stdout } = await promisify(execFile)(process.execPath, [MAIN, `${testSeed}`, `${count}`]);
  const [head = '', ...lines] = stdout.trim().split('\n');
  const changed = lines.map((line): Changed => JSON.parse(line));
  // Fewer would mean that the limits are no longer recognised in the sources.
  expect(JSON.parse(head).known).toBeGreaterThan(250);
  expect(changed.filter(({ verdict, limits }) => verdict === 'conforms' || limits.length === 0)).toEqual([]);
});
