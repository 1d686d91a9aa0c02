import { expect, test } from 'vitest';
import type { AsyncAdapter, Incident } from '../../../adapters/adapter.ts';
import { inspectedAdapter, type Moment } from '../../../adapters/testing/inspected.ts';
import { deviationsOf } from '../../../fixtures/deviations/habits/catalog.ts';
import { profiles } from '../../../model/profile.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import { capabilities } from '../virtualTime/adapter.ts';
import { ListedBugs, type Presence } from './presence.ts';
import type { KnownBuild } from './replayed.ts';

const [profile, release] = [profiles['documented-3.4'], profiles['starrocks-3.5']];

/** Its fixture ends with a wait of 5 s, and has no other. */
const BUG = 'report-dies-over-an-empty-tablet';

function showing(name: string, when: (moment: Moment) => boolean): AsyncAdapter {
  const incidents = deviationsOf(release, [name]).map(
    ({ kinds: [kind = ''], when: facts = {} }): Incident => ({ check: 'exception', kind, message: 'it throws', facts }),
  );
  return inspectedAdapter(
    (moment) => (when(moment) ? incidents : []),
    () => ({ kind: 'done' }),
  );
}

function askerOf(
  plain: AsyncAdapter,
  abilities: Pick<AsyncAdapter, 'capabilities'> = { capabilities },
  more: Partial<KnownBuild> = {},
): (name: string) => Promise<Presence | undefined> {
  const adapter = { ...plain, ...abilities };
  const build = { adapter, profile, release, configItems: new Set<string>(), listed: deviationsOf(release) };
  const bugs = new ListedBugs({ ...build, ...more });
  return async (name) => (await bugs.presenceOf(deviationsOf(release, [name]))).get(name);
}

function afterWait(seconds: number): (moment: Moment) => boolean {
  return ({ command }) => command.do === 'advance' && command.seconds === seconds;
}

const sound = showing(BUG, () => false);
const refusing = inspectedAdapter(
  () => [],
  () => ({ kind: 'refused', message: 'no such statement' }),
);

test.each<[string, Presence, AsyncAdapter]>([
  ['fails as written', 'present', showing(BUG, afterWait(5))],
  ['fails with longer waits', 'present', showing(BUG, afterWait(10))],
  ['fails if each wait is a little longer', 'present', showing(BUG, afterWait(13))],
  ['fails after a delay', 'present', showing(BUG, afterWait(6))],
  ['fails under another schedule', 'present', showing(BUG, ({ schedule }) => schedule === 2)],
  ['always passes', 'absent', sound],
  ['is refused', 'absent', refusing],
])('a bug whose fixture %s is %s', { tags: 'long' }, async (_, presence, adapter) => {
  expect(await askerOf(adapter)(BUG)).toBe(presence);
});

test('a symptom is not ruled out while another of the same bug shows', { tags: 'long' }, async () => {
  const [symptom, other] = ['tablet-without-replicas-has-no-size', 'tablet-without-replicas-not-sorted'];
  expect(await askerOf(showing(other, () => true))(symptom)).toBe('present');
  expect(await askerOf(sound)(symptom)).toBe('absent');
});

/** Lends this frontend, and notes for each start whether it was to have shared data. */
function lending(other: AsyncAdapter, starts: boolean[]): Partial<KnownBuild> {
  return {
    withUsualSettings: (hasSharedData, use) => {
      starts.push(hasSharedData);
      return use({ ...other, capabilities });
    },
  };
}

const buggy = showing(BUG, () => true);

test.each<[string, AsyncAdapter, AsyncAdapter, Presence, boolean[]]>([
  ['the target shows it', buggy, sound, 'present', []],
  ['only the usual settings show it', sound, buggy, 'present', [false]],
  ['neither does', sound, sound, 'absent', [false]],
])('a bug of a target with other settings: %s', async (_, target, usual, presence, expected) => {
  const starts: boolean[] = [];
  const ask = askerOf(target, { capabilities }, { isReconfigured: true, ...lending(usual, starts) });
  expect([await ask(BUG), await ask(BUG), starts]).toEqual([presence, presence, expected]);
});

test('a bug is not ruled out if the frontend for its fixture does not start', async () => {
  const ask = askerOf(sound, { capabilities }, { isReconfigured: true, withUsualSettings: async () => {} });
  expect(await ask(BUG)).toBe('not replayed');
});

test('a target with shared data gets a frontend with replicas only for what it does not show itself', async () => {
  const [ofStatements, starts]: [string, boolean[]] = ['list-partition-on-range-table', []];
  const ask = askerOf(
    showing(ofStatements, () => true),
    sharedDataAbilities,
    lending(buggy, starts),
  );
  expect([await ask(ofStatements), await ask('dropped-volume-deadlocks'), starts]).toEqual(['present', 'absent', []]);
  expect([await ask(BUG), starts]).toEqual(['present', [false]]);
});

test('a further fixture of a bug is replayed too', async () => {
  const backends = new Set<number>();
  const open: AsyncAdapter['open'] = (topology) => {
    backends.add(topology.backends.length);
    return refusing.open(topology);
  };
  await askerOf({ ...refusing, open })('slots-freed-twice');
  expect([...backends]).toEqual([5, 3]);
});

test('a bug that shows costs one replay, however often it is asked for', async () => {
  const plain = showing(BUG, () => true);
  let replays = 0;
  const open: AsyncAdapter['open'] = (topology) => {
    replays += 1;
    return plain.open(topology);
  };
  const ask = askerOf({ ...plain, open });
  expect([await ask(BUG), await ask(BUG), replays]).toEqual(['present', 'present', 1]);
});
