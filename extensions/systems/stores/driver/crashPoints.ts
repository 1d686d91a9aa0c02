/**
 * Declares the calls by which the fault `crash-points` saves, records and rewrites the folders of a store's servers.
 * `crashPoints/service.ts` implements them beside the driver, which may be in another process, so they carry only plain data.
 */

import type { Explanation, Rules } from '../../../host/fileSystem/index.ts';

/** A write, with a time by which it was acknowledged. */
export interface Acknowledgement {
  readonly id: string;
  readonly ms: number;
}

/** What decides the states and their order. */
export interface Choice {
  /** Earlier instants are left out. */
  readonly sinceMs: number;
  readonly acknowledged: readonly Acknowledgement[];
  readonly quorum: number;
  /** Whether the others must be able to do without the leader. */
  readonly canLoseLeader: boolean;
  /** Leaves out the states that need a power loss. */
  readonly isKillOnly?: boolean;
  /** From 0 to 1. It chooses among the states of a form, and among the forms. */
  readonly offset: number;
  /** States of this form come before all others. */
  readonly form?: string | undefined;
}

/** A call that is to fail. */
export interface Aim {
  /** The index of a point of `planFailures`. */
  readonly point: number;
  /** Which of the ways to hit it is taken. */
  readonly attempt: number;
}

/** How the next programs are recorded. */
export interface RecordingOptions {
  /** How long each sync is held up. */
  readonly delayMs: number;
  readonly failure?: Aim;
  /** Builds this state of the latest recording first. The new recording is then its follow-up, and does not replace it. */
  readonly after?: number;
}

/** The part of a recording whose calls are to fail. */
export interface Period {
  /** Ends the forms of its calls, such as `in a compaction`. When absent, they say whether the store served already. */
  readonly name?: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** Leaves out the calls of which a like one came earlier. */
  readonly isNewOnly?: boolean;
}

/** The parts of a recording by which a compaction is told from plain writes. */
export interface CompactionMarks {
  /** The first writes. */
  readonly plain: Period;
  /** The call of the driver's `compact`, beside which nothing was written. */
  readonly asked: Period | undefined;
}

/** What the kit knows of a recording that has ended. */
export interface Ending extends Omit<Choice, 'sinceMs'> {
  /** The instants before this time are left out, since another search has their like. */
  readonly fromMs?: number | undefined;
  readonly rules: Rules;
  readonly leader: string | undefined;
}

/** A recording that has seen all that happened to the folders. */
export interface Summary {
  readonly operations: number;
  readonly states: number;
  readonly forms: number;
  /** How many of the first states have one of each form among them. */
  readonly firstRound: number;
  /** How many of the first states follow an acknowledgement that seems to have come too early. */
  readonly suspects: number;
  /** How many of the first states are suspects, or have the form that was asked for. */
  readonly wanted: number;
  /** The kills after each sort of change. Most lie beyond the states that `states` counts. */
  readonly kills: readonly number[];
  /** The few kills that are tried even if the store starts too slowly for the rest. They lie beyond those states too. */
  readonly leastKills: readonly number[];
  /** The states on which the store must also take writes. Some are kills beyond those that `states` counts. */
  readonly toFollow: readonly number[];
  /** Whether commands run on the folders in the place of servers, so that each read is a start. */
  readonly isServerless: boolean;
  /** How many of the states have lost one page. */
  readonly withLostPage: number;
  /** The calls that were made to fail. */
  readonly failures: readonly string[];
  /** Whether a power loss at the end leaves another state than a kill. */
  readonly endsUnsynced: boolean;
  /** The files that were written through `mmap`. A state has those writes only as of the latest sync of the file. */
  readonly mapped: readonly string[];
  /** Whether it lacks such writes although they were synced. From now on they are recorded, so it must be made again. */
  readonly mustBeRepeated: boolean;
}

/** Why the states of a recording would prove nothing. */
export interface Obstacle {
  readonly reason: string;
  /** The kit has failed to record what it should have. Otherwise the store or the machine does not allow it. */
  readonly isFailure?: boolean;
}

/** A state of the latest recording. */
export interface StateChoice {
  /** Its place in the order of the search, or the end of the recording. */
  readonly nth: number | 'last';
  /** What all disks lose at that instant, in place of what the state says. At the end, `nothing` when absent. */
  readonly rule?: 'nothing' | 'everything' | 'all data';
  /** The state as it would be if the syncs that have failed had worked. */
  readonly ifSynced?: boolean;
  /** It is a state of the latest follow-up. */
  readonly isFollowUp?: boolean;
}

/** A state that is now in the folders. */
export interface Built {
  readonly form: string;
  /** The writes that were acknowledged before this time must be there. */
  readonly untilMs: number;
  readonly isPowerLoss: boolean;
  /** A failed sync drops pages as a power loss does. */
  readonly hasLostPage: boolean;
  /** The node that stays down. */
  readonly absent?: string;
}

/** How much a recording holds. */
export interface RecordedWork {
  /** The start of a program counts as several. */
  readonly syncs: number;
  /** The size of the trace, in which each byte that was written takes four. */
  readonly bytes: number;
}

/** Each call but `hasFailed`, `measureWork`, `terminate` and `exits` needs all servers stopped. */
export interface CrashPointCalls {
  /** Remembers the folders. Gives the reason if crash points cannot be tried on them. */
  save(): string | undefined;
  /** Puts back what was saved. */
  restore(): void;
  /** The same, and durably. The service then forgets all recordings. */
  end(): void;
  /** Puts back the folders as they were before the first start of their servers. False if they are not known. */
  restoreFirst(): boolean;
  /** Puts back the folders as they were when the latest recording began. False if there is no such way to hit a call. */
  rewind(aim: Aim): boolean;
  /** Records the programs that are started from now on. Gives the state on which a follow-up begins. */
  record(options: RecordingOptions): Built | undefined;
  /** Whether the call that is to fail in this recording has done so. */
  hasFailed(): boolean;
  /** The most that this recording has of one node so far. */
  measureWork(): RecordedWork;
  /** Whether the latest recording shows that logs were rotated or compacted. */
  showsCompaction(marks: CompactionMarks): boolean;
  /** Ends the recording, and enumerates its states. */
  finish(ending: Ending): Summary | Obstacle;
  /** Makes the calls of the latest recording the points that can fail, and gives the form of each. */
  planFailures(period: Period): readonly string[];
  /** Among the first so many states, one that has lost the end of something and no page amid it. */
  findPowerLoss(among: number): number | undefined;
  build(choice: StateChoice): Built;
  /** @param failed the node that has refused to start on the state, whose own disk is then explained. */
  explain(choice: StateChoice, failed?: string): Explanation;
  /** For each id: how many nodes, but for one, have it in the bytes of a file in the state that was built last. */
  copiesOf(ids: readonly string[], absent: string): readonly number[];
  /** Writes the state that was built last into a new folder, as it was before a server ran on it. */
  keep(destination: string, finding: readonly string[], acknowledged: readonly string[], absent?: string): void;
  /** Asks the servers of a node to shut down, and waits for that up to `ms`. */
  terminate(node: string, ms: number): Promise<void>;
  /** The nodes of which a server has ended by itself, each with its last words. */
  exits(): readonly { readonly node: string; readonly text: string }[];
}

/** The one method of a driver through which the calls pass. */
export type CallCrashPoints = <Name extends keyof CrashPointCalls>(
  name: Name,
  ...args: Parameters<CrashPointCalls[Name]>
) => Promise<Awaited<ReturnType<CrashPointCalls[Name]>>>;
