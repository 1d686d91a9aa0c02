import type { BugFixture, KnownBug } from '../../fixtures/bugs.ts';

/** A bug of the frontend or the backend, as the list shows it. The texts are Markdown. */
export interface BugRow {
  readonly part: 'FE' | 'BE';
  readonly title: string;
  readonly harm: BugFixture['harm'];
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

/** Whether a bug loses rows or leaves something stuck. */
export function isSevere({ harm }: BugRow): boolean {
  return harm === 'lost for good' || harm === 'stuck';
}
