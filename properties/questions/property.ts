import type * as fc from 'fast-check';
import type { Capability, Check, LawCall, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Design } from '../../model/design.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Story } from '../../model/history/story.ts';
import type { Edition, Profile } from '../../model/profile.ts';
import type { Command, CommandKind, Outcome } from '../../model/scenario.ts';
import { type SubjectName, subjectNames } from '../../model/subjects.ts';
import type { SharedDataView } from '../../model/views/sharedData.ts';
import type { Based } from './basis.ts';

/** Whether a certificate needs the property to have been judged: a MUST with nothing to judge forbids one, a SHOULD does not. */
export type Level = 'must' | 'should';

/** The parts into which the specification is divided. Each has scenarios of its own. */
export const suites = ['replication', 'operations', 'balancing', 'snapshot', 'restore'] as const;
export type BaseSuite = (typeof suites)[number];

export { type SubjectName, subjectNames };

/** What can be certified by itself. */
export type Suite = BaseSuite | SubjectName;

/** All names of those, the subjects first. */
export const suiteNames: readonly Suite[] = [...new Set([...subjectNames, ...suites])];

/** One command with what a client saw before and after it. */
export interface Step {
  readonly index: number;
  readonly command: Command;
  /** The command as the scenario has it. It differs where it is a special case of `command`, as a drop without FORCE is of a drop. */
  readonly issued?: Command;
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
  /** What the kit had done to the system before this command. */
  readonly ledger: Ledger;
  readonly profile: Profile;
  /** The target runs in real time, so that a round of its checker or scheduler may lie between any two looks. */
  readonly isRunning?: true;
  /** The target is a real system, running or stepped: it knows only what its backends have reported, and what its journal has kept. */
  readonly isReal?: true;
}

/** How a property speaks while it judges. One call of the property is one case, unless it says `endCase`. */
export interface Say {
  /** It had something to judge. That does not count if it skips the same case, before or after, and finds no violation in it. */
  exercised(): void;
  /** It had something to judge, and declines. `reason` is a short clause, the same each time: `the last copy was removed`. */
  skipped?(reason: string): void;
  /** What it says from here on is about another case: another task, tablet or demand. */
  endCase?(): void;
  /**
   * What it promises does not hold. `kind` names the divergence, the same for every instance of one bug.
   *
   * @param facts what tells the causes of this kind apart, where there are several.
   * @param subject what it is about; `about` makes one from a row. When absent, it is what the command was aimed at if the property
   *   judges outcomes, and otherwise the cluster as a whole.
   */
  violated(kind: string, message: string, facts?: Facts, subject?: Subject): void;
}

/** What a failure is about. A replica is a tablet and a backend; a task stands for its tablet. */
export interface Subject {
  /** The id of a tablet. */
  readonly tablet?: string;
  /** The id of a backend. */
  readonly backend?: string;
  /** The hash of a storage path of that backend. */
  readonly path?: string;
  readonly table?: string;
  /** The label of a load. */
  readonly load?: string;
  /** A snapshot job, by the name of its snapshot. */
  readonly job?: string;
  /** The ids of the tablets that a load writes, a query reads or a count includes. Any one of them can make it fail. */
  readonly tablets?: readonly string[];
}

/** What a client saw around a failure, in a few words that are the same each time: no ids, no numbers. A known deviation can ask for them. */
export type Facts = Readonly<Record<string, string | boolean>>;

interface Described extends Based {
  /** The prefix of its group and a number, for example `WQ-3` or `SN-2`. */
  readonly id: string;
  readonly title: string;
  readonly clauses: readonly string[];
  readonly level: Level;
  readonly suite: Suite;
  /** It speaks for a clause of this later edition, and is judged only by a profile of that one. */
  readonly edition?: Edition;
  /** Whether a system of this profile promises it at all; every one does when absent. */
  readonly appliesTo?: (profile: Profile) => boolean;
  /** The promise in other words, where a declared design changes it. */
  readonly titleFor?: (design: Design) => string | undefined;
  /** What a target must be able to do for this property to say anything. */
  readonly needs: readonly Capability[];
  /** For a core promise: what takes the place of `needs` on a target that is audited from outside. */
  readonly needsFromOutside?: readonly Capability[];
  /** Without any of these there is hardly ever anything to judge: where a target can do none of them, that is why it stays vacuous. */
  readonly occasions?: readonly Capability[];
  /** It judges what one statement has shown by that alone: neither the state of the system nor other answers matter. */
  readonly isAboutAnswers?: true;
  /**
   * The kinds of its failures that one occurrence proves; `true` for all. Where time passes by itself, any other failure counts only
   * when it comes again, because looks at different moments can show what never was.
   *
   * Say it where no timing could mislead the property: it goes by what the kit itself did, by what a played backend has witnessed, or
   * by one answer that contradicts itself. For example `conclusive: ['acknowledged load is gone']`, or `conclusive: true`.
   */
  readonly conclusive?: true | readonly string[];
  /**
   * The kinds of its failures that mean lost rows. They are judged even on a subject that a known deviation has damaged.
   * A property whose purpose is to guard rows lists the exceptions instead, so that a new kind counts as a loss until somebody says otherwise.
   */
  readonly losesRows?: readonly string[] | { readonly except: readonly string[] };
  /** The kinds of its failures that mean a destroyed snapshot. A later snapshot does not bring that one back. */
  readonly destroysSnapshot?: readonly string[];
  /** It judges no step, but what this check inside the target reports. */
  readonly check?: Check;
  /** Judges the same promise once more, where the backends tell what they see; gives a fresh watcher for each run. */
  readonly witness?: () => Watcher;
}

/** Judges a pure decision of the target. */
export interface LawProperty extends Described {
  readonly form: 'law';
  /** The most samples, where one takes long to draw and to judge; as many as of every law when absent. */
  readonly samples?: number;
  /** Samples of questions that are judged together; `profile` gives the numbers that the answers depend on. */
  questions(profile: Profile): fc.Arbitrary<readonly LawCall[]>;
  /** What is wrong with the answers, or undefined. The answers are untrusted. */
  judge(calls: readonly LawCall[], answers: readonly unknown[], profile: Profile): string | undefined;
  /** The kind of its failures; `law broken` when absent. */
  readonly kind?: string;
  /** Of a law that is a convention, the part that the documentation demands. It is judged where the whole has failed. */
  readonly essence?: { readonly kind: string; readonly judge: LawProperty['judge'] };
}

/** The essence of a law as a law of its own; none where it has none. */
export function essenceOf({ essence, ...law }: LawProperty): readonly LawProperty[] {
  return essence === undefined ? [] : [{ ...law, ...essence }];
}

/** Judges how commands of these kinds ended, given what was seen before and after. */
interface AboutOutcomes<S> {
  readonly form: 'outcome';
  readonly on: readonly CommandKind[];
  /** It allows for whatever happens by itself while the command lasts, so that it judges even then: all its commands, or those listed. */
  readonly allowsForTime?: true | readonly CommandKind[];
  judge(step: S, say: Say): void;
}

/** Judges a whole run; `start` gives a fresh watcher for each. */
interface AboutRuns<S> {
  readonly form: 'eventually';
  start(): Watcher<S>;
}

export type Watcher<S = Step> = (step: S, say: Say) => void;

/** Judges single observations. */
interface AboutObservations {
  readonly form: 'always';
  /** `tablet`: called for each tablet that a step has touched. `tasks`: called without one, when tasks or slots have changed. */
  readonly of: 'tablet' | 'tasks';
  /** For what must not last; gives a fresh watcher for each run. */
  readonly watcher?: () => Watcher;
  judge(step: Step, say: Say, tablet: TabletView | undefined): void;
}

/** Judges two successive observations. */
interface AboutChanges {
  readonly form: 'step';
  /** `tablet`: called for each touched tablet as it was and is. `all`: called without one, at every step. */
  readonly of: 'tablet' | 'all';
  /** Called only after commands of these kinds; after every command when absent. */
  readonly only?: readonly CommandKind[];
  judge(step: Step, say: Say, before: TabletView | undefined, after: TabletView | undefined): void;
  /** For the cases that span several of those steps; gives a fresh watcher for each run. */
  readonly watcher?: () => Watcher;
}

/** Judges pure decisions, and clusters that keep replicated tablets. */
export type TabletProperty =
  | LawProperty
  | (Described &
      (({ readonly of?: undefined } & (AboutOutcomes<Step> | AboutRuns<Step>)) | AboutObservations | AboutChanges));

/** One command on a shared-data cluster with what a client saw before and after it. */
export interface SharedDataStep {
  readonly index: number;
  readonly command: Command;
  readonly outcome: Outcome;
  readonly beforeMs: number;
  readonly afterMs: number;
  readonly before: SharedDataView;
  readonly after: SharedDataView;
  /** What had happened to the cluster before this command. */
  readonly story: Story;
  readonly profile: Profile;
  /** The target runs in real time, so that its clock is known only roughly. */
  readonly isRunning?: true;
}

/** Judges shared-data clusters. */
export type SharedDataProperty = Described & { readonly of: 'sharedData' } & (
    | AboutOutcomes<SharedDataStep>
    | { readonly form: 'always' | 'step'; judge(step: SharedDataStep, say: Say): void }
    | AboutRuns<SharedDataStep>
  );

/** Fails when a check inside the target reports an incident. It holds on either kind of cluster, whatever the commands were. */
export interface IncidentProperty extends Described, AboutRuns<Step> {
  readonly of?: undefined;
  readonly check: Check;
}

/** Something that a system must do or never do, with the clauses that promise it. */
export type Property = TabletProperty | SharedDataProperty;

/** Whether the property judges shared-data clusters. */
export function isAboutSharedData(property: Property): property is SharedDataProperty {
  return property.form !== 'law' && property.of === 'sharedData';
}

/** Whether one occurrence of this failure proves it. A property without a basis is the user's own, and is taken at its word unless it says otherwise. */
export function isConclusive({ form, basis, conclusive = basis === undefined || [] }: Property, kind: string): boolean {
  return form === 'law' || conclusive === true || conclusive.includes(kind);
}

/** The verdicts on a property, the better first. */
export const verdicts = ['pass', 'vacuous', 'unknown', 'fail'] as const;
export type Verdict = (typeof verdicts)[number];
