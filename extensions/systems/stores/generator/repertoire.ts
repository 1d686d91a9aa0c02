/** Puts together all that the random scenarios of a store are made of. `scenarios/schedule.ts` draws them. */

import * as fc from 'fast-check';
import { distinctBy } from '../../../../model/util/lists.ts';
import { offeredBy } from '../../scenarios/faultSelection.ts';
import type { Interruption, Repertoire } from '../../scenarios/repertoire.ts';
import { operations } from '../checks/pairs.ts';
import { asSharded, replicationOf } from '../driver/design.ts';
import { isLibrary } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import { aimed } from '../faults/amid.ts';
import { crash, RESTART_NEW } from '../faults/crash.ts';
import type { Action, Fault } from '../faults/fault.ts';
import { faultsFor } from '../faults/index.ts';
import { mixedActions, randomStep } from '../faults/steps.ts';
import { stayIdle } from '../goals/placementScenarios.ts';
import { rolesOf } from '../goals/shorthands.ts';
import type { NodeRef, StoreStep } from '../goals/step.ts';
import { interruptedProcedures, wholeProcedures } from '../procedures/scenarios.ts';
import { aimsAt, needsRest, scheduledFaults } from './faults.ts';
import { loadOf, operationsOf, silenceOf, writing } from './operations.ts';
import { racingFaults } from './races.ts';

type StoreRepertoire = Repertoire<StoreStep>;

/**
 * A real scenario is dear, so it is long, and holds many pairs. A simulation finds more in many short ones. The nodes of a
 * placement tend to start slowly, and a single node has few pairs.
 */
const EXTENT = {
  cluster: { length: 44, runs: 5 },
  single: { length: 30, runs: 3 },
  placement: { length: 30, runs: 3 },
  simulated: { length: 12, runs: 30 },
};

/** Beyond so many faults at once, hardly any store still serves, and a scenario would only wait. */
const MOST_AT_ONCE = 3;

/** The share of the scenarios that are searches of crash states, where the user asks for those. */
const CRASH_STATES_PERCENT = 60;

function extentOf(driver: Store): Pick<StoreRepertoire, 'length' | 'runs'> {
  if (driver.isSimulated) return EXTENT.simulated;
  if (asSharded(driver)) return EXTENT.placement;
  return driver.nodes.length === 1 ? EXTENT.single : EXTENT.cluster;
}

/**
 * A restart between the setup and the first write. A node must have finished its first start, since only the fault
 * `first-start` may interrupt that, and in a cluster only `readNode` shows it. A placement is first checked for all its
 * replicas. A library has no setup, and the search of its crash states covers its first start.
 */
function afterSetup(driver: Store, size: number): readonly Interruption<StoreStep>[] {
  if (asSharded(driver) || isLibrary(driver) || (size > 1 && driver.readNode === undefined)) return [];
  // Each costs a new system, so one aim stands for its target.
  const aims = distinctBy(aimsAt(driver, size), ({ target }) => target).filter(({ target }) => target !== 'majority');
  return aims.map(({ target, nodes: aim }) => ({
    operation: operations.setup,
    fault: crash.name,
    variant: target,
    weight: 1 / aims.length,
    isFirst: true,
    steps: aim.map((nodes) => [{ do: RESTART_NEW, nodes }]),
  }));
}

function upTo(most: number, actions: readonly Action[], aim: fc.Arbitrary<NodeRef[]>, size: number) {
  const steps = actions.map((action) => ({ weight: action.weight, arbitrary: randomStep(action, aim, size) }));
  return steps.length === 0 ? fc.constant([]) : fc.array(fc.oneof(...steps), { maxLength: most });
}

/**
 * A simulated scenario makes few writes, so each must count. Many run under a fault that widens the windows of races,
 * and many end by taking all nodes down, since only that shows what their disks have missed.
 */
function simulatedParts(driver: Store, offered: readonly Fault[], size: number): Partial<StoreRepertoire> {
  const roles = [...rolesOf({ nodes: { length: size } })];
  const actions = mixedActions(offered, driver).map((action) => aimed(action, driver));
  const aim = fc.oneof(fc.constant(roles), fc.shuffledSubarray(roles, { minLength: 1 }));
  const lasting = actions.filter(({ isBackground }) => isBackground);
  const down = actions.filter(({ endedBy, hits }) => endedBy === 'start' && hits === 'any');
  return {
    opening: fc.oneof(fc.constant([]), upTo(2, lasting, aim, size)),
    closing: upTo(1, down, fc.constant(roles.toReversed()), size),
  };
}

/** One scenario in four ends with a step that nothing can follow, if any fault has one. */
function realParts(driver: Store, offered: readonly Fault[]): Partial<StoreRepertoire> {
  const last = offered.flatMap((fault) => fault.lastAtRandom?.(driver) ?? []);
  const lone = offered.flatMap((fault) => fault.aloneAtRandom?.(driver) ?? []);
  return {
    ...(last.length > 0 && {
      closing: fc.oneof({ weight: 3, arbitrary: fc.constant([]) }, fc.tuple(fc.oneof(...last))),
    }),
    ...(lone.length > 0 && { searches: { percent: CRASH_STATES_PERCENT, steps: () => fc.tuple(fc.oneof(...lone)) } }),
  };
}

function repertoireFor(driver: Store, size: number): StoreRepertoire {
  const hasPlacement = asSharded(driver) !== undefined;
  const offered = [...new Set([crash, ...offeredBy(driver, faultsFor(hasPlacement))])];
  // A procedure names the nodes of the usual cluster.
  const isUsual = size === driver.nodes.length;
  return {
    ...(!isUsual && { nodes: size }),
    ...extentOf(driver),
    operations: [...operationsOf(driver, offered), ...(isUsual ? wholeProcedures(driver) : [])],
    faults: [...scheduledFaults(driver, offered, size), ...racingFaults(driver, offered, size)],
    interruptions: [...afterSetup(driver, size), ...(isUsual ? interruptedProcedures(driver) : [])],
    background: loadOf(driver),
    probe: writing,
    // A single node has no peers that could give up on it, and its short run would grow by a sixth.
    ...(size > 1 && { silence: silenceOf(driver) }),
    mostAtOnce: needsRest(driver) ? 1 : MOST_AT_ONCE,
    ...realParts(driver, offered),
    ...(driver.isSimulated && simulatedParts(driver, offered, size)),
    // There, each fault would otherwise start the load.
    ...(hasPlacement && { opening: fc.constant([stayIdle]) }),
  };
}

/** For the usual size of the cluster, and for each other that the driver names. */
export function repertoires(driver: Store): readonly [StoreRepertoire, ...StoreRepertoire[]] {
  const { length } = driver.nodes;
  const others = (replicationOf(driver).clusterSizes ?? []).filter((size) => size !== length);
  return [repertoireFor(driver, length), ...others.map((size) => repertoireFor(driver, size))];
}
