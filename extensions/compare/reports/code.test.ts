import { expect, test } from 'vitest';
import type { AsyncAdapter, Code } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { asAsync, stubStepping } from '../../../adapters/testing/doubles.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { annotations } from '../../../reports/formats/github.ts';
import { recordBase } from '../bases.ts';
import { compareBuilds } from '../compare.ts';
import { isUnchecked } from '../index.ts';
import { comparisonView } from './view.ts';
import { scopeLines, verdictLine } from './words.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const search = { suites: ['replication'], runs: 2, length: 8 } as const;

/** One method, with a line for each digest. The second line has two branches. */
function codeOf(...digests: number[]): Code {
  const lines = digests.map((digest, nth) => ({
    number: nth + 1,
    digest,
    targets: [],
    probe: nth,
    branches: nth === 1 ? [8, 9] : [],
  }));
  return { methods: [{ file: 'a/A.java', name: 'A.run', digest: Number(digests.join('')), lines }], others: {} };
}

/** Only its first scenario gets to the second line, in step 4, and none gets further. */
function build(code: Code, played: (readonly Command[])[] = []): AsyncAdapter {
  const adapter = asAsync(reference, (_session, _topology, commands = []) => {
    // An upgrade comes first, and is not cut to the length of the search.
    const isOfSearch = commands.length <= search.length;
    return {
      hits: async () =>
        new Map((isOfSearch && played.push(commands) === 1 ? [0, 1, 8] : [0]).map((probe) => [probe, 4])),
    };
  });
  return { ...adapter, target: 'stepped', stepping: { ...stubStepping, code: async () => code } };
}

test('the first line says which changed lines were not tried, also against a recorded base', {
  tags: 'long',
}, async () => {
  const running = build(codeOf(1, 2, 3, 4, 5));
  // Line 2 is edited, and a line before line 4 is deleted.
  const edited = { ...codeOf(1, 7, 3, 5), others: { 'a/B.java': 1 } };
  for (const base of [running, await recordBase(running, search)]) {
    const result = await compareBuilds({ base, target: build(edited), ...search });
    expect(verdictLine(result)).toBe(
      'not checked: no changed condition went both ways, and no changed loop or look-up had anything to work on, and 1 changed file went unmeasured',
    );
    expect(scopeLines(result)[0]).toMatch(
      /^not tried in A.run: new line 2 went only one way(; old .* old line 4 never ran)?$/,
    );
    expect(scopeLines(result).slice(3, 5)).toEqual([
      'changed code: A.run',
      'other files that differ, and are not measured: B.java',
    ]);
  }
});

test('a deleted guard that never struck is named', {
  tags: 'long',
}, async () => {
  const guarded = build(codeOf(1, 2, 3, 4, 5));
  const { methods } = codeOf(1, 5);
  const bare = methods.map((method) => ({ ...method, lines: method.lines.map((line) => ({ ...line, branches: [] })) }));
  const result = await compareBuilds({ base: guarded, target: build({ methods: bare, others: {} }), ...search });
  expect(isUnchecked(result)).toBe(true);
  expect(scopeLines(result)[0]).toBe('not tried in A.run: old line 2 went only one way; old lines 3-4 never ran');
});

test.each([
  [
    [0, 1, 2],
    'not checked: no changed condition went both ways, and no changed loop or look-up had anything to work on',
  ],
  [[0, 1, 2, 8], 'no change; 2 of 3 changed lines were tried'],
  [[0, 1, 2, 8, 9], 'no change; 3 of 3 changed lines were tried'],
])('a look-up counts only once it has found something: probes %j', { tags: 'long' }, async (hit, verdict) => {
  const lines = [0, 1, 2].map((probe) => ({
    ...{ number: probe + 1, digest: probe, targets: [], probe, branches: [] },
    ...(probe > 0 && { lookUps: [7 + probe] }),
  }));
  const guards = [{ kind: 'job', name: 'Cleaner', distance: 2 }] as const;
  const buildWith = (methods: Code['methods']): AsyncAdapter => ({
    ...asAsync(reference, () => ({ hits: async () => new Map(hit.map((probe) => [probe, 1])) })),
    stepping: {
      ...stubStepping,
      code: async () => ({ methods, others: {} }),
      surroundings: async (asked) => asked.map(() => ({ guards, mentions: [] })),
    },
  });
  const target = buildWith([{ file: 'a/A.java', name: 'A.run', digest: 1, lines }]);
  const result = await compareBuilds({ base: buildWith([]), target, ...search });
  expect(verdictLine(result)).toBe(verdict);
  expect(scopeLines(result)[0]).toMatch(
    hit.includes(9)
      ? /^base /
      : /^not tried in A.run: new lines? (2-)?3 never had anything to work on. It is reached by the background job Cleaner$/,
  );
});

test.each([
  ['an edited line', codeOf(1, 2, 3), codeOf(1, 2, 7), 'the 2 changed lines ran in no scenario'],
  ['a deleted line', codeOf(1, 2, 3), codeOf(1, 2), 'the changed line ran in no scenario'],
  ['a file without probes', codeOf(1), { ...codeOf(1), others: { 'B.java': 1 } }, 'the changed code is not measured'],
])('%s that is not seen to run is not checked', { tags: 'long' }, async (_, base, target, words) => {
  const result = await compareBuilds({ base: build(base), target: build(target), ...search });
  expect(result).toMatchObject({ verdict: 'unchanged', code: { noneRan: true } });
  expect(verdictLine(result)).toBe(`not checked: ${words}`);
  const view = comparisonView(result, 'out');
  expect({ summary: view.summary(), annotations: annotations(view, '.') }).toEqual({
    summary: expect.stringMatching(/^## tabletproof: not checked/),
    annotations: [expect.stringMatching(/^::warning .*not checked/)],
  });
});

test('what runs only at the start is named apart', { tags: 'long' }, async () => {
  const result = await compareBuilds({
    base: build(codeOf(1, 2, 3)),
    target: build({ ...codeOf(1, 2, 7), atStart: [2] }),
    ...search,
  });
  expect(scopeLines(result)[0]).toBe('ran at most while the frontend started: A.run');
});

test('a scenario that has reached rare code is varied only if that code has changed', { tags: 'long' }, async () => {
  const variations = async (code: Code): Promise<number> => {
    const played: (readonly Command[])[] = [];
    await compareBuilds({ base: build(codeOf(1, 2)), target: build(code, played), ...search, runs: 30 });
    // A variation keeps all up to the table.
    const openingOf = (commands: readonly Command[]) =>
      commands.slice(0, 1 + commands.findIndex((command) => command.do === 'createTable'));
    const [first, ...others] = played.map((commands) => JSON.stringify(openingOf(commands)));
    return others.filter((start) => start === first).length;
  };
  expect(await variations(codeOf(1, 2))).toBe(0);
  expect(await variations(codeOf(1, 7))).toBeGreaterThan(0);
});
