/** What a target with its own kind of case adds to its `CaseTarget` to get the command line and every report. */

import type { Check } from '../../adapters/check.ts';
import type { ListedProperty, UncheckedProperty } from '../../engine/index.ts';
import type { CaseFailure, CaseLimits, CaseResult, CaseTarget, RunPlot, Shard } from '../../engine/search/index.ts';
import type { FixtureFormat } from '../../fixtures/caseFixture.ts';
import type { Suite } from '../../properties/questions/index.ts';
import type { ChangeRequest, Changes } from './changes.ts';
import type { Diagram } from './diagram.ts';

/** A kind of target. `cli/cases/targets.ts` lists the kinds. */
export interface CaseKind<Case = unknown, Run = unknown, F extends CaseFailure = CaseFailure> {
  /**
   * @param name the value of `--target` after its first colon.
   * @throws TargetError if it cannot be reached.
   */
  open(name: string, options: OpenOptions<Case>): Promise<OpenCaseTarget<Case, Run, F>>;
  /** How its cases are stored, usually by `fixtureFormat`. */
  readonly fixture: FixtureFormat<Case>;
  /** A case in words. It comes with its failure, or with its run where `replay --trace` shows one that passes. */
  describe(scenario: Case, failure?: F, run?: Run): CaseDescription;
  /** The further options of `certify` that it takes. The others are refused. */
  readonly options?: readonly (keyof TargetChoices)[];
  /** What reports call a step. */
  readonly stepNoun?: string;
  /** Sentences on how much was run, in place of the usual ones. */
  extent?(result: CaseResult, run: { readonly seed: number; readonly version?: string | undefined }): string;
}

/** Options of `certify` that only a target can interpret. Each is absent unless the user has given it. */
export interface TargetChoices {
  readonly suite?: readonly Suite[];
  readonly property?: readonly string[];
  /** Parts of the names of fixed scenarios. */
  readonly scenario?: readonly string[] | undefined;
  readonly length?: number;
  /** Names of faults, `all` or `none`. */
  readonly nemesis?: readonly string[] | undefined;
  readonly jobs?: number;
  readonly simulate?: boolean | undefined;
}

/** How a target is opened. */
export interface OpenOptions<Case = unknown> extends TargetChoices {
  /** For `list`, only its properties are read. */
  readonly purpose: 'search' | 'baseline' | 'replay' | 'doctor' | 'list';
  /** The cases that will be replayed, for which a target may have to prepare. */
  readonly cases?: readonly Case[];
  /** Aborted when the user interrupts the command. */
  readonly signal: AbortSignal;
  /** When `--time` is over, as `performance.now()` counts. */
  readonly endMs?: number | undefined;
  /** Called with each step of a case in words, as it begins. */
  readonly onStep?: (text: string) => void;
  /** The folder of the report, in a search. */
  readonly out?: string;
  /** Whether the user names or drafts a list of known deviations. The target then tolerates no bug by itself. */
  readonly hasList?: boolean;
  readonly hasBaseline?: boolean;
  readonly bail?: boolean | undefined;
  readonly seed?: number;
  readonly shard?: Shard | undefined;
}

export type { ListedProperty, UncheckedProperty };

/** A fault as reports list it. */
export interface ListedFault {
  readonly name: string;
  readonly title: string;
  /** What it could hit, such as `the leader`. Reports name those that it did not. */
  readonly targets?: readonly string[] | undefined;
}

/** One of several stores of a target. Its ids begin with its name. */
export interface ListedPart {
  readonly name: string;
  /** What its owner calls it, such as `the service db (database shop)`. */
  readonly title: string;
}

/** An operation and a fault that can meet, each in words such as `a write` and `a crash`. */
export interface ListedPair {
  /** Its name in the totals. */
  readonly id: string;
  readonly operation: string;
  readonly fault: string;
}

/** Something that another machine could try. */
export interface MachineLimit {
  /** Its name in `notPromised`. */
  readonly fault: string;
  readonly what: string;
  /** What to install or allow. */
  readonly remedy: string;
}

/** A target that is ready to run cases. */
export interface OpenCaseTarget<Case = unknown, Run = unknown, F extends CaseFailure = CaseFailure>
  extends CaseTarget<Case, Run, F> {
  readonly properties: readonly ListedProperty[];
  /** Promises that it does not make, or that do not apply. Reports show them, and the verdict does not depend on them. */
  readonly notChecked?: readonly UncheckedProperty[];
  /** Those that the user has left out. Their subjects do not pass. */
  readonly notSelected?: readonly ListedProperty[];
  /** What another run could try and this one does not, each with its reason or remedy. */
  readonly notTried?: readonly string[];
  /** What no run on such a target tries. The first screen leaves them out. */
  readonly usualLimits?: readonly string[] | undefined;
  /** The pairs that its cases can bring about. Reports say which have met. */
  readonly pairs?: readonly ListedPair[] | undefined;
  /** What this machine keeps the run from trying. It is said before the run. */
  readonly machineLimits?: readonly MachineLimit[] | undefined;
  /** What its owner calls it, such as `the service db`. Headlines have that in place of the value of `--target`. */
  readonly systemName?: string | undefined;
  /** Its stores, if it has several. */
  readonly parts?: readonly ListedPart[] | undefined;
  /** What its owner has and the run leaves out, each with its remedy in parentheses. The headline names them. */
  readonly untestedParts?: readonly string[] | undefined;
  /** The services that are left out because their owner has declared them caches. */
  readonly caches?: readonly string[] | undefined;
  /** The data that no backup in its owner's file covers. */
  readonly withoutBackup?: readonly string[] | undefined;
  /** Whether it is a library, which reports call neither a node nor a cluster. */
  readonly isLibrary?: boolean | undefined;
  /** What the verdict rests on, such as an assumption about the system. Reports print these sentences as they are. */
  readonly notes?: readonly string[] | undefined;
  /** The faults that its cases may have. Those that no history shows were not tried either. */
  readonly faults?: readonly ListedFault[];
  /** The histories that it has stored in the report so far, by their paths there. */
  readonly histories?: readonly string[];
  /** How far a search goes where the user does not say. */
  readonly defaults?: Partial<CaseLimits>;
  /** The goals whose cases run only if the user names them. */
  readonly onRequest?: CaseTarget<Case, Run, F>['goals'];
  /** What it calls its release. */
  readonly version?: string | undefined;
  /** The user's own file, at which SARIF and annotations show findings. */
  readonly source?: string;
  /** What `doctor` tries once the target is open. */
  readonly checks?: readonly Check[];
  /** Whether a finding of an earlier run, which may have had other faults, can be tried again. True when absent. */
  canRun?(scenario: Case): boolean;
  /** What to change, given the result of its search. Its own systems have ended by then. */
  changesAfter?(record: Searched, request: ChangeRequest): Promise<Changes>;
  /** Ends all that it has started. After an interrupt, a run may still be under way. */
  close?(): Promise<unknown>;
}

/** A case as reports need it. */
export interface DescribedCase extends CaseDescription {
  readonly size: number;
  /** The content of its file. */
  readonly fixture: unknown;
}

/** The result of a search, with its findings in words. */
export interface Searched {
  readonly result: CaseResult<DescribedCase>;
}

/** A case in words. The texts may quote the target, since every format escapes them. */
export interface CaseDescription {
  /** For each step its action, then optionally its answer and further cells. */
  readonly steps: readonly (readonly string[])[];
  /** The heads of those cells; `action` and `answer` when absent. */
  readonly columns?: readonly string[] | undefined;
  /** Sentences on what the steps start from. */
  readonly setup?: string | undefined;
  /** What should have happened; the title of the property when absent. */
  readonly expected?: string | undefined;
  /** What is wrong, in the words of the target's owner; the kind of the failure when absent. A cause follows a comma. */
  readonly harm?: string | undefined;
  /** Whether writes were lost although no fault had come. */
  readonly isFaultless?: boolean | undefined;
  readonly likeness?: Likeness | undefined;
  /** The usual repair. */
  readonly advice?: string | undefined;
  /** A line for a shell that shows the failure without the kit. */
  readonly proofCommand?: string | undefined;
  readonly timeline?: readonly TimelineEntry[] | undefined;
  readonly logs?: readonly ProgramLog[] | undefined;
  /** The cases that run before the steps. */
  readonly earlier?: readonly string[] | undefined;
  readonly proof?: FailureProof | undefined;
  /** Only a simulation knows the messages and file operations. */
  readonly diagram?: Diagram | undefined;
}

/** Tells which failures are one fact, although they break different promises or have different kinds. */
export interface Likeness {
  /** Violations with the same key make one finding in a report. */
  readonly key: string;
  /** The one with the lowest number stands for them. */
  readonly rank: number;
}

/** What the history of a run shows of its failure. */
export interface FailureProof {
  /** The history, within the report. */
  readonly file: string;
  /** The events that the check cites, and the faults between them. Times are those of the plot. */
  readonly events: readonly {
    readonly line: number;
    readonly atMs: number;
    readonly text: string;
    readonly isCited: boolean;
  }[];
  readonly plot: RunPlot;
  /** When the case began, in the plot. */
  readonly beganMs: number;
  /** All acknowledged writes that are gone. */
  readonly lost?: readonly string[] | undefined;
}

/** What one of the target's programs has printed. */
export interface ProgramLog {
  readonly name: string;
  readonly text: string;
}

/** An event of a run. */
export interface TimelineEntry {
  readonly atMs: number;
  /** Where it has happened, such as a node or the client. */
  readonly lane: string;
  readonly text: string;
  /** Whether a fault of the lane begins or ends here. */
  readonly fault?: 'begins' | 'ends' | undefined;
}
