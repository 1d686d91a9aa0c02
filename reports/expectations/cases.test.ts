import { beforeAll, describe, expect, test } from 'vitest';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { isWhole, sampled } from '../../adapters/testing/effort.ts';
import { variantsUnder, variedAdapter } from '../../adapters/variants/catalog.ts';
import { corpus } from '../../fixtures/corpus.ts';
import { expectProfile, replayableIn } from '../../fixtures/read.ts';
import { replay } from '../../fixtures/replay.ts';
import type { Command } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { type Case, passes, withExpected } from './cases.ts';
import { drawnExercises } from './exercises/drawn.ts';
import { exercises } from './exercises/exercises.ts';
import { lawExercises } from './exercises/laws.ts';
import { type Expectation, isMet, type ViewRow } from './expectation.ts';
import { expectationsOf, meetsAll } from './expectations.ts';
import { panelOf } from './panel.ts';
import { caseText } from './text.ts';

const profile = expectProfile('documented-3.4', 'a test', '');

function shipped(name: string) {
  const found = corpus().find(({ path }) => path.endsWith(`${name}.json`))?.replayable;
  if (found === undefined) throw new Error(`no case ${name}`);
  return found.form === 'law' ? found.law : found.fixture;
}

test.each<[Partial<Expectation>, boolean]>([
  [{ count: 2 }, true],
  [{ count: { max: 1 } }, false],
  [{ where: { name: 'a' }, count: 1, each: { size: { min: 1 } } }, true],
  [{ each: { size: { min: 1 } } }, false],
  [{ each: { name: ['a', 'b'], loads: { has: ['l1'], lacks: ['l3'] } } }, true],
  [{ each: { loads: { lacks: ['l2'] } } }, false],
  [{ each: { absent: { max: 0 } } }, false],
  [{ each: { absent: { not: 0 }, 'loads.0': 'l1' } }, true],
  [{ each: { loads: { with: { 1: 'l2' } } } }, false],
  [{ where: { size: { above: 'was.size' } }, count: 1, each: { name: 'a' } }, true],
  [{ where: { size: { below: 'was.size' } }, count: 0 }, true],
  [{ where: { size: { unlike: 'was.size' } }, count: 1 }, true],
])('%j is met: %s', (expectation, isExpected) => {
  const rows = [
    { name: 'a', size: 1, loads: ['l1', 'l2'], was: { size: 0 } },
    { name: 'b', size: 0, loads: ['l1'] },
  ];
  expect(isMet({ view: 'rows', clauses: [], ...expectation }, () => rows)).toBe(isExpected);
});

describe('a case', { tags: 'long' }, () => {
  test.each(['lagging-replica-read', 'majority-of-even-is-half'])(
    'of %s catches its fault, and replays as version 1 did',
    (name) => {
      const document = shipped(name);
      const text = caseText(withExpected(document, profile));
      expect(JSON.parse(text)).toMatchObject({ version: 2, expected: expect.any(Array) });
      expect(text).not.toContain('needsJudge');
      expect(Object.values(replayableIn(JSON.parse(text), name))).toContainEqual(document);
    },
  );

  test('says that it needs the judge unless its fault is seen to miss an expectation', () => {
    const { mutant: _, ...finding } = shipped('lagging-replica-read');
    expect(withExpected(finding, profile).needsJudge).toBe(true);
    expect(withExpected(finding, profile, [{ kind: 'refused', message: 'no' }]).needsJudge).toBeUndefined();
  });

  test('expects nothing after a command that names a replica which may lie elsewhere', () => {
    const [exercise] = exercises(profile, 1);
    if (exercise === undefined) throw new Error('there is no exercise');
    const commands = [
      { do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 },
      { do: 'loseReplica', table: 't1', partition: 'p1', bucket: 0, backend: 'b1' },
      { do: 'query', table: 't1' },
    ] as const;
    expect(expectationsOf({ ...exercise.scenario, commands }, profile).map(({ length }) => length > 0)).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('a case leaves a system the choice', { tags: 'long' }, () => {
  const disks = [{ medium: 'HDD', totalBytes: 2 ** 40 }] as const;
  const create = { do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 } as const;

  /** Whether these rows meet what is expected of the last command, on a cluster that begins with one backend. */
  function allows(commands: readonly Command[], views: Readonly<Record<string, readonly ViewRow[]>>): boolean {
    const { scenario } = exercises(profile, 1)[0] ?? expect.fail('there is no exercise');
    const topology = { backends: [{ name: 'b1', disks }] };
    const expected = expectationsOf({ ...scenario, topology, commands: [create, ...commands] }, profile).at(-1) ?? [];
    return expected.every((each) => isMet(each, (view) => views[view] ?? []));
  }

  test('to move a replica to a free backend, but not to lose its rows', () => {
    const place = { table: 't1', partition: 'p1', bucket: 0 };
    const load = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] } as const;
    const read = [
      { do: 'advance', seconds: 600 },
      { do: 'readReplica', ...place, backend: 'b1' },
    ] as const;
    const withSpare = [load, { do: 'addBackend', backend: 'b2' } as const, ...read];
    const refused = { outcome: [{ kind: 'refused' }] };
    const empty = { outcome: [{ kind: 'answered' }], 'outcome.contents': [{ ...place, loads: [] }] };
    expect([allows(withSpare, refused), allows(withSpare, empty)]).toEqual([true, false]);
    expect(allows([load, ...read], refused)).toBe(false);
  });

  test('to call the replica of a dropped backend dead or missing, but not healthy', () => {
    const commands = [
      { do: 'dropBackend', backend: 'b1' },
      { do: 'showReplicaStatus', table: 't1' },
    ] as const;
    const shown = (Status: string) => allows(commands, { outcome: [{ kind: 'listed' }], listed: [{ Status }] });
    expect(['DEAD', 'MISSING', 'OK'].map(shown)).toEqual([true, true, false]);
  });
});

test('a case leaves it open which of two sound replicas is copied, and whether the first snapshot comes at ON', {
  tags: 'long',
}, () => {
  const expectedIn = (id: string) => {
    const { scenario } = exercises(profile, 1).find((each) => each.id === `exercise-${id}`) ?? expect.fail(id);
    return expectationsOf(scenario, profile).flat();
  };
  const busy = expectedIn('slots-are-raised-while-clones-run').filter(({ view, where }) => view === 'slots' && where);
  expect(new Set(busy.map(({ where }) => where?.BeId))).toEqual(new Set(['b3']));
  const made = expectedIn('snapshots-outlive-the-leader').find(({ where }) => String(where?.STATE).includes('DELETED'));
  expect(made?.count).toEqual({ min: 1 });
});

test('a case leaves it open whether a lagging replica counts for the quorum', { tags: 'long' }, () => {
  const id = 'exercise-replica-lags-and-another-replica-lags';
  const { scenario } = exercises(profile, 1).find((each) => each.id === id) ?? expect.fail(id);
  const short = scenario.commands.findLastIndex((command) => command.do === 'load');
  expect(expectationsOf(scenario, profile).findIndex((shows, nth) => nth >= short && shows.length > 0)).toBe(-1);
});

test('exercises pass the judge on the reference', { tags: 'long' }, async () => {
  for (const exercise of exercises(profile, 2)) {
    expect(replayableIn(JSON.parse(JSON.stringify(exercise)), exercise.id).form).toBe('fixture');
    expect(await replay(exercise, memoryAdapter(profile), properties, profile), exercise.id).toMatchObject({
      verdict: 'pass',
    });
  }
});

test('sound systems that had no say in the expectations meet them', { tags: 'long' }, () => {
  for (const { id, scenario } of exercises(profile, 3).filter((_, nth) => nth % (isWhole ? 12 : 48) === 0)) {
    const strangers = panelOf(profile, scenario.topology.sharedData !== undefined, 7).slice(0, 20);
    const expected = expectationsOf(scenario, profile);
    expect(expected.flat().length, id).toBeGreaterThan(5);
    expect(
      strangers.filter((member) => !meetsAll(member, scenario, expected)),
      id,
    ).toEqual([]);
  }
});

test('what must never show catches a fault where nothing is expected', { tags: 'long' }, () => {
  const document = withExpected(shipped('bad-source'), profile);
  if (document.kind === 'tabletproof-law') return expect.fail('the case is a scenario');
  const bare = { ...document, expected: [] };
  expect(passes(memoryAdapter(profile), bare)).toBe(true);
  expect(passes(memoryAdapter(profile, mutantNamed('bad-source')), bare)).toBe(false);
});

test('added backends show a balancer that stops or misjudges the load, and accuse no sound one', {
  tags: 'long',
}, () => {
  const cases = exercises(profile, 1)
    .filter(({ id }) => id.includes('backends-are-added'))
    .map((each) => withExpected(each, profile));
  const faults = [
    'never-balances',
    'balancing-ends-with-a-failed-move',
    'moves-to-the-fuller-backend',
    'load-ratio-inverted',
  ];
  expect(
    faults.filter((name) => cases.every((each) => passes(memoryAdapter(profile, mutantNamed(name)), each))),
  ).toEqual([]);
  const accused = sampled(variantsUnder(profile), 8).filter((variant) =>
    cases.some((each) => !passes(variedAdapter(profile, [variant]), each)),
  );
  expect(accused.map(({ name }) => name)).toEqual([]);
});

test('drawn files catch a wrong reader, and only a flawed one must be refused', { tags: 'long' }, () => {
  const cases = lawExercises(profile, 1, ['restore']).map(({ law }) => withExpected(law, profile));
  const passesAll = (system: SyncAdapter): boolean => cases.every((each) => passes(system, each));
  expect(passesAll(memoryAdapter(profile))).toBe(true);
  expect(passesAll(memoryAdapter(profile, mutantNamed('file-last-node-lost')))).toBe(false);
  const refusal = { answer: { with: { accepted: false } } };
  for (const { expected } of cases) expect(expected.slice(1)).not.toContainEqual(refusal);
});

describe('drawn scenarios', { tags: 'long' }, () => {
  let cases: readonly Case[] = [];
  beforeAll(() => {
    cases = drawnExercises(profile, 1).map((each) => withExpected(each, profile));
  });

  test('pass on sound systems', () => {
    const systemFor = (each: Case, nth: number): SyncAdapter => {
      const variants = variantsUnder(profile).filter(({ clauses }) =>
        clauses.some((id) => id[0] === each.clauses[0]?.[0]),
      );
      return variedAdapter(profile, variants.slice(nth % variants.length).slice(0, 1));
    };
    const failed = cases.filter((each, nth) => (isWhole || nth % 4 === 0) && !passes(systemFor(each, nth), each));
    expect(failed).toEqual([]);
  });

  test.for([
    ['lagging-replica-read', 'a query lacks a load that was acknowledged'],
    ['failed-load-published-in-part', 'a query shows a load that has failed or is still open'],
    ['leaving-backend-never-emptied', 'a tablet was not repaired'],
    ['one-job-and-no-more', 'no new snapshot was finished'],
    ['old-snapshots-never-removed', 'files of a replaced snapshot stay'],
    ['stale-image-uploaded', 'an image is not that of the listed FE_JOURNAL_ID'],
    ['more-than-n-is-healthy', 'a tablet keeps a replica too many'],
    ['new-copy-removed-after-move', 'a move has lost its new copy and kept the old one'],
  ])('find %s: %s', ([name = '', wrong]) => {
    const faulty = memoryAdapter(profile, mutantNamed(name));
    const finds = (each: Case): boolean =>
      'scenario' in each &&
      each.never?.some((rule) => rule.wrong === wrong) === true &&
      !passes(faulty, { ...each, never: each.never?.filter((rule) => rule.wrong === wrong) ?? [] });
    expect(cases.some(finds)).toBe(true);
  });
});
