import { expect, test } from 'vitest';
import { type Incident, worstIncidents } from './summary.ts';

test('a table keeps all its rows, however many they are and however they are worded', () => {
  const row = (id: string, happened: string, harm: number): Incident<undefined> => ({
    id,
    happened,
    times: 1,
    costs: [{ column: 'writes lost', text: String(harm), harm, evidence: undefined }],
  });
  const harmless = Array.from({ length: 80 }, (_, nth) => row(`node/${nth}`, `node ${nth} crashed`, 0));
  const table = worstIncidents([...harmless, row('leader/crash', 'the leader crashed', 100)]);
  expect(table).toHaveLength(81);
  expect(table.find(({ id }) => id === 'leader/crash')?.costs).toMatchObject([{ harm: 100 }]);
});
