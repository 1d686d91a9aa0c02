import type { Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'power';

async function apply(step: FaultStep, { nodes }: Cluster): Promise<void> {
  const hit = nodes.without(['stopped', 'impaired'], step.nodes);
  if (hit.length === 0) return;
  await nodes.resume(hit);
  const proof = await nodes.run.call({ method: 'cutPower', args: [hit] }, () => nodes.driver.cutPower?.(hit));
  await nodes.stop(hit, name, 'lost power');
  nodes.proves(name, hit, proof);
}

const supply: Supply = {
  equipment: 'disks',
  methods: (machine) => ({
    async cutPower(nodes) {
      await Promise.all(nodes.map((node) => machine.member(node).processes.stop(node)));
      const haveData = nodes.every((node) => machine.dataOf(node).length > 0);
      const losses = await Promise.all(nodes.map((node) => machine.member(node).disk?.cutPower()));
      const proof = `an unsynced test write is gone from the disk of ${nodes.join(', ')}`;
      return haveData && losses.every(Boolean) ? proof : undefined;
    },
    async syncDisks(nodes) {
      for (const node of nodes) machine.member(node).disk?.sync();
    },
  }),
};

/** Nodes die at one instant, and what they have not synced is gone. */
export const power: Fault = {
  name,
  title: 'power loss, which alone shows a missing fsync',
  needs: ['cutPower'],
  supply,
  actions: [
    {
      ...{ name, weight: 5, hits: 'any', endedBy: 'start', apply },
      description: 'Cuts the power of nodes at one instant. They stay stopped.',
      describe: (nodes) => `cut the power of ${nodes}`,
    },
  ],
};
