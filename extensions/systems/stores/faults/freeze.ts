/**
 * Defines the fault `freeze`, whose steps suspend nodes and resume them. A frozen node keeps its connections open, but
 * answers nothing.
 */

import type { Nodes } from '../cluster/nodes.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, wasInForce } from '../goals/goals.ts';
import { rolesOf, type StoreGoal, scenario, write } from '../goals/shorthands.ts';
import type { Fault } from './fault.ts';

const name = 'freeze';

async function suspend(nodes: Nodes, node: string): Promise<void> {
  await nodes.run.call({ method: 'freeze', node, args: [true] }, () => nodes.driver.freeze?.(node, true));
  nodes.begins({ fault: name, nodes: [node], text: 'frozen', effect: 'frozen' });
}

/** A store with a quorum shows that its nodes were frozen by refusing writes. Any other shows it only by answering no read. */
function goals(driver: Store): readonly StoreGoal[] {
  if (asReplicated(driver)) return [];
  const scenarios = scenario('freeze-all', 'all nodes freeze', write, stepsOf(name)(...rolesOf(driver)), {
    do: 'read',
  });
  return [{ properties: ['DU-1', 'WQ-12'], situation: wasInForce(name), scenarios }];
}

/** Nodes are suspended, and their connections stay open. */
export const freeze: Fault = {
  name,
  state: 'frozen',
  incident: 'froze',
  reach: 'all',
  needs: ['freeze'],
  actions: [
    {
      name,
      description: 'Suspends those of the nodes that run.',
      weight: 3,
      hits: 'any',
      endedBy: 'resume',
      describe: (nodes) => `freeze ${nodes}`,
      async apply(step, { nodes }) {
        await Promise.all(nodes.running(step.nodes).map((node) => suspend(nodes, node)));
      },
    },
    {
      name: 'resume',
      description: 'Resumes those of the nodes that are frozen.',
      weight: 0,
      hits: 'any',
      describe: (nodes) => `resume ${nodes}`,
      apply: (step, { nodes }) => nodes.resume(step.nodes),
    },
  ],
  end: (nodes) => nodes.resume(nodes.outages.nodes('frozen')),
  goals,
};
