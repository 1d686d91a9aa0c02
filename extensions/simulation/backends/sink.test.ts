import { expect, test } from 'vitest';
import { holding, type TestMachine, threeMachines } from '../testing/machines.ts';
import { statusCodes } from '../wire/messages/common.ts';
import { createPartition } from '../wire/messages/frontendService.ts';
import { quorums, type TableSink } from '../wire/messages/plans.ts';
import { decode, encode } from '../wire/thrift.ts';
import type { Life } from './machine.ts';
import { withNewPartitions } from './partitioning.ts';
import { write } from './sink.ts';

const harms = {
  sound: () => undefined,
  down: (machine: TestMachine) => Object.assign(machine, { isUp: false }),
  failing: ({ switches }: TestMachine) => switches.turn('failWrites', true),
  lost: ({ storage }: TestMachine) => storage.tablets.clear(),
};
type Harm = keyof typeof harms;

function sinkWith(quorum: (typeof quorums)[number]): TableSink {
  return {
    databaseId: 1,
    tableId: 1,
    transactionId: 5,
    replicationNum: 3,
    schema: { slots: [{ id: 0, tuple: 0, column: 'k' }] },
    layout: { bucketColumns: ['k'], partitions: [{ id: 1, indexes: [{ id: 1, tabletIds: [7] }] }] },
    location: { tablets: [{ tabletId: 7, backendIds: [1, 2, 3] }] },
    directory: { nodes: [1, 2, 3].map((id) => ({ id })) },
    quorum: quorums.indexOf(quorum),
    hasPrimaries: true,
  };
}

test.each<[(typeof quorums)[number], Harm[], { stored: number[]; blocked: number[] }]>([
  ['ALL', ['sound', 'sound', 'sound'], { stored: [1, 2, 3], blocked: [] }],
  ['MAJORITY', ['sound', 'failing', 'sound'], { stored: [1, 3], blocked: [] }],
  ['MAJORITY', ['sound', 'sound', 'down'], { stored: [1, 2], blocked: [3] }],
  ['ONE', ['sound', 'lost', 'down'], { stored: [1], blocked: [3] }],
  ['ALL', ['sound', 'lost', 'sound'], { stored: [], blocked: [] }],
  ['MAJORITY', ['sound', 'failing', 'failing'], { stored: [], blocked: [] }],
  ['MAJORITY', ['sound', 'down', 'down'], { stored: [], blocked: [2, 3] }],
  ['ONE', ['failing', 'sound', 'sound'], { stored: [], blocked: [1] }],
  ['ONE', ['lost', 'sound', 'sound'], { stored: [], blocked: [1] }],
])('under %s, with replicas that are %j and the first as primary: %j', (quorum, states, expected) => {
  const { machines, context } = threeMachines();
  const tablets = machines.map((machine) => holding(machine));
  for (const [nth, machine] of machines.entries()) harms[states[nth] ?? 'sound'](machine);

  const { stored, failed, refusal } = write(context, sinkWith(quorum), [[4]]);

  const blocked = failed.filter(({ tabletId }) => tabletId === -1).map(({ backendId }) => backendId);
  expect({ stored: stored.map(({ backendId }) => backendId), blocked }).toEqual(expected);
  expect(tablets.flatMap(({ pending }, nth) => (pending.has(5) ? [nth + 1] : []))).toEqual(expected.stored);
  expect(refusal === undefined).toBe(expected.stored.length > 0);
});

test('a row that fits no partition fails the load, not the backend', () => {
  const sink = { ...sinkWith('ALL'), layout: { bucketColumns: ['k'], partitions: [] } };

  expect(write(threeMachines().context, sink, [[4]]).refusal?.message).toBe('The row is out of partition ranges');
});

test('a load fails as a whole if one index lacks its quorum', () => {
  const { machines, context } = threeMachines();
  const tablets = machines.map((machine) => holding(machine));
  const layout = { partitions: [{ id: 1, indexes: [7, 8].map((id) => ({ id, tabletIds: [id] })) }] };
  const location = { tablets: [7, 8].map((tabletId) => ({ tabletId, backendIds: [1, 2, 3] })) };

  expect(write(context, { ...sinkWith('ONE'), layout, location }, [[4]]).refusal?.message).toContain('tablet_id=8');
  expect(tablets.map(({ pending }) => pending.size)).toEqual([0, 0, 0]);
});

test.each([
  ['createPartition', { layout: { partitions: [], partitionColumns: ['k'], isAutomatic: true } }],
  ['updateImmutablePartition', { bucketBytes: 1 }],
])('a load that has no partition for its rows calls %s, and fails with that call', async (name, plan) => {
  const { machines, context } = threeMachines();
  holding(machines[0], 2);
  const life = { context, call: (method: { readonly name: string }) => Promise.reject(new Error(method.name)) };

  await expect(withNewPartitions(life, { ...sinkWith('ALL'), ...plan }, [[4]])).rejects.toThrow(name);
  expect(await withNewPartitions(life, sinkWith('ALL'), [[4]])).toEqual(sinkWith('ALL'));
});

test.each([true, false])(
  'a load asks for temporary partitions if it is a dynamic overwrite: %s',
  async (isDynamicOverwrite) => {
    const call: Life['call'] = (_, request) => Promise.reject(new Error(JSON.stringify(request)));
    const sink = { ...sinkWith('ALL'), isDynamicOverwrite, layout: { partitions: [], isAutomatic: true } };
    const sent = await withNewPartitions({ ...threeMachines(), call }, sink, [[4]]).then(() => '', String);

    expect(sent.includes('"isTemporary":true')).toBe(isDynamicOverwrite);
  },
);

test.each([
  ['Unknown node_id: 3', { directory: { nodes: [{ id: 1 }, { id: 2 }] } }],
  ['Failed to find tablet 7 location info', { location: { tablets: [] } }],
])('an incomplete plan fails under any quorum: %s', (message, plan) => {
  const { machines, context } = threeMachines();
  for (const machine of machines) holding(machine);

  expect(write(context, { ...sinkWith('ONE'), ...plan }, [[4]])).toMatchObject({
    stored: [],
    refusal: { message },
  });
});

/** A load of 20 s at most needs a new partition. The frontend is busy so many times, and then names these nodes. */
function loadIntoNewPartition(busyTimes: number, nodeIds: readonly number[]) {
  const { machines, context } = threeMachines();
  for (const machine of machines) holding(machine);
  const { layout, location, ...sink } = sinkWith('ONE');
  const askedMs: number[] = [];
  let nowMs = 0;
  const after = (ms: number, act: () => void) => {
    nowMs += ms;
    act();
    return () => {};
  };
  const call: Life['call'] = async (method) => {
    const code = askedMs.push(nowMs) > busyTimes ? statusCodes.ok : statusCodes.serviceUnavailable;
    const result = {
      status: { code, messages: ['busy'] },
      ...layout,
      ...location,
      nodes: nodeIds.map((id) => ({ id })),
    };
    return decode(method.result, encode(createPartition.result, { result })).result;
  };
  const life = { context: { ...context, clock: { now: () => nowMs, after } }, call };
  const empty = { layout: { partitions: [], isAutomatic: true }, location: { tablets: [] } };
  const extending = withNewPartitions(life, { ...sink, ...empty, directory: { nodes: [{ id: 1 }] } }, [[4]], 20);
  return { askedMs, written: extending.then((extended) => write(context, extended, [[4]])) };
}

test('the backends of a new partition must be named by the plan or by the answer', async () => {
  expect((await loadIntoNewPartition(0, [2, 3]).written).stored).toHaveLength(3);
  expect((await loadIntoNewPartition(0, [3]).written).refusal?.message).toBe('Unknown node_id: 2');
});

test('a busy frontend is asked again for half the timeout of the load', async () => {
  expect((await loadIntoNewPartition(3, [2, 3]).written).stored).toHaveLength(3);
  const { written, askedMs } = loadIntoNewPartition(4, [2, 3]);

  await expect(written).rejects.toThrow('busy');
  expect(askedMs).toEqual([0, 0, 5_000, 10_000]);
});
