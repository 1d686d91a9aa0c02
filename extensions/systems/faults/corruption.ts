import { damage } from '../nemesis/damage.ts';
import type { Cluster, Fault, FaultStep } from './fault.ts';

const name = 'corruption';

/** The node may refuse to start, or answer anything. It gets its chance to lead, and the data is judged once it is replaced. */
async function apply({ nodes: [node], how, pick = 0 }: FaultStep, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  const { run, driver } = nodes;
  await cluster.settle();
  if (node === undefined || !cluster.canLose(node)) return;
  await nodes.stop([node]);
  // The others thus have a quorum of all that this node may forget.
  await cluster.write();
  const way = how === 'truncate' ? how : 'flip';
  const proof = await run.call({ method: 'damageFile', node, args: [way, pick] }, () =>
    driver.damageFile?.(node, way, pick),
  );
  nodes.begins({ fault: name, nodes: [node], text: 'has a damaged file', effect: 'damaged' });
  nodes.proves(name, [node], proof);
  nodes.ends('stopped', [node], 'started');
  await run.attempt({ method: 'start', node }, () => driver.start(node));
  await cluster.failOver();
  await cluster.replace(node);
}

/** A file of one node is damaged. That must not cost the others' data. */
export const corruption: Fault = {
  name,
  title: 'a damaged or truncated file',
  needs: ['damageFile', 'replace', 'readNode'],
  supply: {
    methods: (machine) => ({
      damageFile: (node, how, pick) => damage(machine.member(node).folder, machine.dataOf(node), how, pick),
    }),
  },
  actions: [
    {
      ...{ name, weight: 1, hits: 'one', ways: ['flip', 'truncate'], picks: true, apply },
      description:
        'Ends all faults, restarts the first of the nodes with a damaged file, lets the leader fail, and replaces the node.',
      describe: (node, how) =>
        `${how === 'truncate' ? 'truncate' : 'flip a bit in'} a file of ${node}, fail over, and replace it`,
    },
  ],
};
