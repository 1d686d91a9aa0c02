/** The table and the budget charge a store only with its own part of a stall that several faults have made. */

import { expect, test } from 'vitest';
import { WRITES_STALLED } from '../../../../../reports/cases/incidents.ts';
import { SystemTarget } from '../../../runner/target.ts';
import { inFakeTime } from '../../../testing/fakeTime.ts';
import { pause } from '../../../testing/memoryCluster.ts';
import { MACHINE_LOSS } from '../../driver/budget.ts';
import type { Store } from '../../driver/store.ts';
import { freeze, patientWrite, resume, start, stop, wait, writers } from '../../goals/shorthands.ts';
import type { StoreStep } from '../../goals/step.ts';

/** Five nodes that need a majority, and hold an election whenever one of them goes or the majority returns. */
function electing(electionMs: number, members: object): Store {
  const ids: string[] = [];
  const down = new Set<string>();
  let electedAtMs = 0;
  const serves = async (): Promise<boolean> => {
    await pause(100);
    return down.size <= 2 && performance.now() >= electedAtMs;
  };
  const set = async (node: string, isDown: boolean): Promise<void> => {
    if (isDown || down.size > 2) electedAtMs = performance.now() + electionMs;
    if (isDown) down.add(node);
    else down.delete(node);
  };
  return {
    nodes: [...'abcde'],
    settleMs: 20_000,
    write: async (id) => ((await serves()) && ids.push(id) ? 'ok' : 'failed'),
    read: async () => ((await serves()) ? [...ids] : Promise.reject(new Error('no leader'))),
    stop: (node) => set(node, true),
    start: (node) => set(node, false),
    freeze: set,
    close: async () => {},
    ...members,
  };
}

const withQuorum = { quorum: 3, dynamicQuorum: false };

async function played(open: () => Store, ...steps: readonly StoreStep[]) {
  const { violations, account } = await inFakeTime(async () => {
    const target = await SystemTarget.open(open);
    const scenario = { system: 'store', steps: [writers, wait(1000), ...steps] };
    return target.run(scenario, { purpose: 'search', isOver: () => false }).finally(() => target.close());
  });
  const rows = account?.summary.totals.incidents?.filter(({ fault }) => fault !== MACHINE_LOSS) ?? [];
  return {
    stalls: rows.map(({ costs }) => costs.find(({ column }) => column === WRITES_STALLED)?.text),
    kinds: violations.map(({ kind }) => kind),
  };
}

const majority = ['node1', 'node2', 'node3'];
const outage = [stop(...majority), wait(15_000)];

test.for([
  ['a further fault follows it', [...outage, start(...majority), wait(1000), freeze('node4'), patientWrite]],
  ['another fault outlasts it', [freeze('node4'), ...outage, start(...majority), patientWrite, resume('node4')]],
  ['only some nodes return', [...outage, start('node1'), patientWrite, start('node2', 'node3')]],
] as const)('an outage that the kit has made is no stall of the store if %s', async ([, steps]) => {
  for (const members of [withQuorum, {}]) {
    const { stalls } = await played(() => electing(3000, members), ...steps);
    expect(stalls).toEqual([expect.stringMatching(/^(about|until) 3(\.\d)? s/)]);
  }
});

test('nor does it count towards the time for which a store has not come back', async () => {
  const stallAfter = async (...steps: readonly StoreStep[]) =>
    (await played(() => electing(1e9, withQuorum), ...steps, start(...majority))).stalls;
  const [short, long] = [await stallAfter(...outage), await stallAfter(...outage, wait(15_000))];
  expect(short).toEqual([expect.stringMatching(/^more than [\d.]+ s after the fault ended$/)]);
  expect(long).toEqual(short);
});

test('a budget holds for each fault, and not for a stall that a further fault has prolonged', async () => {
  const steps = [stop('node1'), wait(2500), freeze('node2'), patientWrite];
  const kindsWith = async (electionMs: number) =>
    (await played(() => electing(electionMs, { ...withQuorum, budget: { stalledMs: 4000 } }), ...steps)).kinds;
  expect([await kindsWith(3000), await kindsWith(5000)]).toEqual([[], ['stall beyond the budget']]);
});

test('a second fault on the node that is away does not divide its stall', async () => {
  const open = () => {
    const store = electing(5000, { ...withQuorum, budget: { stalledMs: 4000 } });
    const cutLinks = async (links: readonly unknown[]) => {
      await store.freeze?.('a', links.length > 0);
      return 'it took effect';
    };
    // The others have already lost sight of the node.
    return { ...store, cutLinks, stop: async () => {} };
  };
  const { kinds } = await played(open, { do: 'partition', nodes: ['node1'] }, wait(2500), stop('node1'), patientWrite);
  expect(kinds).toEqual(['stall beyond the budget']);
});
