/** Declares the types of the steps in a scenario for a store. `../steps.ts` has their schema and their wording. */

/**
 * A node by its role when the scenario began (`leader`, `follower1`), by its place in the driver's list (`node1`), or by
 * its role at the step (`newLeader`, `newFollower`, `lastStarted`). So a scenario means the same after an election, and on
 * another system.
 */
export type NodeRef = string;

/** The roles that are given out at the step, in words. */
export const movingRoles = new Map([
  ['newLeader', 'the node that leads next'],
  ['newFollower', 'a node that does not lead then'],
  ['newFollowers', 'the nodes that do not lead then'],
  ['lastStarted', 'the node that was started last'],
]);

/** A role in words. */
export function wordsFor(ref: NodeRef): string {
  return movingRoles.get(ref) ?? ref;
}

/** A step that begins or ends a fault. A scenario names nodes by their roles; an action gets their names. */
export interface FaultStep {
  readonly do: string;
  readonly nodes: readonly string[];
}

/** The steps that any store can take, or one with a quorum. */
export type OwnStep =
  | { readonly do: 'write'; readonly patient?: boolean; readonly count?: number }
  | { readonly do: 'read'; readonly patient?: boolean }
  | { readonly do: 'startWriters' | 'heal' | 'addNode' | 'writeOldKeys' | 'countCopies' | 'countSurvivors' }
  | { readonly do: 'compact'; readonly ms?: number }
  | { readonly do: 'awaitAnswer' | 'findWorstLoss' | 'deleteAll' }
  | { readonly do: 'outlast'; readonly writes?: number; readonly afterStall?: boolean }
  | { readonly do: 'startTransactions'; readonly contend?: boolean }
  | { readonly do: 'awaitCopy'; readonly node: NodeRef; readonly ms: number }
  | { readonly do: 'wait'; readonly ms: number; readonly untilFailover?: boolean }
  | { readonly do: 'replace' | 'removeNode'; readonly node: NodeRef };

/** The steps that steer by the placement. They number the nodes from 1. */
export type PlacementStep =
  | { readonly do: 'crash' | 'lose'; readonly node: number }
  | { readonly do: 'stayIdle' | 'start' | 'throttle' | 'watch' | 'interrupt' | 'settle' };

/** The steps that rehearse an operator's procedure. */
export type RehearsalStep =
  | { readonly do: 'killCommand' | 'finishProcedure' }
  | { readonly do: 'runProcedure'; readonly name: string; readonly step?: number; readonly ms?: number };

/** `stepSchema` says what each does. */
export type StoreStep = OwnStep | PlacementStep | RehearsalStep | FaultStep;

/** How many writes a node misses in a long outage. */
export const LONG_OUTAGE_WRITES = 20_000;
