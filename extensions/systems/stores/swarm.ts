/**
 * Random scenarios by swarm testing: each first draws a few faults, some roles and a size of the cluster, and then uses
 * only those. A bug that needs one fault several times, or that another fault would repair, thus gets its chance.
 */

import * as fc from 'fast-check';
import { durations } from '../../host/durations.ts';
import { offeredBy } from '../scenarios/faultSelection.ts';
import type { DrawnScenario } from '../scenarios/kind.ts';
import { asSharded, replicationOf } from './driver/design.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Store } from './driver/store.ts';
import type { Action, Fault, FaultStep } from './faults/fault.ts';
import { faultsFor } from './faults/index.ts';
import { actionOf, besideLoneFaults, mixedActions, randomStep, withLastSteps } from './faults/steps.ts';
import { placesOf } from './goals/goals.ts';
import { heal, rolesOf } from './goals/shorthands.ts';
import type { NodeRef, StoreStep } from './goals/step.ts';
import { besideProcedures } from './procedures/scenarios.ts';
import { canSeeRefill, isDynamic } from './state/quorum.ts';

/** A fault, what happens under it, and whether it ends before the next one begins. */
interface Episode {
  readonly fault: FaultStep;
  readonly meanwhile: readonly StoreStep[];
  readonly overlaps: boolean;
  readonly afterwards: readonly StoreStep[];
}

function weighted<T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> {
  return fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })));
}

/** The ways to choose the nodes of a fault. */
function aimsAt(roles: NodeRef[], driver: Store): fc.Arbitrary<NodeRef[]>[] {
  const some = (length: number) => fc.shuffledSubarray(roles, { minLength: length, maxLength: length });
  const majority = Math.floor(roles.length / 2) + 1;
  const sizes = [1, Math.max(1, roles.length - majority), majority, roles.length];
  return [
    ...sizes.map(some),
    fc.constant([replicationOf(driver).leader ? 'newLeader' : 'leader']),
    fc.constant(['lastStarted']),
  ];
}

function episode(driver: Store, fault: fc.Arbitrary<FaultStep>): fc.Arbitrary<Episode> {
  const only = (...steps: StoreStep[]) => fc.constant(steps);
  const wait = fc.nat(durations.outages.randomWaitMs(driver.settleMs)).map((ms): StoreStep[] => [{ do: 'wait', ms }]);
  const write = only({ do: 'write' });
  const canReplace = replicationOf(driver).replace && canSeeRefill(driver) && driver.nodes.length > 1;
  return fc.record({
    fault,
    meanwhile: weighted(
      [5, write],
      [2, wait],
      [2, only()],
      [1, only({ do: 'read' })],
      [replicationOf(driver).compact ? 1 : 0, only({ do: 'compact' })],
    ),
    overlaps: weighted([2, fc.constant(false)], [1, fc.constant(true)]),
    afterwards: weighted(
      [6, wait],
      [5, write],
      [4, only()],
      [canReplace ? 1 : 0, only({ do: 'replace', node: 'follower1' })],
    ),
  });
}

/** @param mustRest for a system that would need an operator if a fault hit it while its membership changes. */
function stepsOf(episodes: readonly Episode[], roles: readonly NodeRef[], mustRest: boolean): readonly StoreStep[] {
  const open: FaultStep[] = [];
  const endOf = (fault: FaultStep): readonly StoreStep[] => {
    const { endedBy } = actionOf(fault);
    if (endedBy === undefined) return [];
    // By now, a role that moves may name another node.
    return [
      endedBy === 'heal'
        ? heal
        : { do: endedBy, nodes: fault.nodes.every((ref) => roles.includes(ref)) ? fault.nodes : roles },
    ];
  };
  return episodes.flatMap(({ fault, meanwhile, overlaps, afterwards }) => {
    if (mustRest) return [fault, ...meanwhile, heal];
    open.push(fault);
    const ending = overlaps ? open.splice(0, Math.max(0, open.length - 2)) : open.splice(0);
    return [fault, ...meanwhile, ...ending.flatMap(endOf), ...(ending.length > 0 ? afterwards : [])];
  });
}

function byRoles(driver: Store, faults: readonly Fault[], length: number): fc.Arbitrary<DrawnScenario<StoreStep>> {
  const offered = mixedActions(faults);
  const actions = fc.array(weighted(...offered.map((action) => [action.weight, fc.constant(action)] as const)), {
    minLength: 1,
    maxLength: 3,
  });
  const mustRest = isDynamic(driver) && replicationOf(driver).restoreQuorum === undefined;
  return fc.constantFrom(driver.nodes.length, ...(replicationOf(driver).clusterSizes ?? [])).chain((size) => {
    const roles = [...rolesOf({ nodes: { length: size } })];
    return fc
      .tuple(actions, fc.subarray(aimsAt(roles, driver), { minLength: 2 }))
      .map(([chosen, aims]) => fc.oneof(...chosen.map((action) => randomStep(action, fc.oneof(...aims), size))))
      .chain((fault) => fc.array(episode(driver, fault), { minLength: length, maxLength: length }))
      .map((episodes) => ({
        ...(size !== driver.nodes.length && { nodes: size }),
        steps: [{ do: 'startWriters' } as const, ...stepsOf(episodes, roles, mustRest).slice(0, length)],
      }));
  });
}

/** A fault that lasts is followed by writes, which give it time. */
function episodeOf(action: Action, all: readonly string[]): fc.Arbitrary<StoreStep[]> {
  const step = randomStep(action, fc.shuffledSubarray([...all], { minLength: 1 }), all.length);
  return step.map((fault) => (action.endedBy ? [fault, { do: 'write' }] : [fault]));
}

/** Mixes the placement's own steps with the faults. None adds a node, since the cluster serves further scenarios. */
function byPlacement(
  driver: Sharded,
  faults: readonly Fault[],
  length: number,
): fc.Arbitrary<DrawnScenario<StoreStep>> {
  const slow = driver.throttle && driver.copies ? (['throttle', 'watch', 'interrupt'] as const) : [];
  const plain = fc.constantFrom<StoreStep>(
    { do: 'write' },
    ...(['start', 'settle', ...slow] as const).map((name) => ({ do: name })),
  );
  const stops = fc.constantFrom('crash', ...(driver.replace ? (['lose'] as const) : []));
  const stop = fc.record({ do: stops, node: fc.integer({ min: 1, max: driver.nodes.length }) });
  const machines = mixedActions(faults).map((action) => ({
    weight: action.weight,
    arbitrary: episodeOf(action, placesOf(driver)),
  }));
  const fault: fc.Arbitrary<StoreStep[]> = fc.oneof({ weight: 8, arbitrary: fc.tuple(stop) }, ...machines);
  const rest = fc.array(fc.oneof(fault, fc.tuple(plain)), { minLength: length, maxLength: length });
  return fc
    .tuple(fault, rest)
    .map((drawn) => ({ steps: [{ do: 'startWriters' } as const, ...drawn.flat(2)].slice(0, length) }));
}

/** Scenarios of at most `length` steps under load, with the faults that the driver has. */
export function swarm(driver: Store, length: number): fc.Arbitrary<DrawnScenario<StoreStep>> {
  const sharded = asSharded(driver);
  const faults = offeredBy(driver, faultsFor(sharded !== undefined));
  const mixed = sharded ? byPlacement(sharded, faults, length) : byRoles(driver, faults, length);
  const ended = withLastSteps(mixed, faults, driver, length);
  return besideProcedures(besideLoneFaults(ended, faults, driver), driver);
}
