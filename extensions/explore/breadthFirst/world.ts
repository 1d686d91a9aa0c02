import type { Failure } from '../../../engine/search/finding.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Choose } from '../../../model/replication/draft.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import type { Command } from '../../../model/scenario.ts';
import type { SnapshotRules } from '../../../model/snapshot/rules.ts';
import type { Property } from '../../../properties/questions/index.ts';
import type { Fingerprint } from '../keys/fingerprint.ts';
import type { Verdicts } from './judging.ts';
import type { Scope } from './scope.ts';

/** What to search. */
export interface SearchOptions {
  readonly scope: Scope;
  /** What is promised. */
  readonly profile: Profile;
  /** How the searched system behaves; as promised by default. */
  readonly behaviour?: Profile;
  /** Its decisions about replicated tablets; those of the reference by default. */
  readonly rules?: Rules | undefined;
  /** The same for a cluster with shared data. */
  readonly snapshotRules?: SnapshotRules | undefined;
  readonly properties: readonly Property[];
  /** A search that finds more states than this stops and is not complete. */
  readonly maxStates: number;
  /** Whether to stop at a violation of this property; by default the search goes on. */
  readonly stopsAt?: (property: string) => boolean;
  /** With false, runs are not continued with the epilogue of the scope. */
  readonly ends?: boolean;
  /** Called for every depth whose states are all known. */
  readonly onDepth?: (depth: number, states: number) => void;
  /** Called for every state of replicated tablets before it is expanded. */
  readonly onState?: (state: State) => void;
  /** How many judgements are cached at most; with 0 every transition is judged. */
  readonly mostRemembered?: number;
}

/** What the search needs of a state machine. A `Node` is a state with its history, `Taken` the result of a command. */
export interface World<Node, Taken> {
  readonly first: Node;
  readonly verdicts: Verdicts;
  take(node: Node, command: Command, choose: Choose): Taken;
  /** What is wrong with a transition. */
  judge(taken: Taken): readonly Failure[];
  /** Where a transition leads; undefined if it has changed nothing. Called right after `judge`. */
  reached(taken: Taken): Node | undefined;
  /** Equal only for nodes with the same future. The caller may change it, and the next call overwrites it. */
  key(node: Node): Fingerprint;
  /** Called for every node before it is expanded. */
  leave?(node: Node): void;
  /** Whether the command leads only where another one leads as well. Known once the node has had its key. */
  isRepetition?(node: Node, command: Command): boolean;
  /** Judges the whole run to a node, continued with these commands. */
  end?(node: Node, epilogue: readonly Command[]): readonly Ending[];
}

/** Something that is wrong once these further commands were taken. */
export interface Ending {
  readonly objection: Failure;
  readonly commands: readonly Command[];
}
