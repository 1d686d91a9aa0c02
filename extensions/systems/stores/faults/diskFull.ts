/**
 * Defines the fault `disk-full`, whose steps fill the disks of nodes and make room again. Its fixed scenarios test that
 * a store loses no write that it has acknowledged meanwhile.
 */

import * as fc from 'fast-check';
import { flag, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import type { Nodes } from '../cluster/nodes.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, survives, wasMet } from '../goals/goals.ts';
import {
  awaitAnswer,
  findWorstLoss,
  heal,
  hold,
  restart,
  rolesOf,
  type StoreGoal,
  stop,
  write,
  writers,
} from '../goals/shorthands.ts';
import { isDynamic, isLeaderless, toleratedOutages } from '../state/quorum.ts';
import type { Action, Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'disk-full';

function fill({ run, driver }: Nodes, node: string, on: boolean): Promise<unknown> {
  return run.call({ method: 'fillDisk', node, args: [on] }, () => driver.fillDisk?.(node, on));
}

async function apply(step: FaultStep, { nodes }: Cluster): Promise<void> {
  for (const node of nodes.without(['stopped'], step.nodes)) {
    const proof = await fill(nodes, node, true);
    nodes.begins({ fault: name, nodes: [node], text: 'its disk is full', effect: 'unreliable' });
    nodes.proves(name, [node], proof);
  }
}

/** A server may exit on a full disk, or refuse writes until it is restarted. So each is left stopped, to be started again. */
async function end(nodes: Nodes, among = nodes.members): Promise<void> {
  await nodes.stop(nodes.outages.under(name).filter((node) => among.includes(node)));
  await Promise.all(nodes.ends(name, 'its disk has room', among).map((node) => fill(nodes, node, false)));
}

interface Pace {
  /** Whether writes go on after the room has returned. They may land behind a part of a write that has failed. */
  readonly patient?: boolean;
  /** Whether a server is left running if it works again by itself. */
  readonly gentle?: boolean;
}

/** Whether the store takes writes on every shard, and these nodes are alive and catch up. */
async function worksAgain(hit: readonly string[], { nodes, liveness }: Cluster): Promise<boolean> {
  const ms = durations.table.stragglerMs(nodes.run.settleMs);
  const areAlive = (): boolean => !hit.some((node) => nodes.outages.exited.has(node));
  if (!areAlive() || !(await liveness.write())) return false;
  const isWhole = asReplicated(nodes.driver) ? await liveness.catchUp(hit, ms) : await liveness.batch(ms);
  return isWhole && areAlive();
}

async function makeRoom(step: FaultStep & Pace, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  const hit = nodes.outages.under(name).filter((node) => step.nodes.includes(node));
  if ((step.patient || step.gentle) && hit.length > 0) {
    // The fault stays in force, since a server need take no write until it is restarted.
    await Promise.all(hit.map((node) => fill(nodes, node, false)));
    if (step.patient) await cluster.write();
    if (step.gentle && (await worksAgain(hit, cluster))) nodes.ends(name, 'its disk has room', hit);
  }
  await end(nodes, hit);
  await nodes.start(hit);
}

const makingRoom: Action<Pace> = {
  name: 'make-room',
  description: 'Crashes those of the nodes whose disks are full, makes room, and starts them.',
  weight: 0,
  hits: 'any',
  parameters: {
    schema: {
      patient: optional('Makes room first, and writes before the crash.', flag),
      gentle: optional('Makes room first, and crashes the nodes only if the store does not work again.', flag),
    },
    arbitrary: fc.record({ patient: fc.boolean() }),
  },
  describe: (nodes, { patient, gentle }) =>
    gentle
      ? `make room on ${nodes}, and restart if need be`
      : `make room${patient ? ', write, and restart' : ' on'} ${nodes}`,
  apply: makeRoom,
};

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
const patientRoom = stepsOf<Pace>('make-room', { patient: true });
const proof = [wasMet(name)];

/** Followers may confirm what they could not store. That shows only if they have to go on without the others. */
function withoutTheOthers(driver: Store): readonly StoreGoal[] {
  if (replicationOf(driver).fixedLeader !== undefined || isDynamic(driver) || toleratedOutages(driver) === 0) return [];
  const roles = rolesOf(driver);
  const most = roles.slice(0, roles.length - toleratedOutages(driver));
  const steps = [full(...most), write, stop(...roles.slice(most.length)), stepsOf('make-room')(...most), write];
  return [
    {
      ...survives(name, 'disk-full-survivors-idle', 'only nodes whose disks were full go on, idle', write, ...steps),
      isOptional: true,
    },
    {
      ...survives(
        name,
        'disk-full-survivors-load',
        'only nodes whose disks were full go on, under load',
        writers,
        ...steps,
      ),
      isExtra: true,
    },
  ];
}

/**
 * The table must not count the losses of a kill among those of a full disk, so the servers are restarted only afterwards.
 * That restart is for a server which has gone wrong where the kit cannot see it.
 */
function measuredGoals(driver: Store): readonly StoreGoal[] {
  const goal = (id: string, title: string, ...nodes: readonly string[]): StoreGoal => {
    const outage = [full(...nodes), awaitAnswer, stepsOf<Pace>('make-room', { gentle: true })(...nodes)];
    return {
      ...survives(name, id, title, writers, ...outage, findWorstLoss, heal, restart(...nodes)),
      isOptional: true,
    };
  };
  if (isLeaderless(driver) || driver.nodes.length === 1)
    return [goal('disk-full-all', 'every disk is full', ...rolesOf(driver))];
  return [
    goal('disk-full-leader', "the leader's disk is full", 'leader'),
    goal('disk-full-follower', "a follower's disk is full", 'follower1'),
  ];
}

/** The disks of nodes have no room left. */
export const diskFull: Fault = {
  name,
  title: 'a full disk',
  // Writes may succeed between the return of room and the restart.
  state: 'out of disk space or awaiting the restart after that',
  incident: 'ran out of disk space',
  reach: 'all',
  needs: ['fillDisk'],
  conflicts: [name],
  mayPreventStart: true,
  supply,
  actions: [
    {
      name,
      description: 'Fills the disks of nodes. Healing crashes the nodes, makes room, and starts them.',
      weight: 2,
      hits: 'any',
      endedBy: 'make-room',
      ending: fc.record({ patient: fc.boolean() }, { requiredKeys: [] }),
      describe: (nodes) => `fill the disk of ${nodes}`,
      apply,
    },
    makingRoom,
  ],
  end,
  goals(driver) {
    const wait = hold(driver, durations.outages.shortFullDiskMs);
    const all = rolesOf(driver);
    const steps = [writers, full('leader'), wait, heal, full(...all), wait, patientRoom(...all)];
    return [
      { ...survives(name, 'disk-full-writes', 'disks are full', ...steps), proof },
      ...measuredGoals(driver),
      ...withoutTheOthers(driver),
    ];
  },
};
