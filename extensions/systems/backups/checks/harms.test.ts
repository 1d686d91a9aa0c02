/** The harm of a backup job is named truly, and charged to the fault that has done it. */
import { expect, test } from 'vitest';
import { memoryBackups, type Trait } from '../../testing/memoryBackups.ts';
import { check } from '../../testing/verdicts.ts';
import type { Backups } from '../driver.ts';

async function afterKills(traits: readonly Trait[], members: Partial<Backups> = {}) {
  const open = () => ({ ...memoryBackups('controlled', ...traits), ...members });
  const { findings, totals } = await check(open, { scenarios: ['kill the job after each'], shrinkExecutions: 0 });
  const row = (id: string) => totals?.incidents?.find((each) => each.id === id)?.costs.map(({ text }) => text);
  return { failures: findings.map(({ failure }) => failure), row };
}

test('backups that return with the next run need a repair, and are not lost', async () => {
  const { failures, row } = await afterKills(['keeps three', 'refuses restores after a kill']);
  expect(failures).toMatchObject([
    {
      kind: 'a restore needs a repair first, although the backups are intact',
      advice: expect.stringMatching(/unlock/),
    },
  ]);
  expect(row('kill')).toEqual(['none', 'a restore needs a repair first']);
});

test('so does a new backup that restores only after the next run', async () => {
  const { failures } = await afterKills(['never deletes', 'refuses only the newest after a kill'], { keepsAll: true });
  expect(failures).toMatchObject([{ property: 'SP-3', kind: expect.stringMatching(/^a restore needs a repair/) }]);
});

test('a next run that is killed too does not decide that they are lost', async () => {
  const open = () => ({
    ...memoryBackups('controlled', 'never deletes', 'refuses restores after a kill'),
    keepsAll: true,
  });
  const { findings } = await check(open, { scenarios: ['2 runs in a row, kill'], shrinkExecutions: 0 });
  expect(findings.map(({ failure }) => failure.kind)).toEqual([expect.stringMatching(/^a restore needs a repair/)]);
});

test('a backup that stays partial needs more than a repair', async () => {
  const { failures } = await afterKills(['keeps three', 'lists what a kill has left']);
  expect(failures.map(({ kind }) => kind)).not.toContainEqual(expect.stringContaining('repair'));
  expect(failures.map(({ kind }) => kind)).toContainEqual(expect.stringMatching(/^a partial backup is listed/));
});

test('a job that declares its repair is not accused', async () => {
  const { failures } = await afterKills(['keeps three', 'refuses restores after a kill', 'can be unlocked']);
  expect(failures).toEqual([]);
});

test('backups that do not return are lost', async () => {
  const { failures, row } = await afterKills(['deletes first']);
  expect(failures.map(({ kind }) => kind)).toEqual([
    expect.stringMatching(/^no backup is left, since the job gives up/),
  ]);
  expect([row('kill')?.[0], row('none')]).toEqual(['all', ['none', 'none']]);
});

test('the row without a fault is not charged with what a kill has left', async () => {
  const notPromised = { 'SP-3': 'it lists all', 'SN-4': 'it keeps all', 'SN-5': 'it keeps all' };
  const { row } = await afterKills(['lists what a kill has left', 'leaves partial uploads'], { notPromised });
  expect([row('kill'), row('none')]).toEqual([
    ['none', 'a partial backup is listed'],
    ['none', 'none'],
  ]);
});
