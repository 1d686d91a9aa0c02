/** What kind of thing a row describes. */
export const subjects = [
  'backend',
  'disk',
  'slots',
  'score',
  'table',
  'tablet',
  'replica',
  'task',
  'hint',
  'cluster',
  'job',
  'snapshot',
  'folder',
  'data',
  'catalog',
] as const;
export type Subject = (typeof subjects)[number];

/** One thing that a client can see. It is named as the scenario names it, so that two targets can be compared. */
export interface Row {
  readonly subject: Subject;
  /** Unique at any moment, for example `replica t1.p1[0] on b2`. */
  readonly name: string;
  /** The names of what it belongs to: backend, disk, tablet, snapshot. */
  readonly owners: readonly string[];
  readonly cells: Readonly<Record<string, string>>;
}

/** What has changed since the moment before. */
export interface Moment {
  /** The command during or after which it was seen, from 1; 0 before the first. */
  readonly step: number;
  readonly atMs: number;
  readonly changed: readonly Row[];
  /** Names of the rows that are no longer there. */
  readonly gone: readonly string[];
}

/** The target's id of something, and the name under which reports show it. */
export interface Alias {
  readonly noun: 'backend' | 'path' | 'tablet' | 'replica' | 'job' | 'snapshot';
  /** For a path: the id of its backend, a slash, and its hash. */
  readonly id: string;
  readonly name: string;
}

/** Everything that a client saw during a scenario, as plain JSON. Its texts are untrusted. */
export interface Timeline {
  /** The first one holds all rows. Of a very long scenario only the end is kept. */
  readonly moments: readonly Moment[];
  readonly aliases: readonly Alias[];
  /** Whether it has a moment for each change within commands that wait. */
  readonly isFine: boolean;
  /** Time passed by itself, so that the same steps on the reference are nothing to compare it with. */
  readonly isRealTime?: true;
}
