import { expect, test } from 'vitest';
import { searchCases } from '../../../../engine/search/index.ts';
import { type BackendEdit, backendEdits, EditedSession } from '../adapters/mutants.ts';
import { simulatedGroup } from '../adapters/simulated.ts';
import { keyKinds, type Sequence } from '../model/operations.ts';
import { backendProperties } from '../properties/index.ts';
import { isCaseOf } from './known.ts';
import { lengthOf } from './shrink.ts';
import { backendTarget } from './target.ts';

/** The simulator has this bug of StarRocks too. */
const trash = {
  title: 'trash',
  property: 'BE-6',
  kind: 'each clone that is too old leaves files',
  sequences: keyKinds.map((keys): Sequence => ({ keys, change: 'link', operations: [] })),
};

type Options = { seed?: number; runs?: number; shrinkExecutions?: number; bail?: true };

function search(edit: BackendEdit, options: Options = {}) {
  const group = simulatedGroup((table) => new EditedSession(table, edit));
  return searchCases(backendTarget({ group, known: [trash], faults: edit.fault ? [edit.fault] : [], ...options }), {
    seed: 1,
    runs: 16,
    shrinkExecutions: 0,
    ...options,
  });
}

async function violationsOf(edit: BackendEdit, options?: Options) {
  return (await search(edit, options)).findings.flatMap(({ status, failure }) =>
    status === 'violation' ? failure : [],
  );
}

const mutants = backendEdits.filter(({ expected }) => expected);

test('every property has a mutant', () => {
  expect(new Set(mutants.map(({ expected }) => expected?.[0]))).toEqual(new Set(backendProperties.map(({ id }) => id)));
});

test.each(mutants)('$name is caught', { tags: 'long' }, async (edit) => {
  const found: string[] = [];
  const expected = String(edit.expected);
  for (let seed = 1; seed <= 12 && !found.includes(expected); seed += 1)
    found.push(...(await violationsOf(edit, { seed, runs: 8 })).map(({ property, kind }) => `${property},${kind}`));
  expect(found).toContain(expected);
});

test.each(backendEdits.filter(({ expected }) => !expected))('$name conforms', { tags: 'long' }, async (edit) => {
  expect(await violationsOf(edit, { runs: 32 })).toEqual([]);
});

test.each([
  ['clone-forgets-deletes', 6],
  ['drop-of-nothing-crashes', 1],
])('%s shrinks to at most %i operations', { tags: 'long' }, async (name, length) => {
  for (const edit of mutants.filter((each) => each.name === name))
    expect(Math.min(...(await violationsOf(edit, { shrinkExecutions: 1_000 })).map(lengthOf))).toBeLessThanOrEqual(
      length,
    );
  expect.hasAssertions();
});

test('a task that is slow once is no violation', { tags: 'long' }, async () => {
  let compactions = 0;
  const before: BackendEdit['before'] = (_, request) =>
    request.do === 'compact' && ++compactions === 1 ? { status: 'silent' } : undefined;
  const { findings } = await search({ name: 'slow', story: '', before });
  expect(findings.filter(({ failure }) => failure.kind === 'compact hangs').map(({ status }) => status)).toEqual([
    'unconfirmed',
  ]);
});

test('a known bug excuses only its own tasks on one backend, with its sort of keys', () => {
  const after = (keys: Sequence['keys'], ...operations: Sequence['operations']) =>
    ({ ...trash, message: '', steps: [], sequences: [{ keys, change: 'link', operations }] }) as const;
  const [compact, drop] = [
    { do: 'compact', on: 1 },
    { do: 'drop', on: 1 },
  ] as const;
  const cases = [
    after('persistent', compact, { do: 'sweep' }, drop),
    after('primary', { do: 'race', between: [drop, compact] }),
    after('primary', drop, compact),
    after('primary', compact, { ...drop, on: 2 }),
    after('duplicate', compact, drop),
  ];
  const race = after('primary', { do: 'race', between: [compact, drop] });
  expect(cases.filter((each) => isCaseOf(each, race))).toEqual([cases[1]]);
  expect(cases.map((each) => isCaseOf(each, after('primary', compact, drop)))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

test('the seed decides the sequences', { tags: 'long' }, async () => {
  const withSeed = (seed: number) => search({ name: 'sound', story: '' }, { seed, runs: 2 });
  expect(await withSeed(1)).toEqual(await withSeed(1));
  expect(await withSeed(1)).not.toEqual(await withSeed(2));
});

test('with bail, a failure ends its round', { tags: 'long' }, async () => {
  const edit = {
    name: 'broken',
    story: '',
    before: (_, { do: kind }) => (kind === 'read' ? { status: 'failed' } : undefined),
  } satisfies BackendEdit;
  const { steps, findings } = await search(edit, { bail: true, runs: 1_000 });
  expect(findings.map(({ status }) => status)).toEqual(['violation']);
  expect(steps).toBeLessThan(200);
});
