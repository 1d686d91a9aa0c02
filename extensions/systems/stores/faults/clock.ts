/** Defines the fault `clock`, which only a simulation has. Many sound designs rely on clocks, so a store must ask for it. */

import * as fc from 'fast-check';
import { between, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { seconds } from '../../history/run.ts';
import type { Nodes } from '../cluster/nodes.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf, wasInForce } from '../goals/goals.ts';
import { type StoreGoal, scenario, write, writers } from '../goals/shorthands.ts';
import { type Action, endingAction, type Fault, onlySimulated } from './fault.ts';

const name = 'clock';
const YEAR_MS = 365 * 86_400_000;

interface Skew {
  /** By how much the time of day jumps. */
  readonly jumpMs?: number;
  /** The speed of all clocks and timers. */
  readonly percent?: number;
}

function skew({ run, driver }: Nodes, node: string, jumpMs: number, percent: number): Promise<unknown> {
  return run.call({ method: 'skewClock', node, args: [jumpMs, percent] }, () =>
    driver.skewClock?.(node, jumpMs, percent),
  );
}

async function end(nodes: Nodes): Promise<void> {
  for (const node of nodes.ends(name, 'its clock is right again')) await skew(nodes, node, 0, 100);
}

function describe(nodes: string, { jumpMs = 0, percent = 100 }: Skew): string {
  const jump = `jump ${jumpMs < 0 ? 'back' : 'ahead'} by ${seconds(Math.abs(jumpMs))}`;
  const changes = [...(jumpMs === 0 ? [] : [jump]), ...(percent === 100 ? [] : [`run at ${percent} %`])];
  return `let the clock of ${nodes} ${changes.join(' and ') || 'stay right'}`;
}

const action: Action<Skew> = {
  name,
  description: 'Lets the time of day on these nodes jump by `jumpMs`, and their clocks run at `percent` of the speed.',
  weight: 4,
  hits: 'some',
  endedBy: 'correct-clock',
  parameters: {
    schema: { jumpMs: optional(between(-YEAR_MS, YEAR_MS)), percent: optional(between(1, 10_000)) },
    arbitrary: fc.oneof(
      fc.record({ jumpMs: fc.constantFrom(...durations.simulation.jumpsMs.flatMap((ms) => [ms, -ms])) }),
      fc.record({ percent: fc.constantFrom(10, 50, 200) }),
    ),
  },
  describe,
  async apply({ nodes: hit, jumpMs = 0, percent = 100 }, { nodes }) {
    for (const node of hit) {
      await skew(nodes, node, jumpMs, percent);
      nodes.begins({ fault: name, nodes: [node], text: 'its clock is wrong', effect: 'unreliable' });
    }
  },
};

/** A leader whose clock is behind believes in its lease while the others elect a new one. */
function goals(driver: Store): readonly StoreGoal[] {
  const canCut = driver.cutLinks !== undefined && driver.unavailable?.partition === undefined;
  const afterwards = [...(canCut ? [stepsOf('partition')('leader')] : []), write, write];
  const goal = (id: string, title: string, how: Skew): StoreGoal => ({
    properties: ['DU-1'],
    situation: wasInForce(name),
    scenarios: scenario(id, title, writers, stepsOf(name, how)('leader'), ...afterwards),
  });
  return [
    goal('clock-back', "the leader's clock jumps back", { jumpMs: -60_000 }),
    goal('clock-ahead', "the leader's clock jumps ahead", { jumpMs: 60_000 }),
    goal('clock-slow', "the leader's clock is slow", { percent: 10 }),
  ];
}

/** The clocks of nodes jump or drift. */
export const clock: Fault = {
  name,
  title: 'clocks that jump or drift',
  state: 'on a wrong clock',
  needs: ['skewClock'],
  ...onlySimulated,
  obstacle: (driver) => (driver.survivesClockFaults ? undefined : 'declare survivesClockFaults: true'),
  conflicts: [name],
  actions: [action, endingAction('correct-clock', name, 'the faults of clocks', end)],
  end,
  goals,
};
