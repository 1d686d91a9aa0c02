import type { Cluster, Fault, FaultStep } from './fault.ts';

const name = 'rolling-restart';

async function apply(step: FaultStep, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  for (const node of step.nodes) {
    await cluster.settle();
    const proof = await nodes.run.call({ method: 'stopGracefully', node }, () => nodes.driver.stopGracefully?.(node));
    await nodes.stop([node], name, 'shut down');
    nodes.proves(name, [node], proof);
    await nodes.start([node]);
  }
}

/** Nodes are asked to shut down, one after the other, as in an upgrade. */
export const rollingRestart: Fault = {
  name,
  title: 'a rolling restart',
  needs: ['stopGracefully'],
  supply: {
    methods: (machine, { settleMs }) => ({
      stopGracefully: async (node) =>
        (await machine.member(node).processes.terminate(node, settleMs)) ? `${node} ended after SIGTERM` : undefined,
    }),
  },
  actions: [
    {
      ...{ name, weight: 1, hits: 'any', apply },
      description: 'Shuts each node down and starts it, once all faults are over and the one before has caught up.',
      describe: (nodes) => `shut down and start in turn: ${nodes}`,
    },
  ],
};
