/**
 * Defines the faults `delay` and `reset`, which only a simulation has. Under both, the sender of a message cannot tell
 * when or whether it has arrived, and so sends it again.
 */

import * as fc from 'fast-check';
import { between, flag, oneOf, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import type { Link } from '../../history/events.ts';
import type { Nodes } from '../cluster/nodes.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, wasInForce } from '../goals/goals.ts';
import { rolesOf, type StoreGoal, scenario, write, writers } from '../goals/shorthands.ts';
import type { StoreStep } from '../goals/step.ts';
import { type Action, endingAction, type Fault, onlySimulated } from './fault.ts';

const ways = ['both', 'outgoing', 'incoming'] as const;

interface Lateness {
  /** `both` when absent. */
  readonly how?: (typeof ways)[number];
  readonly ms?: number;
  readonly stalls?: boolean;
}

interface Frequency {
  readonly percent?: number;
  readonly onlyClients?: boolean;
}

const USUAL_DELAY_MS = 500;
const USUAL_PERCENT = 30;

const directions = { both: 'from and to', outgoing: 'from', incoming: 'to' };

/** Unlike a partition, these faults also hit the links among the chosen nodes. */
function linksOf(hit: readonly string[], all: readonly string[], how: Lateness['how'] = 'both'): readonly Link[] {
  const isHit = ([from, to]: Link): boolean =>
    (how !== 'incoming' && hit.includes(from)) || (how !== 'outgoing' && hit.includes(to));
  return all.flatMap((from) => all.flatMap((to): Link[] => (from === to ? [] : [[from, to]]))).filter(isHit);
}

function delayLinks({ run, driver }: Nodes, links: readonly Link[], ms: number, stalls = false): Promise<unknown> {
  return run.call({ method: 'delayLinks', args: [links, ms, stalls] }, () => driver.delayLinks?.(links, ms, stalls));
}

function resetConnections(
  { run, driver }: Nodes,
  hit: readonly string[],
  percent: number,
  onlyClients = false,
): Promise<unknown> {
  const request = { method: 'resetConnections', args: [hit, percent, onlyClients] };
  return run.call(request, () => driver.resetConnections?.(hit, percent, onlyClients));
}

/** Gives the function that ends one of these faults. */
function ending(fault: string, text: string, undo: (nodes: Nodes) => Promise<unknown>) {
  return async (nodes: Nodes): Promise<void> => {
    const hit = nodes.outages.under(fault);
    if (hit.length === 0) return;
    nodes.run.record({ type: 'fault', fault, edge: 'ends', nodes: hit, text, links: [] });
    nodes.proves(fault, hit, await undo(nodes));
  };
}

const endDelay = ending('delay', 'has prompt links again', (nodes) => delayLinks(nodes, [], 0));
const endResets = ending('reset', 'no longer losing connections', (nodes) => resetConnections(nodes, [], 0));

/** The parameters of a delay by stalls. */
export const stalls = fc.record({ ms: fc.constantFrom(...durations.simulation.stallsMs), stalls: fc.constant(true) });

const delaying: Action<Lateness> = {
  name: 'delay',
  description: 'Lets some packets from or to these nodes arrive up to `ms` late, in place of an earlier delay.',
  weight: 3,
  isBackground: true,
  hits: 'any',
  endedBy: 'end-delay',
  parameters: {
    schema: {
      how: optional(oneOf(ways)),
      ms: optional(between(1, durations.outages.longestWaitMs)),
      stalls: optional('Some of the links stall at a time, and the others are prompt.', flag),
    },
    arbitrary: fc.oneof(
      fc.record({ how: fc.constantFrom(...ways), ms: fc.constantFrom(...durations.simulation.delaysMs) }),
      stalls,
    ),
  },
  describe: (nodes, { how = 'both', ms = USUAL_DELAY_MS, stalls }) =>
    stalls
      ? `let the links ${directions[how]} ${nodes} stall again and again, for up to ${ms} ms`
      : `delay packets ${directions[how]} ${nodes} by up to ${ms} ms`,
  async apply({ nodes: hit, how, ms = USUAL_DELAY_MS, stalls }, { nodes }) {
    const links = linksOf(hit, nodes.members, how);
    if (links.length === 0) return;
    await endDelay(nodes);
    // What is still on its way when the fault ends must not use up the time that the store has to recover.
    await delayLinks(nodes, links, Math.min(ms, nodes.driver.settleMs), stalls);
    nodes.begins({ fault: 'delay', nodes: hit, text: 'on slow links', links, linkEffect: 'delayed' });
  },
};

const resetting: Action<Frequency> = {
  name: 'reset',
  description: 'Resets the connections of these nodes just before or after so many in a hundred messages arrive.',
  weight: 1,
  isBackground: true,
  hits: 'any',
  endedBy: 'end-resets',
  parameters: {
    schema: {
      percent: optional(between(1, 100)),
      onlyClients: optional('Spares the connections among the nodes.', flag),
    },
    arbitrary: fc.record({ percent: fc.constantFrom(10, 30, 60) }),
  },
  describe: (nodes, { percent = USUAL_PERCENT, onlyClients }) =>
    `reset the connections of ${onlyClients ? 'clients with ' : ''}${nodes} at ${percent} % of the messages`,
  async apply({ nodes: hit, percent = USUAL_PERCENT, onlyClients }, { nodes }) {
    if (hit.length === 0) return;
    await endResets(nodes);
    await resetConnections(nodes, hit, percent, onlyClients);
    const links = linksOf(hit, nodes.members);
    nodes.begins({ fault: 'reset', nodes: hit, text: 'losing connections', links, linkEffect: 'delayed' });
  },
};

function goal(fault: string, id: string, title: string, ...steps: readonly StoreStep[]): StoreGoal {
  return { properties: ['DU-1'], situation: wasInForce(fault), scenarios: scenario(id, title, writers, ...steps) };
}

function delayGoals(driver: Store): readonly StoreGoal[] {
  const slightly = stepsOf<Lateness>('delay', { ms: 50 })(...rolesOf(driver));
  const leader = stepsOf<Lateness>('delay', { how: 'outgoing', ms: 1500 })('leader');
  return [
    goal('delay', 'delay-all', 'packets overtake each other', slightly, write, write),
    goal('delay', 'delay-leader', "the leader's packets arrive late", leader, write, write),
  ];
}

/** Packets between nodes arrive late. Each connection keeps its order, but one overtakes another. */
export const delay: Fault = {
  name: 'delay',
  title: 'late packets',
  state: 'on slow links',
  needs: ['delayLinks'],
  ...onlySimulated,
  obstacle: ({ nodes }) => (nodes.length === 1 ? 'it has only one node' : undefined),
  actions: [delaying, endingAction('end-delay', 'delay', 'the delay of packets', endDelay)],
  end: endDelay,
  goals: delayGoals,
};

/** A connection is reset before the answer to a request, which may or may not have arrived. That happens to clients too. */
export const reset: Fault = {
  name: 'reset',
  title: 'connections that are reset before the answer',
  state: 'losing connections',
  needs: ['resetConnections'],
  ...onlySimulated,
  actions: [resetting, endingAction('end-resets', 'reset', 'the resets', endResets)],
  end: endResets,
  goals: (driver) => [
    goal('reset', 'reset-all', 'answers are lost', stepsOf('reset')(...rolesOf(driver)), write, write),
  ],
};
