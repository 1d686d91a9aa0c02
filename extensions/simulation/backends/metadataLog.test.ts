import { expect, test } from 'vitest';
import { plainDisk } from '../../../model/plainCluster.ts';
import { MetadataLog } from './metadataLog.ts';
import { Storage } from './storage.ts';

test('a power loss takes back only what has been unsynced for less than 30 s', () => {
  const [log, disk] = [new MetadataLog(), new Storage('b1', [plainDisk]).diskFor()];
  const lostAt = (nowMs: number, ...changesMs: readonly number[]) => {
    for (const [tabletId, ms] of changesMs.entries()) log.noteChange(disk, tabletId, undefined, ms);
    return log.lose(nowMs).map(({ tabletId }) => tabletId);
  };
  expect(lostAt(29_000, 0, 20_000)).toEqual([0, 1]);
  expect(lostAt(30_000, 0, 20_000)).toEqual([]);
  expect(lostAt(40_000, 0, 35_000)).toEqual([1]);
});
