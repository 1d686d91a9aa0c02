import type { BugFixture, KnownBug } from '../../fixtures/bugs.ts';

/** A bug of the frontend or the backend, as the list shows it. The texts are Markdown. */
export interface BugRow {
  readonly part: 'FE' | 'BE';
  readonly title: string;
  readonly harm: BugFixture['harm'] | KnownBug['listedAs'];
  /** Equal for findings that count as one bug. */
  readonly cause: string;
  readonly needs: string | undefined;
  readonly seenOn: string;
  readonly fixedIn: string | undefined;
  /** Whether a real cluster has shown it. */
  readonly isConfirmed: boolean;
  /** What a real cluster has shown, or why none has. */
  readonly cluster: string;
  readonly on41: KnownBug['on41'];
  /** Whether the script of its report has shown it on a real cluster of 4.1. */
  readonly isConfirmedOn41: boolean;
  /** The path of its report from the repository's root. */
  readonly report: string | undefined;
  /** Links to its cause and fixtures. */
  readonly links: readonly string[];
}

/** Whether a bug loses rows, returns wrong ones or blocks something. */
export function isSevere({ harm }: BugRow): boolean {
  return harm === 'lost for good' || harm === 'wrong rows' || harm === 'stuck';
}

/** Whether a bug counts in the headline: it is severe, has no known fix, and a real cluster of 4.1 has shown it. */
export function isHeadline(bug: BugRow): boolean {
  return isSevere(bug) && bug.fixedIn === undefined && bug.isConfirmedOn41;
}

/** The distinct causes of findings, in their order. */
export function causesOf(bugs: readonly BugRow[]): readonly string[] {
  return [...new Set(bugs.map(({ cause }) => cause))];
}
