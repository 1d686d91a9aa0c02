import type * as fc from 'fast-check';
import type { Adapter, Capability, LawCall, SyncAdapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Outcome, OwnCommand, Scenario } from '../../model/scenario.ts';
import type { Basis, Facts, Failure, Level, Property, Suite, Verdict } from '../judging/index.ts';
import type { JudgedDeviations, KnownDeviation } from './deviations/deviation.ts';
import type { SituationResult } from './plan/progress.ts';
import type { SessionAccount } from './sessionAccount.ts';
import type { CorpusEntry, Prefix } from './steering/corpus.ts';
import type { Timeline } from './timeline/types.ts';

/** What a campaign is told to do. */
export interface CampaignOptions {
  readonly adapter: Adapter;
  /** A built-in profile gets the numbers that the adapter says are in force under it. */
  readonly profile: Profile;
  readonly suites: readonly Suite[];
  readonly properties: readonly Property[];
  readonly seed: number;
  /** How many scenarios. */
  readonly runs: number;
  /** The most commands that a scenario has. */
  readonly length: number;
  /**
   * So long the campaign may take, shrinking included; undefined: as long as it needs. A command that is under way at the end is
   * waited for.
   */
  readonly timeLimitMs: number | undefined;
  /** How much of the time limit to leave unused, for a report of so many findings. */
  readonly reportMs?: (findings: number) => number;
  /**
   * Executions that shrinking one counterexample may cost. Behind a wire, where each takes a thousand times as long, the default of
   * 5,000 stands for 250.
   */
  readonly shrinkExecutions: number;
  /**
   * The reference, where an execution on the target takes seconds: it knows beforehand what a scenario shows, and a shorter one is
   * only tried there when it says that the failure could show. When absent, a target without `virtualTime` gets the built-in one.
   */
  readonly reference?: SyncAdapter;
  /** Whether a property is known to fail in this way; what is known is not shrunk. */
  readonly isKnown?: (property: string, kind: string) => boolean;
  /** The known deviations that hold for the target. Each occurrence of a failure is held against them, whatever `isKnown` says. */
  readonly known?: readonly KnownDeviation[] | undefined;
  /** Whether the conventions of StarRocks bind the target. Otherwise they do so only where StarRocks itself is judged. */
  readonly conventions?: boolean | undefined;
  /** What earlier runs have found; it is tried before anything is drawn. */
  readonly earlier?: readonly EarlierCase[];
  /** The first finding that counts against the target ends the search, and is shrunk only briefly. */
  readonly bail?: boolean | undefined;
  readonly onProgress?: (progress: Progress) => void;
  /** Called before each scenario that counts as a run, which those of shrinking do not. */
  readonly onScenario?: () => void;
  /** Where time passes by itself: called at the step that shows a failure, before its scenario has ended and it is checked. */
  readonly onFailure?: (finding: Finding) => void;
  /** Called with the best counterexample so far, again each time it gets shorter, so that it is never lost. */
  readonly onCounterexample?: (counterexample: Counterexample) => void;
  /** With false, the first runs are drawn like all others instead of being chosen by what they exercise, which takes seconds. */
  readonly coverageFirst?: boolean;
  /** Commands of your own to mix into the scenarios, for a target with a virtual clock. Each comes as the field `own` of a wait. */
  readonly ownCommands?: fc.Arbitrary<OwnCommand> | undefined;
  /** Who does the jobs; this thread when absent. The result is the same. */
  readonly pool?: Pool;
  /** For a stepped target: does a job of scenarios on a copy in another thread, while this one is busy. The result is the same. */
  readonly runElsewhere?: Pool['run'];
  /** On a stepped target, coverage steers only after so many runs; 1,000 when absent. */
  readonly unsteeredRuns?: number;
  /** The part of the jobs to do; all of them when absent. */
  readonly shard?: Shard;
  /** How far an earlier process has come with the same campaign. */
  readonly resumed?: Checkpoint;
  /** Called after each job before shrinking. */
  readonly onCheckpoint?: (checkpoint: Checkpoint) => void;
}

/** As much of a campaign as can be known without its target at hand: enough to cut it into jobs, and to give the verdict. */
export interface Campaign
  extends Pick<CampaignOptions, 'profile' | 'suites' | 'properties' | 'seed' | 'runs' | 'conventions' | 'known'> {
  readonly adapter: Pick<Adapter, 'target' | 'capabilities'>;
}

/**
 * A piece of a campaign that any thread or machine can do. What comes of it must depend on nothing but the job and the options of
 * the campaign. Jobs and tallies, with the failures and counterexamples in them, travel as JSON.
 */
export type Job =
  | { readonly do: 'law'; readonly property: string; readonly isHurried?: true }
  | { readonly do: 'scenarios'; readonly first: number; readonly last: number; readonly prefixes?: readonly Prefix[] }
  | { readonly do: 'shrink'; readonly found: Found };

/** What some jobs have shown. */
export interface Tally {
  readonly runs: number;
  readonly commands: number;
  /** How often each property had something to judge. */
  readonly exercised: Readonly<Record<string, number>>;
  /** How often each property declined to judge, by the reason. */
  readonly skipped?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Why laws could not be judged, by their properties. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** The first failure of each property and kind, not shrunk yet. */
  readonly found: readonly Found[];
  readonly counterexamples: readonly Counterexample[];
  readonly interrupted?: { readonly fault: string; readonly message: string };
  /** Only of a target that is steered. */
  readonly reach?: Reach;
  /** Only of a target that measures it: how many branches it has, and the runs that were first to reach them. */
  readonly coverage?: { readonly branches: number; readonly corpus: readonly CorpusEntry[] };
}

/** Threads that do jobs, each on a target of its own. */
export interface Pool {
  /** How many jobs it does at a time. */
  readonly size: number;
  /** One of its threads asks about all laws and runs no scenario, so the others can begin with those at once. */
  readonly keepsOneForLaws?: true;
  /** @param endMs when the job must end, as `performance.now()` counts in the calling thread. */
  run(job: Job, endMs: number): Promise<Tally>;
}

/** One of several parts of a campaign; `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** How far a campaign has come: the tally of all its jobs with numbers below `next`, except those that are `open`. */
export interface Checkpoint {
  readonly next: number;
  readonly open: readonly number[];
  readonly tally: Tally;
}

export interface Progress {
  readonly phase: 'laws' | 'scenarios' | 'shrinking';
  readonly done: number;
  readonly of: number;
  readonly commands: number;
  readonly failures: number;
  /** While shrinking: the failure that is tried again from now on; absent when it is known and left as it is. */
  readonly finding?: Finding;
}

/** A failure as it is told apart from others: its property, and in which way that failed. */
export interface Finding {
  readonly property: string;
  readonly kind: string;
}

export interface PropertyResult {
  readonly id: string;
  readonly title: string;
  readonly clauses: readonly string[];
  readonly level: Level;
  readonly suite: Suite;
  readonly verdict: Verdict;
  /** How often it had something to judge. */
  readonly exercised: number;
  /** How often it declined to judge, by the reason, the most frequent first; absent when it never did. */
  readonly skipped?: Readonly<Record<string, number>>;
  /** Where the target departs from conventions that do not bind it. The verdict does not depend on them. */
  readonly notes?: readonly Note[];
  /** It has shown a failure that may be an accident of timing, and did not come again. A pass is told as `unconfirmed` then. */
  readonly unconfirmed?: true;
  /** Why the verdict is not pass, or what is unconfirmed; absent otherwise. */
  readonly reason?: string;
  /** What it needs and the target cannot do, where nothing else keeps it from being judged. */
  readonly unable?: readonly Capability[];
  /** The verdict is none that forbids a certificate: a known deviation, or something that the target cannot do by its nature. */
  readonly tolerated?: true;
}

/** One way in which a target differs from StarRocks, as it was first seen. */
export interface Note {
  readonly kind: string;
  readonly message: string;
  readonly basis: Basis;
  /** The run before did not have it. */
  readonly isNew?: true;
}

/** What broke, with the shortest scenario that shows it. */
export interface Counterexample {
  readonly property: string;
  readonly clauses: readonly string[];
  /** The kind of divergence; shrinking never leaves it. */
  readonly kind: string;
  readonly message: string;
  /** What the demand rests on, where its property says so. */
  readonly basis?: Basis;
  /** The sound system that fails alike: the kit is at fault, not the target. */
  readonly soundSystem?: string;
  /** A law is broken by its questions, everything else by a scenario. */
  readonly evidence:
    | { readonly form: 'law'; readonly calls: readonly { law: string; args: readonly unknown[]; answer: unknown }[] }
    | ({ readonly form: 'scenario' } & Witness);
  /** The other failures that the same evidence shows. */
  readonly alsoShows?: readonly Finding[];
  /** A scenario with the same failure that does more harm than the shortest. */
  readonly worst?: Witness & { readonly harm: Harm };
  /** What is left of it long after the faults have ended. Only a target with a virtual clock can be asked. */
  readonly harm?: LastingHarm;
  /** Only of a stepped frontend. */
  readonly withDefaultTimings?: WithDefaultTimings;
  /** Length of the scenario as it was found. */
  readonly foundCommands: number;
  /** In which run, from 1; 0 for a case of an earlier campaign. */
  readonly foundRun: number;
  readonly shrinkExecutions: number;
  /** How often the scenario failed again, on a target whose time passes by itself; absent where every run is the same. */
  readonly repetition?: Repetition;
  /** It may be an accident of timing, and has not come again: it is not held against the target. */
  readonly unconfirmed?: true;
  /** The facts of each way in which it has shown; only where the campaign was given known deviations. */
  readonly circumstances?: readonly Facts[];
  /** What the system's log had of exceptions when it first showed, a few lines each. */
  readonly exceptions?: readonly string[];
  /** It is a known deviation of the target. */
  readonly tolerated?: true;
}

/** What once broke a property. */
export type EarlierCase = { readonly property: string } & (
  | { readonly scenario: Scenario }
  | { readonly calls: readonly LawCall[] }
);

/** A scenario, and what a client saw of it. */
export interface Witness {
  readonly scenario: Scenario;
  readonly trace: readonly TraceStep[];
  readonly timeline?: Timeline;
}

/** What clients suffer in a scenario, beyond what they would on the reference. */
export interface Harm {
  /** Acknowledged loads that a query has missed. */
  readonly lostLoads: number;
  /** The longest time for which a table refused loads. */
  readonly outageMs: number;
}

/** How a cluster can come out of a scenario, the worst first. */
export const harmLevels = ['lost for good', 'stuck', 'healed'] as const;

/** What is left of a scenario when every fault has ended and the cluster has had time to recover. */
export interface LastingHarm {
  /** `lost for good`: acknowledged rows, or objects of the catalog, are nowhere any more. `stuck`: something else is still wrong. */
  readonly level: (typeof harmLevels)[number];
  /** How long the kit has waited before it asked. */
  readonly waitedSeconds: number;
  /** The first few things that are wrong, losses first. */
  readonly symptoms: readonly string[];
  /** Further things are wrong that no system could have avoided in this scenario. */
  readonly hasUnavoidable?: true;
}

/** Whether a finding shows with StarRocks' default timings, in place of the kit's shorter ones. */
export interface WithDefaultTimings {
  /** With how many lengths of its waits it was tried. */
  readonly tries: number;
  /** The one that shows it; absent if none has. */
  readonly scenario?: Scenario;
}

/** A failure as a campaign met it. */
export interface Found {
  readonly failure: Failure;
  readonly scenario: Scenario;
  readonly run: number;
  /** Of all runs with this failure, the one that did the most harm; absent while none did any. */
  readonly worst?: Harmful;
  /** The sound system that fails alike in this scenario. */
  readonly soundSystem?: string;
  /** Only of a failure that must come again to count: the later runs that were its chance, and those that have shown it. */
  readonly repetition?: Repetition;
}

/** A run in which clients suffered. */
export interface Harmful {
  readonly scenario: Scenario;
  readonly run: number;
  readonly harm: Harm;
}

/** What shrinking may cost and whom it tells. */
export interface MinimizeOptions {
  readonly adapter: Adapter;
  readonly profile: Profile;
  readonly properties: readonly Property[];
  /** A failure that these do not excuse is not shrunk into one that they do. */
  readonly known?: readonly KnownDeviation[] | undefined;
  readonly executions: number;
  /** When it must be over, as `performance.now()` counts; never when absent. */
  readonly endMs?: number;
  /** The reference, which sorts out what need not be tried where time passes by itself. */
  readonly reference?: SyncAdapter;
  /** Whether a candidate shows nothing about the target, because a sound system fails in it as well. */
  readonly isFalseAlarm?: (candidate: Scenario) => boolean;
  readonly ownCommands?: CampaignOptions['ownCommands'];
  /** Shrinking ends as soon as the scenario has no more commands than this. */
  readonly shortEnough?: number;
  /** Whether to leave out the trace and the timeline, which cost hundreds of executions. */
  readonly isUntold?: boolean;
  /** Told of every better scenario. */
  readonly onBetter?: (scenario: Scenario) => void;
  /** Told of failures of other kinds that candidates show. */
  readonly onOther?: (found: Found) => void;
}

/** A scenario that was run again to see whether it fails in the same way. */
export interface Repetition {
  readonly runs: number;
  readonly failures: number;
}

/** One step of the narrated trace. */
export interface TraceStep {
  readonly command: Scenario['commands'][number];
  readonly outcome: Outcome;
  /** The target's clock after the step, in milliseconds. */
  readonly nowMs: number;
  /** What a client saw change, in short lines. */
  readonly changes: readonly string[];
}

/** How much a run has met of the combinations of commands, conditions and faults that the reference has shown to exist. */
export interface Reach {
  readonly known: number;
  readonly missed: readonly string[];
}

export interface CampaignResult {
  readonly verdict: 'conforms' | 'violates' | 'unknown';
  readonly target: string;
  readonly profile: string;
  readonly seed: number;
  readonly runs: number;
  readonly commands: number;
  readonly properties: readonly PropertyResult[];
  readonly counterexamples: readonly Counterexample[];
  /** Failures that are not held against the target: notes, unconfirmed ones, and false alarms of the kit. */
  readonly setAside?: readonly Counterexample[];
  /** Why the campaign ended before its time, when the target broke the conversation. */
  readonly interrupted?: { readonly fault: string; readonly message: string };
  /** What became of the plan of core promises; only a running cluster has one. */
  readonly situations?: readonly SituationResult[];
  /** Absent unless the target is steered by it: a program, or the crowds of a running cluster. */
  readonly reach?: Reach;
  /** Of the branches in the code that the kit is about; only where the target measures its coverage. */
  readonly branches?: { readonly reached: number; readonly total: number };
  /** What became of the known deviations; absent when none were given. */
  readonly deviations?: JudgedDeviations;
  /** How much of a recorded session was read and judged; absent for other targets. */
  readonly session?: SessionAccount;
  /** A finding has ended the search, as `bail` asks. Such a run never conforms. */
  readonly bailed?: true;
  /** The suites that nobody has asked for by name and the target cannot have. */
  readonly leftOut?: { readonly suites: readonly Suite[]; readonly reason: string };
  /** What the kit's own side of the target could not do; never a finding. */
  readonly remarks?: readonly string[];
  /** The file beside the report that has the log of the system. */
  readonly log?: string;
}
