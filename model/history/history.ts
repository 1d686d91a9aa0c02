import type { Profile } from '../profile.ts';
import type { Outcome, SetConfig, TabletRef } from '../scenario.ts';
import type { SnapshotInterval } from '../snapshot/interval.ts';
import type { ReplicaStatusRow } from '../views/replication.ts';
import type { Ledger } from './ledger.ts';
import type { Story } from './story.ts';

/** What a command on a cluster with backends is entered into, and by what. */
export interface History {
  readonly ledger: Ledger;
  readonly outcome: Outcome;
  readonly seen: Seen;
  readonly profile: Profile;
}

/** What a client saw once the command had ended, as far as the history needs it. */
export interface Seen {
  readonly nowMs: number;
  /** Undefined when the table is not there. */
  partitionsOf(table: string): readonly string[] | undefined;
  /** The visible version of a partition; 0 when it is not there. */
  versionOf(table: string, partition: string): number;
  replicasIn(table: string, partitions: readonly string[]): readonly ReplicaStatusRow[];
  /** The replicas on a backend: of one tablet, or of all. */
  replicasOn(backend: string, tablet?: TabletRef): readonly { readonly tablet: TabletRef; readonly id: string }[];
  /** The ids of the replicas that are being cloned to backends of the cluster. */
  unfinishedReplicas(): readonly string[];
  /** The ids of the tablets of a partition that need repair; undefined where the target lists repair hints. */
  needyUnlessListed(table: string, partition: string): readonly string[] | undefined;
  /** Whether the setting may leave a path with more clones than slots. */
  mayExceedSlots(setting: SetConfig): boolean;
  /** Whether every path shows the configured number of slots, and runs no more clones than that. */
  fitsSlots(ledger: Ledger): boolean;
}

/** The same for a cluster with shared data. Its methods enter what only the listings of jobs and of the bucket can tell. */
export interface SharedDataHistory {
  readonly story: Story;
  /** When the command had ended. */
  readonly afterMs: number;
  /** Whether a leader ran then. */
  readonly isUp: boolean;
  turnedOn(volume: string | undefined, interval: SnapshotInterval | undefined): void;
  turnedOff(): void;
  createdTable(table: string): void;
  wrote(load: string, table: string): void;
  droppedVolume(volume: string): void;
  copiedVolume(volume: string, location: string): void;
  damagedSnapshot(): void;
}
