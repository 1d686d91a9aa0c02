import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Capability, DisagreementError, type SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { overriding } from '../../adapters/testing/doubles.ts';
import { soundVariants, variedAdapter } from '../../adapters/variants/catalog.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import type { Outcome } from '../../model/scenario.ts';
import { recordBase } from './bases.ts';
import { compareBuilds } from './compare.ts';
import { acceptanceOf, type ComparisonOptions, type ComparisonResult } from './index.ts';
import { writeComparison } from './reports/folder.ts';
import { scopeLines } from './reports/words.ts';

const profile = profiles['documented-3.4'];
const search = { suites: ['replication'], runs: 12, length: 30 } as const;

function lacking(adapter: SyncAdapter, lacked: Capability): SyncAdapter {
  return { ...adapter, capabilities: new Set([...adapter.capabilities].filter((each) => each !== lacked)) };
}

const reference = lacking(memoryAdapter(profile), 'laws');
const mutant = (name: string) => memoryAdapter(profile, mutantNamed(name) ?? expect.unreachable(name));
const variant = (...names: string[]) =>
  lacking(
    variedAdapter(
      profile,
      names.map((name) => soundVariants.find((each) => each.name === name) ?? expect.unreachable(name)),
    ),
    'laws',
  );

/** The same system with other answers. */
function answering(
  adapter: SyncAdapter,
  change: (outcome: Outcome, choices: readonly number[]) => Outcome,
): SyncAdapter {
  return overriding(adapter, (session) => ({
    apply: (command, choices) => change(session.apply(command, choices), choices),
  }));
}

/** The same system, which ignores the scenario's choices and takes these. */
function choosing(adapter: SyncAdapter, choice: () => number): SyncAdapter {
  return overriding(lacking(adapter, 'choices'), (session) => {
    const choices = Array(50).fill(choice());
    return { apply: (command) => session.apply(command, choices) };
  });
}

function withColumn(outcome: Outcome, cell: string): Outcome {
  if (outcome.kind !== 'listed') return outcome;
  const results = outcome.results.map(({ columns, rows }) => ({
    columns: [...columns, 'New'],
    rows: rows.map((row) => [...row, cell]),
  }));
  return { ...outcome, results };
}

const forgetful = (adapter: SyncAdapter) =>
  answering(adapter, (outcome) =>
    outcome.kind === 'answered'
      ? { ...outcome, contents: outcome.contents.map((each) => ({ ...each, loads: [] })) }
      : outcome,
  );

const compare = (target: SyncAdapter, more: Partial<ComparisonOptions> = {}) =>
  compareBuilds({ ...search, base: reference, target, shrinkExecutions: 60, ...more });
const symptomsOf = ({ changes }: ComparisonResult) => changes.flatMap(({ symptoms }) => symptoms);

test('a build does not differ from itself, even if it breaks promises', { tags: 'long' }, async () => {
  const result = await compare(forgetful(reference), { base: forgetful(reference) });
  expect(result).toMatchObject({
    verdict: 'unchanged',
    runs: 12,
    compared: result.commands,
    cosmetic: 0,
    freeChoices: 0,
  });
});

test('a broken promise is one short entry, and a fix the other way round', { tags: 'long' }, async () => {
  const result = await compare(forgetful(reference));
  expect(result).toMatchObject({ verdict: 'violates', changes: [{ severity: 'violation' }] });
  expect(symptomsOf(result)[0]?.example?.scenario.commands).toHaveLength(3);
  expect(await compare(reference, { base: forgetful(reference) })).toMatchObject({
    verdict: 'changed',
    changes: [{ severity: 'fix' }],
  });
});

test('a law that only the target breaks is a violation', { tags: 'long' }, async () => {
  const result = await compare(mutant('majority-of-even-is-half'), { base: memoryAdapter(profile), runs: 1 });
  expect(symptomsOf(result).find(({ law }) => law)?.breaks).toMatchObject([{ property: 'WQ-1' }]);
});

describe('harmless differences', () => {
  test.each([
    ['refusals-in-other-words', 'replication'],
    ['job-ids-at-random', 'snapshot'],
  ] as const)('%s is only counted', { tags: 'long' }, async (name, suite) => {
    const { verdict, cosmetic } = await compare(variant(name), { suites: [suite] });
    expect([verdict, cosmetic > 0]).toEqual(['unchanged', true]);
  });

  test('a new column is none, and a lost one is a change', { tags: 'long' }, async () => {
    const wider = answering(reference, (outcome) => withColumn(outcome, 'x'));
    expect((await compare(wider, { suites: ['operations'] })).verdict).toBe('unchanged');
    expect((await compare(reference, { base: wider, suites: ['operations'], bail: true })).verdict).toBe('changed');
  });

  test('other choices among equals are free, also without schedules, and hide no violation', {
    tags: 'long',
  }, async () => {
    const [base, target] = [choosing(reference, () => 0), choosing(reference, () => 1)];
    const { verdict, freeChoices } = await compare(target, { base });
    expect([verdict, freeChoices > 0]).toEqual(['unchanged', true]);
    expect((await compare(forgetful(target), { base })).verdict).toBe('violates');
  });

  test('what the base does under another schedule is free', { tags: 'long' }, async () => {
    const showing = (choice: (choices: readonly number[]) => number) =>
      answering(reference, (outcome, choices) => withColumn(outcome, String(choice(choices))));
    const more = { base: showing(([first = 0]) => first % 2), suites: ['operations'], runs: 3 } as const;
    expect(
      (
        await compare(
          showing(() => 1),
          more,
        )
      ).verdict,
    ).toBe('unchanged');
    expect(
      (
        await compare(
          showing(() => 2),
          { ...more, bail: true },
        )
      ).verdict,
    ).toBe('changed');
  });
});

describe('a scenario in which a build differs from itself', () => {
  /** Its very first answer is one that it never gives again. */
  function flaky(adapter: SyncAdapter): SyncAdapter {
    let answers = 0;
    return answering(adapter, (outcome) => (answers++ === 0 ? { kind: 'refused', message: 'only once' } : outcome));
  }

  test('is kept with both answers, and the others are compared', { tags: 'long' }, async () => {
    const result = await compare(flaky(reference));
    const folder = join(tempFolder(), 'report');
    // The second report must be able to replace the first.
    for (const _ of [1, 2]) writeComparison(folder, result);
    const { scenario } = readFixture(join(folder, 'unrepeatable/1/fixture.json'));

    expect(result).toMatchObject({ verdict: 'unchanged', changes: [], runs: search.runs });
    expect(scopeLines(result)).toContainEqual(expect.stringMatching(/left out.*after step 1 .*unrepeatable\/1/));
    expect(JSON.parse(readFileSync(join(folder, 'unrepeatable/1/answers.json'), 'utf8'))).toMatchObject({
      step: 1,
      command: scenario.commands[0],
      answers: [{ first: expect.stringContaining('only once'), second: expect.stringContaining('Outcome: done') }],
    });
  });

  test('hides no change in another', { tags: 'long' }, async () => {
    expect(await compare(flaky(variant('eight-slots')))).toMatchObject({ verdict: 'changed', unrepeatable: [{}] });
  });

  test('leaves no verdict if it was the only one', async () => {
    expect(await compare(flaky(reference), { runs: 1 })).toMatchObject({ verdict: 'unknown', unrepeatable: [{}] });
  });

  test('does not cost the next scenario, if the adapter finds it when that begins', { tags: 'long' }, async () => {
    const disagreement = { scenario: testScenario([]), step: 0, answers: [] };
    let opened = 0;
    const open: SyncAdapter['open'] = (...given) => {
      if (opened++ === 1) throw new DisagreementError('two runs differ', disagreement);
      return reference.open(...given);
    };

    expect(await compare({ ...reference, open })).toMatchObject({
      verdict: 'unchanged',
      runs: search.runs,
      unrepeatable: [{ ...disagreement, target: reference.target }],
    });
  });
});

describe('no verdict', () => {
  test('for a target that differs from itself, even if only in free choices', { tags: 'long' }, async () => {
    let opened = 0;
    const result = await compare(choosing(reference, () => opened++));
    expect(result).toMatchObject({
      verdict: 'unknown',
      changes: [],
      reason: expect.stringContaining('differs from itself'),
    });
    expect(result.unrepeatable).toHaveLength(3);
  });

  test('for a target that has lost a command', async () => {
    expect(await compare(lacking(reference, 'load'))).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('--without load'),
    });
  });
});

test('an accepted change hides no other, and lapses when it grows or is merged', { tags: 'long' }, async () => {
  const accepted = symptomsOf(await compare(variant('eight-slots'))).map(acceptanceOf);
  expect(await compare(variant('eight-slots'), { accepted })).toMatchObject({ verdict: 'unchanged', accepted });
  for (const target of [variant('eight-slots', 'clones-take-1-second'), variant('sixteen-slots')])
    expect((await compare(target, { accepted, bail: true })).verdict).toBe('changed');
  expect((await compare(forgetful(variant('eight-slots')), { accepted })).verdict).toBe('violates');
  expect((await compare(variant('eight-slots'), { accepted, base: variant('eight-slots') })).accepted).toEqual([]);
});

test('a violation cannot be accepted', { tags: 'long' }, async () => {
  const accepted = symptomsOf(await compare(forgetful(reference))).map(acceptanceOf);
  expect((await compare(forgetful(reference), { accepted })).verdict).toBe('violates');
});

test('a recorded base gives the same verdicts', { tags: 'long' }, async () => {
  const base = JSON.parse(JSON.stringify(await recordBase(reference, search)));
  const targets = [reference, variant('refusals-in-other-words'), variant('eight-slots'), forgetful(reference)];
  const results = await Promise.all(targets.map((target) => compare(target, { base })));
  expect(results.map(({ verdict }) => verdict)).toEqual(['unchanged', 'unchanged', 'changed', 'violates']);
});
