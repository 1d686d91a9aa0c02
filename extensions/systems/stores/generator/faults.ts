/** Gives the generator the faults of a store, each aimed at every role that it can hit. */

import * as fc from 'fast-check';
import type { FaultSteps, ScheduledFault } from '../../scenarios/repertoire.ts';
import { groupOf, type Target, targetsIn } from '../checks/hits.ts';
import { asSharded, replicationOf } from '../driver/design.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { Store } from '../driver/store.ts';
import { aimed } from '../faults/amid.ts';
import type { Action, Fault } from '../faults/fault.ts';
import { mixedActions, randomStep } from '../faults/steps.ts';
import { heal, rolesOf, write } from '../goals/shorthands.ts';
import type { FaultStep, NodeRef, StoreStep } from '../goals/step.ts';
import { canSeeRefill, isDynamic, isLeaderless } from '../state/quorum.ts';

/** One way to choose the nodes of a fault. */
interface Aim {
  readonly target: Target;
  readonly variant: string;
  readonly nodes: fc.Arbitrary<NodeRef[]>;
  /** Nodes that are the target even after an election. A majority spares the leader, which may then go on alone. */
  readonly sure: fc.Arbitrary<NodeRef[]>;
}

/** Each follower is an aim of its own where roles never move, since a store or its client may then prefer one. */
export function aimsAt(driver: Store, size: number): readonly Aim[] {
  const roles = [...rolesOf({ nodes: { length: size } })];
  const hasElections = replicationOf(driver).leader !== undefined;
  const aim = (target: Target, among: NodeRef[], least: number, most = least, variant: string = target): Aim => ({
    target,
    variant,
    nodes: fc.shuffledSubarray(among, { minLength: least, maxLength: most }),
    sure: fc.shuffledSubarray(among, { minLength: least, maxLength: least }),
  });
  const majority = Math.floor(size / 2) + 1;
  const minority = Math.max(1, size - majority);
  const followers = roles.slice(0, -1);
  const most = {
    ...aim('majority', roles, majority),
    sure: fc.constant<NodeRef[]>(hasElections ? ['newFollowers'] : followers),
  };
  const groups = [...(groupOf(majority, size) === 'majority' ? [most] : []), aim('all', roles, size)];
  if (size === 1) return groups;
  if (isLeaderless(driver)) return [aim('node', roles, 1, minority), ...groups];
  const follower = { ...aim('follower', followers, 1, minority), sure: fc.constant<NodeRef[]>(['newFollower']) };
  if (hasElections) return [follower, aim('leader', ['newLeader'], 1), ...groups];
  return [...followers.map((each) => aim('follower', [each], 1, 1, each)), aim('leader', ['leader'], 1), ...groups];
}

/** Whether the system would need an operator if a fault hit it while its membership changes. */
export function needsRest(driver: Store): boolean {
  return isDynamic(driver) && replicationOf(driver).restoreQuorum === undefined;
}

/** The step that ends the fault of a step, if that lasts. */
export function endOf(step: FaultStep, { endedBy }: Action, size: number): FaultStep[] {
  const roles = rolesOf({ nodes: { length: size } });
  // By now, a role that moves may name another node.
  const nodes = step.nodes.every((ref) => roles.includes(ref)) ? step.nodes : roles;
  return endedBy === undefined ? [] : [{ do: endedBy, nodes }];
}

/** @param isSteered whether this is the action by which steering brings the fault to each role. */
function ofAction(
  fault: Fault,
  action: Action,
  isSteered: boolean,
  driver: Store,
  size: number,
): readonly ScheduledFault<StoreStep>[] {
  const lasts = action.endedBy !== undefined;
  const isWithinReach = (target: Target): boolean =>
    size === 1 || action.hits === 'any' || (target !== 'all' && (action.hits === 'some' || target !== 'majority'));
  const aims = aimsAt(driver, size).filter(({ target }) => isWithinReach(target));
  const roles = targetsIn(
    { ...fault, reach: size === 1 ? 'all' : (fault.reach ?? 'minority') },
    size,
    !isLeaderless(driver),
  );
  const episode = (step: FaultStep, ending: object = {}): FaultSteps<StoreStep> => ({
    begin: [step],
    end: needsRest(driver) ? [heal] : endOf(step, action, size).map((end) => ({ ...end, ...ending })),
  });
  return aims.map(({ target, variant, nodes: aim, sure }) => {
    // The node that has just been started may still be recovering or catching up.
    const isSingle = target !== 'majority' && target !== 'all';
    const nodes = isSingle ? fc.oneof({ weight: 3, arbitrary: aim }, fc.constant<NodeRef[]>(['lastStarted'])) : aim;
    const steps = fc
      .tuple(randomStep(aimed(action, driver), nodes, size), action.ending ?? fc.constant({}))
      .map(([step, ending]) => episode(step, ending));
    // Parameters can make a lasting fault partial, as a bridge does a partition.
    const whole = lasts ? sure.map((hit) => ({ do: action.name, nodes: hit })) : randomStep(action, sure, size);
    const role = isSteered && roles.includes(target) && { name: variant, steps: whole.map((step) => episode(step)) };
    const isSilent = lasts && role !== false && !needsRest(driver);
    return {
      name: fault.name,
      variant,
      weight: action.weight / aims.length,
      lasts,
      isSilent,
      steps,
      ...(role && { role }),
    };
  });
}

/** An action that lasts is the one to steer, since only under that can the store be tried. */
function ofFault(fault: Fault, driver: Store, size: number): readonly ScheduledFault<StoreStep>[] {
  const actions = mixedActions([fault], driver).filter(({ weight }) => weight > 0);
  const steered = actions.find(({ endedBy }) => endedBy !== undefined) ?? actions[0];
  return actions.flatMap((action) => ofAction(fault, action, action === steered, driver, size));
}

function change(name: string, steps: fc.Arbitrary<StoreStep[]>): ScheduledFault<StoreStep> {
  return { name, weight: 1, lasts: false, isUncounted: true, steps: steps.map((begin) => ({ begin, end: [] })) };
}

/**
 * These begin and end on a cluster at rest. No design survives the loss of a disk beside a further fault, and a driver
 * need not recover from an interrupted `addNode`. A procedure says how to, and is interrupted.
 */
function membershipChanges(driver: Store): readonly ScheduledFault<StoreStep>[] {
  const node = driver.nodes.length > 1 ? 'follower1' : 'leader';
  const canReplace = replicationOf(driver).replace && canSeeRefill(driver) && driver.nodes.length > 1;
  const joinAndLeave = fc.constant<StoreStep[]>([{ do: 'addNode' }, { do: 'removeNode', node }]);
  return [
    ...(canReplace ? [change('replacement', fc.constant([{ do: 'replace', node }]))] : []),
    ...(driver.addNode && driver.removeNode ? [change('membership', joinAndLeave)] : []),
  ];
}

/** The steps of a placement take one node down at a time, and watch or interrupt the copies that follow. */
function ofPlacement(driver: Sharded): readonly ScheduledFault<StoreStep>[] {
  const node = fc.integer({ min: 1, max: driver.nodes.length });
  const slowly = driver.throttle && driver.copies ? (['throttle', 'watch', 'interrupt'] as const) : [];
  const others = [write, ...(['start', 'settle', ...slowly] as const).map((name): StoreStep => ({ do: name }))];
  const afterwards = fc.array(fc.constantFrom(...others), { minLength: 1, maxLength: 3 });
  return (['crash', ...(driver.replace ? (['lose'] as const) : [])] as const).map((name) => {
    const steps = fc
      .tuple(node, afterwards)
      .map(([place, rest]): StoreStep[] => [{ do: name, node: place }, ...rest, { do: 'start' }]);
    return { ...change(`${name} in the placement`, steps), weight: 4 };
  });
}

/** All that a schedule can do to a cluster of this size. */
export function scheduledFaults(
  driver: Store,
  offered: readonly Fault[],
  size: number,
): readonly ScheduledFault<StoreStep>[] {
  const sharded = asSharded(driver);
  return [
    ...offered.flatMap((fault) => ofFault(fault, driver, size)),
    ...membershipChanges(driver),
    ...(sharded ? ofPlacement(sharded) : []),
  ].filter(({ weight }) => weight > 0);
}
