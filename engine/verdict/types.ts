import type { Capability, Stack } from '../../adapters/adapter.ts';
import type { Departures } from '../../model/design.ts';
import type { Basis, Level, SubjectName, Suite, Verdict } from '../../properties/questions/index.ts';
import type { RowKind } from '../../properties/rowKinds.ts';
import type { Counterexample, LastingHarm, ScenarioFinding } from '../running/findings.ts';
import type { OverlapCoverage } from '../running/overlaps.ts';
import type { Subject } from '../scenarios/scripts/goals/situation.ts';
import type { Interruption } from '../search/budget.ts';
import type { ReasonId } from '../search/evidence/records.ts';
import type { FailureKind } from '../search/finding.ts';
import type { JudgedDeviations } from '../tolerating/deviation.ts';
import type { GoalResult } from './goals.ts';
import type { RecordWithLack } from './records.ts';
import type { SessionAccount } from './sessionAccount.ts';

/** How many scenarios were run for races, beside the usual runs. */
export interface RaceCount {
  readonly scenarios: number;
  /** Those in which a command began before another had answered. In the others, commands met only the system's own work. */
  readonly overlapped: number;
}

/** A finding as the verdict knows it, whatever case shows it. */
export interface RunFinding extends Omit<Counterexample, 'evidence'> {
  /** The other properties that its cause has broken. */
  readonly alsoBreaks?: readonly string[] | undefined;
}

/** Which properties of a run belong to a subject. */
export interface SubjectScope {
  readonly subject: SubjectName;
  readonly own: readonly string[];
  /** The subject does not pass without these. */
  readonly main: readonly string[];
  /** The user has left these out, wholly or in part. */
  readonly notSelected?: readonly string[];
}

/** What a search on scenarios of the model has shown. */
export type CampaignResult = RunResult<Counterexample>;

/** What a search on any target has shown, with its verdict. */
export interface RunResult<Found extends RunFinding = RunFinding> {
  /** Never `conforms` with a `baseline`, which shows only that the target is no worse: see `baseline.verdict`. */
  readonly verdict: 'conforms' | 'violates' | 'unknown';
  /** The version of the kit that has run the scenarios, if that is an earlier one whose shards were merged. */
  readonly checkedBy?: string | undefined;
  readonly target: string;
  readonly profile: string;
  /** Where the target has declared that it differs from StarRocks. It was judged by that design. */
  readonly design?: Departures;
  readonly seed: number;
  readonly runs: number;
  readonly commands: number;
  readonly properties: readonly PropertyResult[];
  /** What is known of the promises apart from the findings. The result can be judged again from these, such as by a list. */
  readonly records?: readonly RecordWithLack[];
  /** Absent where the subjects have the properties of the catalog. */
  readonly scopes?: readonly SubjectScope[];
  readonly counterexamples: readonly Found[];
  /** Failures that are not held against the target: notes, unconfirmed ones, false alarms of the kit, and those of subjects that were not judged. */
  readonly setAside?: readonly Found[];
  /** How many subjects each known deviation has left unjudged, by its name. */
  readonly unjudged?: Readonly<Record<string, number>>;
  /** Which events have happened during which activities; only on a stepped frontend with replicas. */
  readonly overlaps?: OverlapCoverage;
  /** Only of the user's own system. All zeros if its adapter cannot let commands overlap. */
  readonly races?: RaceCount;
  /** The fixed list that the scenarios came from, with its whole length. */
  readonly list?: { readonly version: number; readonly runs: number };
  /** Why the campaign ended before its time, when the target broke the conversation. */
  readonly interrupted?: Interruption;
  /** What became of the goals of the fixed scenarios; absent for stored work that had none. */
  readonly goals?: readonly GoalResult[];
  /** What became of the plan of core promises; only a running cluster has one. */
  readonly situations?: readonly SituationResult[];
  /** Absent unless the target is steered by it: a program, or the batches of a running cluster. */
  readonly reach?: Reach;
  /** Of the branches in the code that the kit is about; only where the target measures its coverage. */
  readonly branches?: { readonly reached: number; readonly total: number };
  /** What became of the known deviations; absent when none were given. */
  readonly deviations?: JudgedDeviations;
  /** The build on which failures were replayed, and what became of the stored old bugs, if any were kept. */
  readonly baseline?: {
    /** How the target compares with it. Absent in older files. */
    readonly verdict?: 'no worse' | 'worse' | 'unknown';
    readonly target: string;
    readonly oldBugs?: readonly OldBugResult[];
  };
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

/** The failures of one property and kind that a target shares with its baseline. Days are written as `YYYY-MM-DD`. */
export interface OldBug extends FailureKind {
  readonly firstSeen: string;
  readonly lastSeen: string;
  /** The day since which its fixture passes. */
  readonly goneSince?: string;
  readonly harm?: LastingHarm;
  /** Shrinking its fixture has come to an end. */
  readonly isShrunk?: true;
}

/** What a run can show of an old bug, in the order of reports. One that is `back` had been gone. */
export const oldBugStatuses = ['first seen', 'back', 'gone', 'seen', 'not tried'] as const;

/** An old bug after a run. */
export interface OldBugResult extends OldBug {
  readonly status: (typeof oldBugStatuses)[number];
  /** How its fixture fails, if that is another property or kind. */
  readonly failsAs?: FailureKind;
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
  /** The same as an id, if the verdict is `unknown`. Absent in older files. */
  readonly reasonId?: ReasonId;
  /** What it needs and the target cannot do, where nothing else keeps it from being judged. */
  readonly unable?: readonly Capability[];
  /** The kinds of rows that it reads and the target has never shown. */
  readonly unshown?: readonly RowKind[];
  /** It is a main promise of a chosen subject, so no inability excuses it. */
  readonly isMain?: true;
  /** The verdict is none that forbids a certificate: a known deviation, what an old bug hides, or something that the target cannot do by its nature. */
  readonly tolerated?: true;
}

/** One way in which a target differs from StarRocks, or a cycle in the order of its locks, as it was first seen. */
export interface Note {
  readonly kind: string;
  readonly message: string;
  readonly basis: Basis;
  /** Only of a cycle: where each of its locks was taken. */
  readonly stacks?: readonly Stack[];
  /** It was seen on a frontend with the kit's short timings, has healed, and did not show with the default ones. */
  readonly needsShortTimings?: true;
  /** The run before did not have it. */
  readonly isNew?: true;
}

/** How much a run has met of the combinations of commands, conditions and faults that the reference has shown to exist. */
export interface Reach {
  readonly known: number;
  readonly missed: readonly string[];
}

/** What some jobs have shown. */
export interface Tally {
  readonly runs: number;
  readonly commands: number;
  /** How often each property had something to judge. */
  readonly exercised: Readonly<Record<string, number>>;
  /** How often each property declined to judge, by the reason. */
  readonly skipped?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** How many subjects each known deviation has left unjudged, by its name. */
  readonly unjudged?: Readonly<Record<string, number>>;
  /** The events that have happened during one or two activities. */
  readonly overlaps?: readonly string[];
  /** The kinds of rows that no observation had; absent where nobody has looked. */
  readonly unshown?: readonly RowKind[];
  /** What became of the goals of the fixed scenarios; empty until those have run, and absent in a job and in older files. */
  readonly goals?: readonly GoalResult[];
  /** Why properties could not be judged, by their ids. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** The first failure of each property and kind, not shrunk yet. */
  readonly found: readonly ScenarioFinding[];
  /** Only of a finished shard: the failures that its baseline has too. */
  readonly old?: readonly Counterexample[];
  readonly counterexamples: readonly Counterexample[];
  readonly interrupted?: Interruption;
  /** Only of a target that is steered. */
  readonly reach?: Reach;
  /** Only of a target that measures it. */
  readonly coverage?: {
    /** How many branches the target has. */
    readonly branches: number;
    /** The probes of those that were reached. */
    readonly reached?: readonly number[];
    /** The same in the files of earlier versions, by the runs that were first to reach them. */
    readonly corpus?: readonly { readonly probes: readonly number[] }[];
  };
  readonly races?: RaceCount;
}

/** What became of one situation of the plan. */
export interface SituationResult {
  readonly subject: Subject;
  readonly situation: string;
  /** The properties that judge it. */
  readonly properties: readonly string[];
  /** Why it was not put to the test; absent when it was. */
  readonly reason?: string;
  /** The target could have been brought into it, and was not. */
  readonly missed?: true;
}
