import { describe, expect, test } from 'vitest';
import { allCapabilities, type Observation, type SyncSession } from '../../../../adapters/adapter.ts';
import { type Behaviour, memoryAdapter } from '../../../../adapters/memory.ts';
import { mutantNamed } from '../../../../adapters/mutants/catalog.ts';
import { idsIn, neglectedAfter } from '../../../../adapters/observing/neglect.ts';
import { streaksAfter } from '../../../../adapters/observing/progress.ts';
import { unlistedAfter } from '../../../../adapters/observing/unlisted.ts';
import { sampled } from '../../../../adapters/testing/effort.ts';
import { unseenSharedData, withoutTablets } from '../../../../adapters/withoutTablets.ts';
import { type KnownDeviation, ScenarioArbitrary } from '../../../../engine/index.ts';
import { deviationsOf } from '../../../../fixtures/deviations/habits/catalog.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import { type Profile, profiles } from '../../../../model/profile.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { emptyVector } from '../../../../model/util/vector.ts';
import type { Overview } from '../../../../model/views/overview.ts';
import { statisticView } from '../../../../model/views/replication.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';
import { decodeRow } from '../../../../model/views/view.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { Folders } from '../../../../properties/questions/index.ts';
import { judgeLooks, observerProperties } from './checker.ts';

const tabletSuites = 'replication,operations,balancing';
const snapshotSuites = 'snapshot,restore';

/**
 * What an observer sees: the lists of the scheduler, the load statistics and the backends, and no table; or the views of snapshots
 * with the folders beside those that were ever listed, and nothing else of a cluster with shared data.
 */
function glimpseOf(observation: Observation, ended: Observation['ended'], places: Set<string>): Observation {
  if (observation.sharedData !== undefined) {
    const { snapshots, jobs, bucket } = observation.sharedData;
    for (const { STORAGE_PATH: path, SNAPSHOT_NAME: name } of snapshots)
      places.add(Folders.normalised(path).slice(0, -name.length));
    const folders = bucket.folders
      .map((folder) => ({ ...folder, volume: Folders.locationOf(observation.sharedData ?? unseenSharedData, folder) }))
      .filter(({ volume, serviceId }) => places.has(`${volume}/${serviceId}/meta/image/`));
    const views = { snapshots, jobs, followerSnapshots: snapshots, followerJobs: jobs };
    return withoutTablets(0, { ...unseenSharedData, ...views, bucket: { ...unseenSharedData.bucket, folders } });
  }
  const nothing = { tables: [], tablets: emptyVector<undefined>(), indices: new Map(), touched: [] };
  const backends = observation.backends.map((backend) => ({ ...backend, disks: [] }));
  return { ...observation, ...nothing, backends, hints: [], ended };
}

/** The same of all tables together; partitions are told apart by their first tablet. */
function overviewOf(session: SyncSession, now: Observation, ended: Observation['ended'], known?: Overview): Overview {
  const { tables, backends, pending, running, nowMs } = now;
  const outcome = session.apply({ do: 'showStatistic' }, []);
  const [{ columns, rows } = expect.unreachable(), detail] = outcome.kind === 'listed' ? outcome.results : [];
  const statistic = rows.map((cells) => {
    const decoded = decodeRow(
      statisticView,
      Object.fromEntries(columns.map((name, nth) => [name, cells[nth] ?? null])),
    );
    return 'row' in decoded ? decoded.row : expect.unreachable(decoded.problem.message);
  });
  const partitions = tables.flatMap(({ name, partitions: parts }) =>
    parts.map((part) => ({
      DB_NAME: 'd',
      TABLE_NAME: name,
      PARTITION_NAME: part.name,
      PARTITION_ID: String(part.first),
      VISIBLE_VERSION: part.visibleVersion,
      NEXT_VERSION: part.visibleVersion + 1,
    })),
  );
  const isQuiet =
    pending.length + running.length + ended.length === 0 &&
    backends.every((each) => each.alive && !each.decommissioned);
  const unhealthy = tables.some(({ altering }) => altering) ? [] : idsIn(detail?.rows[0]?.[0] ?? '');
  const history = [...(known?.history ?? []), ...ended].slice(-1000);
  return {
    statistic,
    partitions,
    nowMs,
    neglected: neglectedAfter(known, { nowMs, isQuiet, unhealthy }),
    history,
    streaks: streaksAfter(known, { ...now, ended }),
  };
}

interface Seen {
  /** Failures as `property: kind`, with a message. */
  readonly failures: ReadonlyMap<string, string>;
  readonly exercised: ReadonlySet<string>;
}

/** Lets drawn scenarios happen to a system, and looks at it only now and then; `wanted` ends it when that property fails. */
function watch(profile: Profile, behaviour: Behaviour, suite: string, numRuns: number, wanted?: string): Seen {
  return watchAll(profile, behaviour, scenariosOf(profile, suite).slice(0, numRuns), wanted);
}

const mostRuns = 12;
const drawn = new Map<string, readonly Scenario[]>();

/** Every fault is looked for in the same scenarios, which take longer to draw than to run. */
function scenariosOf(profile: Profile, suite: string): readonly Scenario[] {
  const key = `${profile.name} ${suite}`;
  const capabilities = new Set(allCapabilities);
  const scenarios =
    drawn.get(key) ??
    sample(new ScenarioArbitrary({ profile, suite, length: 150, capabilities }), { seed: 7, numRuns: mostRuns });
  drawn.set(key, scenarios);
  return scenarios;
}

function watchAll(
  profile: Profile,
  behaviour: Behaviour,
  scenarios: readonly Scenario[],
  wanted?: string,
  list?: readonly KnownDeviation[],
): Seen {
  const failures = new Map<string, string>();
  const exercised = new Set<string>();
  for (const [nth, scenario] of scenarios.entries()) {
    if ([...failures.keys()].some((failure) => failure.startsWith(`${wanted}:`))) break;
    const session = memoryAdapter(profile, behaviour).open(scenario.topology);
    const period = 1 + (nth % 4);
    const places = new Set<string>();
    const first = session.observe();
    let before = glimpseOf(first, [], places);
    let known: Overview | undefined;
    let unlisted: Unlisted | undefined;
    let ended: Observation['ended'] = [];
    for (const [index, command] of scenario.commands.entries()) {
      // Whoever damages a snapshot deserves an alarm.
      if (command.do === 'damageSnapshot') continue;
      session.apply(command, scenario.choices[index] ?? []);
      const now = session.observe();
      ended = [...ended, ...now.ended];
      // A leader that comes from a restore is another one, with which everything begins anew.
      if (command.do === 'restore') {
        before = glimpseOf(first, [], places);
        unlisted = undefined;
      }
      // While the FE is down nobody can look.
      if (index % period !== 0 || now.sharedData?.isUp === false) continue;
      const after = glimpseOf(now, ended, places);
      const overview = now.sharedData === undefined ? overviewOf(session, now, ended, known) : undefined;
      const tables =
        overview === undefined ? {} : { overview: { after: overview, ...(known ? { before: known } : {}) } };
      if (after.sharedData !== undefined) unlisted = unlistedAfter(unlisted, now.nowMs, after.sharedData);
      const snapshots = unlisted === undefined ? {} : { unlisted };
      const judgement = judgeLooks({ before, after, profile, ...tables, ...snapshots }, list);
      for (const { property, kind, message, isKnown } of judgement.failures)
        if (!isKnown) failures.set(`${property}: ${kind}`, message);
      for (const [place, { id }] of observerProperties.entries()) if (judgement.exercised[place]) exercised.add(id);
      before = after;
      known = overview;
      ended = [];
    }
  }
  return { failures, exercised };
}

/** What a release is known to do wrong, as `property: kind`: whoever watches it deserves to be told. */
function knownOf(profile: string): ReadonlySet<string> {
  return new Set(profile === 'documented-3.4' ? [] : ['CK-1: never queued']);
}

describe('whatever others do to the reference', () => {
  test.each(['documented-3.4', 'starrocks-main'] as const)(
    'an observer raises no alarm: %s',
    (name) => {
      const tablets = watch(profiles[name], {}, tabletSuites, mostRuns);
      const snapshots = watch(profiles[name], {}, snapshotSuites, 6);
      const alarms = [...tablets.failures, ...snapshots.failures].filter(([failure]) => !knownOf(name).has(failure));
      expect(alarms).toEqual([]);
      const exercised = [...tablets.exercised, ...snapshots.exercised].sort();
      expect(exercised).toEqual(observerProperties.map(({ id }) => id).sort());
    },
    180_000,
  );
});

/** A fault for each property, which a passive observer can see. */
const faults: readonly (readonly [property: string, mutant: string])[] = [
  ['CK-2', 'queued-twice'],
  ['SQL-15', 'queued-twice'],
  ['SC-1', 'ended-task-keeps-its-tablet'],
  ['SC-8', 'timeout-without-a-reason'],
  ['SC-9', 'clone-never-times-out'],
  ['SC-14', 'self-clone'],
  ['SC-23', 'dropped-backend-surprises-scheduler'],
  ['SL-2', 'slot-kept-on-timeout'],
  ['SL-3', 'source-takes-no-slot'],
  ['SL-4', 'slot-kept-on-timeout'],
  ['SL-5', 'failed-attempt-keeps-slot'],
  ['SN-6', 'deleted-still-listed'],
  ['SN-7', 'recorded-ids-swapped'],
  ['SN-8', 'off-hides-snapshots'],
  ['SN-17', 'name-in-seconds'],
  ['SJ-2', 'two-schedulers'],
  ['SJ-6', 'failed-without-a-reason'],
  ['SJ-1', 'deleted-shown-as-finished'],
  ['SJ-3', 'job-ids-fall'],
  ['SJ-4', 'finish-stamped-with-every-record'],
  ['SJ-14', 'failed-jobs-not-shown'],
  ['SP-3', 'finished-before-uploaded'],
  ['SP-8', 'live-folder-deleted'],
  ['SL-9', 'slots-shared-with-balancing'],
  ['LB-6', 'load-ratio-inverted'],
  ['CK-1', 'checker-skips-tablets'],
  ['SQL-9', 'total-counts-one-database'],
];

test.each(sampled(faults, 6))('%s finds %s from an observer’s seat', (property, mutant) => {
  const behaviour = mutantNamed(mutant) ?? expect.fail(`no mutant ${mutant}`);
  const isSnapshot = /^S[NJP]-/.test(property);
  const { failures } = watch(
    profiles['documented-3.4'],
    behaviour,
    isSnapshot ? snapshotSuites : tabletSuites,
    mostRuns,
    property,
  );
  expect([...failures.keys()].filter((failure) => failure.startsWith(`${property}:`))).not.toEqual([]);
});

/** In two polls these mutants look like known deviations of 3.4. */
const likeReleases = [
  'timeout-without-a-reason',
  'dropped-backend-surprises-scheduler',
  'slots-shared-with-balancing',
  'source-takes-no-slot',
  'two-schedulers',
  'job-ids-fall',
];

test.each(
  sampled(
    faults.filter(([, mutant]) => !likeReleases.includes(mutant)),
    6,
  ),
)('the list of a release does not keep %s from finding %s', (property, mutant) => {
  const profile = profiles['documented-3.4'];
  const scenarios = scenariosOf(profile, /^S[NJP]-/.test(property) ? snapshotSuites : tabletSuites);
  // A second statement decides about an id without a task.
  const list = deviationsOf(profiles['starrocks-3.4']).filter((entry) => entry.property !== 'SC-1');
  const { failures } = watchAll(profile, mutantNamed(mutant) ?? expect.unreachable(), scenarios, property, list);
  expect([...failures.keys()].filter((failure) => failure.startsWith(`${property}:`))).not.toEqual([]);
});

test('WQ-8 finds a version that falls, because a load became visible after the next one', () => {
  const names = ['b1', 'b2', 'b3'];
  const table = { table: 't1', partitions: ['p1'] };
  const commands: readonly Command[] = [
    { do: 'createTable', ...table, replicationNum: 3, buckets: 1 },
    ...names.map((backend) => ({ do: 'stallPublish', backend, on: true }) as const),
    { do: 'load', load: 'l1', ...table },
    { do: 'heal' },
    { do: 'load', load: 'l2', ...table },
    { do: 'advance', seconds: 60 },
  ];
  const topology = plainCluster(3);
  const scenario = { profile: 'documented-3.4', suite: 'replication', topology, commands, choices: [] } as const;
  const seen = (behaviour: Behaviour) => [
    ...watchAll(profiles['documented-3.4'], behaviour, [scenario]).failures.keys(),
  ];
  expect(seen({})).toEqual([]);
  expect(seen(mutantNamed('published-out-of-order') ?? expect.unreachable())).toEqual(['WQ-8: version lowered']);
});

test('SC-26 finds a replica that is cloned again and again without getting further', () => {
  const table = { table: 't1', partitions: ['p1'] };
  const commands: readonly Command[] = [
    { do: 'createTable', ...table, replicationNum: 3, buckets: 1 },
    { do: 'failWrites', backend: 'b3', on: true },
    { do: 'stallPublish', backend: 'b1', on: true },
    { do: 'load', load: 'l1', ...table },
    { do: 'failWrites', backend: 'b3', on: false },
    { do: 'advance', seconds: 3600 },
  ];
  const disks = [{ medium: 'HDD', totalBytes: 2 ** 40 }] as const;
  const topology = { backends: ['b1', 'b2', 'b3'].map((name) => ({ name, disks })) };
  const scenario = { profile: 'documented-3.4', suite: 'replication', topology, commands, choices: [] } as const;
  const seen = (behaviour: Behaviour) => [
    ...watchAll(profiles['documented-3.4'], behaviour, [scenario]).failures.keys(),
  ];
  expect(seen({})).toEqual([]);
  expect(seen(mutantNamed('repaired-in-vain') ?? expect.unreachable())).toEqual(['SC-26: repaired in vain']);
});
