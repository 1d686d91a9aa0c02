import { expect, test } from 'vitest';
import type { AsyncAdapter, Details, Incident } from '../../../adapters/adapter.ts';
import { steppingLike } from '../../../adapters/testing/doubles.ts';
import { inspectedAdapter, nullPointer } from '../../../adapters/testing/inspected.ts';
import { testScenario } from '../../../engine/testing/index.ts';
import { compareBuilds } from '../compare.ts';
import { entriesOf } from './entries.ts';
import { entryText } from './plainText.ts';

const scenario = testScenario([{ do: 'statement', sql: 'CREATE TABLE g_db.c LIKE g_db.a' }]);

interface Conduct {
  readonly details?: (step: number) => Details;
  readonly incidents?: readonly Incident[];
  readonly logged?: readonly string[];
}

function build({ details = () => ({ views: [], orders: [] }), incidents = [], logged = [] }: Conduct): AsyncAdapter {
  const adapter = inspectedAdapter(() => incidents);
  const open: AsyncAdapter['open'] = async (topology) => {
    let step = 0;
    return { ...(await adapter.open(topology)), details: async () => details(step++) };
  };
  return {
    ...{ ...adapter, open, capabilities: new Set([...adapter.capabilities, 'statement'] as const) },
    stepping: { ...steppingLike({ open }, logged), seeds: () => ({ scenarios: [], ways: {} }) },
  };
}

async function entryFor(base: Conduct, target: Conduct) {
  const search = { fixedBugs: [{ id: 'bug', scenario }], runs: 0, bail: true };
  const result = await compareBuilds({ ...search, base: build(base), target: build(target) });
  return entriesOf(result, undefined)[0] ?? expect.unreachable();
}

test('a count is titled by the deletion behind it, and nothing is said of tables that no view lists', async () => {
  const counting = (tablets: number): Details['views'] => [
    { of: 'backends', answer: { columns: ['BackendId', 'TabletNum'], rows: [['10001', String(tablets)]] } },
  ];
  const drop = { verb: 'drop', backendId: '10001', tabletId: '7', terms: {} };
  const { sentence, table } = await entryFor(
    { details: () => ({ views: counting(2), orders: [] }) },
    { details: (step) => ({ views: counting(step === 0 ? 2 : 1), orders: step === 2 ? [drop] : [] }) },
  );
  expect(sentence).toBe('the base does not tell b1 to drop an unlisted tablet; the target does');
  expect(table.slice(1)).toEqual([['b1: TabletNum', '2', '1']]);
});

test('each exception is printed once', async () => {
  const thrown = { ...nullPointer, message: 'a report ends: thrown', stacks: [{ title: 'thrown', frames: [] }] };
  const text = entryText(await entryFor({}, { incidents: [thrown], logged: ['logged 1', 'logged 2'] }));
  expect(text.match(/thrown|logged/g)).toEqual(['thrown', 'logged']);
});
