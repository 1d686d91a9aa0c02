import { inTurn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import { isUnfollowedSetting } from '../../../../engine/scenarios/swarm/settled.ts';
import { Stage } from '../../../../engine/scenarios/swarm/stage.ts';
import { disturbed, scenarioOn } from '../../../../engine/scenarios/swarm/swarm.ts';
import { everyDisturbance, topicsOf } from '../../../../engine/scenarios/swarm/topics.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import { changeLeader, heal, query, replicate } from '../../../../model/commands/script.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { exploringSwarm } from '../exploring.ts';
import { unmodelledSetting } from '../overlaps/overlap.ts';
import { withMonitors } from './monitored.ts';

const MOST_COMMANDS = 60;

/** The nth swarm scenario of a comparison, for a campaign. Properties that need the model are not made for its faults, so its first command ends them. */
export function unmodelledSwarm(nth: number, options: WalkOptions, random: Random): Scenario {
  const topic = inTurn(topicsOf([]), nth);
  const [name, ...values] = oneOf(random, topic.settings);
  const drawn = exploringSwarm(topic, { ...options, length: Math.min(options.length, MOST_COMMANDS) }, random);
  const marked = drawn.commands.map((each) =>
    each.do === 'setConfig' && isUnfollowedSetting(each) ? unmodelledSetting(each.name, each.value) : each,
  );
  const commands = [unmodelledSetting(name, oneOf(random, values)), ...withMonitors(marked, 30, random)];
  return { ...drawn, commands, choices: commands.map(() => []) };
}

/** The ways to lose every replica of a tablet. Backends that have none refuse. */
const losses: readonly ((stage: Stage, bucket: number) => readonly Command[])[] = [
  (stage, bucket) => replicasOf(stage, bucket).map((each) => ({ do: 'setReplicaStatus', ...each, status: 'bad' })),
  (stage, bucket) => replicasOf(stage, bucket).map((each) => ({ do: 'loseReplica', ...each, leavesRuin: true })),
  (stage, bucket) => replicasOf(stage, bucket).map((each) => ({ do: 'loseReplica', ...each })),
  (stage) => everyDisturbance.replacedBackend(stage)[0],
  (stage) => everyDisturbance.failedDisk(stage)[0],
];

function replicasOf({ table, backends }: Stage, bucket: number) {
  return backends.map((backend) => ({ table, partition: 'p1', bucket, backend }));
}

/** The nth scenario in which tablets lose all their replicas, and the frontend is told to put empty ones in their place. */
export function dataLoss(nth: number, options: WalkOptions, random: Random): Scenario {
  const shape = { replicationNum: inTurn([1, 1, 2], nth), partitions: ['p1'], buckets: 3 };
  const stage = new Stage(plainCluster(3), { do: 'createTable', table: 't1', ...shape }, random);
  const opening = [unmodelledSetting('recover_with_empty_tablet', 'true'), stage.creation, stage.load('load')];
  const lost = [0, 1, 2].flatMap((bucket) => [...inTurn(losses, 3 * nth + bucket)(stage, bucket), stage.wait(12, 20)]);
  const { crash, lostHeartbeat, newLeader, openLoad, replicationNum } = everyDisturbance;
  const later = disturbed(stage, [crash, lostHeartbeat, newLeader, openLoad, replicationNum], 10, []);
  return scenarioOn(stage, [...opening, ...lost, ...later, heal, changeLeader, stage.wait(12), query], options);
}

/**
 * Faults amid repairs and moves that are put off, because their tablets were just cloned. StarRocks does that for three minutes, and the
 * kit's shorter delay is mostly over before a move is picked.
 */
export function duringCooldown(options: WalkOptions, random: Random): Scenario {
  const replicationNum = oneOf(random, [1, 2]);
  const shape = { replicationNum, partitions: ['p1'], buckets: oneOf(random, [4, 6]) };
  const stage = new Stage(plainCluster(3), { do: 'createTable', table: 't1', ...shape }, random);
  const delay = unmodelledSetting('tablet_sched_consecutive_full_clone_delay_sec', '180');
  const cloned = [delay, stage.creation, stage.load('load'), replicate('t1', replicationNum + 1), stage.wait(12)];
  const first = [...cloned, stage.added(), stage.wait(12, 16, 32)];
  const { crash, decommission, lag, scatteredDamage, surplus, truncation } = everyDisturbance;
  const faults = disturbed(stage, [crash, decommission, lag, scatteredDamage, surplus, truncation], 24, first);
  return scenarioOn(stage, [...faults, stage.wait(5)], options);
}
