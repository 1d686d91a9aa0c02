import type { Observation } from '../../adapters/adapter.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { changesBetween } from './changes/changes.ts';
import type { TraceStep } from './findings.ts';

/** What a trace keeps of a step. It is plain JSON. */
export function traceStepOf(command: Command, outcome: Outcome, before: Observation, after: Observation): TraceStep {
  const happenings = after.interleaving?.happenings.map((happening) => ({ ...happening }));
  const changes = changesBetween(before, after);
  return { command, outcome, nowMs: after.nowMs, changes, ...(happenings && { happenings }) };
}
