/** What a target with its own kind of case provides. `searchCases` makes a workload, a driver and an oracle of it. */
import type * as fc from 'fast-check';
import type { Failure, Finding, Repetition } from '../finding.ts';
import type { EndMs } from '../pacing/timeLimit.ts';
import type { Evidence, Purpose, RunSummary } from './summary.ts';

/** Why a target has failed, where it can tell. */
export interface FailureCause {
  readonly name: string;
  /** Findings with lower numbers come first. */
  readonly gravity: number;
  /** The names of causes that would show in the same way. If one of them has a finding, that stands for this one too. */
  readonly explainedBy?: readonly string[] | undefined;
}

/** How harsh a fault is. The milder the fault that a loss takes, the graver the loss. Lists of known deviations use these names. */
export const harshnesses = { none: 0, kill: 1, other: 2, power: 3 } as const;

/**
 * How much a loss has taken. With `all`, next to nothing from before the fault is left, as in a young store that has not
 * saved yet. `saved` adds that it includes data which had outlived an earlier outage; with `all saved`, nothing is left.
 */
export const lossExtents = ['some', 'some saved', 'all', 'all saved'] as const;

/** One of {@link lossExtents}. */
export type LossExtent = (typeof lossExtents)[number];

/** A failure, with what decides whether it counts. A target may extend it by plain JSON for its reports. */
export interface CaseFailure extends Failure {
  /** It may be an accident of timing, so it counts only if it recurs on a fresh target. */
  readonly mustRecur?: boolean | undefined;
  /** It is too grave to pass for an accident, so the verdict is unknown if it does not recur. */
  readonly isGrave?: boolean | undefined;
  /** What shows that the machine was too slow while it came. Such a failure does not confirm one that must recur. */
  readonly overload?: string | undefined;
  /** Its property is certainly broken, but its case is still finding out in which way. */
  readonly isProvisional?: boolean | undefined;
  /** Only for harm to data: how harsh a fault it takes, from 0 for none. Reports put the lowest number first. */
  readonly harshness?: number | undefined;
  /** The same for each milder fault that came before it too, and that may have been its cause. */
  readonly milderFaults?: readonly number[] | undefined;
  /** It harms data without any fault. Unless the user has set limits, the search for lesser failures ends with it. */
  readonly endsSearch?: boolean | undefined;
  /** Only for a loss. */
  readonly extent?: LossExtent | undefined;
  /** The title of the known bug that it is. It does not count, and is not shrunk. */
  readonly known?: string | undefined;
  /** It is known by the user's list, and not by the target itself. */
  readonly isListed?: boolean | undefined;
  /** It is shrunk and reported, but does not count. */
  readonly isNote?: boolean | undefined;
  /** Of two failures of one kind, the one with the lower number is reported, whatever the sizes of their cases. */
  readonly precedence?: number | undefined;
  /** Its property can be broken with a worse harm, so no case is left out for its sake. */
  readonly mayHideWorse?: boolean | undefined;
  /** It has ended its case, which could have gone on to show a graver failure of another property. */
  readonly hasEndedEarly?: boolean | undefined;
  /** It came on a fresh target before its case had begun, so that case is not its source. */
  readonly isBeforeCase?: boolean | undefined;
  /** Failures with one cause are of one kind, whatever their properties. */
  readonly cause?: FailureCause | undefined;
}

/** Every target promises this without saying so. No case sets out to show it, so results list it only when it has failed. */
export const staysAlive = { id: 'EX-2', title: 'no node dies by itself' } as const;

/** What the check of one run has shown. */
export interface Checked<F> {
  readonly failures: readonly F[];
  /** How often each property had something to check. One that never has does not pass. */
  readonly exercised: Readonly<Record<string, number>>;
  /** How many steps were run; the size of the case when absent. */
  readonly steps?: number;
  /** The ids of the situations that the run has shown. A run that was cut short must name none. */
  readonly situations?: readonly string[];
  /** The events that show each of them, if the target records histories. */
  readonly evidence?: readonly Evidence[];
  /** Of the case, and of earlier ones that it has brought along. */
  readonly summaries?: readonly RunSummary[];
  /** Why it has shown no more of them. */
  readonly obstacle?: string | undefined;
  /** The obstacle is that a fault did not strike although the machine allows it. */
  readonly isNotInjected?: boolean;
  /** The obstacle lies in the target or in the options, so that no further attempt would help. */
  readonly isImpossible?: boolean;
  /** The properties that cannot be checked for such an obstacle, each with the reason and the option that would check it. */
  readonly notChecked?: Readonly<Record<string, string>>;
  /** Further figures, which the search adds up. */
  readonly counts?: Readonly<Record<string, number>>;
}

/** A case that is written out. */
export interface FixedCase<Case> {
  /** Code and stored runs know the case by this. */
  readonly id: string;
  /** The title that reports show. */
  readonly name: string;
  readonly scenario: Case;
}

/** Something that a run can show to have happened. */
export interface Situation {
  /** Code and stored runs know the situation by this. */
  readonly id: string;
  /** Completes "no run has shown that ...". */
  readonly text: string;
}

/** A situation in which a promise is put to the test. Its properties pass only if a fixed case has shown it. */
export interface Goal<Case> {
  readonly situation: Situation;
  readonly decides: readonly string[];
  /** Further situations, from any run that passes. Without them the properties pass, and the report lists them as not seen. */
  readonly proof?: readonly Situation[];
  /** Its cases must run, but only once, and need not show the situation. */
  readonly isOptional?: boolean;
  /** Only a stored run has these, which its release played if there was time. The verdict does not wait for them. */
  readonly isExtra?: boolean;
  /**
   * Its first case measures something that the user waits for. Such cases run before all others, the lowest rank first,
   * and no finding is run again until all have begun. `bail` turns that off.
   */
  readonly measureRank?: number;
  /** Its failure would make the advice for any other harmful. So it begins first, and `bail` lets its run end. */
  readonly outlastsBail?: boolean;
  /** Goals of one family have alike alternatives. The alternative that has worked for one is tried first for the others. */
  readonly family?: string;
  /** Tried in their order until one shows the situation. Goals with the same case share its runs. */
  readonly cases: readonly FixedCase<Case>[];
  /** Why this target cannot run them. */
  readonly obstacle?: string | undefined;
}

/** How one case is to be run. */
export interface RunOptions<Run = never> {
  /** When the run must end, as `performance.now()` counts. */
  readonly endMs: EndMs;
  /** Whether it must end now, by that time or because the user has interrupted it. */
  isOver(): boolean;
  readonly purpose: Purpose;
  /** The user waits only for the first violation, so that telling it soon matters more than telling all about it. */
  readonly isHurried?: boolean | undefined;
  /** The number of a generated case, from 1. */
  readonly run?: number;
  /** Whether the case is run for what it measures, so that it is worth finishing after a failure. */
  readonly isMeasurement?: boolean;
  /** Takes the run so far whenever it has shown a further failure and goes on. Its result must then have a failure too. */
  onFailure?(soFar: Run): void;
}

/** What a case has shown outside the result of `run`: after it had ended, or before the target broke off. */
export interface StrayRun<Case, Run> {
  readonly scenario: Case;
  readonly run: Run;
}

/** A target with its own kind of case. Cases and failures are plain JSON, since shards store them. */
export interface CaseTarget<Case, Run, F extends CaseFailure = CaseFailure> {
  /** The target conforms if all of them pass. */
  readonly properties: readonly { readonly id: string; readonly title: string }[];
  /** Those that the user's selection does not set out to show. They need not pass, but a failure of one counts. */
  readonly notSelected?: readonly { readonly id: string; readonly title: string }[];
  /** Generates and shrinks cases. It shrinks fixed and stored ones only if its `canShrinkWithoutContext` accepts them. */
  readonly arbitrary: fc.Arbitrary<Case>;
  /** The generated case with this place in a run, from 0, if it depends on those before it. */
  generated?(seed: number, nth: number): Case;
  readonly goals?: readonly Goal<Case>[];
  /** How many chances a case gets to fail again, or to show its situation. 1, the default, is for a target whose runs repeat exactly. */
  readonly attempts?: number;
  /** How many chances a stored case gets to fail, in place of `attempts`. */
  replayAttempts?(scenario: Case): number;
  /** How many calls of `run` may be under way at once; 1 when absent. */
  readonly lanes?: number;
  /** Whether a case always runs alike, so that shrinking may try a candidate in each lane and ignore the later ones. */
  readonly isSimulated?: boolean | undefined;
  /** Whether the generated cases beyond their usual number should end, where the user has set no limit. */
  hasHadEnough?(): boolean;
  /** How long a case has taken so far on a fresh target, its opening included. The time for findings follows from that. */
  rerunMs?(): number;
  /**
   * Asked when the target has broken off. It says true if it has now given up the part that does not work, so that its
   * properties and goals have changed, and the search may begin again.
   */
  planAgain?(): Promise<boolean>;
  /** How many steps a case has. */
  sizeOf(scenario: Case): number;
  /** @throws TargetError if the target breaks off, which ends the search as `unknown` */
  run(scenario: Case, options: RunOptions<Run>): Promise<Run>;
  check(scenario: Case, run: Run): Checked<F>;
  /**
   * Called after the last run of a search. Further runs follow if that brings a failure to light.
   * @throws TargetError to make the verdict `unknown`
   */
  finish?(): Promise<void>;
  /** The part of a case that has led to a failure. */
  cut?(scenario: Case, failure: F): Case;
  /** The case with a milder fault or none, if there is one. A fault is blamed only if that case does not fail alike. */
  milder?(scenario: Case, failure: F): Case | undefined;
  /** The case once more with these failures overlooked, if they have ended it before it could show a graver one. */
  beyond?(scenario: Case, failures: readonly CaseFailure[]): Case | undefined;
  /** The case without the checks of these properties, so that it runs to its end although they fail. */
  without?(scenario: Case, properties: readonly string[]): Case;
  /** Gives each of them once. It is asked after every `run` and `finish`, also after one that throws. */
  takeStrayRuns?(): readonly StrayRun<Case, Run>[];
  /**
   * For a target whose cases share state: the case together with those that ran before its failure, or undefined if it
   * lacks none. Every violation of such a target is replayed on a fresh one.
   */
  withEarlier?(scenario: Case, failure: F): Case | undefined;
  /** For a target that runs many cases in the time of one. */
  readonly batch?: BatchTarget<Case, Run, F>;
}

/** How a target runs many cases concurrently. */
export interface BatchTarget<Case, Run, F extends CaseFailure> {
  readonly size: number;
  /** So many cases that can run together. */
  arbitrary(count: number): fc.Arbitrary<readonly Case[]>;
  /** Gives their runs in their order, as far as they were begun. */
  run(scenarios: readonly Case[], options: RunOptions): Promise<readonly Run[]>;
  /** Runs many copies of a finding's case. */
  repeat(finding: Finding<Case, F>, options: RunOptions): Promise<Repetition>;
  /** Shrinks a finding by `shrink`, with many candidates at once. */
  shrink(
    finding: Finding<Case, F>,
    options: RunOptions & { readonly executions: number },
  ): Promise<Finding<Case, F> & { readonly shrinkExecutions: number }>;
}
