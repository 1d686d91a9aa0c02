/**
 * Declares `Checker`, a function that reads the events of a history in order and reports violations, and the context
 * through which it reports. A checker has no clock and calls no driver, so a stored history gives the same results.
 */

import type { Cost, FailureCause, GridCell, Hit, LossExtent, Situation } from '../../../engine/search/index.ts';
import type { Call, HistoryEvent, Opened } from './events.ts';

export { harshnesses } from '../../../engine/search/index.ts';

/** A broken promise. */
export interface Violation {
  readonly property: string;
  /** A few fixed words that tell it from other failures of the property. */
  readonly kind: string;
  readonly message: string;
  /** The usual repair, which reports list under "What to change". */
  readonly advice?: string | undefined;
  /** A line for a shell that shows it without the kit. */
  readonly proofCommand?: string;
  /** A missed deadline. The machine may be at fault, so it counts only if it recurs on a fresh system. */
  readonly isLate?: boolean;
  /** Answers have stayed away for good. Where a slow machine could explain that, it counts only if it recurs. */
  readonly isOutage?: boolean;
  /** A backup job gets no further, so that the rest of its scenario could show nothing. */
  readonly isStandstill?: boolean;
  /** For one that is suspected: nothing can change it any more, and the step only goes on to look for others. */
  readonly isConfirmed?: boolean;
  /** One of {@link harshnesses}, for harm to data. That of a loss otherwise follows from the steps before it. */
  readonly harshness?: number | undefined;
  /** It is reported, but does not decide the verdict. */
  readonly isNote?: boolean;
  /** The events that prove it, such as the acknowledgement of a write and the read that lacks it. */
  readonly lines?: readonly number[];
  /** All acknowledged writes that are gone. */
  readonly lost?: readonly string[];
  /** How much of the data has gone with them. A replay may lack the proof of that, so it is no kind of its own. */
  readonly extent?: LossExtent | undefined;
  /** The step in which it first showed; the current one when absent. */
  readonly step?: number;
  /** Of two violations of one kind, the one with the lower number names its cause better, and is reported. */
  readonly precedence?: number;
  /** Violations with one cause make one finding, whatever their properties. */
  readonly cause?: FailureCause | undefined;
  /** Where a step tries many faults in turn: the steps that try only the one that has failed. */
  readonly steps?: readonly { readonly do: string }[];
}

/** The lines that show a cost, and a sentence about them if the cell's text does not say enough. */
export interface CostProof {
  readonly lines: readonly number[];
  readonly sentence?: string;
}

/** A row of the table. */
export interface RowName {
  /** Occurrences are gathered and compared by this, so it must stay when the words change. */
  readonly id: string;
  readonly happened: string;
}

/** What else is known of an occurrence. */
export interface AboutIncident {
  /** The name under which a budget knows its fault. */
  readonly fault?: string | undefined;
  /** 0 for what follows from the design, and was not tried. 1 when absent. */
  readonly times?: number;
}

/** Takes the next event. An answer comes with its call. Values from a file are untrusted: validate them, or throw. */
export type Follower = (event: HistoryEvent, line: number, call?: Call & HistoryEvent) => void;

/** State that several checkers derive from the events, and by which a session may steer. */
export interface View {
  readonly follow: Follower;
}

/** What a checker knows beside the events, and where its results go. */
export interface CheckContext {
  readonly header: Opened;
  /** The index of the step under way; -1 before the first scenario. */
  readonly step: number;
  /** The first violation since the last scenario ended, also one that is only suspected. */
  readonly failure: Violation | undefined;
  /** Whether the property was selected, and is promised. */
  isChecked(property: string): boolean;
  /** The one view of this class. Ask before the first event. It takes each event before those who have asked for it. */
  view<V extends View>(type: new (context: CheckContext) => V): V;
  /**
   * Violations of properties that the user has left out, or the driver does not promise, are dropped.
   * @throws RangeError for a property that no check of the kind declares.
   */
  fail(...violations: readonly Violation[]): void;
  /**
   * The same, but the session first ends all faults and checks the data. That may show what is really wrong: a late one
   * is dropped for any other violation, and the others for one of their property.
   */
  suspect(...violations: readonly Violation[]): void;
  /** Counts one check of a property. */
  checked(property: string): void;
  /** These events, and the current one, show the situation of a goal: its fault has struck, and something has followed that could break a promise. */
  saw(situation: Situation, ...lines: readonly number[]): void;
  /** Says why a situation was not seen. It is told if the scenario ends without showing its own. */
  doubts(reason: string): void;
  /**
   * Says that a fault did not strike although the machine allows it. The scenario then shows no situation. A fixed one is
   * played again, and leaves the verdict unknown if that does not help, even if its goal is optional.
   */
  failedToInject(reason: string): void;
  /**
   * Says that this system or these options do not allow what the scenario is for. The verdict does not wait for its goal,
   * which is listed as not seen. These properties are listed as not checked, unless they fail.
   * @param reason ends with the option that would allow it.
   */
  cannotCheck(reason: string, ...properties: readonly string[]): void;
  /** Puts a fact into the certificate, if this is a fixed scenario and it passes. Say only what these events show. */
  state(fact: string, ...lines: readonly number[]): void;
  /** Says how often a fault has hit a target on this system so far. It counts if the scenario passes. */
  hit(hit: Hit): void;
  /** Says that an operation has met a fault, by the id of their pair. It counts whether or not the scenario passes. */
  met(pair: string): void;
  /** Counts acknowledged writes that were read after the faults had ended. They count if the scenario passes. */
  readBack(writes: number): void;
  /** Counts the forms of crash states, and those that had no time to be tried. They count if this is a fixed scenario and it passes. */
  forms(all: number, untried: number): void;
  /** Adds the current event to the timeline, in the lane of a node, of `client` or of `store`. */
  note(lane: string, text: string): void;
  /** Adds one occurrence to a row of the table with which the report begins. It counts whether or not the scenario passes. */
  incident(row: RowName, costs: readonly Cost<CostProof>[], about?: AboutIncident): void;
  /** Says what became of a fault at one request. */
  cell(cell: GridCell): void;
}

/** Makes the follower for one history. */
export type Checker = (context: CheckContext) => Follower;
