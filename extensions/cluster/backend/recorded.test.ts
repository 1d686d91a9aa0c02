import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bytesOf } from '../../../fixtures/input.ts';
import { play } from './adapters/play.ts';
import { SimulatedSession, simulatedGroup } from './adapters/simulated.ts';
import { knownBackendBugs } from './fixture.ts';
import { dependsOnTiming, type Sequence } from './model/operations.ts';
import type { Step } from './model/steps.ts';
import { backendProperties, failuresIn } from './properties/index.ts';
import { compareWithSimulator } from './search/compare.ts';
import { isCaseOf, presentBugs } from './search/known.ts';

function recorded(name: string): readonly { readonly sequence: Sequence; readonly steps: readonly Step[] }[] {
  return JSON.parse(String(bytesOf(join(import.meta.dirname, name))));
}

/** The simulator lacks the known bug that breaks a replica. */
function untilBroken(steps: readonly Step[]): readonly Step[] {
  const end = steps.findIndex(({ replicas }) => replicas.some(({ isBroken }) => isBroken));
  return end < 0 ? steps : steps.slice(0, end);
}

async function differencesIn(name: string, version: string) {
  const all = await Promise.all(
    recorded(name).map(({ sequence, steps }) =>
      compareWithSimulator(sequence, untilBroken(steps), version).then((each) => ({ ...each, ...sequence })),
    ),
  );
  expect(all.reduce((sum, { alike }) => sum + alike, 0)).toBeGreaterThan(3_000);
  // The manual lists that a compaction of primary keys can leave other versions to clone.
  const isListed = ({ keys, difference }: (typeof all)[number]) =>
    keys !== 'duplicate' && difference?.kind === 'oldest readable version after clone';
  expect(all.filter(isListed).length).toBeLessThanOrEqual(1);
  return all.filter((each) => !isListed(each)).flatMap(({ difference }) => difference?.kind ?? []);
}

describe.each(readdirSync(import.meta.dirname).filter((name) => name.endsWith('.gz')))(
  'the real backends of %s',
  (name) => {
    test('answer as the simulated ones', { tags: 'long' }, async () => {
      expect(await differencesIn(name, name)).toEqual([]);
    });

    test('exercise every property, and fail only by their known bugs', { tags: 'long' }, () => {
      const [exercised, bugs] = [new Map<string, number>(), knownBackendBugs()];
      const failures = recorded(name).flatMap(({ sequence, steps }) =>
        failuresIn(sequence, steps, exercised).map((each) => ({ ...each, sequences: [sequence], steps: [] })),
      );
      expect(failures.filter((each) => !bugs.some((bug) => isCaseOf(each, bug)))).toEqual([]);
      expect(backendProperties.filter(({ id, fault }) => !fault && !exercised.get(id))).toEqual([]);
    });
  },
);

test('the simulator of 3.4.3 differs from 4.1 in drops, and in clones that are too old', { tags: 'long' }, async () => {
  expect(await differencesIn('4.1.0-ad83983.json.gz', '3.4.3')).toEqual(
    expect.arrayContaining(['status after drop', 'status after read', 'replicas after clone']),
  );
});

test('the simulator of main differs from 3.4.3 in the drop during a clone', { tags: 'long' }, async () => {
  expect(new Set(await differencesIn('3.4.3-a01aa59.json.gz', 'main'))).toEqual(new Set(['status after drop']));
});

test('only the known bugs that backends show are tolerated on them', { tags: 'long' }, async () => {
  const present = await presentBugs(
    simulatedGroup((table) => new SimulatedSession(table)),
    knownBackendBugs(),
  );
  expect(present.filter(({ sequences }) => !sequences.some(dependsOnTiming)).map(({ kind }) => kind)).toEqual([
    'each clone that is too old leaves files',
    'unpublished load lost on a replica that was sent no rows',
    ...['clone', 'creation', 'migration', 'schema change'].map((task) => `${task} taken back`),
  ]);
});

test('as on 3.4.3, a replica that is dropped by force during its repair is read after a restart, and goes to the trash', async () => {
  const table = { keys: 'duplicate', change: 'link' } as const;
  const operations: Sequence['operations'] = [
    ...[1, 2].map((on) => ({ do: 'create', on }) as const),
    { do: 'write', load: 1, to: [2], keys: [1] },
    { do: 'publish', load: 1, on: 2 },
    { do: 'clone', on: 1, from: 2, download: 'held' },
    { do: 'drop', on: 1, force: true },
    ...(['resume', 'kill', 'read', 'create'] as const).map((kind) => ({ do: kind, on: 1 })),
    { do: 'sweep' },
  ];
  const steps = await play(new SimulatedSession(table, { version: '3.4.3' }), { ...table, operations });
  expect(steps.slice(-3, -1).map(({ exchanges }) => exchanges[0]?.answer.status)).toEqual(['ok', 'failed']);
  expect(steps.at(-1)?.files).toContainEqual(expect.objectContaining({ on: 1, inData: 0, aside: 1 }));
});

test('as on 3.4.3, a restart overlooks versions that were merged beyond a gap which a publication has filled', async () => {
  const table = { keys: 'duplicate', change: 'link' } as const;
  const publish = (load: number, on: number) => ({ do: 'publish', load, on }) as const;
  const operations: Sequence['operations'] = [
    ...[1, 2].map((on) => ({ do: 'create', on }) as const),
    ...[1, 2, 3].flatMap((load) => [{ do: 'write', load, to: [1, 2], keys: [load] } as const, publish(load, 2)]),
    ...[publish(2, 1), publish(3, 1)],
    { do: 'compact', on: 1 },
    publish(1, 1),
    { do: 'kill', on: 1 },
  ];
  const steps = await play(new SimulatedSession(table), { ...table, operations });
  expect(steps.at(-1)?.replicas).toContainEqual(expect.objectContaining({ on: 1, version: 4, rowsets: 3, oldest: 1 }));
});

test('a publication is not awaited beyond the gap of a shadow that a failed clone has left on 4.1', async () => {
  const table = { keys: 'primary', change: 'sort' } as const;
  const operations: Sequence['operations'] = [
    ...[1, 3].map((on) => ({ do: 'create', on }) as const),
    { do: 'create', on: 1, shadow: true },
    { do: 'alter', on: 1 },
    { do: 'write', load: 1, to: [3], keys: [1] },
    { do: 'publish', load: 1, on: 3 },
    { do: 'clone', on: 2, from: 1, shadow: true },
    { do: 'write', load: 2, to: [3, 2], keys: [2], direct: true },
    { do: 'publish', load: 2, on: 2 },
  ];
  const steps = await play(new SimulatedSession(table, { version: '4.1.0' }), { ...table, operations });
  expect(steps.at(-3)?.exchanges[0]?.answer.status).toBe('failed');
  expect(steps.at(-1)?.exchanges[0]?.request).toEqual({ do: 'publish', load: 2, on: 2, version: 3 });
});

test('as on 4.1, a shadow can be read after a merged rowset has replaced its version beyond a gap', async () => {
  const table = { keys: 'duplicate', change: 'sort' } as const;
  const loaded = (load: number): Sequence['operations'] => [
    { do: 'write', load, to: [1], keys: [load] },
    { do: 'publish', load, on: 1 },
  ];
  const operations: Sequence['operations'] = [
    { do: 'create', on: 1 },
    ...loaded(1),
    { do: 'create', on: 1, shadow: true },
    ...loaded(2),
    { do: 'compact', on: 1 },
    { do: 'alter', on: 1 },
  ];
  const steps = await play(new SimulatedSession(table, { version: '4.1.0' }), { ...table, operations });
  expect(steps.at(-1)?.replicas.find(({ shadow }) => shadow)).toMatchObject({ version: 3, query: { status: 'ok' } });
});
