import type { Profile } from '../../../model/profile.ts';
import type { ResultSet } from '../../../model/scenario.ts';
import type { Say } from '../../questions/index.ts';
import { type Shown, shownRows } from '../results.ts';

/** What an answer is about. `computed`: rows that a SELECT has made, or has taken from a table that is no view of the documents. */
export type Subject =
  | 'replicaStatus'
  | 'distribution'
  | 'tablets'
  | 'statistic'
  | 'tasks'
  | 'slots'
  | 'balance'
  | 'snapshots'
  | 'snapshotJobs'
  | 'computed'
  | 'other';

/** One answer of a recorded session. Nobody knows what happened before and after it. */
export interface Answer {
  readonly subject: Subject;
  /** What SHOW PROC has asked for, where the statement is known. */
  readonly path?: string;
  /** Without columns where a client printed none because there was no row. */
  readonly result: ResultSet;
  /** What every row must fulfil. */
  readonly conditions: readonly Condition[];
  readonly limit?: number;
  /** How many rows the system has answered; undefined when nobody can tell. */
  readonly count: number | undefined;
  /** A person has copied it, who may have left out columns and masked or shortened cells. */
  readonly isCopied: boolean;
  /** The client could not read the rows. */
  readonly isMalformed?: true;
}

/** A comparison of a column with constants, as `STATUS != 'OK'` or `BackendId IN (10001, 10002)`. */
export interface Condition {
  readonly column: string;
  readonly values: readonly string[];
  readonly isNegated: boolean;
}

/** What the answers of a session prove by themselves of one property. */
export interface SessionCheck {
  /** The id of the property. */
  readonly property: string;
  /** Tells of what is wrong by the answer that shows it. */
  judge(session: readonly Answer[], sayOf: (answer: Answer) => Say, profile: Profile): void;
}

/** Stands for a cell that was not copied. */
export const LEFT_OUT = '…';

/** Whether a cell was left out, shortened or masked. */
export function isElided(cell: string): boolean {
  return /\.\.|…|\*|xx|^<.*>$|^\[.*\]$|redacted/i.test(cell);
}

/** Whether no row is missing. */
export function hasAllRows({ count, result }: Answer): boolean {
  return count === result.rows.length;
}

export function hasColumns({ result }: Answer, ...names: readonly string[]): boolean {
  return names.every((name) => result.columns.includes(name));
}

/** A check that looks at single answers about this subject. */
export function eachAnswer(
  property: string,
  subject: Subject,
  judge: (answer: Answer, rows: readonly Shown[], say: Say, profile: Profile) => void,
): SessionCheck {
  return {
    property,
    judge: (session, sayOf, profile) => {
      for (const answer of session) {
        if (answer.subject === subject && answer.result.columns.length > 0)
          judge(answer, shownRows(answer.result), sayOf(answer), profile);
      }
    },
  };
}
