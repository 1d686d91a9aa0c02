import { expect, test } from 'vitest';
import { plainDisk } from '../../../model/plainCluster.ts';
import { holding, threeMachines } from '../testing/machines.ts';
import { settled } from '../testing/memoryNetwork.ts';
import { type Task, taskTypes } from '../wire/messages/agent.ts';
import { Agent, type Finished } from './agent.ts';

/** The agent of the second of three backends. */
function setting(disks = [plainDisk]) {
  const { machines, lifeOf, notOffered } = threeMachines(disks);
  const [source, own] = machines;
  const reported: Finished[] = [];
  const agent = new Agent(lifeOf(own), 1, async (finished) => reported.push(finished));
  const carryOut = async (task: Task): Promise<Finished | undefined> => {
    agent.submit(task);
    await settled();
    return reported.shift();
  };
  return { source, own, agent, reported, carryOut, notOffered };
}

function cloneUpTo(version: number): Task {
  const sources = [{ host: 'h1', agentPort: 0, httpPort: 0 }];
  return { type: taskTypes.clone, signature: 7, clone: { tabletId: 7, sources, version } };
}

function publishing(version: number): Task {
  return {
    type: taskTypes.publish,
    signature: 5,
    publish: { transactionId: 5, partitions: [{ partitionId: 70, version }], isSynchronous: true },
  };
}

const whyOf = (finished: Finished | undefined) => finished?.status.messages?.[0];

test('an incremental clone brings the missing versions that were asked for, and no later one', async () => {
  const { source, own, carryOut } = setting();
  holding(source, 2, 3, 4, 5);
  const tablet = holding(own, 2, 4);
  expect((await carryOut(cloneUpTo(4)))?.tablets).toMatchObject([{ version: 4, rows: 3 }]);
  expect(tablet.rowsAt(4)).toEqual(['v2', 'v3', 'v4']);
});

test('where those were merged, all of the source comes instead, and no row twice', async () => {
  const { source, own, carryOut } = setting();
  holding(source, 2, 3, 4).compact();
  const tablet = holding(own, 2, 5);
  await carryOut(cloneUpTo(3));
  expect(tablet.rowsAt(5)).toEqual(['v2', 'v3', 'v4', 'v5']);
  expect(() => tablet.rowsAt(3)).toThrow(/already been compacted/);
});

test.each([
  ['lags', [2], /less than committed version/],
  ['has a gap', [2, 3, 5], /make snapshot failed/],
])('a full clone from a source that %s fails, and leaves nothing', async (_, versions, why) => {
  const { source, own, carryOut } = setting();
  holding(source, ...versions);
  expect(whyOf(await carryOut(cloneUpTo(3)))).toMatch(why);
  expect(own.storage.tablets.size).toBe(0);
});

test('a full disk takes no clone', async () => {
  const { source, own, carryOut } = setting();
  const tablet = holding(own);
  holding(source, 2);
  tablet.disk.usedBytes = 0.96 * plainDisk.totalBytes;
  expect(whyOf(await carryOut(cloneUpTo(2)))).toMatch(/capacity limit/);
});

test('a clone that stalls is reported as running, is not begun twice, keeps its tablet, and lacks what was loaded meanwhile', async () => {
  const { source, own, agent, reported, carryOut } = setting();
  const original = holding(source, 2);
  holding(own);
  own.switches.turn('stallClones', true);
  expect([await carryOut(cloneUpTo(2)), await carryOut(cloneUpTo(2))]).toEqual([undefined, undefined]);
  expect(agent.report().tasks).toEqual(new Map([[taskTypes.clone, [7]]]));
  expect(whyOf(await carryOut({ type: taskTypes.drop, signature: 7, drop: { tabletId: 7 } }))).toMatch(/CLONE task/);

  original.pending.set(5, { rows: ['later'], ageMs: () => 0 });
  original.publish(5, 3);
  own.switches.heal();
  await settled();
  expect(reported.map(({ tablets }) => tablets?.[0]?.version)).toEqual([2]);
});

test('a tablet moves to another disk, unless a load is open', async () => {
  const { own, carryOut } = setting([plainDisk, plainDisk]);
  const tablet = holding(own, 2);
  const { pathHash } = own.storage.disks.find((disk) => disk !== tablet.disk) ?? expect.unreachable();
  const move = { type: taskTypes.clone, signature: 7, clone: { tabletId: 7, sources: [], isLocal: true, pathHash } };
  tablet.pending.set(5, { rows: [], ageMs: () => 0 });
  expect(whyOf(await carryOut(move))).toMatch(/unfinished txns/);
  await carryOut({ type: taskTypes.clearTransaction, signature: 5, clearTransaction: { transactionId: 5 } });
  expect((await carryOut(move))?.tablets).toMatchObject([{ pathHash }]);
});

test('a move fails if a load is published meanwhile, and so does a change to a medium that is not there', async () => {
  const { own, carryOut } = setting([plainDisk, plainDisk]);
  const tablet = holding(own, 2);
  const { pathHash } = own.storage.disks.find((disk) => disk !== tablet.disk) ?? expect.unreachable();
  const moving = carryOut({
    type: taskTypes.clone,
    signature: 7,
    clone: { tabletId: 7, sources: [], isLocal: true, pathHash },
  });
  tablet.pending.set(5, { rows: [], ageMs: () => 0 });
  tablet.publish(5, 3);
  expect(whyOf(await moving)).toMatch(/Version does not match/);
  expect(whyOf(await carryOut({ type: taskTypes.migrate, signature: 7, migrate: { tabletId: 7, medium: 1 } }))).toMatch(
    /medium/,
  );
});

test('a version after a gap is published, but neither reported nor read', async () => {
  const { own, carryOut } = setting();
  const tablet = holding(own);
  tablet.pending.set(5, { rows: ['v3'], ageMs: () => 0 });
  expect(await carryOut(publishing(3))).toMatchObject({ versions: [{ version: 1 }], failedTablets: undefined });
  expect(tablet.info()).toMatchObject({ version: 1, hasGap: true });
  expect(() => tablet.rowsAt(3)).toThrow(/version not found/);
  expect((await carryOut(publishing(4)))?.failedTablets).toEqual([7]);
});

test('a version that was merged a moment ago can still be read', () => {
  const tablet = holding(setting().own, 2, 3);
  tablet.compact();
  expect([tablet.rowsAt(2), tablet.info().rowsets]).toEqual([['v2'], 1]);
});

test('a task of an unknown type fails with a message, and is named', async () => {
  const { carryOut, notOffered } = setting();
  expect(whyOf(await carryOut({ type: 27, signature: 1 }))).toMatch(/do not know a task of type 27/);
  expect(notOffered).toEqual(['a task of type 27']);
});

test('a fault for some tablets spares the others, and ends with all faults', async () => {
  const { source, own, carryOut } = setting();
  holding(source, 2);
  own.switches.turn('failClones', true, [7]);
  own.switches.turn('stallPublish', true, [8]);
  expect(whyOf(await carryOut(cloneUpTo(2)))).toMatch(/download snapshot failed/);
  own.switches.heal();
  own.switches.turn('failClones', true, [8]);
  own.switches.turn('stallPublish', true, [8]);
  expect((await carryOut(cloneUpTo(2)))?.tablets).toMatchObject([{ version: 2 }]);
  expect(await carryOut(publishing(3))).toBeDefined();
  own.switches.turn('stallPublish', true, [7]);
  expect(await carryOut(publishing(3))).toBeUndefined();
});

test('a ruined tablet is reported as unusable until it is dropped', async () => {
  const { own, carryOut } = setting();
  own.storage.lose(holding(own, 2), true);
  expect(own.storage.tabletInfos()).toMatchObject([{ tabletId: 7, isUsable: false }]);
  await carryOut({ type: taskTypes.drop, signature: 7, drop: { tabletId: 7 } });
  expect(own.storage.tabletInfos()).toEqual([]);
});

test('only a new tablet raises the report version, and a creation tells it even when it fails', async () => {
  const { own, agent, carryOut } = setting();
  const creating = (tabletId: number): Task => ({
    type: taskTypes.create,
    signature: tabletId,
    create: { tabletId, partitionId: 70, schema: { hash: 1 }, version: 1 },
  });
  expect(await carryOut(creating(8))).toMatchObject({ status: { code: 0 }, reportVersion: 10_001 });
  expect(await carryOut(publishing(2))).toMatchObject({ reportVersion: 10_001 });
  for (const disk of own.storage.disks) own.storage.fail(disk);
  expect(await carryOut(creating(9))).toMatchObject({
    status: { messages: [expect.any(String)] },
    reportVersion: 10_001,
  });
  expect(agent.reportVersion).toBe(10_001);
});

test('the task that follows the drop of a table with AUTO_INCREMENT succeeds', async () => {
  const { carryOut, notOffered } = setting();
  expect(await carryOut({ type: 25, signature: 7 })).toMatchObject({ status: { code: 0 } });
  expect(notOffered).toEqual([]);
});
