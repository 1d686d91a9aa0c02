/** Defines the steps by which a scenario begins, interrupts and finishes a procedure: their schema, words and effect. */

import { between, type Cases, optional, text } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import type { Step } from '../../scenarios/check.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Store } from '../driver/store.ts';
import type { RehearsalStep } from '../goals/step.ts';
import { Rehearsal } from './rehearsal.ts';

/** The cases of the schema of steps. */
export const rehearsalCases: Cases<RehearsalStep, 'do'> = {
  runProcedure: [
    "Runs one of the driver's procedures. A cluster sees only one.",
    {
      name: text(200, 1),
      step: optional('Pauses the procedure in this step, counted from 1.', between(1, 1000)),
      ms: optional(
        'How long that step runs before the pause, unless it ends sooner. A move of shards counts from its start.',
        between(0, durations.outages.longestWaitMs),
      ),
    },
  ],
  killCommand: ['Kills the command of the step in which the procedure was paused.', {}],
  finishProcedure: ['Ends all faults, recovers from an interruption, and takes the remaining steps.', {}],
};

/** Whether a step is one of these. */
export function isRehearsalStep(step: Step): step is RehearsalStep {
  return Object.hasOwn(rehearsalCases, step.do);
}

/** Whether these steps run a procedure. It is written for a cluster as it is when new, and leaves that changed. */
export function rehearses(steps: readonly Step[]): boolean {
  return steps.some((step) => step.do === 'runProcedure');
}

const words = {
  killCommand: 'kill the command',
  finishProcedure: 'end all faults, recover, and finish the procedure',
};

/** The step in words. */
export function describeRehearsalStep(step: RehearsalStep): string {
  if (step.do !== 'runProcedure') return words[step.do];
  return `run ${step.name}${step.step === undefined ? '' : `, up to ${step.ms ?? 0} ms into its step ${step.step}`}`;
}

/** What a driver lacks to take a step of a fixture. */
export function lackingToRehearse(step: RehearsalStep, { procedures = {} }: Store): readonly string[] {
  if (step.do !== 'runProcedure') return [];
  if (!Object.hasOwn(procedures, step.name)) return [`the procedure ${step.name}`];
  return procedures[step.name]?.steps[(step.step ?? 1) - 1] ? [] : [`step ${step.step} of ${step.name}`];
}

/** The same procedure, interrupted sooner. */
export function earlierMoments(step: RehearsalStep): readonly RehearsalStep[] {
  if (step.do !== 'runProcedure' || !step.ms) return [];
  return [...new Set([0, Math.floor(step.ms / 2)])].map((ms) => ({ ...step, ms }));
}

/** Takes these steps on one open store. */
export class RehearsalSteps {
  private readonly driver: Store;
  private readonly run: Run;
  private readonly cluster: Cluster;
  private readonly look: () => Promise<unknown>;
  #rehearsal: Rehearsal | undefined;

  /** @param look is called again and again while a step of the procedure is awaited. */
  constructor(driver: Store, run: Run, cluster: Cluster, look: () => Promise<unknown>) {
    this.driver = driver;
    this.run = run;
    this.cluster = cluster;
    this.look = look;
  }

  async apply(step: RehearsalStep): Promise<void> {
    const { driver, run, cluster } = this;
    if (step.do !== 'runProcedure') return step.do === 'killCommand' ? this.#rehearsal?.kill() : this.finish();
    const procedure = driver.procedures?.[step.name];
    if (procedure === undefined || this.#rehearsal !== undefined) return;
    await cluster.settle();
    this.#rehearsal = new Rehearsal(step.name, procedure, driver, run, cluster, this.look);
    return step.step === undefined ? this.finish() : this.#rehearsal.pauseIn(step.step - 1, step.ms ?? 0);
  }

  /** Finishes the procedure that is under way, if there is one. */
  async finish(): Promise<void> {
    await this.#rehearsal?.finish();
  }
}
