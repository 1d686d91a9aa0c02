import type { Scenario } from '../../model/scenario.ts';

/** The code of a build, as far as is needed to measure its coverage and to compare it with another. It is plain JSON. */
export interface Code {
  /** Those of the classes that implement what the kit judges. Only they have probes. */
  readonly methods: readonly Method[];
  /** For each other source file, a checksum of its class files. */
  readonly others: Readonly<Record<string, number>>;
  /** The probes that were hit while it started. Known only if the code is listed before the first scenario. */
  readonly atStart?: readonly number[];
}

/** A method with probes. The supertypes, fields and annotations of a class count as one without lines, named `<declaration>`. */
export interface Method {
  /** Such as `com/starrocks/catalog/Replica.java`. */
  readonly file: string;
  /** Such as `Replica.isBad`. Overloads share a name, and so do the lambdas of a method. */
  readonly name: string;
  /** The same for the same instructions, wherever they stand in the file. */
  readonly digest: number;
  /** Empty for what belongs to no scenario, such as a static initialiser. */
  readonly lines: readonly SourceLine[];
}

/** Consecutive instructions of one line. Several may have the same number, such as the two parts of the head of a loop. */
export interface SourceLine {
  readonly number: number;
  readonly digest: number;
  /** The indices, in its method, of the lines that it jumps to. */
  readonly targets: readonly number[];
  /** What a pause calls it: by the last call that it makes. Absent if it makes none. */
  readonly call?: string;
  /** Is hit when it begins. */
  readonly probe: number;
  /** A probe for each outcome of each of its conditional jumps. */
  readonly branches: readonly number[];
  /** A probe for each of its calls that look something up, which is hit once the call has found anything. Absent if it has none. */
  readonly lookUps?: readonly number[];
}

/** The probes that a scenario has hit, each with the step that first did: from 1, or 0 for the setup. */
export type Hits = ReadonlyMap<number, number>;

/** A scenario of the corpus that reaches a rare line or branch. */
export interface Way {
  /** The digest of the line. */
  readonly line: number;
  /** The index of the scenario. */
  readonly scenario: number;
  readonly step: number;
  /** How many other ways to the same branch come before it. */
  readonly rank: number;
}

/** Scenarios that together reach the rare branches of a frontend, the most productive first. */
export interface SeedCorpus {
  readonly scenarios: readonly Scenario[];
  /** By the name of the method. */
  readonly ways: Readonly<Record<string, readonly Way[]>>;
  /** The same for the fixtures of bugs: by the name of the method, each rare line with the ids of the fixtures that reach it. */
  readonly fixtures?: Readonly<Record<string, readonly { readonly line: number; readonly ids: readonly string[] }[]>>;
}
