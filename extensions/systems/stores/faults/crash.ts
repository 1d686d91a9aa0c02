/**
 * Defines the fault `crash`, whose steps kill nodes and start them again, and its fixed scenarios. Unlike in a power
 * loss, the operating system keeps all that the nodes have written.
 */

import { findWorstLoss, heal, rolesOf, scenario, stop, writers } from '../goals/shorthands.ts';
import { situations } from '../goals/situations.ts';
import type { Fault } from './fault.ts';

/** Nodes are killed. The operating system keeps what they have written. */
export const crash: Fault = {
  name: 'crash',
  state: 'down after a crash',
  incident: 'crashed',
  reach: 'all',
  needs: [],
  actions: [
    {
      name: 'stop',
      description: 'Crashes nodes.',
      weight: 4,
      hits: 'any',
      endedBy: 'start',
      describe: (nodes) => `crash ${nodes}`,
      apply: (step, { nodes }) => nodes.stop(step.nodes),
    },
    {
      name: 'start',
      description: 'Starts those of the nodes that are stopped.',
      weight: 0,
      hits: 'any',
      describe: (nodes) => `start ${nodes}`,
      apply: (step, { nodes }) => nodes.start(step.nodes),
    },
    {
      name: 'restart',
      description: 'Crashes nodes and starts them again.',
      weight: 3,
      hits: 'any',
      describe: (nodes) => `crash and start ${nodes}`,
      apply: (step, { nodes }) => nodes.stop(step.nodes).then(() => nodes.start(step.nodes)),
    },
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
    ];
  },
};
