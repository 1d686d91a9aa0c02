/**
 * Counts from a history which operations of a backup job have met which faults: the operation came in the step before
 * the fault, while the fault was in force, or after it and before a run without a fault had succeeded. A report says how
 * many of the possible pairs those are.
 */

import type { Checker } from '../../history/checker.ts';
import type { HistoryEvent } from '../../history/events.ts';
import { pairOf } from '../../scenarios/repertoire.ts';
import { observed } from '../observations.ts';
import { Runs } from './runs.ts';

/** The operations of a backup job. Stored reports name them, so they must stay. */
export const operations = {
  backup: 'backup',
  nights: 'nights',
  change: 'changed-data',
  restore: 'late-restore',
  besideWrites: 'backup-beside-writes',
  secondRun: 'second-run',
} as const;

/** How reports call them. */
export const operationTitles: Readonly<Record<(typeof operations)[keyof typeof operations], string>> = {
  backup: 'a backup',
  nights: 'nights in a row',
  'changed-data': 'changed data',
  'late-restore': 'a late restore',
  'backup-beside-writes': 'a backup beside writes',
  'second-run': 'a second run',
};

/** Histories record these as faults, but they are uses of a job, which can meet any fault. */
const ofFaults = new Map<string, string>([
  ['changing', operations.besideWrites],
  ['overlap', operations.secondRun],
]);

/** Reports each pair when it meets. */
export const pairs: Checker = (context) => {
  const runs = context.view(Runs);
  const inForce = new Set<string>();
  /** Those in force, and those from which the job has not yet recovered. */
  let recent = new Set<string>();
  let ofThisStep = new Set<string>();
  let ofLastStep = new Set<string>();
  const isScheduled = context.header.driver.intervalMs !== undefined;

  const operationIn = (event: HistoryEvent): string | undefined => {
    if (event.type === 'fault') return event.edge === 'begins' ? ofFaults.get(event.fault) : undefined;
    if (event.type === 'call' && event.method === 'changeData') return operations.change;
    if (observed.run.in(event)?.disturbance?.do === 'restoreLate') return operations.restore;
    const step = runs.scenario[context.step]?.do;
    // The runs of a job that schedules itself are not seen, but only waited for.
    if (isScheduled) return event.type === 'step' && step === 'backup' ? operations.backup : undefined;
    if (event.type !== 'call' || event.method !== 'backup') return undefined;
    return step === 'nightsAround' || step === 'nights' || step === 'calendar' ? operations.nights : operations.backup;
  };
  const set = (fault: string, isOn: boolean): void => {
    if (!isOn) return void inForce.delete(fault);
    inForce.add(fault);
    recent.add(fault);
    for (const operation of [...ofLastStep, ...ofThisStep]) context.met(pairOf(operation, fault));
  };

  return (event) => {
    if (event.type === 'scenario') [ofThisStep, recent] = [new Set(), new Set(inForce)];
    if (event.type === 'step') [ofLastStep, ofThisStep] = [ofThisStep, new Set()];
    const operation = operationIn(event);
    if (operation !== undefined) {
      ofThisStep.add(operation);
      for (const fault of recent) context.met(pairOf(operation, fault));
    } else if (event.type === 'fault' && !ofFaults.has(event.fault)) set(event.fault, event.edge === 'begins');
    const neighbours = observed.neighbour.in(event);
    if (neighbours) set('neighbour', neighbours.length > 0);
    const { disturbance, wasDenied, success } = runs.latest;
    if (observed.listing.in(event)?.isAtRest && success !== undefined && !disturbance && !wasDenied)
      recent = new Set(inForce);
  };
};
