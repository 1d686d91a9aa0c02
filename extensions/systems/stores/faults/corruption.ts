/**
 * Defines the fault `corruption`, which flips a bit in a data file of one stopped node or truncates the file, restarts
 * the node, and finally replaces it. Its scenarios test that the damage reaches neither readers nor the other nodes'
 * data.
 */

import * as fc from 'fast-check';
import { between, oneOf, optional } from '../../../../model/util/schema.ts';
import { damage } from '../../../host/disks/damage.ts';
import { extra, stepsOf, survives } from '../goals/goals.ts';
import { write, writers } from '../goals/shorthands.ts';
import { canLoseDisk, cannotRefill } from '../state/quorum.ts';
import type { Action, Cluster, Fault, FaultStep } from './fault.ts';

const name = 'corruption';
const ways = ['flip', 'truncate'] as const;
const LARGEST_PICK = 9999;

interface Damage {
  /** `flip` when absent. */
  readonly how?: (typeof ways)[number];
  /** Chooses the file and the place. */
  readonly pick?: number;
}

/** The node may refuse to start, but the application must not read its damage. It gets its chance to lead, and is then replaced. */
async function apply({ nodes: [node], how = 'flip', pick = 0 }: FaultStep & Damage, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  const { run, driver } = nodes;
  await cluster.settle();
  if (node === undefined || !cluster.canLose(node)) return;
  await cluster.retire(node);
  // The others thus have a quorum of all that this node may forget.
  await cluster.write();
  const request = { method: 'damageFile', node, args: [how, pick] };
  const proof = await run.call(request, () => driver.damageFile?.(node, how, pick));
  nodes.begins({ fault: name, nodes: [node], text: 'has a damaged file', effect: 'damaged' });
  nodes.proves(name, [node], proof);
  nodes.endsEffect('stopped', 'started', [node]);
  await run.attempt({ method: 'start', node }, () => driver.start(node));
  await cluster.failOver();
  await cluster.replace(node);
}

const action: Action<Damage> = {
  name,
  description:
    'Ends all faults, restarts the first of the nodes with a damaged file, lets the leader fail, and replaces the node.',
  weight: 1,
  hits: 'one',
  parameters: {
    schema: { how: optional(oneOf(ways)), pick: optional(between(0, LARGEST_PICK)) },
    arbitrary: fc.record({ how: fc.constantFrom(...ways), pick: fc.nat(LARGEST_PICK) }),
  },
  describe: (node, { how }) =>
    `${how === 'truncate' ? 'truncate' : 'flip a bit in'} a file of ${node}, fail over, and replace it`,
  apply,
};

const damaged = (parameters: Damage, node: string): FaultStep => stepsOf(name, parameters)(node);

/** Damages three places in turn, since a flaw may need its fault more than once. */
function damagedThrice(node: string): readonly FaultStep[] {
  return [damaged({ pick: 1000 }, node), damaged({ how: 'truncate', pick: 7000 }, node), damaged({ pick: 9000 }, node)];
}

/** A file of one node is damaged. That must not cost the others' data. */
export const corruption: Fault = {
  name,
  title: 'a damaged or truncated file',
  state: 'left with a damaged file',
  incident: 'had a damaged file',
  reach: 'minority',
  needs: ['damageFile', 'replace'],
  supply: {
    methods: (machine) => ({
      damageFile: (node, how, pick) => damage(machine.member(node).folder, machine.dataOf(node), how, pick),
    }),
  },
  actions: [action],
  obstacle: cannotRefill,
  goals(driver) {
    if (!canLoseDisk(driver)) return [];
    return [
      survives(
        name,
        'corruption-flip',
        'a bit flips in a file of one node',
        writers,
        damaged({ how: 'flip', pick: 5000 }, 'follower1'),
      ),
      survives(
        name,
        'corruption-truncate',
        'a file of one node is truncated',
        write,
        damaged({ how: 'truncate', pick: 5000 }, 'follower1'),
      ),
      extra(
        survives(
          name,
          'corruption-thrice-idle',
          'files are damaged three times, idle',
          write,
          ...damagedThrice('follower1'),
        ),
      ),
      extra(
        survives(
          name,
          'corruption-thrice-load',
          'files are damaged three times, under load',
          writers,
          ...damagedThrice('follower1'),
        ),
      ),
    ];
  },
};
