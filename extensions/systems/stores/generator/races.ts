/**
 * Gives the generator the faults of a simulation that hold many elections and recoveries for their cost: crash loops, and
 * links that stall for long. Most bugs of those need further faults that widen their races, so each brings some along.
 */

import * as fc from 'fast-check';
import { durations } from '../../../host/durations.ts';
import type { FaultSteps, ScheduledFault } from '../../scenarios/repertoire.ts';
import type { Store } from '../driver/store.ts';
import type { Focus } from '../faults/crashLoop.ts';
import type { Action, Fault } from '../faults/fault.ts';
import { delay, reset, stalls } from '../faults/lateLinks.ts';
import { partition } from '../faults/partition.ts';
import { actionOf, mixedActions, randomStep } from '../faults/steps.ts';
import { rolesOf, wait } from '../goals/shorthands.ts';
import type { FaultStep, StoreStep } from '../goals/step.ts';
import { endOf, needsRest } from './faults.ts';

/** Across a bridge, two nodes that cannot hear each other both reach a majority. */
const SHAPES = ['bridge', 'bridge', 'bridge', 'bridge', 'apart', 'incoming', 'outgoing'] as const;

/** The step that begins a lasting fault, or none. */
type Company = fc.Arbitrary<readonly FaultStep[]>;

const none: Company = fc.constant([]);

function sometimes(percent: number, company: Company): Company {
  return fc.oneof({ weight: 100 - percent, arbitrary: none }, { weight: percent, arbitrary: company });
}

/** A fault whose step runs while those of its company are in force. */
function accompanied(step: fc.Arbitrary<StoreStep>, company: readonly Company[], size: number) {
  return fc.tuple(fc.tuple(...company), step).map(([drawn, own]): FaultSteps<StoreStep> => {
    const begun = drawn.flat();
    return { begin: [...begun, own], end: begun.flatMap((each) => endOf(each, actionOf(each), size)) };
  });
}

/** None for a real system, or for a cluster that needs rest between its faults. */
export function racingFaults(
  driver: Store,
  offered: readonly Fault[],
  size: number,
): readonly ScheduledFault<StoreStep>[] {
  if (!driver.isSimulated || needsRest(driver)) return [];
  const all = [...rolesOf({ nodes: { length: size } })];
  const onAll = (actions: readonly Action[]) =>
    fc.oneof(...actions.map((each) => randomStep(each, fc.constant(all), size)));
  const companyOf = (fault: Fault, drawn: fc.Arbitrary<object>): Company =>
    offered.includes(fault) ? drawn.map((each) => [{ do: fault.name, nodes: all, ...each }]) : none;
  const side = fc.shuffledSubarray(all, { minLength: 1, maxLength: Math.max(1, Math.floor(size / 2)) });
  const cut = companyOf(partition, fc.record({ nodes: side, how: fc.constantFrom(...SHAPES) }));
  const late = companyOf(delay, fc.record({ ms: fc.constantFrom(...durations.simulation.jittersMs) }));
  const stalling = companyOf(delay, stalls);
  const links = fc.oneof({ weight: 4, arbitrary: cut }, { weight: 2, arbitrary: late }, sometimes(80, stalling));
  // A client that stays with its node for as long as that answers would never meet a second leader.
  const roaming = companyOf(reset, fc.constant({ percent: 30, onlyClients: true }));
  const lasting = mixedActions(offered, driver).filter(({ isBackground }) => isBackground);
  const anyOther = lasting.length === 0 ? none : fc.tuple(onAll(lasting));
  const loops = onAll(offered.flatMap(({ actions }) => actions.filter(({ isCrashLoop }) => isCrashLoop)));
  const loop = (during: Focus) => loops.map((step) => ({ ...step, during }));
  const longWait = fc.constant(wait(durations.simulation.turbulentMs(driver.settleMs)));
  const fault = (name: string, weight: number, step: fc.Arbitrary<StoreStep>, ...company: readonly Company[]) => ({
    name,
    weight,
    lasts: false,
    isUncounted: true,
    startsBackground: true,
    steps: accompanied(step, company, size),
  });
  return [
    fault('crashes amid elections', 4, loop('elections'), links, sometimes(85, roaming), sometimes(20, anyOther)),
    fault('crashes amid writes', 2, loop('writes'), sometimes(30, stalling), sometimes(40, anyOther)),
    fault('long stalls', 2, longWait, stalling, sometimes(70, roaming), sometimes(20, cut)),
  ];
}
