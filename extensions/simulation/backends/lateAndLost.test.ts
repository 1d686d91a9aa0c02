import { setImmediate as otherWork } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Order } from '../../../adapters/adapter.ts';
import { VirtualClock } from '../stepping/virtualClock.ts';
import { holding, threeMachines } from '../testing/machines.ts';
import { taskTypes } from '../wire/messages/agent.ts';
import { statusCodes } from '../wire/messages/common.ts';
import { Agent, type Finished } from './agent.ts';
import { TabletReports } from './tabletReports.ts';

/** A backend on a virtual clock, with the versions up to 3 of tablet 7. */
function setting() {
  const {
    machines: [machine],
    lifeOf,
    context,
  } = threeMachines();
  const [clock, crash, reports] = [new VirtualClock(), new AbortController(), new TabletReports()];
  const life = { ...lifeOf(machine), context: { ...context, clock }, signal: crash.signal };
  const tablet = holding(machine, 2, 3);
  tablet.pending.set(5, { rows: ['v4'], ageMs: () => 0 });
  const report = async () =>
    reports.send(life, () => ({ reportVersion: 0, tablets: new Map([[7, { infos: [tablet.info()] }]]) }));
  const pass = async (seconds: number): Promise<void> => {
    await otherWork();
    if (seconds === 0) return;
    clock.nowMs += 1_000;
    clock.fire();
    await pass(seconds - 1);
  };
  return { life, switches: machine.switches, tablet, crash, reports, report, pass };
}

test('a late report shows the past, and the next one does not overtake it', async () => {
  const { switches, tablet, report, pass } = setting();
  const versions: unknown[] = [];
  const send = () => void report().then(({ tablets }) => versions.push(tablets.get(7)?.infos[0]?.version));
  switches.turn('delayReports', true);
  send();
  tablet.publish(5, 4);
  switches.heal();
  send();
  await pass(3);
  expect(versions).toEqual([]);
  await pass(1);
  expect(versions).toEqual([3]);
  await pass(1);
  expect(versions).toEqual([3, 4]);
});

test('a late report is lost in a crash', async () => {
  const { switches, tablet, crash, reports, report, pass } = setting();
  await report();
  tablet.publish(5, 4);
  switches.turn('delayReports', true);
  const late = report();
  crash.abort();
  await Promise.all([expect(late).rejects.toThrow(), pass(4)]);
  expect(reports.versionOf(7)).toBe(3);
});

test.each([
  [1, 1],
  [2, 0],
])('answers that are lost for %i s: the load is published, and %i arrive', async (seconds, answers) => {
  const { life, switches, tablet, pass } = setting();
  const reported: Finished[] = [];
  const agent = new Agent(life, 1, async (finished) => reported.push(finished));
  switches.turn('loseAnswers', true);
  agent.submit({
    type: taskTypes.publish,
    signature: 5,
    publish: { transactionId: 5, partitions: [{ partitionId: 70, version: 4 }] },
  });
  await pass(seconds);
  switches.heal();
  await pass(3);
  expect([tablet.copy.version, reported.length, agent.report().tasks?.size]).toEqual([4, answers, 0]);
});

test('a lost version is neither reported nor read, and the first one cannot be lost', () => {
  const { tablet } = setting();
  tablet.loseVersion();
  expect(tablet.info()).toMatchObject({ version: 2, rows: 1 });
  expect(() => tablet.rowsAt(3)).toThrow('version not found');
  tablet.loseVersion();
  expect(() => tablet.loseVersion()).toThrow('no version to lose');
});

test('a publication that fails keeps its rows, and each attempt is told as an order', async () => {
  const { life, switches, tablet, pass } = setting();
  const orders: Order[] = [];
  const reported: Finished[] = [];
  const context = { ...life.context, onOrder: (order: Order) => void orders.push(order) };
  const agent = new Agent({ ...life, context }, 0, async (finished) => reported.push(finished));
  const publish = { transactionId: 5, partitions: [{ partitionId: tablet.identity.partitionId, version: 4 }] };
  for (const isFailing of [true, false]) {
    switches.turn('failPublications', isFailing);
    agent.submit({ type: taskTypes.publish, signature: 5, publish });
    await pass(0);
  }
  expect(
    reported.map(({ status, failedTablets, versions }) => [status.code, failedTablets, versions?.[0]?.version]),
  ).toEqual([
    [statusCodes.runtimeError, [7], 3],
    [statusCodes.ok, undefined, 4],
  ]);
  expect(orders).toMatchObject(Array(2).fill({ verb: 'publish', transactionId: '5', terms: { Version: '4' } }));
});

test('only a load that has expired is reported', () => {
  const { tablet } = setting();
  expect(tablet.info().expiredTransactions).toBeUndefined();
  tablet.expirePending();
  expect(tablet.info().expiredTransactions).toEqual([5]);
});

test.each([
  ['delayAnswers', [2, 1]],
  ['delayTasks', [1, 2]],
] as const)('with %s a later task is answered first, and the report versions come as %j', async (fault, versions) => {
  const { life, switches, pass } = setting();
  const reported: Finished[] = [];
  const agent = new Agent(life, 0, async (finished) => reported.push(finished));
  switches.turn(fault, true);
  for (const tabletId of [8, 9]) {
    agent.submit({
      type: taskTypes.create,
      signature: tabletId,
      create: { tabletId, partitionId: 70, version: 1, schema: { hash: 0 } },
    });
    await pass(0);
  }
  await pass(4);
  expect([reported.map(({ signature }) => signature), reported.map(({ reportVersion }) => reportVersion)]).toEqual([
    [9, 8],
    versions,
  ]);
});

test('a sweep raises the oldest readable version', () => {
  const { tablet } = setting();
  tablet.sweep();
  expect(tablet.info().minReadableVersion).toBe(3);
  expect(() => tablet.rowsAt(2)).toThrow('already been compacted');
});

test('a slow backend carries out a task only after more than a minute', async () => {
  const { life, switches, pass } = setting();
  switches.turn('slowTasks', true);
  new Agent(life, 1, async () => {}).submit({ type: taskTypes.drop, signature: 7, drop: { tabletId: 7 } });
  await pass(61);
  expect(life.machine.storage.tablets.has(7)).toBe(true);
  await pass(5);
  expect(life.machine.storage.tablets.has(7)).toBe(false);
});
