import type { History, SharedDataHistory } from '../history/history.ts';
import type { Command, CommandKind, CreateTable, DenseKind, Outcome, TabletCommand } from '../scenario.ts';
import type { SnapshotCommand } from '../snapshot/commands.ts';
import type { AnyMembers, Members } from '../util/schema.ts';
import type { Fault } from './faults.ts';
import type { SuiteWeights } from './switches.ts';

/** What puts a command into the lists of `kinds.ts`, which say what each means. */
export type Trait =
  'quiet' | 'shows' | 'ownTables' | 'wholeCluster' | 'reachesBackends' | 'mayStayOpen' | 'catalog' | 'unseen';

/** A fault as a bar in the timeline of a report. */
export interface Mark {
  readonly text: string;
  /** False where the command ends it. */
  readonly isOn: boolean;
  /** Whether the bar goes on until a command ends it. */
  readonly lasts: boolean;
}

/** All that the kit knows of one kind of command, apart from how each target carries it out. */
export interface Definition<C = Command> {
  /** For the schema of scenarios. */
  readonly description: string;
  readonly members: AnyMembers;
  readonly traits: readonly Trait[];
  /** It makes or ends a fault of a backend. */
  readonly isFault?: true;
  /** How often walks draw it: for each suite, or with one number if only dense scenarios hold it. */
  readonly weight?: number | SuiteWeights;
  /** The command as reports say it. The words may hold untrusted text. */
  words(command: C): string;
  mark?(command: C): Mark;
  /** Its simpler forms, the simplest first. None may have a form that leads back to it. */
  simpler(command: C): readonly Command[];
  /** What ends the fault or the work that it begins on a cluster with backends. */
  end?(command: C): Command;
  /** The command of which it is a special case: properties and the history see that one. */
  general?(command: C, outcome?: Outcome): Command;
  /** Its effect on the history of a cluster with backends, when it has succeeded. */
  record?(command: C, history: History): void;
  recordRefused?(command: C, history: History): void;
  recordIndefinite?(command: C, history: History): void;
  /** Its effect on the history of a cluster with shared data, unless it was refused. */
  recordShared?(command: C, history: SharedDataHistory): void;
  /**
   * The shortest way to see that it does something.
   * @param table has a replica on every backend, and its loads need all of them, so that it does not matter which backend is chosen.
   */
  probe(table: CreateTable): readonly Command[];
}

type Having<C, Part extends keyof Definition> = Required<Pick<Definition<C>, Part>>;

type FaultPart<C> = [C] extends [Fault] ? { readonly isFault: true } : { readonly isFault?: never };

/** Walks on shared data draw a command in several forms, which `engine/scenarios/sharedData/weights.ts` weighs one by one. */
type WeightPart<C> = [C] extends [TabletCommand]
  ? { readonly weight: [C] extends [{ readonly do: DenseKind }] ? number : SuiteWeights }
  : { readonly weight?: never };

type HistoryPart<C> = [C] extends [SnapshotCommand]
  ? Having<C, 'recordShared'>
  : Having<C, 'record'> | Having<C, 'general'>;

/** A definition with all the parts that a command of this type needs. */
type Complete<C> = Definition<C> & { readonly members: Members<Omit<C, 'do'>> } & FaultPart<C> &
  WeightPart<C> &
  HistoryPart<C>;

type CommandOf = { readonly [C in Command as C['do']]: C };

/** A complete definition for each of these kinds. */
export type Definitions<Kind extends CommandKind> = { readonly [Each in Kind]: Complete<CommandOf[Each]> };

/** For a command that has no simpler form. */
export const none = (): readonly Command[] => [];

/** For a command that leaves the history as it is. */
export const nothing = (): void => undefined;

/** The mark of a fault that lasts until a command ends it. */
export const lasting = (text: string, isOn: boolean): Mark => ({ text, isOn, lasts: true });

/** The mark of a fault that takes one step. */
export const momentary = (text: string): Mark => ({ text, isOn: true, lasts: false });
