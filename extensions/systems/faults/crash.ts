import type { Fault } from './fault.ts';

/** Nodes are killed. The operating system keeps what they have written. */
export const crash: Fault = {
  name: 'crash',
  needs: [],
  actions: [
    {
      ...{ name: 'stop', description: 'Crashes nodes.', weight: 4, hits: 'any', endedBy: 'start' },
      describe: (nodes) => `crash ${nodes}`,
      apply: (step, { nodes }) => nodes.stop(step.nodes),
    },
    {
      ...{ name: 'start', description: 'Starts those of the nodes that are stopped.', weight: 0, hits: 'any' },
      describe: (nodes) => `start ${nodes}`,
      apply: (step, { nodes }) => nodes.start(step.nodes),
    },
    {
      ...{ name: 'restart', description: 'Crashes nodes and starts them again.', weight: 3, hits: 'any' },
      describe: (nodes) => `crash and start ${nodes}`,
      apply: (step, { nodes }) => nodes.stop(step.nodes).then(() => nodes.start(step.nodes)),
    },
  ],
  end: (nodes) => nodes.start(nodes.outages.nodes('stopped')),
};
