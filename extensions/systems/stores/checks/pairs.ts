/**
 * Counts from a history which operations have met which faults: a call was under way when the fault began, had succeeded in
 * the step before it, or was made while the fault was in force. A report says how many of the possible pairs those are.
 */

import type { Checker } from '../../history/checker.ts';
import type { Step } from '../../scenarios/check.ts';
import { pairOf } from '../../scenarios/repertoire.ts';
import { Outages } from '../state/outages.ts';

/** The operations of a store. Stored reports name them, so they must stay. */
export const operations = {
  setup: 'setup',
  write: 'write',
  read: 'read',
  overwrite: 'overwrite',
  transaction: 'transaction',
  compaction: 'compaction',
  start: 'start',
  longOutage: 'long-outage',
  procedure: 'procedure',
} as const;

/** How reports call them. */
export const operationTitles: Readonly<Record<(typeof operations)[keyof typeof operations], string>> = {
  setup: 'the setup',
  write: 'a write',
  read: 'a read',
  overwrite: 'an overwrite',
  transaction: 'a transaction',
  compaction: 'a compaction',
  start: 'a start',
  'long-outage': 'a long outage',
  procedure: 'a procedure',
};

const ofMethods = new Map<string, string>([
  ['write', operations.write],
  ['read', operations.read],
  ['putKey', operations.overwrite],
  ['deleteKey', operations.overwrite],
  ['transact', operations.transaction],
  ['compact', operations.compaction],
  ['start', operations.start],
  ['runStep', operations.procedure],
]);

/** Reports each pair when it meets. */
export const pairs: Checker = (context) => {
  const outages = context.view(Outages);
  /** By the lines of their calls. */
  const underWay = new Map<number, string>();
  let steps: readonly Step[] = [];
  let ofThisStep = new Set<string>();
  let ofLastStep = new Set<string>();
  let hasWritten = false;
  const meetsFaultsInForce = (operation: string): void => {
    for (const { fault } of [...outages.all, ...outages.links]) context.met(pairOf(operation, fault));
  };
  return (event, line) => {
    if (event.type === 'call') {
      const operation = ofMethods.get(event.method);
      if (operation === undefined) return;
      hasWritten ||= operation === operations.write;
      underWay.set(line, operation);
      if (!outages.isFaultless) meetsFaultsInForce(operation);
    } else if (event.type === 'answer') {
      const operation = underWay.get(event.call);
      underWay.delete(event.call);
      if (operation !== undefined && event.error === undefined) ofThisStep.add(operation);
    } else if (event.type === 'scenario') {
      steps = event.steps;
      ofThisStep = new Set();
    } else if (event.type === 'step') {
      ofLastStep = ofThisStep;
      ofThisStep = new Set();
      if (steps[event.step]?.do === 'outlast') meetsFaultsInForce(operations.longOutage);
    } else if (event.type === 'fault' && event.edge === 'begins') {
      const recent = [...underWay.values(), ...ofThisStep, ...ofLastStep, ...(hasWritten ? [] : [operations.setup])];
      for (const operation of recent) context.met(pairOf(operation, event.fault));
    }
  };
};
