import { expect, test } from 'vitest';
import { type PlainSystem, plainAdapter } from '../adapters/module/plainSystem.ts';
import { runCampaign } from '../engine/index.ts';
import { basics, done, refused, Store } from '../examples/subjects/quorum.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { propertiesOf } from '../properties/catalog.ts';
import { Folders } from '../properties/questions/index.ts';
import { narrowed } from './selecting.ts';

const profile = profiles['documented-3.4'];

async function failuresOf(system: Pick<PlainSystem, 'open' | 'config'>) {
  const adapter = plainAdapter(
    { name: 'mine', capabilities: [...basics, 'crashBackend', 'restartBackend'], fakeTimers: true, ...system },
    profile,
  );
  const size = { seed: 1, runs: 5, length: 40, shrinkExecutions: 0, timeLimitMs: undefined, coverageFirst: false };
  const { verdict, counterexamples } = await runCampaign({
    adapter,
    profile,
    suites: ['quorum'],
    properties: propertiesOf(['quorum']),
    ...size,
  });
  return [verdict, ...counterexamples.map(({ property }) => property)];
}

/** Takes no load while the first replica of one of its tablets is down. */
class WithoutFailover extends Store {
  override async apply(command: Command) {
    const isLeaderless =
      command.do === 'load' &&
      this.tablets.some(({ table, replicas }) => table === command.table && !replicas[0]?.backend.alive);
    return isLeaderless ? refused('the primary is down') : super.apply(command);
  }
}

test('a system without failover conforms only if it declares that', { tags: 'long' }, async () => {
  const open: PlainSystem['open'] = (topology) => new WithoutFailover(topology);
  expect(await failuresOf({ open })).toContain('WQ-12');
  expect(await failuresOf({ open, config: { fixed_primary: 1 } })).toEqual(['conforms']);
  // @ts-expect-error A system in JavaScript can misspell an item.
  await expect(failuresOf({ open, config: { fixed: 1 } })).rejects.toThrow(
    'the config of mine has the unknown item fixed',
  );
});

/** A restarted backend is shown as alive at once, but serves only a second later. */
function rejoining(IsJoining: boolean): PlainSystem['open'] {
  return (topology) => {
    const [store, joining] = [new Store(topology), new Set<string>()];
    const apply = (command: Command) => {
      if (command.do === 'restartBackend') {
        joining.add(command.backend);
        setTimeout(() => joining.delete(command.backend) && store.apply(command), 1000);
        return done;
      }
      if (command.do === 'crashBackend') joining.delete(command.backend);
      if (command.do === 'heal') joining.clear();
      return store.apply(command);
    };
    const observe = () => {
      const seen = store.observe();
      const ids = seen.backends.filter(({ name }) => joining.has(name)).map(({ id }) => id);
      for (const backend of seen.backends) if (ids.includes(backend.id)) Object.assign(backend, { alive: true });
      const replicas = seen.tables.flatMap(({ partitions }) =>
        partitions.flatMap(({ tablets }) => tablets.flatMap((each) => each.replicas)),
      );
      for (const row of replicas) if (ids.includes(row.BackendId)) Object.assign(row, { Status: 'OK', IsJoining });
      return seen;
    };
    return { apply, observe };
  };
}

test('nothing is demanded of a replica that is still joining', { tags: 'long' }, async () => {
  expect(await failuresOf({ open: rejoining(false) })).toContain('violates');
  expect(await failuresOf({ open: rejoining(true) })).toEqual(['conforms']);
});

test('a selection of properties keeps its subject, by which the findings are replayed', () => {
  expect(narrowed({ suite: ['quorum', 'retention'], property: ['DU-1'] }).suite).toEqual(['quorum']);
  expect(narrowed({ suite: ['replication', 'snapshot'], property: ['DU-1'] }).suite).toEqual(['replication']);
});

test('a damaged snapshot is not said to lack the files of StarRocks, unless it has some of those', () => {
  const folder = { volume: 'v1', serviceId: 's', name: 'n', feJournalId: 1, starmgrJournalId: 1, isIntact: false };
  const textWith = (path: string) => Folders.damageText([{ ...folder, files: [{ path, bytes: 1, etag: '' }] }]);
  expect([textWith('snapshot'), textWith('VERSION')]).toEqual(['is not intact', expect.stringMatching(/^lacks ROLE/)]);
});

test('an intact snapshot with files of its own may have one whose name StarRocks uses too', () => {
  const folder = { volume: 'v1', serviceId: 's', name: 'n', feJournalId: 1, starmgrJournalId: 1, isIntact: true };
  const isRestorableWith = (...paths: string[]) =>
    Folders.isRestorable({ ...folder, files: paths.map((path) => ({ path, bytes: 1, etag: '' })) });
  expect(isRestorableWith('image', 'VERSION')).toBe(true);
  expect(isRestorableWith('v2/data', 'ROLE')).toBe(true);
  expect(isRestorableWith('v2/image.1', 'VERSION')).toBe(false);
});
