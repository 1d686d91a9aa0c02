/**
 * Defines the fault `partition`, which drops the packets between some nodes and the others, in both directions or in
 * one, and its fixed scenarios. Clients still reach every node.
 */

import * as fc from 'fast-check';
import { oneOf, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { nodeOf } from '../../../host/machine.ts';
import type { Link } from '../../history/events.ts';
import type { Nodes } from '../cluster/nodes.ts';
import { asReplicated, asSharded, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { extra, stepsOf, survives } from '../goals/goals.ts';
import {
  awaitAnswer,
  countCopies,
  findWorstLoss,
  followersOf,
  heal,
  hold,
  patientWrite,
  rolesOf,
  type StoreGoal,
  stop,
  write,
  writers,
} from '../goals/shorthands.ts';
import { wordsFor } from '../goals/step.ts';
import { isLeaderless, toleratedOutages } from '../state/quorum.ts';
import type { Action, Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'partition';
const ways = ['apart', 'bridge', 'outgoing', 'incoming'] as const;

interface Shape {
  /** `apart` when absent. */
  readonly how?: (typeof ways)[number];
}

const words = {
  apart: 'cut off from the others',
  bridge: 'cut off from all others but one',
  outgoing: 'unable to send to the others',
  incoming: 'unable to hear the others',
};

function between(senders: readonly string[], receivers: readonly string[]): readonly Link[] {
  return senders.flatMap((from) => receivers.map((to): Link => [from, to]));
}

function linksOf({ nodes: side, how }: FaultStep & Shape, all: readonly string[]): readonly Link[] {
  const others = all.filter((node) => !side.includes(node)).slice(how === 'bridge' ? 1 : 0);
  return [...(how === 'incoming' ? [] : between(side, others)), ...(how === 'outgoing' ? [] : between(others, side))];
}

function setLinks({ run, driver }: Nodes, links: readonly Link[]): Promise<unknown> {
  return run.call({ method: 'cutLinks', args: [links] }, () => driver.cutLinks?.(links));
}

async function end(nodes: Nodes): Promise<void> {
  const side = nodes.outages.under(name);
  if (side.length === 0) return;
  nodes.run.record({ type: 'fault', fault: name, edge: 'ends', nodes: side, text: 'reconnected', links: [] });
  nodes.proves(name, side, await setLinks(nodes, []));
}

async function apply(step: FaultStep & Shape, { nodes }: Cluster): Promise<void> {
  const links = linksOf(step, nodes.members);
  if (links.length === 0) return;
  await end(nodes);
  const proof = await setLinks(nodes, links);
  nodes.begins({ fault: name, nodes: step.nodes, text: words[step.how ?? 'apart'], links });
  nodes.proves(name, step.nodes, proof);
}

const supply: Supply = {
  equipment: 'network',
  methods: (machine, { nodes }) => ({
    async cutLinks(links) {
      const serversOf = (node: string) => machine.servers.filter((server) => nodeOf(server, nodes) === node);
      return machine.network?.cut(links.flatMap(([from, to]) => between(serversOf(from), serversOf(to))));
    },
  }),
};

const cutLinks: Action<Shape> = {
  name,
  description: 'Cuts the links between these nodes and the others, in place of an earlier partition.',
  weight: 5,
  hits: 'some',
  endedBy: 'reconnect',
  parameters: { schema: { how: optional(oneOf(ways)) }, arbitrary: fc.record({ how: fc.constantFrom(...ways) }) },
  describe: (nodes, { how = 'apart' }) => `partition: ${nodes} ${words[how]}`,
  apply,
};

const reconnect: Action = {
  name: 'reconnect',
  description: 'Ends the partition, if it has cut off one of these nodes.',
  weight: 0,
  hits: 'any',
  describe: (nodes) => `reconnect ${nodes}`,
  async apply(step, { nodes }) {
    if (nodes.outages.under(name).some((node) => step.nodes.includes(node))) await end(nodes);
  },
};

const cut = (how: Shape['how'], ...nodes: readonly string[]): FaultStep => stepsOf(name, { how })(...nodes);

/** A leader that acknowledges alone shows in the copies of the others, or in their reads once it has crashed. */
function outvotedLeader(driver: Store): readonly StoreGoal[] {
  const minority = rolesOf(driver).slice(-Math.max(1, Math.floor((driver.nodes.length - 1) / 2)));
  const outvoted = [writers, cut('apart', ...minority), patientWrite];
  const hasFailover = replicationOf(driver).fixedLeader === undefined;
  const counted = hasFailover && driver.readNode ? [countCopies] : [];
  // Without a leader, the table has a scenario for each node.
  const afterwards = isLeaderless(driver)
    ? [hold(driver, durations.outages.shortCutMs), ...counted]
    : [awaitAnswer, ...(hasFailover ? [write] : []), ...counted, findWorstLoss];
  const inMinority = survives(
    name,
    'partition-minority-leader',
    'the leader is in the minority',
    ...outvoted,
    ...afterwards,
  );
  const crashes = survives(
    name,
    'partition-then-crash',
    'the leader is cut off, and then crashes',
    ...outvoted,
    stop(...minority),
    write,
  );
  return [
    { ...inMinority, properties: ['DU-1', 'WQ-3'] },
    ...(hasFailover && toleratedOutages(driver) > 0 ? [{ ...crashes, isOptional: true }] : []),
  ];
}

/**
 * Each shape begins in a calm, so that the node is fit to lead when it campaigns. The others then take a write, and what
 * was held back arrives afterwards. Only a simulation can afford them all.
 */
function calmCuts(driver: Store): readonly StoreGoal[] {
  if (!driver.isSimulated || replicationOf(driver).leader === undefined) return [];
  const wait = { do: 'wait', ms: durations.simulation.electionMs(driver.settleMs) } as const;
  return ways.flatMap((how) =>
    ['follower1', 'leader'].map((role) => {
      const title = `in a calm, ${wordsFor(role)} is ${words[how]}`;
      const steps = [write, cut(how, role), wait, write, stepsOf(reconnect.name)(role), wait];
      return extra(survives(name, `partition-calm-${how}-${role}`, title, ...steps));
    }),
  );
}

function goals(driver: Store): readonly StoreGoal[] {
  if (driver.nodes.length === 1 || asSharded(driver)?.replicas === 1) return [];
  const replicated = asReplicated(driver);
  const wait = hold(driver, durations.outages.shortCutMs);
  const spare = Math.max(1, toleratedOutages(driver));
  const first = cut('apart', ...followersOf(driver).slice(0, spare));
  const last = cut('apart', ...followersOf(driver).slice(-spare));
  // Without a fixed leader, a stall counts only if it comes with two different nodes.
  const inTurn = replicationOf(driver).fixedLeader === undefined ? [first, write, heal, last, write] : [first, write];
  const followers = replicated
    ? survives(name, 'partition-followers', 'followers are cut off', writers, ...inTurn)
    : survives(name, 'partition-node', 'a node is cut off', writers, ...inTurn);
  const bridged = survives(
    name,
    'partition-bridge',
    'one node bridges a partition',
    writers,
    cut('bridge', 'leader'),
    wait,
    write,
  );
  const oneWay = [writers, cut('incoming', 'leader'), wait, heal, cut('outgoing', 'leader'), wait];
  return [
    { ...followers, properties: ['DU-1', 'WQ-12', 'RD-1'] },
    ...(replicated ? outvotedLeader(replicated) : []),
    ...(driver.nodes.length > 2 ? [bridged] : []),
    survives(name, 'partition-one-way', 'a link fails in one direction', ...oneWay),
    ...calmCuts(driver),
  ];
}

/** Packets between nodes are dropped. Clients still reach every node. */
export const partition: Fault = {
  name,
  title: 'network partitions',
  state: 'cut off',
  incident: 'got cut off',
  reach: 'minority',
  needs: ['cutLinks'],
  // A node that stays alone has no link to cut.
  isIdleOn: (driver: Store) =>
    driver.nodes.length === 1 && !driver.addNode && !driver.procedures && !replicationOf(driver).clusterSizes,
  supply,
  actions: [cutLinks, reconnect],
  end,
  goals,
};
