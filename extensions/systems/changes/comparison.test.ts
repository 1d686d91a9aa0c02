/** The comparison of two stores in memory, on a fake clock. */
import { expect, test } from 'vitest';
import type { Cost } from '../../../engine/search/index.ts';
import { caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { searchSystem } from '../runner/checkSystem.ts';
import { reporting } from '../runner/reporting.ts';
import type { Store } from '../stores/driver/store.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { forgetting } from '../testing/singleNode.ts';
import { Bench } from './bench.ts';
import { differencesOf } from './comparison.ts';
import { type Both, costsMore, type Side, worseSide } from './noise.ts';
import { storeComparison } from './sideBySide.ts';

function storeThat(loses: () => boolean, writeMs = 50): () => Store {
  return () => {
    const store = forgetting(loses);
    const write = (id: string) => new Promise((go) => setTimeout(go, writeMs)).then(() => store.write(id));
    return { ...store, write };
  };
}

const sound = storeThat(() => false);
const lossy = storeThat(() => true);

function compared(stores: Both<() => Store>) {
  async function reportOn(side: Side) {
    const options = { scenarios: ['all nodes crash under load'], runs: 0, shrinkExecutions: 0 };
    const { target, result, seed } = await searchSystem(stores[side], options);
    return caseReport(reporting, caseRecord(reporting, target, result, { target: side, seed }), {
      out: '',
      complete: true,
    });
  }
  return inFakeTime(async () => {
    const reports = { base: await reportOn('base'), target: await reportOn('target') };
    const options = { open: (side: Side) => Bench.open(stores[side], {}), isOver: () => false, onStep: () => {} };
    const records = { base: reports.base.record, target: reports.target.record };
    return storeComparison(reports, await differencesOf(records, options));
  });
}

test.each([sound, lossy])('a store does not differ from itself', async (store) => {
  expect(await compared({ base: store, target: store })).toMatchObject({ verdict: 'no worse', differences: 0 });
});

test('a promise that only the target breaks is a violation, and one that only the base breaks is none', async () => {
  const worse = await compared({ base: sound, target: lossy });
  expect(worse).toMatchObject({ verdict: 'violates', broken: ['DU-1'] });
  expect(worse.table[1][0]?.at(-1)).toContain('worse: acknowledged writes lost');
  expect(await compared({ base: lossy, target: sound })).toMatchObject({
    verdict: 'no worse',
    remarks: [expect.stringContaining('Only the base breaks')],
  });
});

test('a loss that the base has too, only later, is no difference', async () => {
  let systems = 0;
  const later = () => (++systems > 2 ? lossy() : sound());
  expect(await compared({ base: later, target: lossy })).toMatchObject({ verdict: 'no worse', differences: 0 });
});

test('a slower store has its latency and its rate measured', async () => {
  const { table, verdict } = await compared({ base: sound, target: storeThat(() => false, 100) });
  expect([verdict, ...table[1].slice(-2)]).toEqual([
    'no worse',
    ['a write takes', '50 ms', '100 ms', 'worse'],
    ['writes a second, 8 clients', '160', '80', 'worse'],
  ]);
});

test('times differ only if all repeats of one side are clearly worse', () => {
  const evidence = { situation: '', file: '', lines: [] };
  const stalls = (...times: readonly number[]) =>
    times.map(
      (ms): Cost => ({
        column: 'stalled',
        text: `up to ${ms} ms`,
        harm: ms,
        ms: { atLeast: ms, atMost: ms },
        evidence,
      }),
    );
  expect(worseSide({ base: stalls(10, 20), target: stalls(5000, 6000) }, costsMore)).toBe('target');
  expect(worseSide({ base: stalls(10, 5500), target: stalls(5000, 6000) }, costsMore)).toBeUndefined();
  expect(worseSide({ base: stalls(10, 20), target: stalls(100, 200) }, costsMore)).toBeUndefined();
});
