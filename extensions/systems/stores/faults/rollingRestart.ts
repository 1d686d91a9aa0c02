/**
 * Defines the fault `rolling-restart`, which shuts nodes down gracefully and starts them again one after the other, as
 * in an upgrade, and its fixed scenarios. Random scenarios also leave a node shut down while other steps follow.
 */

import * as fc from 'fast-check';
import { flag, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { allowanceFor } from '../driver/budget.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, survives } from '../goals/goals.ts';
import { rolesOf, type StoreGoal, write, writers } from '../goals/shorthands.ts';
import { crash } from './crash.ts';
import type { Action, Cluster, Fault, FaultStep } from './fault.ts';

const name = 'rolling-restart';

interface Pace {
  /** Whether each node stays down until the others have served without it. Otherwise it races with their election. */
  readonly patient?: boolean;
}

async function apply(step: FaultStep & Pace, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  for (const node of step.nodes) {
    await cluster.settle();
    const proof = await nodes.run.call({ method: 'stopGracefully', node }, () => nodes.driver.stopGracefully?.(node));
    await nodes.stop([node], name, 'shut down');
    nodes.proves(name, [node], proof);
    if (step.patient) await cluster.write();
    await nodes.start([node]);
  }
}

const action: Action<Pace> = {
  name,
  description: 'Shuts each node down and starts it, once all faults are over and the one before has caught up.',
  weight: 1,
  hits: 'any',
  parameters: {
    schema: { patient: optional('Writes and reads while each node is down.', flag) },
    arbitrary: fc.record({ patient: fc.boolean() }),
  },
  describe: (nodes, { patient }) => `shut down${patient ? ', write,' : ''} and start in turn: ${nodes}`,
  apply,
};

/** A server may be unable to shut down beside another fault. It is then killed, as a service manager would do. */
async function shutDown(step: FaultStep, { nodes }: Cluster): Promise<void> {
  const { run, driver } = nodes;
  for (const node of nodes.running(step.nodes)) {
    const request = { method: 'stopGracefully', node };
    const proof = await run.attempt(
      request,
      () => driver.stopGracefully?.(node),
      durations.calls.usualMs(run.settleMs),
    );
    await nodes.stop([node], name, 'shut down');
    nodes.proves(name, [node], proof);
  }
}

/** A store may promise more for a shutdown than for a crash, but only on a cluster at rest. */
function promisesNoMoreThanForCrash({ budget, settleMs }: Store): boolean {
  const [own, ofCrash] = [allowanceFor(budget, name), allowanceFor(budget, crash.name)];
  return (own.lostMs ?? 0) >= (ofCrash.lostMs ?? 0) && (own.stalledMs ?? settleMs) >= (ofCrash.stalledMs ?? settleMs);
}

const shuttingDown: Action = {
  name: 'shut-down',
  description: 'Shuts down those of the nodes that run, beside any other fault. They stay stopped.',
  weight: 1,
  hits: 'one',
  endedBy: 'start',
  // Nothing can happen to a single node while it is down.
  suits: (driver) => driver.nodes.length > 1 && promisesNoMoreThanForCrash(driver),
  describe: (nodes) => `shut down ${nodes}`,
  apply: shutDown,
};

const patiently = stepsOf<Pace>(name, { patient: true });

function goals(driver: Store): readonly StoreGoal[] {
  const roles = rolesOf(driver);
  const leader = patiently(replicationOf(driver).leader ? 'newLeader' : 'leader');
  // Both the leader and a follower are shut down three times, since a flaw may need its fault more than once.
  const slowly = [patiently(...roles), leader, leader, patiently(...roles.slice(0, 1))];
  const served = { properties: ['DU-1', 'WQ-12', 'RD-1'], isExtra: true };
  return [
    survives(name, 'rolling-restart-all', 'the nodes are shut down in turn', writers, stepsOf(name)(...roles)),
    {
      ...survives(name, 'rolling-restart-slow-idle', 'nodes are shut down for a while, idle', write, ...slowly),
      ...served,
    },
    {
      ...survives(name, 'rolling-restart-slow-load', 'nodes are shut down for a while, under load', writers, ...slowly),
      ...served,
    },
  ];
}

/** Nodes are asked to shut down, one after the other, as in an upgrade. */
export const rollingRestart: Fault = {
  name,
  title: 'a rolling restart',
  state: 'shut down',
  incident: 'shut down for a restart',
  reach: 'minority',
  needs: ['stopGracefully'],
  supply: {
    methods: (machine, { settleMs }) => ({
      stopGracefully: async (node) =>
        (await machine.member(node).processes.terminate(node, settleMs)) ? `${node} ended on request` : undefined,
    }),
  },
  actions: [action, shuttingDown],
  goals,
};
