/** What a driver or an option declares needs evidence, and never passes by being left out. */
import { expect, test } from 'vitest';
import { validated } from '../drivers/validate.ts';
import { memoryBackups } from '../testing/memoryBackups.ts';
import { memoryCluster } from '../testing/memoryCluster.ts';
import { MemoryShards } from '../testing/memoryShards.ts';
import { forgetting } from '../testing/singleNode.ts';
import { check, withVerdict } from '../testing/verdicts.ts';
import { planFor } from './plan.ts';

const sound = () => forgetting(() => false);

/** The promises that cannot pass in a run on this driver, each with the reason. */
function hinderedIn(given: object, scenarios?: readonly string[], nemesis?: string): readonly string[] {
  const { kind, driver } = validated(given);
  const required = planFor(kind, driver, { scenarios, nemesis }).goals.filter(({ isOptional }) => !isOptional);
  return required.flatMap(({ decides, obstacle }) => (obstacle ? `${decides.join()}: ${obstacle}` : []));
}

test('an isolation level without transactions gets no verdict', { tags: 'long' }, async () => {
  const result = await check(() => ({ ...sound(), isolation: 'serializable' }));
  expect(result.properties).toContainEqual(
    expect.objectContaining({ id: 'TX-2', verdict: 'unknown', reason: expect.stringContaining('add transact') }),
  );
});

test('a budget for a lost machine cannot pass if the kit cannot count what is left', () => {
  const { readNode: _, ...blind } = memoryCluster('fixed leader');
  const budget = { 'machine-loss': { lostMs: 1000 } };
  expect(hinderedIn({ ...blind, budget })).toEqual([expect.stringMatching(/^DU-1: add readNode/)]);
  expect(hinderedIn({ ...blind, budget }, ['crash-all'])).toEqual([]);
  expect(hinderedIn({ ...blind, budget, notPromised: { 'DU-1': 'a cache' } })).toEqual([]);
  expect(hinderedIn({ ...memoryCluster('fixed leader'), budget })).toEqual([]);
});

test('a budget for a fault that the driver cannot inject cannot pass, unless that fault is waived', () => {
  const budget = { power: { lostMs: 1000 } };
  expect(hinderedIn({ ...memoryCluster(), budget })).toEqual([
    expect.stringMatching(/^DU-1.*: the budget names power/),
  ]);
  expect(hinderedIn({ ...memoryCluster(), budget, cutPower: async () => {} })).toEqual([]);
  expect(hinderedIn({ ...memoryCluster(), budget, notPromised: { power: 'it has a battery' } })).toEqual([]);
});

test("a method that never works blocks a pass if it is the user's own", () => {
  const without = (method: string) => ({
    ...memoryCluster(),
    givenUp: [method],
    unavailable: { [method]: 'it threw' },
  });
  expect(hinderedIn(without('readValue'))).toEqual([expect.stringContaining('it threw; mend readValue')]);
  expect(hinderedIn({ ...without('readValue'), valueEvery: 32 })).toHaveLength(1);
  expect(hinderedIn({ ...without('leader'), isFromFile: true })).toEqual([]);
  expect(hinderedIn({ ...without('repair'), isFromFile: true })).toHaveLength(1);
});

test('--nemesis waives the budget only of a fault that it can leave out', () => {
  const budgetsIn = (driver: object) => hinderedIn(driver, undefined, 'none').filter((each) => each.includes('budget'));
  expect(budgetsIn({ ...sound(), budget: { power: { lostMs: 1000 } } })).toEqual([]);
  expect(budgetsIn({ ...sound(), budget: { freeze: { stalledMs: 1000 } } })).toHaveLength(1);
});

test.each([
  ['deleteKey', ['putKey', 'readKeys']],
  ['readExpiring', ['writeExpiring']],
  ['readValue', ['readNodeValue']],
])('methods that are never called without %s block a pass', (lacking, given) => {
  const methods = Object.fromEntries(given.map((name) => [name, async () => 'ok']));
  expect(hinderedIn({ ...memoryCluster(), ...methods })).toEqual([expect.stringContaining(`DU-1: add ${lacking}`)]);
});

test('the missed deletion that keys need has a longer scenario in a simulation, whose outages have few writes', () => {
  const method = async () => 'ok';
  const scenariosOf = (isSimulated: boolean) => {
    const { kind, driver } = validated({
      ...memoryCluster(),
      putKey: method,
      deleteKey: method,
      readKeys: method,
      isSimulated,
    });
    const goal = planFor(kind, driver, {}).goals.find(({ situation }) => situation.id === 'deletedInOutage');
    return goal?.cases.map(({ id }) => id) ?? [];
  };
  expect(scenariosOf(true)).toEqual([...scenariosOf(false), 'follower-misses-keys']);
});

test('limits on copies cannot pass if the kit cannot watch copies', async () => {
  const shards = new MemoryShards();
  const hindered = hinderedIn(Object.assign(shards, { throttle: undefined }));
  await shards.close();
  expect(hindered).toContainEqual(expect.stringMatching(/^SL-1: add throttle/));
});

test('a property that is named, but that no named scenario shows, gets no verdict', async () => {
  const result = await check(sound, { properties: ['DU-1', 'TX-1'], scenarios: ['crash-all'] });
  expect([result.verdict, withVerdict('unknown', result)]).toEqual(['unknown', ['TX-1']]);
});

test.each([
  [{ ...sound(), monotonicRead: true }, 'did you mean monotonicReads?'],
  [{ ...sound(), isolationLevel: 'serializable' }, 'did you mean isolation?'],
  [{ ...sound(), clusterSize: [1, 3] }, 'did you mean clusterSizes?'],
  [{ ...sound(), stalledMs: 100 }, 'stalledMs belongs in budget'],
  [{ ...memoryBackups(), keepDay: 30 }, 'did you mean keepDays?'],
])('a promise that the kit would overlook is refused (%#)', (driver, problem) => {
  expect(() => validated(driver)).toThrow(problem);
});
