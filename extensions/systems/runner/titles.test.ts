/** Nothing but the text of reports depends on the titles of scenarios. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { findingKey, rowId } from '../../../engine/search/index.ts';
import { caseRecord } from '../../../reports/cases/record.ts';
import { Bench } from '../changes/bench.ts';
import { harmsIn } from '../changes/harms.ts';
import { validated } from '../drivers/validate.ts';
import type { Opened } from '../history/events.ts';
import { givenUpByWording } from '../scenarios/advice.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import type { AnyGoal } from '../scenarios/kind.ts';
import { fixedScenarios } from '../stores/fixedScenarios.ts';
import { withTableRows } from '../stores/tableRows.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import type { Design } from '../testing/generated/design.ts';
import { soundStore } from '../testing/generated/soundStore.ts';
import { memoryBackups } from '../testing/memoryBackups.ts';
import { pause } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { checkHistory, searchSystem } from './checkSystem.ts';
import { planFor } from './plan.ts';
import { readHistory } from './readHistory.ts';
import { reporting } from './reporting.ts';
import { StoredPlan, withId } from './storedPlan.ts';

function storeOf(layout: Design['layout']) {
  const store = soundStore({
    layout,
    size: 3,
    repair: 'at once',
    hasLocalRead: true,
    hasKeys: true,
    hasValues: false,
    withoutQuorum: 'fails',
    client: 'in turn',
    callMs: 100,
    recoveryMs: 10,
  });
  void store.close();
  return store;
}

const backwards = (title: string): string => [...title].reverse().join('');

function reworded<Goal extends AnyGoal>(goal: Goal): Goal {
  return { ...goal, scenarios: goal.scenarios.map((each) => ({ ...each, name: backwards(each.name) })) };
}

const layouts = ['failover', 'leaderless', 'sharded'] as const;

test.for(layouts)('each id of a %s store has one title, and each title one id', (layout) => {
  const store = storeOf(layout);
  const { goals, onRequest } = planFor(validated(store).kind, store, {});
  const cases = [...goals, ...onRequest].flatMap((goal) => goal.cases);
  const pairs = new Set(cases.map(({ id, name }) => `${id}: ${name}`));
  expect(new Set(cases.map(({ id }) => id)).size).toBe(pairs.size);
  expect(new Set(cases.map(({ name }) => name)).size).toBe(pairs.size);
});

test('no backup job has the id of a scenario of a store, since both may be parts of one search', () => {
  const idsOf = (driver: SystemDriver) => {
    const { goals, onRequest } = planFor(validated(driver).kind, driver, {});
    return new Set([...goals, ...onRequest].flatMap(({ cases }) => cases.map(({ id }) => id)));
  };
  for (const layout of layouts) expect(idsOf(storeOf(layout)).intersection(idsOf(memoryBackups()))).toEqual(new Set());
});

test('a fixture that has only the title of its scenario gets the id', () => {
  const store = storeOf('failover');
  const plan = planFor(validated(store).kind, store, {});
  const { id, ...released } = plan.goals[0]?.cases[0]?.scenario ?? expect.unreachable();
  expect(withId(plan, released)).toEqual({ ...released, id: id ?? expect.unreachable() });
});

test('a reason of the user is not taken for the error of a method, however it begins', () => {
  const unavailable = { repair: 'the repair is done by hand' };
  const store = { ...storeOf('failover'), unavailable };
  expect(planFor(validated(store).kind, store, {}).notTried.join()).not.toContain('does not work');
  expect(givenUpByWording({ repair: 'the repair failed: no such table', power: 'it needs root' })).toEqual(['repair']);
});

test.for(layouts)('other titles do not change the order of scenarios for a %s store', (layout) => {
  const store = storeOf(layout);
  const plain = fixedScenarios(store, []).map(({ tableRow: _, ...goal }) => goal);
  const marks = (goals: typeof plain) => withTableRows(goals, [], store).map(({ tableRow }) => tableRow);
  expect(marks(plain)).toContainEqual(expect.any(Number));
  expect(marks(plain.map(reworded))).toEqual(marks(plain));
});

/** Gives all fixed scenarios of this driver's kind other titles, until the test ends. */
function rewordAll(driver: SystemDriver): void {
  const { kind } = validated(driver);
  const goals = kind.goals ?? expect.unreachable();
  const spy = vi.spyOn(kind, 'goals').mockImplementation((...given) => goals(...given).map(reworded));
  onTestFinished(() => spy.mockRestore());
}

/** Its writes take time, since a load would otherwise make millions of them. */
function slowStore(loses: boolean) {
  const store = forgetting(() => loses);
  return { ...store, write: (id: string) => pause(200).then(() => store.write(id)) };
}

const systems: readonly (readonly [name: string, open: () => SystemDriver, scenarios: readonly string[]])[] = [
  ['a sound store', () => slowStore(false), ['crash-all-thrice']],
  ['a store that loses writes', () => slowStore(true), ['crash-all-thrice']],
  ['a backup job that hides failures', () => memoryBackups('hides failures'), []],
];

test.for(systems)('other titles change no result of %s', async ([, open, scenarios]) => {
  async function searched() {
    const { result } = await inFakeTime(() => searchSystem(open, { scenarios, runs: 0, shrinkExecutions: 0 }));
    return {
      titles: result.goals.map(({ name }) => name),
      reached: result.goals.map(({ obstacle }) => obstacle === undefined),
      findings: result.findings.map(({ failure, status }) => `${findingKey(failure)}: ${status}`),
      rows: result.totals?.incidents?.map(rowId).sort(),
    };
  }
  const { titles, ...before } = await searched();
  rewordAll(open());
  const { titles: otherTitles, ...after } = await searched();
  expect(otherTitles).not.toEqual(titles);
  expect(after).toEqual(before);
});

test('a harm names the id of its scenario, by which a trial finds that on a system with other titles', async () => {
  const open = () => slowStore(true);
  const options = { scenarios: ['crash-all-thrice'], runs: 0, shrinkExecutions: 0 };
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, options));
  const harms = harmsIn(caseRecord(reporting, target, result, { target: 'system:a.ts', seed }), false);
  expect(harms).toMatchObject([{ scenarioId: 'crash-all-thrice', row: { scenarioId: 'crash-all-thrice' } }]);
  rewordAll(open());
  const scenario = await inFakeTime(async () => {
    const bench = await Bench.open(open, {});
    return bench.close().then(() => bench.fixedScenario(harms[0]?.scenarioId));
  });
  expect(scenario?.steps).toEqual(result.findings[0]?.scenario.steps);
});

test('a released run knows its scenarios by their ids', async () => {
  const headers: Opened[] = [];
  await readHistory('fixtures/released/histories/missed-deadline/2.jsonl.gz', '2', (header) => {
    headers.push(header);
    return () => {};
  });
  const stored = new StoredPlan(headers[0] ?? expect.unreachable(), new Set());
  const planned = (goals: readonly AnyGoal[]) =>
    goals.flatMap(({ scenarios }) => scenarios.flatMap((each) => (stored.includes(each) ? each.id : [])));
  const goals = fixedScenarios(storeOf('failover'), []);
  expect(planned(goals)).toContain('crash-all');
  expect(planned(goals.map(reworded))).toEqual(planned(goals));
});

test('a stored run keeps its verdict if the title by which it was selected is gone', async () => {
  const out = tempFolder();
  await inFakeTime(() => searchSystem(() => forgetting(() => false), { scenarios: ['three times'], out }));
  const histories = join(out, 'histories');
  const { verdict, properties } = await checkHistory(histories);
  // The row of a scenario that ends before its fault takes its id from this event.
  expect(readFileSync(join(histories, '1.jsonl'), 'utf8')).toContain('"type":"scenario","id":"crash-all-thrice"');
  for (const path of readdirSync(histories).map((name) => join(histories, name)))
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll('three times', 'thrice'));
  expect(verdict).toBe('conforms');
  expect(await checkHistory(histories)).toMatchObject({ verdict, properties });
});

test('a stored failure that its events do not show leaves no verdict, however it is worded', async () => {
  const out = tempFolder();
  await inFakeTime(() => searchSystem(() => forgetting(() => false), { scenarios: ['three times'], out }));
  const histories = join(out, 'histories');
  const failed = '"type":"ended","obstacle":"it broke","violated":"DU-1"';
  for (const path of readdirSync(histories).map((name) => join(histories, name)))
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll('"type":"ended"', failed));
  expect(JSON.stringify(await checkHistory(histories))).toContain('its events do not show that');
});
