/**
 * Defines the fault `crash`, whose steps kill nodes and start them again, and its fixed scenarios. Unlike in a power
 * loss, the operating system keeps all that the nodes have written.
 */

import { findWorstLoss, heal, rolesOf, scenario, stop, writers } from '../goals/shorthands.ts';
import { situations } from '../goals/situations.ts';
import { aimedGoals, aimParameters, awaitAim, describeAim, type StrikeMoment } from './amid.ts';
import { crashLoop } from './crashLoop.ts';
import type { Action, Cluster, Fault, FaultStep } from './fault.ts';

async function kill(step: FaultStep & StrikeMoment, cluster: Cluster): Promise<void> {
  if (step.amid) await awaitAim(step, cluster);
  await cluster.nodes.stop(step.nodes);
}

const stopping: Action<StrikeMoment> = {
  name: 'stop',
  description: 'Crashes nodes.',
  weight: 4,
  hits: 'any',
  endedBy: 'start',
  parameters: aimParameters,
  describe: (nodes, aim) => `crash ${nodes}${describeAim(aim)}`,
  apply: kill,
};

const restarting: Action<StrikeMoment> = {
  name: 'restart',
  description: 'Crashes nodes and starts them again.',
  weight: 3,
  hits: 'any',
  parameters: aimParameters,
  describe: (nodes, aim) => `crash and start ${nodes}${describeAim(aim)}`,
  apply: (step, cluster) => kill(step, cluster).then(() => cluster.nodes.start(step.nodes)),
};

/** The step for which a new system gets no write before its scenario. */
export const RESTART_NEW = 'restart-new';

const restartingNew: Action = {
  name: RESTART_NEW,
  description:
    'Crashes nodes and starts them again. As the first step, it does so between the setup and the first write.',
  weight: 0,
  hits: 'any',
  describe: (nodes) => `crash and start ${nodes} before the first write`,
  async apply(step, cluster) {
    await cluster.nodes.stop(step.nodes);
    await cluster.nodes.start(step.nodes);
    await cluster.makeFirstWrites();
  },
};

/** Nodes are killed. The operating system keeps what they have written. */
export const crash: Fault = {
  name: 'crash',
  state: 'down after a crash',
  incident: 'crashed',
  reach: 'all',
  needs: [],
  actions: [
    stopping,
    {
      name: 'start',
      description: 'Starts those of the nodes that are stopped.',
      weight: 0,
      hits: 'any',
      describe: (nodes) => `start ${nodes}`,
      apply: (step, { nodes }) => nodes.start(step.nodes),
    },
    restarting,
    restartingNew,
    crashLoop('crash-loop', 'crash', 3, (hit, { nodes }) => nodes.stop(hit)),
  ],
  end: (nodes) => nodes.start(nodes.outages.nodes('stopped')),
  goals(driver) {
    const all = stop(...rolesOf(driver));
    const goal = { properties: ['DU-1', 'WQ-12'], situation: situations.crashedAfterWrite };
    return [
      { ...goal, scenarios: scenario('crash-all', 'all nodes crash under load', writers, all, findWorstLoss) },
      // One crash may come just after a periodic flush. The read shows whether the nodes are down.
      {
        ...goal,
        scenarios: scenario('crash-all-thrice', 'all nodes crash three times', writers, all, heal, all, heal, all, {
          do: 'read',
        }),
      },
      ...aimedGoals('crash', 'stop', driver),
    ];
  },
};
