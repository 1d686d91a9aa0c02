import { expect, test } from 'vitest';
import { StartProgress } from './progress.ts';

/** The start of a node `db`, whose log and clock the test drives. */
function starting() {
  const state = { text: '', ends: 0, nowMs: 0 };
  const progress = new StartProgress(
    async () => [{ name: 'db', text: state.text }],
    () => new Map([['db', state.ends]]),
    () => state.nowMs,
  );
  async function says(line: string, { ends = false, afterMs = 10_000 } = {}): Promise<void> {
    state.nowMs += afterMs;
    state.text += `2027-01-04 ${state.nowMs} [${state.ends}] ${line}\n`;
    state.ends += Number(ends);
    await progress.look();
  }
  return { progress, says };
}

test('only a line of a new kind is progress', async () => {
  const { progress, says } = starting();
  await says('Initializing database files');
  await says('Loading time zones', { afterMs: 190_000 });
  expect(progress.quietMs).toBe(0);
  await says('no such role, asked from 10.0.0.2:4001');
  await says('no such role, asked from 10.0.0.2:51234');
  expect(progress.quietMs).toBe(10_000);
});

test('a node repeats itself once it has ended three times with the same words', async () => {
  const { progress, says } = starting();
  const seen: number[] = [];
  for (const line of ['no peer', 'no peer', 'wrong folder', 'wrong folder', 'wrong folder']) {
    await says(line, { ends: true, afterMs: 1000 });
    seen.push(progress.repeating.length);
  }
  expect(seen).toEqual([0, 0, 0, 0, 1]);
});
