/**
 * Defines the fault `power`, which kills nodes at one instant and discards what they have not synced to disk. Its fixed
 * scenarios find stores that acknowledge a write before it is synced.
 */

import { cutPower } from '../../../host/powerLoss.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, survives } from '../goals/goals.ts';
import {
  findWorstLoss,
  followersOf,
  heal,
  rolesOf,
  type StoreGoal,
  start,
  write,
  writers,
} from '../goals/shorthands.ts';
import { isDynamic, toleratedOutages } from '../state/quorum.ts';
import { aimedGoals, aimParameters, awaitAim, describeAim, type StrikeMoment } from './amid.ts';
import { crashLoop } from './crashLoop.ts';
import type { Action, Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'power';
const cut = stepsOf(name);

async function apply(step: FaultStep & StrikeMoment, cluster: Cluster): Promise<void> {
  if (step.amid) await awaitAim(step, cluster);
  await switchOff(step.nodes, cluster);
}

async function switchOff(chosen: readonly string[], { nodes }: Cluster): Promise<void> {
  const hit = nodes.without(['stopped'], chosen);
  if (hit.length === 0) return;
  await nodes.resume(hit);
  const proof = await nodes.run.call({ method: 'cutPower', args: [hit] }, () => nodes.driver.cutPower?.(hit));
  await nodes.stop(hit, name, 'lost power');
  nodes.proves(name, hit, proof);
}

const action: Action<StrikeMoment> = {
  name,
  description: 'Cuts the power of nodes at one instant. They stay stopped.',
  weight: 5,
  hits: 'any',
  endedBy: 'start',
  parameters: aimParameters,
  describe: (nodes, aim) => `cut the power of ${nodes}${describeAim(aim)}`,
  apply,
};

const supply: Supply = {
  equipment: 'disks',
  methods: (machine) => ({
    cutPower: (nodes) => cutPower(machine, nodes),
    async syncDisks(nodes) {
      for (const node of nodes) machine.member(node).disk?.sync();
    },
  }),
};

function goals(driver: Store): readonly StoreGoal[] {
  const all = cut(...rolesOf(driver));
  const canFailOver =
    replicationOf(driver).fixedLeader === undefined && !isDynamic(driver) && toleratedOutages(driver) > 0;
  // The leader's disk must not hide that the followers do not sync, so they are read before it returns.
  const withoutLeader = [writers, all, start(...followersOf(driver)), write];
  // Without a quorum to outvote it, the node that has missed writes may be the one whose copy counts afterwards.
  const inTurn = survives(
    name,
    'power-one-then-all',
    'one node loses power, and then all',
    writers,
    cut('leader'),
    write,
    all,
  );
  return [
    ...(asReplicated(driver) ? [] : [inTurn]),
    survives(name, 'power-all', 'all nodes lose power under load', writers, all, findWorstLoss, heal, writers, all),
    ...(canFailOver
      ? [survives(name, 'power-followers-return', 'only the followers return from a power loss', ...withoutLeader)]
      : []),
    ...aimedGoals(name, name, driver),
  ];
}

/** Nodes die at one instant, and what they have not synced is gone. */
export const power: Fault = {
  name,
  title: 'power loss of running nodes',
  state: 'down after a power loss',
  incident: 'lost power',
  reach: 'all',
  needs: ['cutPower'],
  // The proof of a power loss needs room for a test write.
  conflicts: ['disk-full'],
  supply,
  actions: [action, crashLoop('power-loop', 'switch off', 3, switchOff)],
  goals,
};
