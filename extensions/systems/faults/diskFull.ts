import type { Nodes } from '../store/nodes.ts';
import type { Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'disk-full';

function fill({ run, driver }: Nodes, node: string, on: boolean): Promise<unknown> {
  return run.call({ method: 'fillDisk', node, args: [on] }, () => driver.fillDisk?.(node, on));
}

async function apply(step: FaultStep, { nodes }: Cluster): Promise<void> {
  for (const node of nodes.without(['stopped', 'impaired'], step.nodes)) {
    const proof = await fill(nodes, node, true);
    nodes.begins({ fault: name, nodes: [node], text: 'its disk is full', effect: 'impaired' });
    nodes.proves(name, [node], proof);
  }
}

/** A server may exit on a full disk, or refuse writes until it is restarted. So each is left stopped, to be started again. */
async function end(nodes: Nodes): Promise<void> {
  const full = nodes.outages.all.flatMap(({ fault, node }) => (fault === name ? node : []));
  await nodes.stop(full);
  await Promise.all(nodes.ends('impaired', full, 'its disk has room').map((node) => fill(nodes, node, false)));
}

const supply: Supply = {
  equipment: 'disks',
  methods: (machine) => ({
    async fillDisk(node, on) {
      const { disk } = machine.member(node);
      if (!on) return disk?.free();
      const isProven = (await disk?.fill()) && machine.dataOf(node).length > 0;
      return isProven ? `a test write to the disk of ${node} failed with ENOSPC` : undefined;
    },
  }),
};

/** The disks of nodes have no room left. */
export const diskFull: Fault = {
  name,
  title: 'a full disk',
  needs: ['fillDisk'],
  supply,
  actions: [
    {
      ...{ name, weight: 2, hits: 'any', endedBy: 'heal', apply },
      description: 'Fills the disks of nodes. Healing crashes the nodes, makes room, and starts them.',
      describe: (nodes) => `fill the disk of ${nodes}`,
    },
  ],
  end,
};
