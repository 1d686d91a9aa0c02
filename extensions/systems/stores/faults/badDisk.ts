/** Defines the faults `slow-disk` and `disk-error`, which only a simulation has, and their fixed scenarios. */

import * as fc from 'fast-check';
import { between, flag, oneOf, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import type { Nodes } from '../cluster/nodes.ts';
import { FAULT as CRASH_POINTS } from '../crashPoints/step.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, wasInForce } from '../goals/goals.ts';
import { rolesOf, type StoreGoal, scenario, stop, write, writers } from '../goals/shorthands.ts';
import type { StoreStep } from '../goals/step.ts';
import { type Action, endingAction, type Fault, onlySimulated } from './fault.ts';

const calls = ['write', 'sync'] as const;
const USUAL_SLOWNESS_MS = 100;

interface Slowness {
  readonly ms?: number;
}

interface Failure {
  /** `sync` when absent. */
  readonly call?: (typeof calls)[number];
  /** Whether all such calls fail, and not only the next. */
  readonly lasting?: boolean;
}

function slowDown({ run, driver }: Nodes, node: string, ms: number): Promise<unknown> {
  return run.call({ method: 'slowDisk', node, args: [ms] }, () => driver.slowDisk?.(node, ms));
}

function fail({ run, driver }: Nodes, node: string, call: 'write' | 'sync', times: number): Promise<unknown> {
  return run.call({ method: 'failDisk', node, args: [call, times] }, () => driver.failDisk?.(node, call, times));
}

async function endSlowness(nodes: Nodes): Promise<void> {
  for (const node of nodes.ends('slow-disk', 'its disk is quick again')) await slowDown(nodes, node, 0);
}

/** As with a full disk, a server may exit, or refuse writes until it is restarted. So each is left stopped. */
async function endErrors(nodes: Nodes): Promise<void> {
  await nodes.stop(nodes.outages.under('disk-error'));
  for (const node of nodes.ends('disk-error', 'its disk works again'))
    for (const call of calls) await fail(nodes, node, call, 0);
}

async function repair(nodes: Nodes): Promise<void> {
  const hit = nodes.outages.under('disk-error');
  await endErrors(nodes);
  await nodes.start(hit);
}

const slowing: Action<Slowness> = {
  name: 'slow-disk',
  description: 'Lets each file operation of these nodes take up to `ms`.',
  weight: 2,
  isBackground: true,
  hits: 'any',
  endedBy: 'end-slow-disk',
  parameters: {
    schema: { ms: optional(between(1, durations.outages.longestWaitMs)) },
    arbitrary: fc.record({ ms: fc.constantFrom(...durations.simulation.slowDisksMs) }),
  },
  describe: (nodes, { ms = USUAL_SLOWNESS_MS }) => `slow the disk of ${nodes} down to ${ms} ms`,
  async apply({ nodes: hit, ms = USUAL_SLOWNESS_MS }, { nodes }) {
    for (const node of hit) {
      await slowDown(nodes, node, Math.min(ms, durations.simulation.slowestDiskMs(nodes.driver.settleMs)));
      nodes.begins({ fault: 'slow-disk', nodes: [node], text: 'its disk is slow', effect: 'unreliable' });
    }
  },
};

const failing: Action<Failure> = {
  name: 'disk-error',
  description: 'Fails the next write or sync of these nodes with EIO. Healing crashes the nodes, and starts them.',
  weight: 2,
  hits: 'any',
  endedBy: 'repair-disk',
  parameters: {
    schema: { call: optional(oneOf(calls)), lasting: optional('Fails all of them.', flag) },
    arbitrary: fc.record({ call: fc.constantFrom(...calls), lasting: fc.boolean() }),
  },
  describe: (nodes, { call = 'sync', lasting }) => `fail ${lasting ? 'every' : 'the next'} ${call} of ${nodes}`,
  async apply({ nodes: hit, call = 'sync', lasting }, { nodes }) {
    for (const node of nodes.without(['stopped'], hit)) {
      await fail(nodes, node, call, lasting ? Number.MAX_SAFE_INTEGER : 1);
      const text = 'its disk fails';
      nodes.begins({ fault: 'disk-error', nodes: [node], text, effect: 'unreliable' });
    }
  },
};

/** All nodes go down in the harshest way that the store promises to survive, which shows what their disks hold. */
function allDown(driver: Store): StoreStep {
  const hasPower = driver.cutPower !== undefined && driver.unavailable?.power === undefined;
  return (hasPower ? stepsOf('power') : stop)(...rolesOf(driver));
}

function goal(driver: Store, id: string, title: string, fault: StoreStep): StoreGoal {
  const scenarios = scenario(id, title, writers, fault, write, allDown(driver));
  return { properties: ['DU-1'], situation: wasInForce(fault.do), scenarios };
}

/** File operations take long, so that much happens between two of them. */
export const slowDisk: Fault = {
  name: 'slow-disk',
  title: 'a slow disk',
  state: 'on a slow disk',
  needs: ['slowDisk'],
  ...onlySimulated,
  conflicts: ['slow-disk'],
  actions: [slowing, endingAction('end-slow-disk', 'slow-disk', 'the slowness of disks', endSlowness)],
  end: endSlowness,
  goals: (driver) => [goal(driver, 'slow-disk-all', 'all disks are slow', stepsOf('slow-disk')(...rolesOf(driver)))],
};

/** Writes or syncs fail. On real processes, the search of crash points tries that. */
export const diskError: Fault = {
  name: 'disk-error',
  title: 'failed writes and syncs',
  state: 'on a failing disk or awaiting the restart after that',
  needs: ['failDisk'],
  ...onlySimulated,
  obstacle: ({ notPromised }) => notPromised?.[CRASH_POINTS] && `not promised: ${notPromised[CRASH_POINTS]}`,
  conflicts: ['disk-error'],
  mayPreventStart: true,
  actions: [failing, endingAction('repair-disk', 'disk-error', 'the disk errors, with a restart', repair)],
  end: endErrors,
  goals: (driver) =>
    calls.map((call) => {
      const step = stepsOf<Failure>('disk-error', { call, lasting: call === 'sync' })(...rolesOf(driver));
      return goal(driver, `disk-error-${call}`, `a ${call} fails on all disks`, step);
    }),
};
