import { expect, test } from 'vitest';
import type { AsyncAdapter, SyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { overriding } from '../../../adapters/testing/doubles.ts';
import { addBackend, createTable, heal, load, replicate, wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { Build } from '../traces/build.ts';
import { Pair } from '../traces/pair.ts';
import { followedBy } from '../traces/waits.ts';
import { courseOf, totalOf } from './measures.ts';
import { Outcomes } from './outcomes.ts';
import { workloadsFor } from './workloads.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const mutant = (name: string) => memoryAdapter(profile, mutantNamed(name) ?? expect.unreachable(name));
const buildOf = (adapter: SyncAdapter) => new Build(adapter, profile, []);
const workload = (name: string) =>
  workloadsFor(buildOf(reference), 1).find((each) => each.name === name) ?? expect.unreachable(name);

/** The reference, which takes each of its decisions in another way. */
function choosing(change: (choice: number) => number): SyncAdapter {
  return overriding(reference, (session) => ({
    apply: (command, choices) => session.apply(command, choices.map(change)),
  }));
}

async function symptomsIn(name: string, target: SyncAdapter, base = reference) {
  const outcomes = new Outcomes(new Pair(buildOf(base), buildOf(target)));
  await outcomes.measure(workload(name));
  return outcomes.symptoms;
}

test('always to choose the failing source is a violation, although all is repaired once the fault ends', {
  tags: 'long',
}, async () => {
  const pair = new Pair(buildOf(reference), buildOf(choosing(() => 0)));
  const [outcomes, scenario] = [
    new Outcomes(pair),
    followedBy(workload('a failing source').scenario, [heal, wait(900_000)]),
  ];
  await outcomes.add({ number: 1, scenario, ...(await pair.both((build) => build.run(scenario))) });
  expect(outcomes.symptoms).toMatchObject([
    { breaks: [{ property: 'CM-2' }], regression: { measure: 'unrepaired', most: 0 } },
  ]);
  expect(outcomes.symptoms[0]?.example?.scenario.commands).not.toContainEqual(heal);
});

test.each([
  ['never-balances', 'a scale-out', 'replicaSpread'],
  ['never-balances', 'a scale-out by bytes', 'diskSpread'],
  ['leaving-backend-never-emptied', 'a decommission', 'unrepaired'],
])('%s shows with %s as %s, and its fix does not', { tags: 'long' }, async (name, given, measure) => {
  expect(await symptomsIn(given, mutant(name))).toMatchObject([{ regression: { measure } }]);
  expect(await symptomsIn(given, reference, mutant(name))).toEqual([]);
});

test('another tie-break is no worse', { tags: 'long' }, async () => {
  for (const { name } of workloadsFor(buildOf(reference), 1))
    expect(
      await symptomsIn(
        name,
        choosing((choice) => choice + 1),
      ),
    ).toEqual([]);
});

test('a build is not blamed for being unlucky with one backend, if the base is with another', {
  tags: 'long',
}, async () => {
  const neglecting = (place: number): SyncAdapter => ({
    ...reference,
    open: (topology) =>
      (topology.backends[place]?.name === 'b3' ? mutant('leaving-backend-never-emptied') : reference).open(topology),
  });
  expect(await symptomsIn('a decommission', neglecting(2), neglecting(0))).toEqual([]);
});

test('tablets have unequal sizes, and a clone counts with that of its own', async () => {
  const table = createTable({ replicationNum: 1, buckets: 3, rowBytes: 600, isSkewed: true });
  const start = { ...workload('a scale-out').scenario, topology: plainCluster(1), commands: [] };
  const scenario = followedBy(start, [table, load('l1'), addBackend('b2'), replicate('t1', 2), wait(900_000)]);
  const trace = await buildOf(reference).run(scenario);
  expect(totalOf('bytes', courseOf(scenario, trace))).toBe(600 + 300 + 200);
  expect(trace.looks.at(-1)?.seen.load.HDD.map(({ UsedCapacity }) => UsedCapacity)).toEqual([1100, 1100]);
});

/** Stands for a frontend whose large cluster keeps this spread, by the buckets of its tables. */
function withSpread(spreadFor: (buckets: number) => number): Build {
  const open: AsyncAdapter['open'] = async (topology, commands = []) => {
    const seen = reference.open(topology).observe();
    const replicaSpread = spreadFor(commands.find((each) => each.do === 'createTable')?.buckets ?? 0);
    const census = { lacking: 0, leaving: 0, diskSpread: 0, replicaSpread, moves: 0, returns: 0, bytes: 0 };
    return {
      apply: async () => ({ kind: 'done' }),
      observe: async () => seen,
      details: async () => ({ views: [], orders: [], census }),
      close: async () => undefined,
    };
  };
  const never = () => expect.unreachable();
  const stepping = { jobs: 1, startMs: 0, repeated: () => 0, afresh: never, openLarge: open };
  return new Build({ ...reference, mode: 'async', open: never, law: never, close: never, stepping }, profile, []);
}

test.each([
  ['at no size', () => 10, []],
  ['at any size', () => 50, [21]],
  ['only at full size', (buckets: number) => (buckets > 100 ? 50 : 10), [201]],
])('a large cluster that is worse %s is shown with the fewest tablets', async (_, spreadFor, sizes) => {
  const outcomes = new Outcomes(
    new Pair(
      withSpread(() => 10),
      withSpread(spreadFor),
    ),
  );
  await outcomes.measureLarge(1);
  const tables = outcomes.symptoms.map(({ example }) =>
    example?.scenario.commands.find((each) => each.do === 'createTable'),
  );
  expect(tables.map((table) => table?.buckets)).toEqual(sizes);
});
