import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Inspection } from '../../../../adapters/adapter.ts';
import type { Command } from '../../../../model/scenario.ts';
import { START_MS, toyBench } from '../../testing/toy.ts';
import type { Simulation } from '../simulation.ts';
import { handOver } from './handover.ts';
import { ReplayInspector } from './replayInspector.ts';
import { sendSavedFields } from './savedFields.ts';

const files = readdirSync(new URL('../../testing/catalog', import.meta.url));
const bench = toyBench(['Daemon', ...files.map((name) => `catalog/${name.replace('.java', '')}`)]);
const history = ['set t1 1', 'set t2 1', 'drop t2', 'set t1 2'];
/** Of a snapshot after `set t2 1`. The first entry is the leader's own. */
const SNAPSHOT_ID = 3;

/** Resets the program. Each command takes a second, and gives the inspection after it. */
async function scenarioOn(first: Simulation, isInspected = true) {
  const [pending, shown]: [string[], string[]] = [[], []];
  let process = first;
  const answer = (said: string): string => (said === '?' ? pending.shift() : void shown.push(said)) ?? ' ';
  await first
    .newNetwork()
    .listen(
      { host: '127.0.0.2', port: 7 },
      (connection) => connection.on('data', (said: Buffer) => connection.write(Buffer.from(answer(String(said))))),
      new AbortController().signal,
    );
  await first.order('reset', START_MS);
  const snapshots = () => [{ name: 's1', feJournalId: SNAPSHOT_ID }];
  const inspector = await ReplayInspector.open({ leading: () => process, snapshots });
  const step = async (command: Command, act: () => Promise<void>, isLast: boolean): Promise<Inspection> => {
    await inspector.around(command, () => act().then(() => ({ kind: 'done' })));
    return isInspected ? inspector.inspect(isLast) : { checked: [], incidents: [] };
  };
  const say = (sql: string, isLast = false) => {
    pending.push(sql);
    return step({ do: 'statement', sql }, () => process.advanceTo(process.clock.nowMs + 1000), isLast);
  };
  const restore = (words: readonly string[]) => {
    const boot = async (): Promise<void> => {
      process = await bench.start('Catalog', { words });
    };
    return step({ do: 'restore', source: { from: 'snapshot' } }, boot, true);
  };
  return { say, restore, shown };
}

async function played(toy: Simulation, bug: string, isInspected = true) {
  const { say, shown } = await scenarioOn(toy, isInspected);
  const all: Inspection[] = [];
  for (const sql of [`plant ${bug}`, ...history, 'show']) all.push(await say(sql, sql === 'show'));
  const incidents = all.flatMap((each, index) => each.incidents.map((incident) => ({ step: index + 1, ...incident })));
  return { incidents, checked: all.at(-1)?.checked, shown };
}

test('a sound program passes with its caches and counters, does the same without the checks, and hands over its metadata', async () => {
  const toy = await bench.start('Catalog');
  const { shown } = await played(toy, 'none', false);
  expect(shown).toEqual([expect.stringContaining('t1 2')]);
  expect(await played(toy, 'none')).toEqual({ incidents: [], checked: ['follower', 'image'], shown });
  const written = await handOver(toy, {});
  await played(toy, 'garbledImage');
  expect((await handOver(toy, {}))?.image.failures).toMatchObject([{ doing: 'loadImage' }]);
  await scenarioOn(toy);
  const kept = { failures: [], fields: { 'Table.name': { t1: 1 }, 'Table.version': { 2: 1 } } };
  expect(await handOver(toy, { metadata: written?.metadata })).toMatchObject({ journal: kept, image: kept });
});

test('a follower that differs or throws is reported once, with the command that caused it', async () => {
  const toy = await bench.start('Catalog');
  const first = await played(toy, 'unjournaledDrop');
  const message =
    'table t2: Database.idToTable has it on a follower, but not on the leader. It goes back to step 4 (drop t2), which journaled nothing';
  expect(first.incidents).toMatchObject([{ step: 4, check: 'follower', kind: 'Database.idToTable extra', message }]);
  const stacks = [{ frames: expect.arrayContaining([expect.stringContaining('Catalog.replayDrop')]) }];
  expect((await played(toy, 'throwingReplay')).incidents).toMatchObject([
    { step: 4, check: 'follower', kind: 'IllegalStateException in OP_CHANGE', stacks },
  ]);
  expect((await played(toy, 'staleTitle')).incidents).toMatchObject([
    { check: 'follower', message: expect.stringMatching(/title is t1@2 on the leader, but empty .* step 5/) },
  ]);
  expect((await played(toy, 'lostOrder')).incidents).toMatchObject([
    { check: 'follower', kind: 'Database.orders missing' },
  ]);
  expect(await played(toy, 'unjournaledDrop')).toEqual(first);
});

test('a checkpoint that replays otherwise than a follower, or writes what cannot be loaded, is reported', async () => {
  const toy = await bench.start('Catalog');
  const message = expect.stringMatching(/^table t2: .* step 4 \(drop t2\), which journaled OP_CHANGE$/);
  expect((await played(toy, 'skippingCheckpoint')).incidents).toMatchObject([
    { check: 'image', kind: 'Database.idToTable extra', message },
  ]);
  expect((await played(toy, 'garbledImage')).incidents).toMatchObject([
    { check: 'image', kind: 'NumberFormatException in loadImage' },
  ]);
});

test('an image over which a frontend would end itself is reported, and the leader lives on', async () => {
  const toy = await bench.start('Catalog');
  expect((await played(toy, 'refusedImage')).incidents).toMatchObject([{ kind: 'SystemExit in loadImage' }]);
});

test('a field that main saves, and this build does not, is left to a comparison of builds', async () => {
  const toy = await bench.start('Catalog');
  await sendSavedFields(toy);
  expect((await played(toy, 'unsavedComment')).incidents).toMatchObject([
    { kind: 'Table.comment missing', isHarmless: true, message: expect.stringContaining('Main saves Table.comment') },
  ]);
});

test('a replay that waits neither passes nor fails, and leaves the leader alone', async () => {
  const toy = await bench.start('Catalog');
  expect(await played(toy, 'waitingReplay')).toEqual(await played(toy, 'waitingReplay', false));
});

test('a leader that is held between a change and its entry is not compared until it goes on', async () => {
  const toy = await bench.start('Catalog');
  const { say } = await scenarioOn(toy);
  expect(await toy.order('pause', ['Catalog.execute', '', 'BDBJEJournal', '', 500, 0, 1, '', ''].join('\n'))).toBe('');
  expect(await say('set t1 1')).toEqual({ checked: [], incidents: [] });
  expect(await say('show')).toEqual({ checked: ['follower'], incidents: [] });
});

test('a restored process is compared with what another JVM had at the journal id of the snapshot', async () => {
  const toy = await bench.start('Catalog');
  const restored = async (...words: string[]): Promise<Inspection> => {
    const { say, restore } = await scenarioOn(toy);
    for (const sql of history) await say(sql);
    return restore([String(SNAPSHOT_ID), ...words]);
  };
  expect(await restored('t1 1\nt2 1')).toEqual({ checked: ['restore', 'follower', 'image'], incidents: [] });
  expect((await restored('t1 2\nt2 1', 'drop t2')).incidents).toMatchObject([
    { check: 'restore', message: expect.stringMatching(/^table t1: .* 1 at the snapshot, but 2 after .* step 1 /) },
    { check: 'restore', kind: 'Database.idToTable missing' },
  ]);
});
