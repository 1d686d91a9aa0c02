import { inTurn, oneIn, oneOf, type Random } from '../../../engine/scenarios/random.ts';
import { Stage } from '../../../engine/scenarios/swarm/stage.ts';
import { scenarioOn } from '../../../engine/scenarios/swarm/swarm.ts';
import { untilCloned, untilRepair, untilSettled } from '../../../engine/scenarios/tablets/openings/steps.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { schemaChangeKinds } from '../../../model/commands/kinds.ts';
import {
  changeLeader,
  crash,
  decommission,
  heal,
  markBad,
  noBalance,
  query,
  replicaOn,
  resumeBalance,
  wait,
} from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';

/** Each calls for a replica on the empty backend. */
const needsForReplicas: readonly ((holder: string) => Command)[] = [
  (holder) => ({ do: 'loseReplica', ...replicaOn(holder) }),
  decommission,
  () => resumeBalance,
  markBad,
  crash,
];

/** How many of these scenarios differ in more than their details. */
export const schemaChangeCount = needsForReplicas.length;

/** The nth scenario in which a table needs two repairs during a schema change: of lagging replicas, and then one that must wait. */
export function duringSchemaChange(nth: number, options: WalkOptions, random: Random): Scenario {
  const { profile } = options;
  const shape = { replicationNum: 3, partitions: ['p1'], buckets: oneOf(random, [2, 3, 4]) };
  const stage = new Stage(plainCluster(3), { do: 'createTable', table: 't1', ...shape }, random);
  const [lagging, holder] = [stage.backend(), stage.backend()];
  const repair = [untilRepair(profile), untilCloned(profile), wait(profile.statisticsIntervalMs)];
  const commands: readonly Command[] = [
    ...[noBalance, stage.creation, stage.load('load'), stage.added()],
    { do: 'beginSchemaChange', table: stage.table },
    // A write that fails on a primary replica would fail the whole load.
    ...[crash(lagging), untilRepair(profile), stage.wait(4), stage.load('load'), heal],
    ...repair,
    ...(oneIn(random, 3) ? [changeLeader, stage.wait(5)] : []),
    ...[inTurn(needsForReplicas, nth)(holder), ...repair, query],
    { do: 'endSchemaChange', table: stage.table },
    ...[heal, untilSettled(profile), query],
  ];
  const capabilities = new Set([...options.capabilities, ...schemaChangeKinds]);
  return scenarioOn(stage, commands.slice(0, options.length), { ...options, capabilities });
}
