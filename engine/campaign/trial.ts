import type { Adapter, Batch } from '../../adapters/adapter.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import type { Judge } from '../running/checker/judge.ts';
import type { Follow } from '../running/execute.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import type { Answered } from '../shrinking/harm.ts';
import type { CampaignContext } from './context.ts';
import type { Weigh } from './findings.ts';

/** A scenario, its number in the campaign, and its source. */
export type Origin = Pick<ScenarioFinding, 'scenario' | 'run' | 'source'>;

/** Called after each step is checked; `stop` ends the run. */
export type Steer = (...step: [...Parameters<Follow>, outcome: Outcome]) => 'stop' | undefined;

/** One run of a scenario, as a workload asks for it. */
export interface ScenarioTrial {
  readonly origin: Origin;
  /** The cluster that it runs on; the target when absent. */
  readonly adapter?: Adapter;
  /** Those with which it shares that cluster. */
  readonly batch?: Batch;
  /** In place of the campaign's own, where it is checked by other properties. */
  readonly context?: CampaignContext;
  /** Chooses the commands while they run, and adds each to the scenario. */
  readonly script?: Iterable<Command>;
  /** It is not counted as a run. */
  readonly isFurther?: boolean;
  /** Views that never stand still end only this scenario, and not the campaign. */
  readonly survivesUnrest?: boolean;
  readonly follow?: Follow | undefined;
  readonly steer?: Steer;
  readonly onChecked?: (run: ScenarioRun) => void;
}

/** What a target has made of a scenario. The properties have seen each step while it ran. */
export interface ScenarioRun {
  readonly judge: Judge;
  readonly steps: readonly Answered[];
  /** In real time: for how long nothing has happened in each step. */
  readonly idleMs: readonly number[];
  readonly weigh: Weigh;
  /** Beside a baseline: gives the failures that are not old. */
  readonly newFailures?: (() => Promise<readonly ScenarioFinding[]>) | undefined;
  /** What has ended it early. The steps until then still count. */
  readonly error?: Error;
}
