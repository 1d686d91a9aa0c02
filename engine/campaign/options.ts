import type * as fc from 'fast-check';
import type { Adapter, LawCall, SyncAdapter } from '../../adapters/adapter.ts';
import type { OwnCommand, Scenario } from '../../model/scenario.ts';
import type { Judge } from '../running/checker/judge.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import type { Excusing } from '../running/laws.ts';
import type { TargetSources } from '../scenarios/walking/plan.ts';
import type { FailureKind } from '../search/finding.ts';
import type { Position, Shard } from '../search/jobs.ts';
import type { Campaign } from '../tolerating/terms.ts';
import type { GoalResult } from '../verdict/goals.ts';
import type { OldBug, Tally } from '../verdict/types.ts';

/** What a campaign is told to do. */
export interface CampaignOptions extends Campaign {
  readonly adapter: Adapter;
  /** The most commands that a scenario has. */
  readonly length: number;
  /**
   * So long the campaign may take, shrinking included; undefined: as long as it needs. A command that is under way at the end is
   * waited for, unless it is stuck in a `module:` adapter or a `stdio:` program.
   */
  readonly timeLimitMs: number | undefined;
  /** How much of the time limit to leave unused, for a report of so many findings. */
  readonly reportMs?: (findings: number) => number;
  /** Executions that shrinking one counterexample may cost; undefined: 5,000 in this process, and 250 behind a wire. */
  readonly shrinkExecutions: number | undefined;
  /**
   * The reference, where an execution on the target takes seconds: it knows beforehand what a scenario shows, and a shorter one is
   * only tried there when it says that the failure could show. When absent, a target without `virtualTime` gets the built-in one.
   */
  readonly reference?: SyncAdapter;
  /** Whether a property is known to fail in this way; what is known is not shrunk. */
  readonly isKnown?: (property: string, kind: string) => boolean;
  /** An earlier build whose runs repeat. Each failure is replayed on it, and counts only if it does not fail alike there. */
  readonly baseline?: Adapter | undefined;
  /** With a baseline: the old bugs of earlier runs, from `readOldBugs`. Old failures are shrunk and measured only if this is given. */
  readonly oldBugs?: readonly StoredBug[] | undefined;
  /** The day on which those are seen, as `YYYY-MM-DD`; today in UTC when absent. */
  readonly today?: string;
  /** Made by the campaign itself, from `baseline`. */
  readonly triage?: Triage;
  /** What earlier runs have found; it is tried before anything is drawn. */
  readonly earlier?: readonly EarlierCase[];
  /** Told of each of those that has proved nothing, and why. */
  readonly onUntried?: (remark: string) => void;
  /** The first finding that counts against the target ends the search, and is shrunk only briefly. */
  readonly bail?: boolean | undefined;
  /**
   * Only the first failure is shrunk, and hastily unless a budget is given. Others that are met on the way stay as they were found.
   * With `bail`, that is the default on a virtual clock.
   */
  readonly shrinksOnlyFirst?: boolean;
  readonly onProgress?: (progress: Progress) => void;
  /** Called before each scenario of the search and each fixed one, but not while shrinking. */
  readonly onScenario?: (isFixed?: boolean) => void;
  /** Where time passes by itself: called at the step that shows a failure, before its scenario has ended and it is checked. */
  readonly onFailure?: (finding: FailureKind) => void;
  /** Called with the best counterexample so far, again each time it gets shorter, so that it is never lost. */
  readonly onCounterexample?: (counterexample: Counterexample) => void;
  /** Called once for each failure of a scenario, when its shrinking has ended. */
  readonly onShrunk?: (counterexample: Counterexample) => void;
  /** With false, the first runs are drawn like all others instead of being chosen by what they exercise, which takes seconds. */
  readonly coverageFirst?: boolean;
  /** Commands of your own to mix into the scenarios, for a target with a virtual clock. Each comes as the field `own` of a wait. */
  readonly ownCommands?: fc.Arbitrary<OwnCommand> | undefined;
  /** The scenario sources for a stepped or dense adapter that brings none. `runCampaign` adds them. */
  readonly targetSources?: TargetSources | undefined;
  /** Who does the jobs; this thread when absent. The result is the same. */
  readonly pool?: Pool;
  /** For a stepped target: does a job of scenarios on a copy in another thread, while this one is busy. The result is the same. */
  readonly runElsewhere?: Pool['run'];
  /** For a steered target: generates scenarios in another thread. The result is the same. */
  readonly generator?: RemoteGenerator;
  /** The part of the jobs to do; all of them when absent. */
  readonly shard?: Shard;
  /** How far an earlier process has come with the same campaign. */
  readonly resumed?: Checkpoint;
  /** Called after each job before shrinking. */
  readonly onCheckpoint?: (checkpoint: Checkpoint) => void;
}

/**
 * A piece of a campaign that any thread or machine can do. What comes of it must depend on nothing but the job and the options of
 * the campaign. Jobs and tallies, with the failures and counterexamples in them, travel as JSON.
 */
export type Job =
  | { readonly do: 'law'; readonly property: string; readonly isHurried?: true }
  | { readonly do: 'scenarios'; readonly first: number; readonly last: number; readonly part?: RunPart }
  // A thread does not know whether the campaign ends at its first failure, so the job says how that one is shrunk.
  | { readonly do: 'shrink'; readonly found: ScenarioFinding; readonly shrinksOnlyFirst?: boolean };

/** Each run belongs to one of two parts, which execute different code for the most part. A job with a `part` leaves out the other. */
export type RunPart = 'tablets' | 'sharedData';

/** Does the work of steering in another thread. */
export interface RemoteGenerator {
  /** The scenario of a run after the opening ones. */
  scenarioOf(run: number): Promise<Scenario>;
  /** The combinations that the sample has met. */
  readonly combinations: Promise<readonly string[]>;
}

/** Threads that do jobs, each on a target of its own. */
export interface Pool {
  /** How many jobs it does at a time. */
  readonly size: number;
  /** One of its threads asks about all laws, so the others can begin with scenarios at once. */
  readonly keepsOneForLaws?: true;
  /** @param endMs when the job must end, as `performance.now()` counts in the calling thread. */
  run(job: Job, endMs: number): Promise<Tally>;
}

/** How far a campaign has come, with the tally of the jobs that are done. */
export interface Checkpoint extends Position {
  readonly tally: Tally;
}

export interface Progress {
  readonly phase: 'laws' | 'scenarios' | 'shrinking';
  readonly done: number;
  readonly of: number;
  readonly commands: number;
  readonly failures: number;
  /** While shrinking: the failure that is tried again from now on; absent when it is known and left as it is. */
  readonly finding?: FailureKind;
}

/** What once broke a property. */
export type EarlierCase = { readonly property: string } & (
  | { readonly scenario: Scenario; readonly source?: string }
  | { readonly calls: readonly LawCall[] }
);

/** An old bug, with what shows it. */
export interface StoredBug extends OldBug {
  readonly evidence: { readonly scenario: Scenario } | { readonly calls: readonly LawCall[] };
}

/** Keeps the failures that a baseline has too away from a campaign. */
export interface Triage extends Excusing {
  /** Called before a scenario runs. Once its judge has seen the run, `newFailures` gives those that are not old, already shrunk. */
  follow(played: Omit<ScenarioFinding, 'failure'>): {
    readonly judge: Judge;
    newFailures(): Promise<readonly ScenarioFinding[]>;
  };
  /** Marks the goals that the baseline misses in the same way, of the fixed scenario at this place of the catalog. */
  markBlocked(goals: readonly GoalResult[], place: number): Promise<readonly GoalResult[]>;
}
