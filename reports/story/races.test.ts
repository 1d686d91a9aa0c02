import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { plainAdapter } from '../../adapters/module/plainSystem.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { asyncStore } from '../../adapters/testing/racy/adapter.ts';
import type { Build } from '../../adapters/testing/racy/build.ts';
import { Rotation } from '../../adapters/testing/racy/snapshots.ts';
import { Tables } from '../../adapters/testing/racy/tables.ts';
import { executeScenario, newJudge, runCampaign, witness } from '../../engine/index.ts';
import { testCampaign, testScenario } from '../../engine/testing/index.ts';
import { crash, createTable, load, query, snapshotsOff, wait } from '../../model/commands/script.ts';
import { timed } from '../../model/commands/timing.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { findingsOf, newCauses } from '../findings.ts';
import { raceLines, racesIn, reachedIn, untriedRaceLines } from './races.ts';

const profile = profiles['documented-3.4'];
const properties = propertiesOf(['quorum']);
const meanwhile = (command: Command, overlap = 1) => timed(command, { overlap });

function run(build: Build, ...commands: readonly Command[]) {
  return executeScenario(asyncStore('quorum', build), testScenario([createTable(), ...commands]), properties, profile);
}

test('a timeline says what began, where it waited, and what came in between', async () => {
  const { trace, failures } = await run(
    { race: 'counts the replicas before the wait' },
    load('l1'),
    meanwhile(crash('b1'), 1),
    meanwhile(crash('b2'), 0),
  );
  expect(failures).toMatchObject([{ property: 'WQ-3', index: 1 }]);
  expect(racesIn({ trace }).flatMap(raceLines)).toEqual([
    expect.stringMatching(/^at 0 ms, step 2 begins and waits 5 ms in sleep \(build.ts:\d+\), from network /),
    'at 0 ms, step 3 begins',
    'at 0 ms, step 4 begins',
    'at 0 ms, step 3 answers',
    'at 0 ms, step 4 answers',
    'at 5 ms, step 2 answers',
  ]);
});

test('a query that answers last may still have come first', async () => {
  const { trace, failures } = await run({}, query, meanwhile(load('l1')), query);
  expect(trace.map(({ outcome }) => outcome)).toMatchObject([
    {},
    { contents: [{ loads: [] }] },
    { kind: 'loaded' },
    { contents: [{ loads: ['l1'] }] },
  ]);
  expect(failures).toEqual([]);
});

test('a crash after the replicas have stored a write excuses them, and one before it fails the write', async () => {
  const outcomes = [];
  for (const overlap of [1, 3]) {
    const { trace, failures } = await run(
      {},
      load('l1'),
      meanwhile(crash('b1'), overlap),
      meanwhile(crash('b2'), 0),
      query,
    );
    expect(failures).toEqual([]);
    outcomes.push(trace[1]?.outcome.kind);
  }
  expect(outcomes).toEqual(['refused', 'loaded']);
});

test('what OFF has done at once is its doing, although it still waits when a later command answers', async () => {
  class QuickOn extends Rotation {
    override async apply(command: Command) {
      const answer = super.apply(command);
      return command.do === 'enableSnapshots' ? ({ kind: 'done' } as const) : answer;
    }
  }
  const system = { name: 'mine', fakeTimers: true, capabilities: ['enableSnapshots', 'disableSnapshots'] } as const;
  const adapter = plainAdapter({ ...system, open: (topology) => new QuickOn(topology, {}) }, profile);
  const on = { do: 'enableSnapshots', volume: 'v1' } as const;
  const volumes = [{ name: 'v1', location: 's3://bucket/v1' }];
  const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } };
  const commands: readonly Command[] = [on, timed(wait(2000), { change: 2 }), snapshotsOff, meanwhile(on), wait(2000)];
  const scenario = testScenario(commands, { suite: 'retention', topology });
  const { trace, failures } = await executeScenario(adapter, scenario, propertiesOf(['retention']), profile);
  expect(trace.flatMap((step) => reachedIn(step) ?? [])).toEqual([
    expect.stringMatching(/^by then, .*(FINISHED|folder)/),
  ]);
  expect(racesIn({ trace }).flatMap(raceLines)).toContain('at 0 ms, step 4 begins and answers');
  expect(failures).toEqual([]);
});

test('only the systems of users are told how to try races', () => {
  expect(memoryAdapter(profile).followsTiming).toBeUndefined();
  expect(withUserCode(memoryAdapter(profile)).followsTiming).toBe(false);
  expect(untriedRaceLines({})).toEqual([]);
  expect(untriedRaceLines({ races: { scenarios: 0, overlapped: 0 } })).toEqual([expect.stringContaining('fakeTimers')]);
  expect(untriedRaceLines({ races: { scenarios: 8, overlapped: 1 } })).toEqual([]);
});

test('after a bail, one lost write is one finding, whichever promises it breaks', { tags: 'long' }, async () => {
  const adapter = withUserCode(asyncStore('quorum', { race: 'writes back the rows that it read before the wait' }));
  const campaign = { adapter, suites: ['quorum'], runs: 5, length: 1, bail: true, shrinkExecutions: 40 } as const;
  const result = await runCampaign(testCampaign(campaign));
  const findings = findingsOf(result, { out: 'report', named: undefined, complete: true, date: new Date(0) });
  expect(newCauses(findings).map(({ length }) => length > 1)).toEqual([true]);
});

test('a write that awaits a free lock keeps its own waits, although a query begins in the same tick', async () => {
  const { trace } = await run({ locks: true }, load('l1'), meanwhile(query, 0));
  expect(racesIn({ trace }).flatMap(raceLines)).toContainEqual(
    expect.stringMatching(/step 2 (begins and )?waits 5 ms/),
  );
});

test('a command that is aimed at a timer of the system shows where it waited, although it was alone', async () => {
  const lagging = [{ do: 'failWrites', backend: 'b1', on: true }, load('l1')] as const;
  const beforeRepair = timed(wait(60_000), { change: 1, offsetMs: -1 });
  const scenario = testScenario([createTable(), ...lagging, beforeRepair, load('l2')]);
  const { trace } = await executeScenario(asyncStore('slots', {}), scenario, properties, profile);
  expect(racesIn({ trace }).flatMap(raceLines).slice(0, 2)).toEqual([
    expect.stringMatching(/^at 0 ms, step 5 begins and waits 5 ms in sleep /),
    "at 1 ms, a timer of the system's own changes its state",
  ]);
});

test.each([
  ['throws', () => Promise.reject(new TypeError('a write is under way'))],
  ['hangs', () => new Promise<never>(() => undefined)],
])('a command that %s because it has met another one gets a timeline too', async (_, flaw) => {
  class Fragile extends Tables {
    #isWriting = false;
    override async apply(command: Command) {
      if (command.do === 'query' && this.#isWriting) await flaw();
      this.#isWriting = command.do === 'load';
      return super.apply(command);
    }
  }
  const system = { name: 'mine', fakeTimers: true, capabilities: ['createTable', 'load', 'query'] } as const;
  const adapter = withUserCode(plainAdapter({ ...system, open: (topology) => new Fragile(topology, {}) }, profile));
  const judge = newJudge([], profile);
  const seen = await witness(adapter, testScenario([createTable(), load('l1'), meanwhile(query)]), judge);
  expect(judge.failures).toMatchObject([{ property: 'EX-2', message: expect.stringContaining('apply query') }]);
  expect(racesIn(seen).flatMap(raceLines).slice(0, 2)).toEqual([
    expect.stringMatching(/^at 0 ms, step 2 begins and waits 5 ms in sleep /),
    'at 0 ms, step 3 begins',
  ]);
});
