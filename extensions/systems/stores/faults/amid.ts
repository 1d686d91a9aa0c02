/**
 * Aims a crash or a power loss between two file operations or just after a message, which only a simulation can. The
 * step keeps its fault, so a budget and a promise mean the same with any aim.
 */

import * as fc from 'fast-check';
import { between, oneOf, optional, record } from '../../../../model/util/schema.ts';
import { counted } from '../../../../model/util/words.ts';
import { durations } from '../../../host/durations.ts';
import type { Nodes } from '../cluster/nodes.ts';
import { FAULT as CRASH_POINTS } from '../crashPoints/step.ts';
import { replicationOf } from '../driver/design.ts';
import { type CountedFrom, countedFrom, type Store } from '../driver/store.ts';
import { extra, stepsOf, wasInForce } from '../goals/goals.ts';
import { rolesOf, type StoreGoal, scenario, stop, writers } from '../goals/shorthands.ts';
import type { StoreStep } from '../goals/step.ts';
import type { Action, Cluster, FaultStep } from './fault.ts';

/** The moment at which a node is killed. */
export interface Countdown {
  readonly after: number;
  readonly from: CountedFrom;
}

/** The parameter of the steps that take nodes down. */
export interface StrikeMoment {
  readonly amid?: Countdown;
}

/** A store that has begun no new file after so many writes does not do so often enough to wait for it. */
const MOST_WRITES = 60;

const amidSchema = record({ after: between(1, 1000), from: oneOf(countedFrom) });

/** For an action that can be aimed. */
export const aimParameters: NonNullable<Action<StrikeMoment>['parameters']> = {
  schema: {
    amid: optional('In a simulation: after so many file operations or messages of one of the nodes.', amidSchema),
  },
  arbitrary: fc.constant({}),
};

/** Whether the steps on this store are aimed. */
export function canAim({ crashAmid, notPromised }: Store): boolean {
  return crashAmid !== undefined && notPromised?.[CRASH_POINTS] === undefined;
}

/** The action with an aim in half of its random steps, if it can have one. */
export function aimed(action: Action, driver: Store): Action {
  if (action.parameters !== aimParameters || !canAim(driver)) return action;
  const amid = fc.record({ after: fc.integer({ min: 1, max: 6 }), from: fc.constantFrom(...countedFrom) });
  return { ...action, parameters: { ...aimParameters, arbitrary: fc.oneof(fc.constant({}), fc.record({ amid })) } };
}

const beginnings: Readonly<Record<CountedFrom, string>> = {
  now: 'from now',
  'new file': 'into making, replacing or cutting a file',
  start: 'into a restart',
  message: 'from now',
  answer: 'from now',
};

/** What follows the words of a step. */
export function describeAim({ amid }: StrikeMoment): string {
  if (amid === undefined) return '';
  const { after, from } = amid;
  return `, ${counted(after, from === 'message' || from === 'answer' ? from : 'file operation')} ${beginnings[from]}`;
}

/** Gives the first of the nodes that reaches the aim, and is then dead. It gives undefined if that takes too long. */
export async function strikeAmid(
  watched: readonly string[],
  { after, from }: Countdown,
  { run, driver }: Nodes,
): Promise<string | undefined> {
  const ms = durations.simulation.aimMs(run.settleMs);
  const request = { method: 'crashAmid', args: [watched, after, from] };
  const strike = await run.call(request, () => driver.crashAmid?.(watched, after, from, ms));
  if (strike !== undefined) run.observe('aim', strike.text, strike.text);
  return strike?.node;
}

/** Returns at the instant at which the step is to strike. One of its nodes is then dead already. */
export async function awaitAim({ nodes: hit, amid }: FaultStep & StrikeMoment, cluster: Cluster): Promise<void> {
  const { nodes, load } = cluster;
  const watched = nodes.running(hit);
  if (amid === undefined || watched.length === 0) return;
  const { from } = amid;
  if (from === 'start') await nodes.stop(watched);
  const ms = durations.simulation.aimMs(nodes.run.settleMs);
  let hasStruck = false;
  const striking = strikeAmid(watched, amid, nodes);
  const meanwhile = from === 'start' ? nodes.start(watched) : load.advance(MOST_WRITES, ms, () => hasStruck);
  // A driver's `start` may wait for the server that has just been killed.
  meanwhile.catch(() => undefined);
  await striking;
  hasStruck = true;
}

/** All nodes go down after each of the first few file operations, so that no other copy hides the harm. */
export function aimedGoals(fault: string, action: string, driver: Store): readonly StoreGoal[] {
  if (!canAim(driver)) return [];
  const sweep = (id: string, title: string, from: CountedFrom, most: number, ...before: readonly StoreStep[]) =>
    Array.from({ length: most }, (_, nth): StoreGoal => {
      const down = stepsOf<StrikeMoment>(action, { amid: { after: nth + 1, from } })(...rolesOf(driver));
      const name = `${fault} of all, ${counted(nth + 1, 'file operation')} into ${title}`;
      const scenarios = scenario(`${fault}-amid-${id}-${nth + 1}`, name, writers, ...before, down);
      return extra({ properties: ['DU-1'], situation: wasInForce(fault), scenarios });
    });
  return [
    ...sweep('writes', 'the writes', 'now', 2),
    ...sweep('new-file', 'a new file', 'new file', 4),
    ...(replicationOf(driver).leader ? sweep('election', 'an election', 'new file', 4, stop('leader')) : []),
    ...sweep('restart', 'a restart', 'start', 3),
  ];
}
