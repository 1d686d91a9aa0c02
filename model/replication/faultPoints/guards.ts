import { type Cited, cited } from '../../clauses.ts';
import type { Backend, Tablet, Task, TaskState } from '../state.ts';

/** Fault points that leave a step out. The reference answers `true` to each, and so leaves nothing out. */
export interface Guards {
  /** Whether the leader remembers which replica a finished move has made superfluous. */
  remembersMoved(): boolean;
  /** Whether a lagging replica is repaired before a new one is made for one that has to leave. */
  catchesUpFirst(): boolean;
  /** Whether a lagging replica is repaired when no backend can take a missing one. */
  catchesUpInstead(): boolean;
  /** Whether a lagging replica is passed over while its backend is dead. */
  sparesDeadReplica(): boolean;
  /** Whether a move between two disks of a backend changes where the replica lies. */
  switchesPath(): boolean;
  /** Whether a clone that ends like this takes its unfinished copy away. */
  removesUnfinishedCopy(ended: TaskState, type?: Task['type']): boolean;
  /** Whether an incremental clone that found versions missing asks for a full one. */
  asksForFullClone(): boolean;
  /** Whether a lost replica makes room for its successor although a load that wrote to it is unfinished, and perhaps committed. */
  forcesAtOnce(isCommitted?: boolean): boolean;
  /** Whether a new copy that is behind is repaired before anything of its tablet is removed. */
  marksForFurtherRepair(): boolean;
  /** Whether a new leader removes the copies whose clones were still running. */
  dropsOrphans(): boolean;
  /** Whether the checker's round looks at this tablet. */
  checks(bucket: number): boolean;
  /** Whether a query reads this tablet. */
  reads(bucket: number): boolean;
  /** Whether an ended task frees its tablet for the next one. */
  freesTablet(ended: TaskState, type?: Task['type']): boolean;
  /** Whether the FE learns that the data of a replica has vanished from its disk. */
  noticesLoss(backend?: Backend, tablet?: Tablet): boolean;
  /** Whether the FE learns that a replica has lost its newest version. */
  noticesLostVersion(): boolean;
  /** Whether a tablet report makes up for the lost answer to a publication. */
  learnsFromReports(): boolean;
  /** Whether DROP BACKEND without FORCE looks for tablets that have one replica. */
  keepsOnlyReplica(): boolean;
  /** Whether a drop without FORCE looks for committed loads. */
  sparesCommitted(): boolean;
  /** Whether what was dropped without FORCE can be recovered. */
  keepsRecycled(): boolean;
  /** Which ends of a clone occupy a slot. */
  occupiesSlot(end: 'source' | 'destination'): boolean;
  /** Whether a clone that ends like this gives its slots back. */
  releasesSlots(ended: TaskState, type?: Task['type']): boolean;
  /** Whether a round of the scheduler takes over a new number of slots before it starts clones, rather than afterwards. */
  updatesSlotsFirst(): boolean;
  /** Whether the slots of a path that is gone are forgotten. */
  forgetsSlots(): boolean;
  /** Whether CANCEL DECOMMISSION BACKEND ends a decommission. */
  cancelsDecommission(): boolean;
  /** Whether a replica that holds the version of a committed load lets it become visible; `written`: the load itself has brought it. */
  countsForPublication(written: boolean): boolean;
  /** Whether a part of the publication of a load covers the nth of its partitions. */
  publicationCovers(part: 'order' | 'quorum' | 'version', nth: number): boolean;
}

export const referenceGuards: Cited<Guards> = {
  remembersMoved: cited(['R23'], () => true),
  catchesUpFirst: cited(['R01', 'R07'], () => true),
  catchesUpInstead: cited(['R07', 'R14'], () => true),
  sparesDeadReplica: cited(['R07', 'R08'], () => true),
  switchesPath: cited(['R23'], () => true),
  removesUnfinishedCopy: cited(['R10', 'R11'], () => true),
  asksForFullClone: cited(['R07', 'R08'], () => true),
  forcesAtOnce: cited(['R08', 'R14'], () => true),
  marksForFurtherRepair: cited(['R11', 'R23'], () => true),
  dropsOrphans: cited(['R10', 'R22'], () => true),
  checks: cited(['R06', 'R14'], () => true),
  reads: cited(['R12'], () => true),
  freesTablet: cited(['R09', 'R14'], () => true),
  noticesLoss: cited(['R06', 'R14'], () => true),
  noticesLostVersion: cited(['R06', 'R14'], () => true),
  learnsFromReports: cited(['R02'], () => true),
  keepsOnlyReplica: cited(['R01'], () => true),
  sparesCommitted: cited(['R02'], () => true),
  keepsRecycled: cited(['R01'], () => true),
  occupiesSlot: cited(['R29'], () => true),
  releasesSlots: cited(['R29'], () => true),
  updatesSlotsFirst: cited(['R30'], () => true),
  forgetsSlots: cited(['R29', 'R30'], () => true),
  cancelsDecommission: cited(['R01', 'R14'], () => true),
  countsForPublication: cited(['R02', 'R13'], () => true),
  publicationCovers: cited(['R02'], () => true),
};
