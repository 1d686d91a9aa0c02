/** Makes the scenarios of a driver's procedures: each undisturbed, and then interrupted in each of its steps. */

import * as fc from 'fast-check';
import type { Situation } from '../../../../engine/search/index.ts';
import { durations } from '../../../host/durations.ts';
import { offeredBy } from '../../scenarios/faultSelection.ts';
import type { Interruption, Operation } from '../../scenarios/repertoire.ts';
import { changedBy, type Procedure, type ProcedureStep } from '../driver/procedures.ts';
import type { Store } from '../driver/store.ts';
import { crash } from '../faults/crash.ts';
import { freeze } from '../faults/freeze.ts';
import { partition } from '../faults/partition.ts';
import { placesOf } from '../goals/goals.ts';
import { hold, rolesOf, type StoreGoal, scenario, wait, writers } from '../goals/shorthands.ts';
import { type NodeRef, type StoreStep, wordsFor } from '../goals/step.ts';

/** Random moments are spread evenly over the powers of two up to this one, since steps last from instants to minutes. */
const LATEST_MOMENT_BITS = 14;

const oldData = [writers, { do: 'writeOldKeys' }] as const;

const verbs = new Map([
  [crash, 'crashes'],
  [partition, 'is cut off'],
  [freeze, 'freezes'],
]);

/** The situation that something has shown a procedure to have done its work. */
export function hadEffect(name: string): Situation {
  return { id: `hadEffect/${name}`, text: `the procedure ${name} had an effect` };
}

/** The id of the scenario that runs a procedure without any fault. */
export function undisturbedId(name: string): string {
  return `procedure-${name}`;
}

/** The situation that a procedure was interrupted. A command may be too brief to be killed. */
export function wasInterrupted(name: string): Situation {
  return { id: `interrupted/${name}`, text: `the procedure ${name} was interrupted` };
}

function propertiesOf({ readNode }: Store): readonly string[] {
  return ['DU-1', 'OP-1', 'WQ-6', 'WQ-12', ...(readNode ? ['SC-24', 'CL-4'] : [])];
}

/** The actions of the faults that this driver offers, each with its words. */
function faultsOn(driver: Store): readonly Readonly<Record<'fault' | 'action' | 'verb', string>>[] {
  return offeredBy(driver, [...verbs.keys()])
    .filter((fault) => fault !== partition || driver.nodes.length > 1)
    .map((fault) => ({ fault: fault.name, action: fault.actions[0]?.name ?? '', verb: verbs.get(fault) ?? '' }));
}

/** The nodes that take part in a step, and are still there by then. */
function partiesTo({ nodes, steps }: Procedure, index: number, driver: Store): readonly NodeRef[] {
  const gone = steps.slice(0, index + 1).flatMap(({ removes = [] }) => removes);
  const isParty = (node = ''): boolean => (nodes ?? driver.nodes).includes(node) && !gone.includes(node);
  const named = placesOf(driver).filter((_, nth) => isParty(driver.nodes[nth]));
  const { restarts = [], adds = [] } = steps[index] ?? {};
  const started = restarts.length + adds.length > 0 ? ['lastStarted'] : [];
  const old = nodes === undefined && gone.length === 0 ? ['leader', ...rolesOf(driver).slice(0, -1)] : named;
  return [...started, ...(old.length + started.length > 0 ? old : ['lastStarted'])];
}

const canBeKilled = (step: ProcedureStep | undefined, { killStep }: Store): boolean =>
  killStep !== undefined && step !== undefined && !step.isCondition && changedBy(step).length === 0;

function interrupted(name: string, index: number, ms: number, by: readonly StoreStep[]): readonly StoreStep[] {
  return [...oldData, { do: 'runProcedure', name, step: index + 1, ms }, ...by, { do: 'finishProcedure' }];
}

/** Each fault comes once in each step, and the nodes take turns. Random scenarios try the other pairs. */
function interruptionGoals(name: string, procedure: Procedure, driver: Store): readonly StoreGoal[] {
  const ms = durations.procedures.interruptAfterMs(driver.settleMs);
  const outage = wait(durations.procedures.outageMs(driver.settleMs));
  return procedure.steps.flatMap((step, index) => {
    const goal = (fault: string, what: string, ...by: readonly StoreStep[]): StoreGoal => ({
      properties: propertiesOf(driver),
      situation: wasInterrupted(name),
      isOptional: true,
      scenarios: scenario(
        `procedure-${name}-${index + 1}-${fault}`,
        `${name}, step ${index + 1}: ${what}`,
        ...interrupted(name, index, ms, by),
      ),
    });
    const parties = partiesTo(procedure, index, driver);
    const ofFaults = faultsOn(driver).map(({ action, verb }, nth) => {
      const node = parties[(index + nth) % parties.length] ?? 'leader';
      const who = driver.nodes[placesOf(driver).indexOf(node)] ?? wordsFor(node);
      return goal(action, `${who} ${verb}`, { do: action, nodes: [node] }, outage);
    });
    const afterKill = hold(driver, durations.procedures.afterKillMs);
    const kill = goal('kill', 'the command is killed', { do: 'killCommand' }, afterKill);
    return canBeKilled(step, driver) ? [...ofFaults, kill] : ofFaults;
  });
}

/** The goals of all procedures. The undisturbed runs come first, since they find most, and show a runbook's own mistakes. */
export function procedureGoals(driver: Store): readonly StoreGoal[] {
  const all = Object.entries(driver.procedures ?? {});
  const undisturbed = all.map(
    ([name]): StoreGoal => ({
      properties: propertiesOf(driver),
      situation: hadEffect(name),
      tableRow: -1,
      scenarios: scenario(undisturbedId(name), `${name}, undisturbed`, ...oldData, { do: 'runProcedure', name }),
    }),
  );
  return [...undisturbed, ...all.flatMap(([name, procedure]) => interruptionGoals(name, procedure, driver))];
}

/** A runbook says how to recover from one node that crashes, freezes or is cut off, and so gets no other fault in its midst. */
function interruptionsOf(name: string, procedure: Procedure, index: number, driver: Store) {
  const moment = fc.nat(LATEST_MOMENT_BITS).chain((bits) => fc.nat(2 ** bits));
  const outage = fc.nat(Math.min(driver.settleMs, durations.outages.longestWaitMs));
  const by = (fault: string, step: fc.Arbitrary<StoreStep>): Interruption<StoreStep> => ({
    operation: 'procedure',
    fault,
    variant: `${name} ${index}`,
    weight: 3 / procedure.steps.length,
    isFirst: true,
    steps: fc
      .tuple(moment, step, outage)
      .map(([ms, drawn, lastingMs]) => interrupted(name, index, ms, [drawn, wait(lastingMs)])),
  });
  const party = fc.constantFrom(...partiesTo(procedure, index, driver));
  const ofFaults = faultsOn(driver).map(({ fault, action }) =>
    by(
      fault,
      party.map((node) => ({ do: action, nodes: [node] })),
    ),
  );
  // Histories record a command that is killed as no fault of its own.
  const kill = by(crash.name, fc.constant({ do: 'killCommand' }));
  return canBeKilled(procedure.steps[index], driver) ? [...ofFaults, kill] : ofFaults;
}

/** For random scenarios: each step of each procedure, with a fault at any moment. A cluster sees only one procedure. */
export function interruptedProcedures(driver: Store): readonly Interruption<StoreStep>[] {
  return Object.entries(driver.procedures ?? {}).flatMap(([name, procedure]) =>
    procedure.steps.flatMap((_, index) => interruptionsOf(name, procedure, index, driver)),
  );
}

/** For random scenarios: each procedure as a whole, with a crash right after it. That loses what it has changed only in memory. */
export function wholeProcedures(driver: Store): readonly Operation<StoreStep>[] {
  return Object.keys(driver.procedures ?? {}).map((name) => ({
    name: 'procedure',
    variant: name,
    weight: 0.25,
    place: 'first',
    meets: (fault) => fault.name === crash.name,
    steps: () => fc.constant([{ do: 'runProcedure', name }]),
  }));
}
