import { describe, expect, test } from 'vitest';
import type { AsyncAdapter, Details } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { asAsync, steppingLike } from '../../adapters/testing/doubles.ts';
import { soundVariants, variedAdapter } from '../../adapters/variants/catalog.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { propertiesWithSafety } from '../../properties/catalog.ts';
import { compareBuilds } from './compare.ts';
import { Build } from './traces/build.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

/** How a build departs from the reference, given its last command and its schedule, which is 0 for the usual one. */
interface Quirks {
  readonly details?: (command: Command | undefined, schedule: number) => Partial<Details>;
  readonly outcome?: (outcome: Outcome, schedule: number) => Outcome;
}

/** The reference in the place of a stepped frontend. */
function stepped({ details, outcome = (same) => same }: Quirks, system = reference): AsyncAdapter {
  const adapter = asAsync(system, (session) => {
    const now: { schedule: number; command?: Command } = { schedule: 0 };
    return {
      apply: async (command) => outcome(session.apply(Object.assign(now, { command }).command, []), now.schedule),
      details: async () => ({ views: [], orders: [], ...details?.(now.command, now.schedule) }),
      reschedule: async (schedule) => void Object.assign(now, { schedule }),
    };
  });
  const capabilities = new Set([...reference.capabilities].filter((each) => each !== 'laws' && each !== 'choices'));
  return { ...adapter, target: 'stepped', capabilities, stepping: steppingLike(adapter) };
}

const compare = (base: Quirks, target: Quirks) =>
  compareBuilds({
    base: stepped(base),
    target: stepped(target),
    suites: ['replication'],
    runs: 2,
    length: 12,
    bail: true,
  });

/** Each load is published with this version, under this id, and listed with these cells. */
function publishing(version: (schedule: number) => number, id = '7', cells: Record<string, string> = {}): Quirks {
  const row = { TransactionId: id, Label: 'l1', ErrorReplicasCount: '0', Reason: 'none', ...cells };
  const answer = { columns: Object.keys(row), rows: [Object.values(row)] };
  const order = { verb: 'publish', backendId: '10001', transactionId: id };
  return {
    details: (command, schedule) =>
      command?.do === 'load'
        ? { views: [{ of: 'loads', answer }], orders: [{ ...order, terms: { Version: version(schedule) } }] }
        : {},
  };
}

const usual = publishing(() => 2);

describe('details', () => {
  test.each([
    [
      'an order',
      publishing(() => 3),
      { name: 'order for b1 to publish l1', column: 'Version', base: '2', target: '3' },
    ],
    ['a column that no observation has', publishing(() => 2, '7', { ErrorReplicasCount: '1' }), { name: 'load l1' }],
  ])('%s can show a change', { tags: 'long' }, async (_, target, difference) => {
    const { verdict, changes } = await compare(usual, target);
    expect([verdict, changes[0]?.symptoms[0].example?.differences]).toMatchObject(['changed', [difference]]);
  });

  test('a sent field is compared if both builds define it, and its acceptance lapses when it changes again', {
    tags: 'long',
  }, async () => {
    const sending = (fields: Record<string, string>): Quirks => ({
      details: () => ({ orders: [{ verb: 'clone', terms: {}, fields }] }),
    });
    const base = sending({ 'task.a': '1' });
    expect((await compare(base, sending({ 'task.a': '1', 'task.b': '2' }))).verdict).toBe('unchanged');
    const symptomOf = async (value: string) =>
      (await compare(base, sending({ 'task.a': value }))).changes[0]?.symptoms[0];
    const [one, other] = [await symptomOf('2'), await symptomOf('3')];
    expect(one?.kind).toBe('order task.a: higher');
    expect(one?.example?.target.digest).not.toBe(other?.example?.target.digest);
  });

  test('other ids, other wording and a new column are only counted', async () => {
    const target = publishing(() => 2, '8', { Reason: 'nothing', Retries: '0' });
    expect(await compare(usual, target)).toMatchObject({ verdict: 'unchanged', cosmetic: 2 });
  });

  test('a difference that the target shows under no other schedule is due to chance', { tags: 'long' }, async () => {
    const target = publishing((schedule) => (schedule === 0 ? 3 : 2));
    expect(await compare(usual, target)).toMatchObject({ verdict: 'unchanged', freeChoices: 2 });
  });

  test.each([
    [4, 'unchanged'],
    [8, 'changed'],
  ])('builds that agree by chance under one schedule in %i are %s', { tags: 'long' }, async (period, verdict) => {
    const chancy = (usually: number) => publishing((schedule) => (schedule % period === 3 ? 4 : usually));
    expect((await compare(chancy(2), chancy(3))).verdict).toBe(verdict);
  });
});

const losingRows = (isLost: (schedule: number) => boolean): Quirks => ({
  outcome: (outcome, schedule) =>
    outcome.kind === 'answered' && isLost(schedule)
      ? { ...outcome, contents: outcome.contents.map((each) => ({ ...each, loads: [] })) }
      : outcome,
});

test('a violation counts only if it recurs under other schedules', { tags: 'long' }, async () => {
  const verdictFor = async (target: Quirks) =>
    (await compareBuilds({ base: stepped({}), target: stepped(target), suites: ['replication'], runs: 6, length: 20 }))
      .verdict;
  expect(await verdictFor(losingRows(() => true))).toBe('violates');
  expect(await verdictFor(losingRows((schedule) => schedule === 0))).toBe('unchanged');
});

test('no property is checked after an unmodelled command', async () => {
  const build = new Build(stepped(losingRows(() => true)), profile, propertiesWithSafety(['replication']));
  const brokenAfter = async (...between: Command[]) => {
    const commands: Command[] = [
      { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
      { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
      ...between,
      { do: 'query', table: 't1' },
    ];
    const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), commands, choices: [] };
    return (await build.judge(scenario)).broken.map(({ property }) => property);
  };
  expect(await brokenAfter()).toContain('DU-1');
  expect(await brokenAfter({ do: 'unmodelled', action: 'truncate', table: 't1' })).toEqual([]);
});

test('a stepped build tries no other schedules where each would boot a JVM', () => {
  const build = new Build(stepped({}), profile, []);
  const hasSchedules = (...commands: Command[]) => build.hasSchedulesFor(testScenario(commands, { suite: 'restore' }));
  expect(hasSchedules({ do: 'restartFrontend' })).toBe(true);
  expect(hasSchedules({ do: 'restore', source: { from: 'meta' } })).toBe(false);
});

test('with shared data, other ids of a stepped build are not counted', { tags: 'long' }, async () => {
  const target = stepped(
    {},
    variedAdapter(
      profile,
      soundVariants.filter(({ name }) => name === 'job-ids-at-random'),
    ),
  );
  const result = await compareBuilds({ base: stepped({}), target, suites: ['snapshot'], runs: 2, length: 20 });
  expect(result).toMatchObject({ verdict: 'unchanged', cosmetic: 0 });
});
