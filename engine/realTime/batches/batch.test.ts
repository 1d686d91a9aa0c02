import { expect, test } from 'vitest';
import { type Capability, clusterKinds, ownFaultKinds, ownTableKinds } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { metBy } from '../../campaign/steering/circumstances.ts';
import { Steering } from '../../campaign/steering/steering.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runSync } from '../../running/execute.ts';
import { chanceOf, seeded } from '../../scenarios/seeded.ts';
import { testScenario } from '../../testing/index.ts';
import { failsOnSoundSystem } from '../../tolerating/accusations.ts';
import { drawBatch } from './batch.ts';
import { drawFaultSchedule, type FaultSchedule, faultsDue, SCHEDULES_PER_CYCLE } from './faultSchedule.ts';
import { drawMember } from './members.ts';

const profile = { ...profiles['documented-3.4'], checkerIntervalMs: 1_000, heartbeatIntervalMs: 1_000 };
const reference = memoryAdapter(profile);
const capabilities = new Set<Capability>([...reference.capabilities].filter((each) => each !== 'virtualTime'));
const options = { profile, suite: 'replication,operations', length: 60, capabilities, topology: plainCluster(4) };

function aboutCluster({ commands }: Scenario) {
  return commands.filter((command) => clusterKinds.includes(command.do));
}

function batchOf(size: number, seed: number, sharesFaults = true, steering = new Steering(reference)) {
  return drawBatch({ ...options, sharesFaults }, size, steering, chanceOf(seed));
}

test.each([1, 2])(
  'all of a batch meet the same faults in the same order, and differ otherwise (seed %i)',
  async (seed) => {
    const [first = expect.unreachable(), ...others] = await batchOf(3, seed);
    expect(aboutCluster(first).length).toBeGreaterThan(4);
    expect(others.map(aboutCluster)).toEqual(others.map(() => aboutCluster(first)));
    expect(others).not.toContainEqual(first);
  },
);

test('where faults cannot be shared, a batch keeps to its tables', async () => {
  const kinds = new Set((await batchOf(2, 1, false)).flatMap(({ commands }) => commands.map((command) => command.do)));
  expect([...kinds].filter((kind) => !ownTableKinds.includes(kind))).toEqual([]);
});

test('members accuse the reference of nothing', { tags: 'long' }, () => {
  const random = seeded(1);
  for (let nth = 0; nth < 60; nth += 1) {
    const judge = newJudge(propertiesOf(['replication', 'operations', 'balancing']), profile);
    runSync(reference, drawMember(options, drawFaultSchedule(options.topology, capabilities, random), random), judge);
    expect(judge.failures).toEqual([]);
  }
});

test('steered batches meet more than as many that are drawn blindly, and the reach counts what the target has met', {
  tags: 'long',
}, async () => {
  const [steering, random] = [new Steering(reference), seeded(1)];
  const blind = new Set<string>();
  const judge = newJudge([], profile);
  const play = (scenario: Scenario, follow: ReturnType<Steering['follow']>): void =>
    runSync(
      reference,
      scenario,
      newJudge([], profile),
      (command, _, before, after) => void follow(judge, before, after, command),
    );
  for (let seed = 1; seed <= 4; seed += 1) {
    const batch = await batchOf(8, seed, true, steering);
    if (seed === 1) expect(steering.reach?.missed.length).toBe(steering.reach?.known);
    for (const scenario of batch) play(scenario, steering.follow());
    const schedule = drawFaultSchedule(options.topology, capabilities, random);
    for (const member of batch.map(() => drawMember(options, schedule, random)))
      for (const name of metBy(reference, member)) blind.add(name);
  }
  const { known, missed } = steering.reach ?? expect.unreachable();
  expect(known - missed.length).toBeGreaterThan(1.1 * blind.size);
});

test('members have faults of their own, and make no table that these would miss', async () => {
  const batch = await batchOf(4, 3);
  const ownOf = ({ commands }: Scenario) =>
    commands.filter((command) => ownFaultKinds.some((kind) => kind === command.do));
  expect(new Set(batch.map((member) => JSON.stringify(ownOf(member)))).size).toBeGreaterThan(2);
  for (const member of batch) {
    const inForce = new Set<string>();
    const stays = (backend: string): boolean =>
      !aboutCluster(member).some(
        (each) => (each.do === 'dropBackend' || each.do === 'decommissionBackend') && each.backend === backend,
      );
    for (const command of member.commands) {
      if (command.do === 'createTable') expect([...inForce]).toEqual([]);
      if ('on' in command && 'backend' in command && ownOf(member).includes(command) && stays(command.backend))
        inForce[command.on ? 'add' : 'delete'](`${command.do} ${command.backend}`);
    }
  }
});

test.each([1, 2, 3])(
  'the fault schedules of one cycle have every fault of a cluster between them (seed %i)',
  (seed) => {
    const schedules = Array.from({ length: SCHEDULES_PER_CYCLE }, (_, nth) =>
      drawFaultSchedule(options.topology, capabilities, seeded(10 * seed + nth), faultsDue(nth, seeded(seed))),
    );
    expect(schedules.flat(2).map((command) => command.do)).toEqual(
      expect.arrayContaining([
        'stallClones',
        'failDisk',
        'fillDisk',
        'decommissionBackend',
        'dropBackend',
        'addBackend',
      ]),
    );
    const isHeavy = (schedule: FaultSchedule) =>
      schedule.flat().some((each) => each.do === 'fillDisk' && each.isData === true);
    const isBalanced = (schedule: FaultSchedule) =>
      !schedule.flat().some((each) => 'name' in each && each.name.endsWith('balance'));
    expect(schedules.filter(isHeavy)).toHaveLength(2);
    expect(schedules.map(isBalanced)).toEqual(schedules.map(isHeavy));
  },
);

test('a tablet that stays unhealthy is not excused by a sound system whose clones would all time out', {
  tags: 'long',
}, () => {
  const tuned = { ...profile, cloneTimeoutMinMs: 20_000 };
  const bad = { do: 'setReplicaStatus', table: 'own', partition: 'p1', bucket: 0, status: 'bad' } as const;
  const commands: Scenario['commands'] = [
    { do: 'createTable', table: 'own', replicationNum: 3, partitions: ['p1'], buckets: 1 },
    ...['b1', 'b2'].map((backend) => ({ ...bad, backend })),
    { do: 'advance', seconds: 60 },
  ];
  const scenario = testScenario(commands, { profile: tuned.name, topology: options.topology });
  const checking = {
    adapter: { ...reference, isSound: false },
    profile: tuned,
    properties: propertiesOf(['replication']),
  };
  expect(failsOnSoundSystem(checking, { property: 'SC-24', kind: 'still unhealthy' }, scenario)).toBe(false);
});
