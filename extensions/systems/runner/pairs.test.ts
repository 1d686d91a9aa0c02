/** What a run does with its pairs of an operation and a fault, and what its report says of them. */
import { expect, test } from 'vitest';
import { searchCases } from '../../../engine/search/index.ts';
import { caseJson } from '../../../reports/cases/json.ts';
import { caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { casePage, terminalText } from '../../../reports/testing/rendered.ts';
import { faultNames } from '../backups/driver.ts';
import { validated } from '../drivers/validate.ts';
import { wait } from '../stores/goals/shorthands.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { memoryBackups } from '../testing/memoryBackups.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { searchSystem } from './checkSystem.ts';
import { planFor } from './plan.ts';
import { reporting } from './reporting.ts';
import { SystemTarget } from './target.ts';

test('the first screen, the page and the JSON have the same pairs', { tags: 'long' }, async () => {
  const options = { runs: 0, scenarios: ['all nodes crash under load'] };
  const { target, result, seed } = await inFakeTime(() => searchSystem(() => forgetting(() => false), options));
  const whole = caseRecord(reporting, target, result, { target: 'system:a.ts', seed });
  // Such a pair meets by chance, and is none of those that are counted.
  const totals = whole.result.totals && { ...whole.result.totals, pairs: ['procedure/power', 'write/crash'] };
  const record = { ...whole, result: { ...whole.result, ...(totals && { totals }) } };
  const report = caseReport(reporting, record, { out: 'out', complete: true });
  expect(terminalText(report, { columns: 80 })).toContain(
    'Tried 1 of 3 pairs of an operation and a fault, such as a write with a crash.',
  );
  expect(caseJson(report).recorded?.totals.pairs).toEqual(['write/crash']);
  expect(report.notTried).toContain('a crash, together with a read, or the setup (see --runs)');
  expect(casePage(report)).toContain('not tried</td>');
});

test('every operation and fault of a pair has words', () => {
  const job = { ...memoryBackups('controlled'), faults: faultNames, firstDay: 22_000, changeData: () => true };
  for (const { kind, driver } of [job, memoryCluster('machine faults')].map((each) => validated(each))) {
    const { pairs } = planFor(kind, driver, {});
    expect(pairs.length).toBeGreaterThan(20);
    expect(
      pairs.filter(({ id, operation, fault }) => id.split('/').some((name) => [operation, fault].includes(name))),
    ).toEqual([]);
  }
});

test('a library gets no further random scenarios than those that bring all pairs', { tags: 'long' }, async () => {
  const searched = (members: object) =>
    inFakeTime(async () => {
      const open = () => {
        const store = forgetting(() => false);
        return { ...store, write: (id: string) => pause(200).then(() => store.write(id)), ...members };
      };
      const target = await SystemTarget.open(open, { length: 12 });
      // This stands for the search of crash states, of whose time the random scenarios would get a share.
      const stored = [{ system: 'replicated', steps: [wait(60_000)] }];
      const options = { ...target.defaults, seed: 1, skipsGoals: true, stored };
      const { runs, totals } = await searchCases(target, options).finally(() => target.close());
      return { further: runs - options.runs, untried: target.pairs.filter(({ id }) => !totals?.pairs?.includes(id)) };
    });
  const [library, server] = [await searched({ addProof: async () => {} }), await searched({})];
  expect(library).toEqual({ further: 0, untried: [] });
  expect(server.further).toBeGreaterThan(0);
});

test('the last random scenario on a library is only as long as its new pairs need', { tags: 'long' }, async () => {
  const open = () => ({ ...forgetting(() => false), addProof: async () => {}, runSecondProcess: async () => {} });
  const target = await SystemTarget.open(open);
  await target.close();
  const { arbitrary } = target;
  const saved = [1, 2, 3, 4, 5, 6].map((seed) => {
    const last = arbitrary.usualRuns(seed) - 1;
    expect(target.generated(seed, last - 1)).toEqual(arbitrary.nthOfRun(seed, last - 1));
    return arbitrary.nthOfRun(seed, last).steps.length - target.generated(seed, last).steps.length;
  });
  expect(Math.min(...saved)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...saved)).toBeGreaterThan(0);
});
