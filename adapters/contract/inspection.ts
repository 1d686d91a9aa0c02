import type { Point } from '../../model/commands/pause.ts';
import type { Activity } from '../../model/commands/unmodelled.ts';

/** What a system that is watched from inside is checked for. None of it needs a model, so it holds whatever the commands were. */
export const checks = [
  'exception',
  'leak',
  'upgrade',
  'deadlock',
  'cycle',
  'follower',
  'image',
  'restore',
  'rows',
  'credit',
  'visibility',
  'recovery',
  'deletion',
] as const;
export type Check = (typeof checks)[number];

/** Where a thread was. */
export interface Stack {
  /** Who it is and what it does, such as `TabletScheduler holds CatalogRecycleBin and wants the database`. */
  readonly title: string;
  /** The innermost first, as Java prints them. */
  readonly frames: readonly string[];
}

/** A point of the code, and the step in which a scenario has reached it: from 1, or 0 for the setup. */
export interface Aim {
  readonly point: Point;
  readonly step: number;
}

/** One arrival of a thread at a point. */
export interface Passage extends Aim {
  /** How many arrivals there have come before it in its step. */
  readonly skip: number;
  /** The number of its line; 0 at a lock. */
  readonly line: number;
  /** The thread has the lock of a database or a table. */
  readonly isGuarded: boolean;
}

/** The way of one statement, call, task or round through its locks, and through the lines of some methods. */
export interface Trail {
  /** It serves a call of a backend. */
  readonly isCall: boolean;
  readonly passages: readonly Passage[];
}

/** Gives the trails of a run. Of those with the same points it gives only the first, unless it is to keep repeats. */
export type TrailReader = (keepsRepeats?: boolean) => Promise<readonly Trail[]>;

/** Something that a check has found. Its texts are untrusted. */
export interface Incident {
  readonly check: Check;
  /** The same for every instance of one bug, also after a rebuild: no ids and no line numbers. */
  readonly kind: string;
  readonly message: string;
  readonly stacks?: readonly Stack[];
  /** The name of the table that it is about, where the check knows one. */
  readonly table?: string;
  /** What tells the causes of this kind apart. A known deviation can ask for them. */
  readonly facts?: Readonly<Record<string, string | boolean>>;
  /** For a cycle: where each of its threads would have to be held, to make it hang. */
  readonly aims?: readonly Aim[];
  /** Sound builds show it too. It fails no property, and counts only where one of two builds lacks it. */
  readonly isHarmless?: true;
}

/** What the checks have found since they were last asked. It is plain JSON. */
export interface Inspection {
  /** Those that had something to check. */
  readonly checked: readonly Check[];
  readonly incidents: readonly Incident[];
  /** For each fact of the incidents that holds of some tables only, their names. An exception does not name its table. */
  readonly tablesByFact?: Readonly<Record<string, readonly string[]>>;
  /** What the last command was, and what was under way when it began. */
  readonly overlap?: { readonly event: string; readonly during: readonly Activity[] };
}
