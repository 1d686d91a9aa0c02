/** Tells how harsh the faults of a scenario are, and gives the same scenario with milder ones, so that a loss is blamed on no more than it needs. */

import { harshnesses } from '../history/checker.ts';
import { crash } from './faults/crash.ts';
import { crashPoints } from './faults/crashPoints.ts';
import { power } from './faults/power.ts';
import { secondProcess } from './faults/secondProcess.ts';
import { faultIn } from './faults/steps.ts';
import type { StoreStep } from './goals/step.ts';

/** The steps that only use a store. */
const calm = new Set(['write', 'read', 'startWriters', 'writeOldKeys', 'startTransactions', 'compact', 'wait', 'heal']);
/** The steps that do something to the disks or the members of a store, although they belong to no fault. */
const upheavals = new Set(['replace', 'lose', 'addNode', 'removeNode', 'runProcedure']);

/** The step that only kills, for each that cuts the power. */
const kills = new Map([
  [power.name, 'stop'],
  ['power-loop', 'crash-loop'],
]);

function harshnessOfStep(step: StoreStep): number {
  const fault = faultIn([step]);
  if (fault === power) return harshnesses.power;
  if (fault === crash || step.do === 'crash' || step.do === 'interrupt') return harshnesses.kill;
  return fault !== undefined || upheavals.has(step.do) ? harshnesses.other : harshnesses.none;
}

/** That of the harshest fault. */
export function harshnessOf(steps: readonly StoreStep[]): number {
  return Math.max(harshnesses.none, ...steps.map(harshnessOfStep));
}

/** The names of the faults and upheavals in these steps, each once and in the order of the alphabet. */
export function faultsOf(steps: readonly StoreStep[]): readonly string[] {
  const harsh = steps.filter((step) => harshnessOfStep(step) !== harshnesses.none);
  return [...new Set(harsh.map((step) => faultIn([step])?.name ?? step.do))].sort();
}

/** A kill takes the place of each power loss, or else of each second process. Without any of those, all faults are left out. */
export function milder(steps: readonly StoreStep[]): readonly StoreStep[] | undefined {
  const harshness = harshnessOf(steps);
  // A search of crash points has its own controls.
  if (harshness === harshnesses.none || steps.some((step) => step.do === crashPoints.name)) return undefined;
  const isShared = (step: StoreStep): boolean => step.do === secondProcess.name;
  if (harshness < harshnesses.power && steps.some(isShared))
    return steps.map((step) => (isShared(step) && 'nodes' in step ? { do: 'restart', nodes: step.nodes } : step));
  if (harshness < harshnesses.power) return steps.filter((step) => calm.has(step.do));
  return steps.map((step) => ('nodes' in step ? { ...step, do: kills.get(step.do) ?? step.do } : step));
}
