/**
 * Random scenarios of a simulation in which several faults last, while nodes crash again and again or time just passes.
 * They hold many elections and recoveries for their cost, and most bugs of those need two or three faults at once.
 */

import * as fc from 'fast-check';
import { durations } from '../../../host/durations.ts';
import type { Store } from '../driver/store.ts';
import type { Focus } from '../faults/crashLoop.ts';
import type { Action, Fault } from '../faults/fault.ts';
import { delay, reset, stalls } from '../faults/lateLinks.ts';
import { partition } from '../faults/partition.ts';
import { mixedActions, randomStep } from '../faults/steps.ts';
import { rolesOf, writers } from '../goals/shorthands.ts';
import type { FaultStep, StoreStep } from '../goals/step.ts';

/** Across a bridge, two nodes that cannot hear each other both reach a majority. */
const SHAPES = ['bridge', 'bridge', 'bridge', 'bridge', 'apart', 'incoming', 'outgoing'] as const;

function sometimes(percent: number, step: fc.Arbitrary<StoreStep> | undefined): fc.Arbitrary<readonly StoreStep[]> {
  if (step === undefined) return fc.constant([]);
  return fc.oneof(
    { weight: 100 - percent, arbitrary: fc.constant([]) },
    { weight: percent, arbitrary: fc.tuple(step) },
  );
}

/** Scenarios with at most `length` steps beside the start of the load. */
export function turbulence(
  driver: Store,
  faults: readonly Fault[],
  length: number,
): fc.Arbitrary<readonly StoreStep[]> {
  const all = [...rolesOf(driver)];
  const onAll = (actions: readonly Action[]): fc.Arbitrary<FaultStep> | undefined => {
    const steps = actions.map((action) => randomStep(action, fc.constant(all), all.length));
    return steps.length === 0 ? undefined : fc.oneof(...steps);
  };
  const stepOf = (fault: Fault, drawn: fc.Arbitrary<object>): fc.Arbitrary<FaultStep> | undefined =>
    faults.includes(fault) ? drawn.map((each) => ({ do: fault.name, nodes: all, ...each })) : undefined;
  const side = fc.shuffledSubarray(all, { minLength: 1, maxLength: Math.max(1, Math.floor(all.length / 2)) });
  const cut = stepOf(partition, fc.record({ nodes: side, how: fc.constantFrom(...SHAPES) }));
  const stalling = stepOf(delay, stalls);
  // A client that stays with its node for as long as that answers would never meet a second leader.
  const roaming = stepOf(reset, fc.constant({ percent: 30, onlyClients: true }));
  const mixed = mixedActions(faults);
  const beside = onAll(mixed.filter(({ isBackground }) => isBackground));
  const down = onAll(mixed.filter(({ endedBy }) => endedBy === 'start'));
  const loop = onAll(faults.flatMap(({ actions }) => actions.filter(({ isCrashLoop }) => isCrashLoop)));
  const wait = fc.constant({ do: 'wait', ms: durations.simulation.turbulentMs(driver.settleMs) } as const);
  const looping = (during: Focus) =>
    sometimes(
      100,
      loop?.map((step) => ({ ...step, during })),
    );
  const late = stepOf(delay, fc.record({ ms: fc.constantFrom(...durations.simulation.jittersMs) }));
  const links = fc.oneof(
    { weight: 4, arbitrary: sometimes(100, cut) },
    { weight: 2, arbitrary: sometimes(100, late) },
    { weight: 1, arbitrary: sometimes(80, stalling) },
  );
  const electing = fc.tuple(links, sometimes(85, roaming), sometimes(20, beside), looping('elections'));
  const writing = fc.tuple(sometimes(30, stalling), sometimes(40, beside), looping('writes'));
  const waiting = fc.tuple(sometimes(100, stalling), sometimes(70, roaming), sometimes(20, cut), fc.tuple(wait));
  const main = fc.oneof(electing, electing, writing, waiting);
  return fc.tuple(main, sometimes(50, down)).map((parts) => [writers, ...parts.flat(2).slice(-length)]);
}
