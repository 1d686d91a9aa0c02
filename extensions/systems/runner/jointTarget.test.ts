/** A store and its backup service get one verdict, also from their stored histories. */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { caseVerdict } from '../../../engine/verdict/cases.ts';
import type { Backups, SourceFault } from '../backups/driver.ts';
import type { MachineFaults } from '../stores/driver/store.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { forgetting } from '../testing/singleNode.ts';
import { checkHistory, type SystemOptions, searchSystem } from './checkSystem.ts';

/** A service that keeps one backup. If it ignores errors, a run without its database replaces that by an empty one. */
function service(ignoresErrors: boolean): Backups {
  const recovery = { ms: 700, megabytes: 6, lostWrites: 2, replaysLog: false };
  let night: { version: number; fault?: SourceFault | undefined } = { version: 0 };
  let saved: number | undefined;
  return {
    ...{ service: 'backup', keep: 1, settleMs: 1000, faults: ['changing', 'unreachable'] },
    async renewSource(days, fault) {
      night = { version: night.version + days, fault };
      return night.version;
    },
    async backup() {
      if (night.fault === 'unreachable' && !ignoresErrors) throw new Error('connection refused');
      saved = night.fault === 'unreachable' ? undefined : night.version;
    },
    list: async () => [{ id: 'dump', restorable: saved !== undefined, ...(saved && { version: saved, recovery }) }],
    deny: async () => {},
    denied: () => 0,
    close: async () => {},
  };
}

async function searched(ignoresErrors: boolean, options: SystemOptions, faults: Partial<MachineFaults> = {}) {
  const out = tempFolder();
  const open = Object.assign(() => ({ ...forgetting(() => false), ...faults, hasBackup: true }), {
    backups: async () => () => service(ignoresErrors),
  });
  const { target, result } = await inFakeTime(() => searchSystem(open, { ...options, out }));
  return { ...result, ...caseVerdict(target.properties, result), histories: join(out, 'histories') };
}

const scenarios = ['all nodes crash under load', 'a backup'];

test('both parts are checked, and the backup gives the row of the lost disk', { tags: 'long' }, async () => {
  const { verdict, properties, totals, histories } = await searched(false, { scenarios });
  expect(verdict).toBe('conforms');
  expect(properties.map(({ id }) => id)).toEqual(expect.arrayContaining(['DU-1', 'SN-2']));
  const row = totals?.incidents?.find(({ happened }) => happened === 'the disk was lost for good');
  expect(row?.costs.map(({ text }) => text)).toEqual([
    'everything since the last backup',
    'at least 700 ms',
    'by a restore: 700 ms for 6 MB',
  ]);
  expect(await checkHistory(histories)).toMatchObject({ verdict, properties });

  for (const path of readdirSync(histories).map((name) => join(histories, name)))
    if (readFileSync(path, 'utf8').includes('"service":"backup"')) rmSync(path);
  expect((await checkHistory(histories)).interrupted?.message).toBe('these histories lack those of the backup');
});

test('a flaw of the backup decides the verdict of the run', { tags: 'long' }, async () => {
  const { verdict, findings, histories } = await searched(true, { scenarios });
  expect([verdict, findings[0]?.failure.kind]).toEqual([
    'violates',
    'no backup is left, since the job goes on after an error',
  ]);
  expect((await checkHistory(histories)).verdict).toBe('violates');
});

test.for(['a backup is taken', 'the disk is lost', 'backup-lost-disk'])('"%s" leaves the store out', async (text) => {
  const { properties, histories } = await searched(true, { scenarios: [text] });
  expect(properties.map(({ id }) => id)).toEqual(['SN-2', 'SP-3', 'SN-25']);
  expect((await checkHistory(histories)).interrupted).toBeUndefined();
});

test('a part of a title selects from every part that has it', async () => {
  const { goals } = await searched(false, { scenarios: ['under load'] });
  expect(goals.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['a backup is taken under load, and the disk is lost', 'all nodes crash under load']),
  );
  await expect(searched(false, { scenarios: ['database is down', 'no such'] })).rejects.toThrow('"no such"');
});

test('a part of a title selects from the store alone if this backup lacks the scenario that it would fit', async () => {
  const cutPower = async () => 'it took effect';
  const { goals, histories } = await searched(false, { scenarios: ['power'], timeLimitMs: 5000 }, { cutPower });
  expect(goals.map(({ name }) => name)).toContain('all nodes lose power under load');
  expect((await checkHistory(histories)).interrupted?.message ?? '').not.toContain('those of the backup');
});

test.each([
  ['SN-2', ['backup-nights', 'nosuch'], 'only the backup, which has no scenario "nosuch"'],
  ['SN-2', ['crash-all'], 'only the backup, which has no scenario "crash-all"'],
  ['DU-1', ['backup-nights', 'crash-all'], 'only the store, which has no scenario "backup-nights"'],
  ['DU-1', ['backup-nights'], 'only the store, which has no scenario "backup-nights"'],
])('beside --property %s, the scenarios %j are refused', async (property, scenarios, refusal) => {
  await expect(searched(false, { scenarios, properties: [property] })).rejects.toThrow(refusal);
});
