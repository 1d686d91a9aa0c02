/** What tells one finding from another: a property, and the way in which it failed. */
export interface FailureKind {
  readonly property: string;
  /** An id in a few words, which users' files name. Shrinking keeps it, and so must later releases. */
  readonly kind: string;
}

/** A broken property, as one run shows it. */
export interface Failure extends FailureKind {
  readonly message: string;
}

/** How often a case was run again, and how often it then failed in the same way. */
export interface Repetition {
  readonly runs: number;
  readonly failures: number;
}

/** One kind of failure, with the best case that is known to show it. Plain JSON. */
export interface Finding<Case = unknown, F extends Failure = Failure> {
  readonly failure: F;
  readonly scenario: Case;
  /** The number of the generated case, from 1. Fixed and stored cases have 0. */
  readonly run: number;
  /** The name of the generator or the fixed case. */
  readonly source?: string;
  readonly repetition?: Repetition;
}

/** The key under which a search keeps a finding. */
export function findingKey({ property, kind }: FailureKind): string {
  return `${property}: ${kind}`;
}
