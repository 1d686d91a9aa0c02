import {
  isAboutSharedData,
  type Property,
  type Say,
  type SharedDataStep,
  sharedDataPlan,
} from '../../judging/index.ts';
import type { Objection } from '../result.ts';

/** Judges single steps and whole runs of a shared-data cluster. */
export interface StepJudge {
  /** How often each property had something to say, by its id. */
  readonly exercised: ReadonlyMap<string, number>;
  /** What is wrong with a step; the same list again and again. */
  judge(step: SharedDataStep): readonly Objection[];
  /** What those properties say against a run that judge whole runs, with the number of the step in which they do. */
  judgeRun(steps: readonly SharedDataStep[]): readonly (readonly [step: number, objection: Objection])[];
}

/** A judge made of those of the properties that are about shared-data clusters. */
export function newStepJudge(all: readonly Property[]): StepJudge {
  const properties = all.filter(isAboutSharedData);
  const exercised = new Map(properties.map(({ id }) => [id, 0]));
  const objections: Objection[] = [];
  const sayFor = ({ id }: Property): Say => ({
    exercised: () => {
      exercised.set(id, (exercised.get(id) ?? 0) + 1);
    },
    violated: (kind, message) => {
      objections.push({ property: id, kind, message });
    },
  });
  const steps = sharedDataPlan(
    properties.filter(({ form }) => form !== 'eventually'),
    sayFor,
  );
  const watched = properties.filter(({ form }) => form === 'eventually');
  return {
    exercised,
    judge: (step) => {
      objections.length = 0;
      steps.judge(step);
      return objections;
    },
    judgeRun: (run) => {
      const plan = sharedDataPlan(watched, sayFor);
      return run.flatMap((step, nth) => {
        objections.length = 0;
        plan.judge(step);
        return objections.map((objection): readonly [number, Objection] => [nth, objection]);
      });
    },
  };
}
