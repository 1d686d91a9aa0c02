import { expect, test } from 'vitest';
import { Storage } from '../../backends/storage.ts';
import { Tablet } from '../../backends/tablet.ts';
import { CensusTaker } from './census.ts';

const backend = (host: string) => new Storage(host, [{ medium: 'HDD', totalBytes: 1000 }]);
const members = (...all: Storage[]) =>
  all.map((storage) => ({ storage, isLeaving: false, replicas: storage.tablets.size }));

function copyTo(storage: Storage): Tablet {
  const empty = { backendId: 0, version: 1, rowsets: [{ first: 1, last: 1, loads: [] }] };
  const tablet = new Tablet({ tabletId: 7, partitionId: 1, schemaHash: 1 }, storage.diskFor(), empty);
  storage.tablets.set(7, tablet);
  tablet.pending.set(1, { rows: ['a'], ageMs: () => 0 });
  tablet.publish(1, 2);
  tablet.rowBytes = 100;
  return tablet;
}

test('a census tells repairs from moves, and notices a move back', () => {
  const [taker, lost, one, other] = [new CensusTaker(), backend('a'), backend('b'), backend('c')];
  copyTo(lost);
  expect(taker.adopt(members(lost, one, other), 1)).toEqual([7]);
  expect(taker.take(members(one, other))).toMatchObject({ lacking: 1, bytes: 0 });
  copyTo(one);
  expect(taker.take(members(one, other))).toMatchObject({ lacking: 0, moves: 0, bytes: 100, diskSpread: 10 });
  copyTo(other);
  one.tablets.delete(7);
  expect(taker.take(members(one, other))).toMatchObject({ moves: 1, returns: 0, replicaSpread: 1 });
  copyTo(one);
  expect(taker.take(members(one, other))).toMatchObject({ moves: 2, returns: 1, bytes: 300, diskSpread: 0 });
});

test('a tablet that was replaced takes no room, even if it grows', () => {
  const storage = backend('a');
  const [replaced, { disk }] = [copyTo(storage), copyTo(storage)];
  replaced.rowBytes = 500;
  expect(storage.freeBytes(disk)).toBe(900);
});
