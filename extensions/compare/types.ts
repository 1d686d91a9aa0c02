import type { Adapter, Code, Disagreement, Guard, Stack } from '../../adapters/adapter.ts';
import type { StepFailure, StepIncident } from '../../engine/running/checker/incidents.ts';
import type { Counterexample } from '../../engine/running/findings.ts';
import type { Alias, Row, Subject } from '../../engine/running/timeline/types.ts';
import type { FailureKind } from '../../engine/search/finding.ts';
import type { Limit } from '../../fixtures/documents.ts';
import type { Profile } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Both, Side } from '../../model/util/sides.ts';
import type { Suite } from '../../properties/questions/index.ts';

/** A row of a timeline, or the answer to a command, without anything that depends on ids. */
export interface CanonicalRow extends Pick<Row, 'name' | 'owners' | 'cells'> {
  /** A `copy` is what a simulated backend really holds of a tablet, an `order` what it was told, and a `detail` a whole row of a view. */
  readonly subject: Subject | 'answer' | 'listing' | 'copy' | 'order' | 'detail';
}

/** All that a client sees after one step, by the names of the rows. */
export type State = ReadonlyMap<string, CanonicalRow>;

/** What a step has changed of the state. */
export interface Delta {
  readonly changed: readonly CanonicalRow[];
  readonly gone: readonly string[];
}

/** One cell in which two builds differ. An empty text stands for a cell that is absent. */
export interface Difference extends Pick<CanonicalRow, 'subject' | 'name'> {
  /** `Exists` where only one build has the row. */
  readonly column: string;
  readonly base: string;
  readonly target: string;
}

export { opposite } from '../../model/util/sides.ts';
export type { Both, Side, StepFailure };

/** What one build did in an example. */
export interface Conduct {
  /** The start, and then each step. */
  readonly timeline: readonly Delta[];
  /** What a client sees in the end, one sentence for each table. */
  readonly ending: readonly string[];
  /** Of the state after the last step. */
  readonly digest: string;
  /** The scenario's names for the ids in its messages. */
  readonly aliases?: readonly Alias[];
}

/** What can still be wrong after the faults have ended, from the worst to the least. */
export const harms = [
  'down',
  'rows',
  'queries',
  'publications',
  'loads',
  'snapshots',
  'decommission',
  'health',
  'slots',
] as const;

/** Something that is still wrong with a build when it has had the time to recover. */
export interface Consequence {
  readonly harm: (typeof harms)[number];
  readonly text: string;
}

/** A value at a moment of a scenario. */
export interface Point {
  readonly seconds: number;
  readonly value: number;
}

/** A measure in which the target often exceeds a limit that is well above the base's worst. Each list has one member for each schedule. */
export interface Regression extends Limit {
  /** What the measure is taken from, over time. */
  readonly curves: Both<readonly (readonly Point[])[]>;
  /** Of all measures. */
  readonly values: readonly (Both<readonly number[]> & Pick<Limit, 'measure'>)[];
}

/** The promises that only a comparison can check, since the base shows what is possible. */
export const comparedPromises = {
  harm: { id: 'CM-1', title: 'the target recovers from whatever the base recovers from' },
  repair: { id: 'CM-2', title: 'while a fault lasts, the target repairs what the base repairs' },
  journal: { id: 'UG-1', title: "each build replays the other's journal" },
  image: { id: 'UG-2', title: "each build loads the other's image" },
  takeOver: { id: 'UG-3', title: "each build goes on with the other's work as a new leader" },
  restore: { id: 'UG-4', title: "each build restores the other's snapshot" },
} as const;

/** What goes wrong when one build gets the metadata of the other. */
export interface Incompatibility {
  readonly direction: 'upgrade' | 'downgrade';
  /** The build that gets it, at the first change of the leader. */
  readonly reader: Side;
  readonly scenario: Scenario;
  /** It is among the symptom's `breaks` too, if it is certain and StarRocks promises this way. */
  readonly failure: StepFailure;
}

/** A scenario that shows a change. */
export interface Example extends Both<Conduct> {
  readonly scenario: Scenario;
  /** After which command the builds first differ, from 1; 0 before the first. */
  readonly step: number;
  /** Those of that step, the most telling first. */
  readonly differences: readonly Difference[];
  /** Where they first differ in a count: the first order to create or drop a tablet that only one build gives from then on. */
  readonly order?: Difference;
  /** How long both builds were given to recover after the last step; absent if they were not. */
  readonly recoverySeconds?: number;
  /** What only the target has not recovered from, the worst first. */
  readonly consequences?: readonly Consequence[];
  /** The methods whose changed lines have run on the target, the latest to be reached first. */
  readonly methods?: readonly string[];
  /** Those that only the target has thrown or logged. */
  readonly exceptions?: readonly Stack[];
}

/** One way in which a change shows. */
export interface Symptom {
  /** What differs first, without names and numbers. */
  readonly kind: string;
  /** In which scenario of the search it was found; 0 outside the search, as for a law or a fixture. */
  readonly run: number;
  /** The name of the source that has made the scenario of that run; absent for a law, and against a recorded base. */
  readonly source?: string;
  /** What a check inside only one build has reported, where that is the symptom. It is of the target, unless there are `fixes`. */
  readonly incident?: StepFailure;
  /** The incident needs a pause at a point which the base does not have. */
  readonly baseLacksPoint?: true;
  /** The incident came after the builds had parted, and under few schedules, so chance may have kept it from the base. */
  readonly isRare?: true;
  /** What the target achieves less well, where that is the symptom. */
  readonly regression?: Regression;
  /** What fails in an upgrade or a downgrade, where that is the symptom. */
  readonly incompatibility?: Incompatibility;
  /** Promises that only the target breaks. */
  readonly breaks: readonly StepFailure[];
  /** Promises that only the base breaks. */
  readonly fixes: readonly StepFailure[];
  /** What differs in its first moment and before, the most telling first. Symptoms are grouped by these. */
  readonly aspects: readonly string[];
  /** Absent for a law and an incompatibility. */
  readonly example?: Example;
  readonly law?: Counterexample;
  /** Whether a violation was seen again on fresh processes; false if it was not tried to its end. Only on the first symptom of stepped builds. */
  readonly isConfirmed?: boolean;
}

/** From the worst to the least. */
export const severities = ['violation', 'change', 'fix'] as const;

/** Symptoms that probably have one cause, the clearest first. */
export interface Change {
  readonly severity: (typeof severities)[number];
  readonly symptoms: readonly [Symptom, ...Symptom[]];
}

/** A symptom that a reviewer has accepted. It holds while both builds do in its example what they did then. */
export interface Acceptance {
  readonly kind: string;
  readonly reason?: string;
  /** With the digests of the two last states. Absent for a law. */
  readonly example?: Both<string> & { readonly scenario: Scenario };
}

/** What a build did in one scenario. */
export interface RecordedRun {
  readonly scenario: Scenario;
  readonly timeline: readonly Delta[];
  readonly broken: readonly StepFailure[];
  /** The first of each kind. */
  readonly incidents?: readonly StepIncident[];
}

/** What a base did, so that it need not run again. */
export interface RecordedBase {
  readonly target: string;
  readonly profile: string;
  readonly seed: number;
  readonly suites: readonly Suite[];
  /** Absent if it answers no laws. */
  readonly brokenLaws?: readonly StepFailure[];
  /** Only of a build that measures its coverage. */
  readonly code?: Code;
  readonly runs: readonly RecordedRun[];
  /** The version of the kit that has recorded it, if that is not this one. */
  readonly recordedBy?: string;
}

/** How much of the changed lines of one method has run. Each list has line numbers of its own build. */
export interface MethodCoverage {
  /** The base has the lines that were deleted or replaced. */
  readonly side: Side;
  readonly file: string;
  readonly method: string;
  readonly lines: readonly number[];
  /** They ran in no scenario. */
  readonly neverRan: readonly number[];
  /** Those of them that ran while the build started. */
  readonly atStart: readonly number[];
  /** They have a branch that was not taken both ways, whether they ran or not. */
  readonly untaken: readonly number[];
  /** They have a look-up that never found anything, or walk a container that was always empty, whether they ran or not. */
  readonly empty?: readonly number[];
  /** They have a condition, a loop or a look-up. */
  readonly deciding?: readonly number[];
  /** The nearest statements, jobs, settings and table properties that decide whether the method runs. */
  readonly guards?: readonly Guard[];
  /** The table properties, running jobs and settings that stand between the scenarios and its untried lines. */
  readonly needs?: readonly string[];
  /** It belongs to the code of the kit's five subjects. */
  readonly isOfSubjects?: true;
}

/** A part of a change that needs evidence of its own, and has none. */
export interface UncheckedCode {
  /** That of a method, or the path of a source file. */
  readonly name: string;
  /** It belongs to the code of the kit's five subjects. */
  readonly isOfSubjects?: true;
}

/** Where the code of two builds differs, and how much of that the scenarios of the search have run on the target. */
export interface CodeChange {
  /** Those that were edited, added or removed, in the classes that have probes. */
  readonly methods: readonly string[];
  /** Source files without probes whose classes differ. */
  readonly otherFiles: readonly string[];
  /** How many lines of the target have changed. */
  readonly lines: number;
  /** Each as `path:number`. */
  readonly neverRan: readonly string[];
  /** They ran, but have a branch that was never taken. */
  readonly partlyRan: readonly string[];
  /** The same by method, and for a base that runs too. */
  readonly byMethod?: readonly MethodCoverage[];
  /** The code differs, and no changed line is known to have run in a scenario. The verdict `unchanged` then says nothing about the change. */
  readonly noneRan?: true;
  /** The same by the stricter count: no changed condition went both ways, and no changed loop or look-up had anything to work on. */
  readonly noneTried?: true;
  /** The code of the kit's five subjects has changed, and by that count none of those changes was tried. */
  readonly subjectsUntried?: true;
  /** The methods of whose changes none was tried, and the unmeasured files of the subjects. */
  readonly unchecked?: readonly UncheckedCode[];
}

/** A scenario that shows a bug on a build which has it. */
export interface BugScenario {
  readonly id: string;
  readonly scenario: Scenario;
  /** How it fails there. A base that fails in this way has the bug, and the scenario is left out. Absent if it is always compared. */
  readonly failure?: FailureKind;
  /** The classes that its fix changed. If the builds differ in one, it runs first, and whatever the time limit. */
  readonly fixedClasses?: readonly string[];
}

/** An incident that only the target has shown in the search, and that is no finding. */
export interface SetAside {
  readonly incident: StepFailure;
  /** Up to the incident, and not shrunk. */
  readonly scenario: Scenario;
  readonly reason: string;
}

/** Which scenarios are run. A recorded base brings its own profile, suites and scenarios. */
export interface SearchOptions {
  /** What both builds promise; that of the base's adapter when absent. */
  readonly profile?: Profile | undefined;
  readonly suites?: readonly Suite[] | undefined;
  readonly seed?: number | undefined;
  /** How many scenarios. When absent, as many as fit into the time limit, or else 300. */
  readonly runs?: number | undefined;
  /** The most commands that a scenario has. */
  readonly length?: number | undefined;
  /** Only what decides the verdict goes on after this time: the check of a first difference, and the confirmation of a first violation. */
  readonly timeLimitMs?: number | undefined;
  /** Stepped frontends run them between the first scenarios of the search. */
  readonly fixedBugs?: readonly BugScenario[] | undefined;
  /** Called after each scenario. */
  readonly onProgress?: (runs: number) => void;
}

/** What is compared, and how thoroughly. */
export interface ComparisonOptions extends SearchOptions {
  readonly base: Adapter | RecordedBase;
  readonly target: Adapter;
  readonly accepted?: readonly Acceptance[] | undefined;
  /** How many shorter scenarios may be tried for each symptom. */
  readonly shrinkExecutions?: number | undefined;
  /** Only upgrades and downgrades are tried, in 20 scenarios (3 with shared data) unless `runs` or the time limit say otherwise. It needs two frontends. */
  readonly upgrade?: boolean | undefined;
  /** The first scenario that shows a change ends the search. */
  readonly bail?: boolean | undefined;
  /** Unless false, stepped builds run the first change and the violations again on fresh processes, which log all that they do. */
  readonly confirm?: boolean | undefined;
  /**
   * How much more than the time that is left the confirmation of a first violation may take; a minute when absent. After that the verdict
   * is `unknown`. A run that was given up goes on until its adapter is closed.
   */
  readonly overtimeMs?: number | undefined;
  /** After so long the comparison ends in the middle of whatever it does. That run, too, goes on until its adapter is closed. */
  readonly hardLimitMs?: number | undefined;
  /** Called for each symptom as soon as it stands. A later scenario, or a fresh process, can still withdraw it. */
  readonly onFinding?: (finding: Change) => void;
  /** Called at the start with a function that gives the result so far, as if the search had ended early for this reason. */
  readonly onStart?: (soFar: (reason: string) => ComparisonResult) => void;
  /** Called when other work than the search begins. */
  readonly onActivity?: (activity: 'examining' | 'confirming') => void;
  /** Called with a description of each scenario that does not belong to the search, such as `replaying fixture 3`. */
  readonly onExtra?: (doing: string) => void;
}

/** What a comparison can come to. */
export const comparisonVerdicts = ['unchanged', 'changed', 'violates', 'unknown'] as const;

/** What two builds, which it names, do differently. Plain JSON; its texts are untrusted. */
export interface ComparisonResult extends Both<string> {
  readonly verdict: (typeof comparisonVerdicts)[number];
  /** Why there is no verdict, or why the search ended early. */
  readonly reason?: string;
  readonly profile: string;
  readonly seed: number;
  readonly runs: number;
  /** How many of them were fixtures of bugs. */
  readonly replayed?: number;
  /** How many further fixtures were left out, because the base has their bug. */
  readonly leftOut?: number;
  /** How often a thread was held: against a second actor, or to make a cycle of locks hang. */
  readonly races?: number;
  /** How many further scenarios were run to measure repair and balancing. */
  readonly workloads?: number;
  /** How often one build has read the other's journal and image, and how often it has then taken over as the leader or restored a snapshot. */
  readonly upgrades?: { readonly readings: number; readonly takeOvers: number; readonly restores?: number };
  readonly commands: number;
  /** Commands up to the point at which the builds parted. The others are only checked for broken promises. */
  readonly compared: number;
  /** Scenarios in which the builds differed only in ids, wording, new columns or the order of rows. */
  readonly cosmetic: number;
  /** Scenarios in which they parted by a free choice. */
  readonly freeChoices: number;
  /** Scenarios of a recorded base that a change of the kit has made incomparable. They are not among `runs`. */
  readonly incomparable?: number;
  /** The worst first. */
  readonly changes: readonly Change[];
  /** The acceptances that hold. */
  readonly accepted: readonly Acceptance[];
  /** Only where both builds tell their code, as frontends do. */
  readonly code?: CodeChange;
  /** Cycles in the order of locks that only the target has shown. */
  readonly cycles?: readonly StepFailure[];
  /** Each is also named in a remark. */
  readonly setAside?: readonly SetAside[];
  /** The scenarios in which a build has differed from itself, and which were left out. */
  readonly unrepeatable?: readonly Disagreement[];
  /** What else a reader must know, one sentence each. */
  readonly remarks: readonly string[];
}

/** Ends the kit's version in a recorded base. Raise it whenever the simulated backends answer differently in steps that are compared. */
export const BACKENDS_REVISION = '.backends-2';
