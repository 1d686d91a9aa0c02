/**
 * Defines the fault `disk-full`, whose steps fill the disks of nodes and make room again. Its fixed scenarios test that
 * a store loses no write that it has acknowledged meanwhile.
 */

import type { Nodes } from '../cluster/nodes.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, survives, wasMet } from '../goals/goals.ts';
import { heal, hold, rolesOf, type StoreGoal, stop, write, writers } from '../goals/shorthands.ts';
import { isDynamic, toleratedOutages } from '../state/quorum.ts';
import type { Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'disk-full';

function fill({ run, driver }: Nodes, node: string, on: boolean): Promise<unknown> {
  return run.call({ method: 'fillDisk', node, args: [on] }, () => driver.fillDisk?.(node, on));
}

async function apply(step: FaultStep, { nodes }: Cluster): Promise<void> {
  for (const node of nodes.without(['stopped'], step.nodes)) {
    const proof = await fill(nodes, node, true);
    // A driver may be unable to write the files with which it starts a node.
    nodes.begins({ fault: name, nodes: [node], text: 'its disk is full', effect: 'unreliable', cannotStart: true });
    nodes.proves(name, [node], proof);
  }
}

/** A server may exit on a full disk, or refuse writes until it is restarted. So each is left stopped, to be started again. */
async function end(nodes: Nodes, among = nodes.members): Promise<void> {
  await nodes.stop(nodes.outages.under(name).filter((node) => among.includes(node)));
  await Promise.all(nodes.ends(name, 'its disk has room', among).map((node) => fill(nodes, node, false)));
}

async function makeRoom(step: FaultStep, { nodes }: Cluster): Promise<void> {
  const hit = nodes.outages.under(name).filter((node) => step.nodes.includes(node));
  await end(nodes, hit);
  await nodes.start(hit);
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

const full = stepsOf(name);
const proof = [wasMet(name)];

/** Followers may confirm what they could not store. That shows only if they have to go on without the others. */
function withoutTheOthers(driver: Store): readonly StoreGoal[] {
  if (replicationOf(driver).fixedLeader !== undefined || isDynamic(driver) || toleratedOutages(driver) === 0) return [];
  const roles = rolesOf(driver);
  const most = roles.slice(0, roles.length - toleratedOutages(driver));
  const steps = [full(...most), write, stop(...roles.slice(most.length)), stepsOf('make-room')(...most), write];
  return [
    { ...survives(name, 'only nodes whose disks were full go on, idle', write, ...steps), isExtra: true },
    { ...survives(name, 'only nodes whose disks were full go on, under load', writers, ...steps), isExtra: true },
  ];
}

/** The disks of nodes have no room left. */
export const diskFull: Fault = {
  name,
  title: 'a full disk',
  state: 'out of disk space',
  incident: 'ran out of disk space',
  reach: 'all',
  needs: ['fillDisk'],
  conflicts: [name],
  supply,
  actions: [
    {
      name,
      description: 'Fills the disks of nodes. Healing crashes the nodes, makes room, and starts them.',
      weight: 2,
      hits: 'any',
      endedBy: 'make-room',
      describe: (nodes) => `fill the disk of ${nodes}`,
      apply,
    },
    {
      name: 'make-room',
      description: 'Crashes those of the nodes whose disks are full, makes room, and starts them.',
      weight: 0,
      hits: 'any',
      describe: (nodes) => `make room on ${nodes}`,
      apply: makeRoom,
    },
  ],
  end,
  goals(driver) {
    // A server first uses up the files that it has allocated in advance.
    const wait = hold(driver, 1000);
    const steps = [writers, full('leader'), wait, heal, full(...rolesOf(driver)), wait];
    return [{ ...survives(name, 'disks are full', ...steps), proof }, ...withoutTheOthers(driver)];
  },
};
