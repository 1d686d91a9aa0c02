import { type Property, type Step, tabletPlan } from '../judging/index.ts';
import type { Objection } from './result.ts';

/** Judges single transitions. */
export interface StepJudge {
  /** Who had something to say about the last transition, each time by the place among `properties`. */
  readonly said: readonly number[];
  /** The properties that judge single transitions. */
  readonly properties: readonly Property[];
  /** What is wrong with a transition; the same list again and again, empty when nothing is. */
  judge(step: Step): readonly Objection[];
  /** The same for a command that has changed nothing that a client sees, so that only its outcome can be wrong. */
  judgeIdle(step: Step): readonly Objection[];
}

/**
 * Whether a property judges transitions of clusters that keep replicated tablets one by one. Laws have none, and watchers
 * need the whole run.
 */
export function judgesTransitions(property: Property): boolean {
  if (property.form === 'law' || property.form === 'eventually') return false;
  return property.of !== 'sharedData';
}

/** A judge made of those of the properties that judge transitions. */
export function newStepJudge(all: readonly Property[]): StepJudge {
  const properties = all.filter(judgesTransitions);
  const said: number[] = [];
  const objections: Objection[] = [];
  const plan = tabletPlan(properties, ({ id }, nth) => ({
    exercised: () => {
      said.push(nth);
    },
    violated: (kind, message) => {
      objections.push({ property: id, kind, message });
    },
  }));
  return {
    said,
    properties,
    judge: (step) => {
      objections.length = 0;
      said.length = 0;
      plan.judge(step);
      return objections;
    },
    judgeIdle: (step) => {
      objections.length = 0;
      said.length = 0;
      plan.judgeOutcome(step);
      return objections;
    },
  };
}
