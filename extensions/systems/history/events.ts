/**
 * Declares the events of a history: the ordered record of all calls, answers, faults and waits on one system under
 * test, from which checkers reach their verdict. An event is known by its line number, from 1.
 */

import type { Purpose } from '../../../engine/search/index.ts';

/** What a history calls a store or its backup job, such as `store cache`. */
export function partLabel(name: string | undefined, isBackup: boolean): string {
  if (name === undefined) return isBackup ? 'backup' : 'store';
  return isBackup ? `backup of ${name}` : `store ${name}`;
}

/** The first event. */
export interface Opened {
  readonly type: 'opened';
  readonly kind: 'tabletproof-history';
  readonly version: 1;
  /** The release of tabletproof. */
  readonly kit: string;
  readonly date: string;
  /** The values of the driver, which say what the system promises. */
  readonly driver: Readonly<Record<string, unknown>>;
  readonly methods: readonly string[];
  /** The ids of the properties that were selected and are promised. */
  readonly checked: readonly string[];
  /** The deadline of a wait: the driver's, or twice that where a failure is being confirmed. */
  readonly settleMs: number;
  /** What the user has asked for. */
  readonly selection?: {
    readonly seed?: number | undefined;
    readonly suites?: readonly string[] | undefined;
    readonly properties?: readonly string[] | undefined;
    readonly scenarios?: readonly string[] | undefined;
    readonly nemesis?: readonly string[] | undefined;
  };
  /** The names of the fixed scenarios that the run has set out to play. The first released histories lack it. */
  readonly planned?: readonly string[];
  /** Their ids, in the same order. Histories of the version 0.1.0 lack it. */
  readonly plannedIds?: readonly string[];
  /** The name of its store, if the system has several. */
  readonly part?: string;
  /** All parts of the run, if it has several, as {@link partLabel} names them. Each has histories of its own. */
  readonly parts?: readonly string[];
  /** Release 1.0.0 says by this that the parts are a store and its backup job. */
  readonly isJoint?: boolean;
  /** The size of the cluster, if `open` was given one. */
  readonly nodes?: number;
}

/** A scenario begins. Before the first one, the kit waits for the new system. */
export interface ScenarioBegins {
  readonly type: 'scenario';
  /** That of a fixed scenario. Histories of the version 0.1.0 lack it. */
  readonly id?: string;
  readonly name?: string;
  readonly only?: readonly string[];
  /** `search` when absent. */
  readonly purpose?: Purpose;
  /** The number of a random scenario. */
  readonly run?: number;
  readonly steps: readonly { readonly do: string }[];
}

/** A step begins. The final healing has the number of steps. */
export interface StepBegins {
  readonly type: 'step';
  readonly step: number;
  /** The step in words, with the names of its nodes. */
  readonly text: string;
}

/** The kit calls a method of the driver. */
export interface Call {
  readonly type: 'call';
  readonly method: string;
  readonly node?: string;
  readonly args?: readonly unknown[];
}

/** A call returns or throws, however late. One that hangs has no answer. */
export interface Reply {
  readonly type: 'answer';
  /** The line of the call. */
  readonly call: number;
  readonly error?: string;
  readonly value?: unknown;
  /** A read is stored as its difference from the last one that the same method has answered for the same node. */
  readonly added?: readonly string[];
  readonly removed?: readonly string[];
}

/** A direction in which two nodes talk. */
export type Link = readonly [from: string, to: string];

/**
 * What a fault does to its nodes. Those that are `stopped` or `frozen` store nothing. An `unreliable` one may or may not
 * work, and a `damaged` one may hold anything. Only released histories have `impaired`: unreliable, and unable to start.
 */
export const effects = ['stopped', 'frozen', 'unreliable', 'damaged', 'impaired'] as const;

/** What a fault does to links. Packets on a `delayed` link do arrive, but there is no telling when. */
export const linkEffects = ['cut', 'delayed'] as const;

/** One of {@link effects}. */
export type Effect = (typeof effects)[number];

/** A fault is recorded after it has begun and before it ends, so it was certainly in force between the two. */
export interface FaultEvent {
  readonly type: 'fault';
  readonly fault: string;
  readonly edge: 'begins' | 'ends';
  /** The nodes that it hits, or `store`. */
  readonly nodes: readonly string[];
  /** What happens to each of them, such as `crashed`. */
  readonly text: string;
  /** Absent if the nodes must go on working. */
  readonly effect?: Effect;
  /** Only released histories have it. Their nodes were not started while the fault lasted. */
  readonly cannotStart?: boolean;
  /** The directions that it affects, each as two nodes. */
  readonly links?: readonly (readonly string[])[];
  /** `cut` when absent. */
  readonly linkEffect?: (typeof linkEffects)[number];
}

/** Something that is no answer of one call, such as the proof that a fault took effect, or a request to a store. */
export interface Observed {
  readonly type: 'observed';
  readonly what: string;
  readonly value: unknown;
  /** The same in words, for reports. */
  readonly text?: string;
}

/** The kit has stopped waiting for something. Checkers decide from the answers before it what became of that. */
export interface Waited {
  readonly type: 'waited';
  readonly for: string;
  /** The last line before the wait. */
  readonly since: number;
  readonly ms: number;
  /** A try that began after the deadline was still in vain, and the wait was extended. */
  readonly isLate: boolean;
  /** It was in vain, and most of its last calls were not refused promptly, but hung or timed out. */
  readonly isSilent?: boolean;
}

/** A server has ended although nobody stopped it. */
export interface Exited {
  readonly type: 'exited';
  readonly node: string;
  readonly text: string;
}

/** A scenario is over, or the wait for a new system has failed. */
export interface Ended {
  readonly type: 'ended';
  /** Why it did not come to its end. */
  readonly obstacle?: string;
  /** The property whose violation has ended it. */
  readonly violated?: string;
  /** What shows that the machine was too slow for the deadlines of a scenario that has failed. */
  readonly overload?: string;
}

/** The last event. A history without it was cut off. */
export interface Closed {
  readonly type: 'closed';
  /** Its own line, which shows whether another was removed. */
  readonly lines?: number;
  /** A fault of the driver that has left the run without a verdict. */
  readonly problem?: string;
}

/** An event before it has its time. */
export type Untimed =
  Opened | ScenarioBegins | StepBegins | Call | Reply | FaultEvent | Observed | Waited | Exited | Ended | Closed;

/** A line of a history. `atMs` counts from its first. */
export type HistoryEvent = Untimed & { readonly atMs: number };
