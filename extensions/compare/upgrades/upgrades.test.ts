import { describe, expect, test } from 'vitest';
import type { AsyncAdapter, MetadataReading } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { asAsync, steppingLike } from '../../../adapters/testing/doubles.ts';
import { profiles } from '../../../model/profile.ts';
import { usualSpec } from '../../simulation/sharedData/abilities.ts';
import { compareBuilds } from '../compare.ts';
import { acceptanceOf, type ComparisonOptions } from '../index.ts';
import { flawsIn } from './readings.ts';
import { routeTo } from './releases.ts';

const reference = memoryAdapter(profiles['documented-3.4']);
/** It makes snapshots as often as a frontend does. */
const release = memoryAdapter(profiles['starrocks-3.4']);
const reading = (fields: MetadataReading['fields']): MetadataReading => ({ fields, failures: [] });

interface Quirks {
  readonly version?: string;
  /** The name under which its image has the version of a replica. */
  readonly key?: string;
  readonly holdings?: string;
  /** A kind of command that it never carries out. */
  readonly refuses?: string;
  /** It refuses everything once it leads from another's metadata, under these schedules. */
  readonly stumbles?: (schedule: number) => boolean;
}

/** The reference in the place of a frontend, whose metadata is one field. */
function frontend({ version = '3.4.3', key = 'v', holdings = '', stumbles, refuses }: Quirks = {}): AsyncAdapter {
  const open: AsyncAdapter['open'] = async (topology) => {
    const session = (topology.sharedData === undefined ? reference : release).open(topology);
    const now = { isForeign: false, schedule: 0 };
    return {
      apply: async (command) =>
        command.do === refuses || (now.isForeign && stumbles?.(now.schedule))
          ? { kind: 'refused', message: 'no' }
          : session.apply(command, []),
      observe: async () => session.observe(),
      reschedule: async (schedule) => void Object.assign(now, { schedule }),
      handOver: async ({ metadata, startsFrom }) => {
        const isAdopted = startsFrom !== undefined;
        now.isForeign = isAdopted && metadata !== undefined;
        const image = reading({ 'Replica.version': (metadata ?? key) === key ? { 2: 3 } : { 0: 3 } });
        return { version, holdings, isAdopted, image, journal: reading({}), metadata: metadata ?? key };
      },
      close: async () => undefined,
    };
  };
  return {
    ...reference,
    ...asAsync(reference),
    open,
    law: () => expect.unreachable(),
    stepping: steppingLike({ open }),
  };
}

const upgrade = (target: Quirks, base?: Quirks, more?: Partial<ComparisonOptions>) =>
  compareBuilds({ base: frontend(base), target: frontend(target), upgrade: true, runs: 1, ...more });

test('a renamed field of the image is one violation, in both directions', { tags: 'long' }, async () => {
  const breaks = [{ property: 'UG-2' }];
  expect((await upgrade({ key: 'w' })).changes).toMatchObject([
    {
      symptoms: [
        { kind: 'upgrade: Replica.version is not kept', breaks, isConfirmed: true },
        { kind: 'downgrade: Replica.version is not kept', breaks },
      ],
    },
  ]);
});

test('it can be accepted only on a way that nobody promises', { tags: 'long' }, async () => {
  const { verdict, changes } = await upgrade({ key: 'w', version: '4.0.1' });
  const accepted = changes.flatMap(({ symptoms }) => symptoms.map(acceptanceOf));
  expect([verdict, accepted.length]).toEqual(['changed', 1]);
  expect((await upgrade({ key: 'w', version: '4.0.1' }, {}, { accepted })).verdict).toBe('unchanged');
  expect((await upgrade({ key: 'w', version: '3.5.1' }, {}, { accepted })).verdict).toBe('violates');
});

describe('a take-over', () => {
  test('that fails under every schedule is a violation, and one that fails by chance is none', {
    tags: 'long',
  }, async () => {
    expect((await upgrade({ stumbles: () => true })).changes).toMatchObject([
      { symptoms: [{ breaks: [{ property: 'UG-3' }] }] },
    ]);
    expect(await upgrade({ stumbles: (schedule) => schedule < 2 })).toMatchObject({
      verdict: 'unchanged',
      upgrades: { takeOvers: 2 },
    });
  });

  test('is not tried where the backends of the builds hold different things', async () => {
    expect(await upgrade({ stumbles: () => true, holdings: 'more' })).toMatchObject({
      verdict: 'unchanged',
      upgrades: { readings: 2, takeOvers: 0 },
    });
  });
});

describe('a snapshot of the other build', () => {
  const topology = { backends: [], sharedData: usualSpec };
  const restoring = (quirks: Quirks) =>
    upgrade({}, {}, { base: { ...frontend(), topology }, target: { ...frontend(quirks), topology } });

  test('that cannot be restored is a change, even between patches', async () => {
    expect((await restoring({ stumbles: () => true })).changes).toMatchObject([
      { severity: 'change', symptoms: [{ kind: "upgrade: restore fails with the other's snapshot" }] },
    ]);
  });

  test('is not held against a build that cannot restore its own', async () => {
    expect(await restoring({ refuses: 'restore' })).toMatchObject({ verdict: 'unchanged', upgrades: { restores: 2 } });
  });
});

test.each([
  ['is new', {}, { 'A.a': { 5: 1 } }, { 'A.a': { 0: 1 } }, []],
  ['is retired', { 'A.a': { 5: 1 } }, { 'A.a': { 0: 1 } }, { 'A.a': { 0: 1 } }, []],
  ['is converted', { 'A.a': { 5: 1 } }, { 'A.a': { 5000: 1 } }, { 'A.a': { 5000: 1 } }, []],
  ['loses an id', { 'A.a': { 5: 1 } }, { 'A.a': { 6: 1 } }, { 'A.a': { 0: 1 } }, [{ isGuessed: false }]],
  ['is renamed only in Java', { 'A.a': { 5: 1 } }, { 'A.b': { 5: 1 } }, { 'A.b': { 5: 1 } }, []],
  ['is renamed everywhere', { 'A.a': { 5: 1 } }, { 'A.b': { 5: 1 } }, { 'A.b': { 0: 1 } }, [{ isGuessed: true }]],
])('a field that %s', (_, writer, reader, mixed, flaws) => {
  expect(flawsIn({ writer: reading(writer), reader: reading(reader), mixed: reading(mixed) })).toMatchObject(flaws);
});

test('an entry that cannot be replayed counts unless a build fails on its own too', () => {
  const [sound, mixed] = [
    reading({}),
    { fields: {}, failures: [{ doing: 'OP_A', type: 'IOException', message: '', frames: [] }] },
  ];
  expect(flawsIn({ writer: sound, reader: sound, mixed })).toMatchObject([{ kind: 'IOException in OP_A' }]);
  expect(flawsIn({ writer: mixed, reader: sound, mixed })).toEqual([]);
});

test.each([
  ['3.4.3-a01aa59', '3.4.10', 'upgrade promised', 'downgrade promised'],
  ['3.4.3', '3.5.16', 'upgrade promised', 'downgrade excluded'],
  ['3.5.16', '3.4.5', 'downgrade promised', 'upgrade promised'],
  ['3.5.1', '3.5.2', 'upgrade promised', 'downgrade excluded'],
  ['3.4.9', '4.0.0', 'upgrade open', 'downgrade excluded'],
  ['main-de0fe4a', 'fix-1a2b3c4', 'upgrade promised', 'downgrade open'],
])('from %s to %s: %s, %s', (base, target, ...expected) => {
  const routes = [routeTo('target', { base, target }), routeTo('base', { base, target })];
  expect(routes.map(({ direction, support }) => `${direction} ${support}`)).toEqual(expected);
});
