import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bytesOf } from '../../../fixtures/input.ts';
import { play } from './adapters/play.ts';
import { SimulatedSession } from './adapters/simulated.ts';
import { knownBackendBugs } from './fixture.ts';
import type { Operation, Sequence } from './model/operations.ts';
import type { Step } from './model/steps.ts';
import { failuresIn } from './properties/index.ts';
import { compareWithSimulator } from './search/compare.ts';
import { isCaseOf } from './search/known.ts';

/** By `tools/recordPowerLosses.ts`. */
const { version, played }: { version: string; played: { sequence: Sequence; steps: Step[] }[] } = JSON.parse(
  String(bytesOf(join(import.meta.dirname, 'testing/powerLosses.json.gz'))),
);

test('the simulator forgets what real backends of 4.1 forget, and nothing else', async () => {
  const agreements = await Promise.all(
    played.map(({ sequence, steps }) => compareWithSimulator(sequence, steps, version, true)),
  );
  expect(agreements).toEqual(played.map(({ steps }) => ({ alike: steps.length })));
});

test('real backends lose no published load, and all that they lose is a known bug', () => {
  const failures = played.flatMap(({ sequence, steps }) =>
    failuresIn(sequence, steps).map((each) => ({ ...each, sequences: [sequence], steps: [] })),
  );
  expect(new Set(failures.map(({ property, kind }) => `${property} ${kind}`))).toEqual(
    new Set([
      ...['creation', 'clone', 'migration', 'schema change'].map((task) => `BE-8 ${task} taken back`),
      'BE-8 unpublished load lost on a replica that was sent no rows',
    ]),
  );
  expect(failures.filter((each) => !knownBackendBugs().some((bug) => isCaseOf(each, bug)))).toEqual([]);
});

test('a load that is lost after a clone is not blamed on the clone', async () => {
  const table = { keys: 'duplicate', change: 'link' } as const;
  const operations: readonly Operation[] = [
    ...[1, 2].map((on) => ({ do: 'create', on }) as const),
    { do: 'write', load: 1, to: [1, 2], keys: [1] },
    ...[1, 2].map((on) => ({ do: 'publish', load: 1, on }) as const),
    { do: 'clone', on: 2, from: 1 },
    { do: 'kill', on: 2, by: 'power' },
  ];
  const steps = await play(new SimulatedSession(table), { ...table, operations });
  const lost = steps.map((step) =>
    step.operation.do === 'kill' ? { ...step, replicas: step.replicas.filter(({ on }) => on !== 2) } : step,
  );
  expect(failuresIn(table, steps)).toEqual([]);
  expect(failuresIn(table, lost).map(({ kind }) => kind)).toEqual(['load taken back']);
});
