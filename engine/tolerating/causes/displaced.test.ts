import { expect, test } from 'vitest';
import type { Command } from '../../../model/scenario.ts';
import { DisplacedDatabases } from './displaced.ts';

const drop: Command = { do: 'dropObject', object: { kind: 'database', name: 'd1' } };
const filled = {
  jobs: [{ SNAPSHOT_NAME: 's1' }],
  catalog: { databases: ['d1'], tables: [{ database: 'd1', name: 't1' }] },
};
const withEmpty = (...databases: string[]) => ({ jobs: [{ SNAPSHOT_NAME: 's2' }], catalog: { databases, tables: [] } });

test('only the second drop of a name displaces, and only what the first has dropped', () => {
  const displaced = new DisplacedDatabases();
  displaced.follow(drop, filled, withEmpty());
  displaced.follow(drop, withEmpty(), withEmpty());
  expect(displaced.subjects).toEqual([]);

  displaced.follow(drop, withEmpty('d1'), withEmpty());
  expect(displaced.subjects).toEqual([{ table: 't1', job: 's1' }]);
});
