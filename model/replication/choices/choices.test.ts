import { describe, expect, it } from 'vitest';
import { plainCluster } from '../../plainCluster.ts';
import { type Profile, profiles } from '../../profile.ts';
import type { Command } from '../../scenario.ts';
import { slotKey } from '../../slots/slots.ts';
import { at } from '../../util/vector.ts';
import { type KnownBackend, type KnownCluster, type KnownReplica, knownCluster } from '../recorded.ts';
import { referenceRules } from '../rules.ts';
import type { Disk, State } from '../state.ts';
import { initialState, step } from '../step.ts';
import { PATH_BUSY } from '../tasks.ts';
import { destinationsFor } from './destinations.ts';
import { laggingReplicas } from './lagging.ts';
import { redundantReplicas } from './redundant.ts';
import { sourcesFor } from './sources.ts';

const TIB = 2 ** 40;
const VISIBLE = 5;

const documents = profiles['documented-3.4'];
const release = profiles['starrocks-main'];

function disk(pathHash: string, facts: Partial<Disk> = {}): Disk {
  return { path: pathHash, pathHash, medium: 'HDD', totalBytes: TIB, usedBytes: 0, online: true, ...facts };
}

/** A replica that has everything; its path has a free slot. */
function replica(backendId: number, facts: Partial<KnownReplica> = {}): KnownReplica {
  return { backendId, pathHash: `p${backendId}`, version: VISIBLE, lastSuccessVersion: VISIBLE, ...facts };
}

/** A cluster in which only the named paths have no free slot. What its disks hold is replicas. */
function cluster(profile: Profile, known: KnownCluster, busy: readonly string[] = []) {
  const ends = [
    ...known.backends.flatMap(({ id, disks = [] }) => disks.map(({ pathHash }) => ({ backendId: id, pathHash }))),
    ...(known.replicas ?? []).map(({ backendId, pathHash = '-1' }) => ({ backendId, pathHash })),
  ];
  const slots = ends.map(
    (end) => [slotKey(end), { total: 1, available: busy.includes(end.pathHash) ? 0 : 1 }] as const,
  );
  const used = known.backends.flatMap(({ disks = [] }) =>
    disks.map((each) => [each.pathHash, each.usedBytes] as const),
  );
  const backends = known.backends.map(({ disks = [], ...backend }) => ({
    ...backend,
    disks: disks.map((each) => ({ ...each, usedBytes: 0 })),
  }));
  const state = { slots: new Map(slots), usedBytes: new Map(used) };
  return knownCluster(referenceRules, profile, { ...known, backends, state });
}

const three: readonly KnownBackend[] = [{ id: 1 }, { id: 2 }, { id: 3 }];

describe('sources of a clone', () => {
  const sources = (profile: Profile, replicas: readonly KnownReplica[], busy?: readonly string[]) => {
    const { draft, tablet } = cluster(profile, { backends: three, replicas }, busy);
    const found = sourcesFor(draft, tablet, VISIBLE, 9);
    return typeof found === 'string' ? found : found.map(({ backendId }) => backendId);
  };
  const [newer, leaving] = [replica(2, { version: 7 }), replica(3, { version: 7, state: 'DECOMMISSION' })];

  it('are all healthy replicas with a free slot by the documents, and the newest that stays in releases', () => {
    expect(sources(documents, [replica(1), newer, leaving])).toEqual([1, 2, 3]);
    expect(sources(release, [replica(1), newer, leaving])).toEqual([2]);
    expect(sources(release, [replica(1), newer, leaving], ['p2'])).toEqual([1]);
    expect(sources(release, [replica(1, { bad: true }), leaving])).toEqual([3]);
  });

  it.each<[string, Partial<KnownReplica>]>([
    ['is bad', { bad: true }],
    ['is empty in place of a lost one', { state: 'RECOVER' }],
    ['lies on a dropped backend', { backendId: 8 }],
    ['is behind', { version: VISIBLE - 1 }],
    ['has missed a load', { lastFailedVersion: VISIBLE + 1 }],
  ])('have none that %s', (_, facts) => {
    expect(sources(documents, [replica(1, facts)])).toBe('unable to find source replica');
    expect(sources(release, [replica(1, facts)])).toBe('unable to find source replica');
  });

  it('are waited for when all are busy', () => {
    expect(sources(documents, [replica(1)], ['p1'])).toBe(PATH_BUSY);
    expect(sources(release, [replica(1), leaving], ['p1'])).toBe(PATH_BUSY);
  });
});

describe('replicas that are repaired where they are', () => {
  const lagging = (profile: Profile, ...replicas: readonly KnownReplica[]) => {
    const { draft, tablet } = cluster(profile, { backends: [...three, { id: 4, alive: false }], replicas });
    return laggingReplicas(draft, tablet, VISIBLE).map(({ backendId }) => backendId);
  };
  const behind = (id: number, version: number, failed = -1, success = -1) =>
    replica(id, { version, lastFailedVersion: failed, lastSuccessVersion: success });

  it('are any that lag and can catch up, by the documents', () => {
    expect(lagging(documents, replica(1), behind(2, 1), behind(3, VISIBLE, 6), behind(4, 1))).toEqual([2, 3]);
  });

  it('are one in releases: by version, by the failed load, or the first', () => {
    expect(lagging(release, replica(1))).toEqual([]);
    expect(lagging(release, behind(1, 4, 6), behind(2, 3, 7))).toEqual([2]);
    expect(lagging(release, behind(1, 4, 7), behind(2, 4, 6))).toEqual([2]);
    expect(lagging(release, behind(1, 4, 6), behind(2, 4, 6))).toEqual([1]);
  });

  it('are in releases a later one that has stored loads since, or what a move has just made', () => {
    expect(lagging(release, behind(1, 1, 6), behind(2, 4, 6, 7), behind(3, 1, 6))).toEqual([2]);
    expect(lagging(release, behind(1, 1, 6), { ...behind(2, 4, 6), furtherRepairUntilMs: 1 })).toEqual([2]);
  });
});

describe('paths for a new replica', () => {
  const paths = (
    profile: Profile,
    known: KnownCluster,
    busy?: readonly string[],
    status = 'REPLICA_MISSING' as const,
  ) => {
    const { draft, tablet } = cluster(profile, known, busy);
    const found = destinationsFor(draft, tablet, status, 1);
    return typeof found === 'string' ? found : found.map(({ pathHash }) => pathHash);
  };
  const half = disk('half', { usedBytes: TIB / 2 });
  const ssd = disk('ssd', { medium: 'SSD' });

  it('are all that fit by the documents, and the emptiest of the least loaded backend in releases', () => {
    const backends = [
      { id: 1, disks: [half, disk('empty')] },
      { id: 2, disks: [disk('full', { usedBytes: TIB })] },
      { id: 3, disks: [disk('third', { usedBytes: 0.7 * TIB })] },
    ];
    expect(paths(documents, { backends })).toEqual(['half', 'empty', 'third']);
    expect(paths(release, { backends })).toEqual(['empty']);
    expect(paths(release, { backends }, ['empty'])).toEqual(['third']);
  });

  it('are of the right medium, but rather of another one than busy', () => {
    const backends = [
      { id: 1, disks: [ssd] },
      { id: 2, disks: [disk('hdd')] },
    ];
    for (const profile of [documents, release]) {
      expect(paths(profile, { backends })).toEqual(['hdd']);
      expect(paths(profile, { backends }, ['hdd'])).toEqual(['ssd']);
      expect(paths(profile, { backends }, ['hdd', 'ssd'])).toBe(PATH_BUSY);
    }
  });

  it('lie on other hosts than the replicas, and on backends that are available', () => {
    const backends = [
      { id: 1, host: 'a' },
      { id: 2, host: 'a', disks: [disk('same host')] },
      { id: 3, decommissioned: true, disks: [disk('leaving')] },
      { id: 4, alive: false, disks: [disk('dead')] },
    ];
    for (const profile of [documents, release]) {
      const none = 'unable to find dest path for new replica';
      expect(paths(profile, { backends, replicas: [replica(1)] })).toBe(none);
      expect(paths(profile, { backends: [...backends, { id: 5, disks: [half] }], replicas: [replica(1)] })).toEqual([
        'half',
      ]);
    }
  });

  it('lie where the table wants a replica and none is that stays', () => {
    const backends = ['r1', 'r2', 'r1', 'r2'].map((rack, nth) => ({
      id: nth + 1,
      location: { rack },
      disks: [disk(`d${nth + 1}`)],
    }));
    const known = { backends, table: { requiredLocation: { rack: ['*'] } } };
    const misplaced = (replicas: readonly KnownReplica[]) => {
      const { draft, tablet } = cluster(documents, { ...known, replicas });
      const found = destinationsFor(draft, tablet, 'LOCATION_MISMATCH', 1);
      return typeof found === 'string' ? [] : found.map(({ backendId }) => backendId);
    };
    expect(misplaced([replica(1)])).toEqual([2, 4]);
    expect(misplaced([replica(1), replica(2)])).toEqual([]);
    expect(misplaced([replica(1), replica(2, { bad: true })])).toEqual([4]);
    expect(misplaced([replica(1), replica(2, { state: 'DECOMMISSION' })])).toEqual([4]);
  });
});

describe('redundant replicas', () => {
  const gone = (profile: Profile, known: KnownCluster) => {
    const { draft, tablet } = cluster(profile, known);
    const { replicas, reason } = redundantReplicas(
      draft,
      tablet,
      { replicationNum: 2, visibleVersion: VISIBLE },
      false,
    );
    return [reason, ...replicas.map(({ backendId }) => backendId)];
  };

  it('go in another order in releases than in the documents', () => {
    const unfinished = replica(1, { state: 'CLONE', version: -1 });
    const known = { backends: [{ id: 1 }, { id: 2, decommissioned: true }, { id: 3 }] };
    const replicas = [unfinished, replica(2), replica(3)];
    expect(gone(documents, { ...known, replicas })).toEqual(['unfinished or leaving', 1]);
    expect(gone(release, { ...known, replicas })).toEqual(['backend unavailable', 2]);
  });

  it('go that way when the scheduler of a release removes one: a dead backend counts no less than one that leaves', () => {
    const commands: readonly Command[] = [
      { do: 'crashBackend', backend: 'b2' },
      { do: 'createTable', table: 't1', replicationNum: 2, partitions: ['p1'], buckets: 1 },
      { do: 'decommissionBackend', backend: 'b1' },
      { do: 'advance', seconds: 160 },
    ];
    const start = initialState(release, plainCluster(3));
    const take = (state: State, command: Command): State => step(referenceRules, state, command, () => 0).state;
    const { backends, tablets } = commands.reduce(take, start);
    const left = at(tablets, 0)?.replicas.map(({ backendId }) => backendId) ?? [];
    expect(backends.filter(({ id }) => left.includes(id)).map(({ name }) => name)).toEqual(['b2', 'b3']);
  });

  it('are the first to which the first reason applies, in releases', () => {
    const replicas = [replica(1), replica(2, { bad: true }), replica(3, { bad: true })];
    expect(gone(release, { backends: three, replicas })).toEqual(['bad', 2]);
    expect(gone(documents, { backends: three, replicas })).toEqual(['bad', 2, 3]);
  });

  it('lie on one host, or on the backend with most load, when nothing else is wrong', () => {
    const used = (id: number, usedBytes: number) => ({ id, disks: [disk(`d${id}`, { usedBytes })] });
    const backends = [used(1, 0.1 * TIB), used(2, 0.9 * TIB), used(3, 0.5 * TIB)];
    const replicas = [replica(1), replica(2), replica(3)];
    expect(gone(release, { backends, replicas })).toEqual(['high load', 2]);
    expect(gone(documents, { backends, replicas })).toEqual([undefined, 2]);
    const together = backends.map((each) => ({ ...each, host: each.id === 2 ? 'apart' : 'together' }));
    expect(gone(release, { backends: together, replicas })).toEqual(['same host', 3]);
  });

  it('never take the last complete copy along, by the documents', () => {
    const backends = [{ id: 1, decommissioned: true }, { id: 2 }, { id: 3 }];
    const replicas = [replica(1), replica(2, { version: 1 }), replica(3, { version: 1 })];
    expect(gone(documents, { backends, replicas })).toEqual(['lagging', 2, 3]);
    expect(gone(release, { backends, replicas })).toEqual(['backend unavailable', 1]);
  });

  it('are misplaced ones where backends on enough hosts offer other locations', () => {
    const at = (id: number, rack: string, host = `h${id}`) => ({ id, host, location: { rack } });
    const table = { requiredLocation: { rack: ['r1', 'r2'] } };
    const replicas = [replica(1), replica(2), replica(3)];
    const elsewhere = [at(1, 'r1'), at(2, 'r9'), at(3, 'r2')];
    expect(gone(release, { backends: elsewhere, replicas, table })).toEqual(['location mismatch', 2]);
    const twice = [at(1, 'r1'), at(2, 'r1'), at(3, 'r1'), at(4, 'r2')];
    expect(gone(release, { backends: twice, replicas, table })).toEqual(['duplicate location', 1]);
    const oneHost = [at(1, 'r1', 'a'), at(2, 'r9'), at(3, 'r2', 'a')];
    expect(gone(release, { backends: oneHost, replicas: [replica(2), replica(3)], table })).toEqual([undefined]);
  });
});
