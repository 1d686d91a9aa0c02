import { type Cited, cited } from '../clauses.ts';
import type { Command, Outcome } from '../scenario.ts';
import type { Cut, ImagePart, Job, Meta, SnapshotManager } from './state.ts';

/**
 * Places at which a mutant or a sound variant can depart from the reference, although the documents decide nothing there. The
 * state machine asks them as `planted.name(...)`. In the reference they change nothing, so a reader may pass over them.
 */
export interface SnapshotFaultPoints extends Guards, Filters, Switches {}

/** Why a snapshot cannot be made by hand (S01). */
export const NOT_BY_HAND = 'Getting syntax error: cluster snapshots are only created by the system';

/** They leave a step out. The reference answers `true` to each. */
interface Guards {
  /** Whether a delete that the store has refused counts as one that failed. */
  noticesFailedDelete(): boolean;
  /** Whether the feature is off once OFF has answered. */
  offSwitchesOff(): boolean;
  /** Whether a dropped table's data stays until it is erased. */
  keepsDataOfDropped(): boolean;
  /** Whether a vacuum spares the logs of loads that are not visible yet. */
  keepsPendingLogs(): boolean;
  /** Whether committed loads are published when an FE comes up. */
  publishesAfterStart(): boolean;
  /** Whether the files that a broken-off restore left behind go before the next one. */
  clearsLocalFiles(): boolean;
  /** Whether volumes are changed when no FEs are listed. */
  sectionsAreIndependent(): boolean;
  /** Whether a cluster comes up with a function whose JAR is not there. */
  startsWithoutJars(meta: Meta): boolean;
  /** Whether an image of this metadata holds this kind of object. */
  imageHolds(part: ImagePart, meta: Meta): boolean;
}

const referenceGuards: Cited<Guards> = {
  noticesFailedDelete: cited(['S06', 'S07'], () => true),
  offSwitchesOff: cited(['S07'], () => true),
  keepsDataOfDropped: cited(['S11'], () => true),
  keepsPendingLogs: cited(['S11'], () => true),
  publishesAfterStart: cited(['S10'], () => true),
  clearsLocalFiles: cited(['S12'], () => true),
  sectionsAreIndependent: cited(['S16'], () => true),
  startsWithoutJars: cited(['S10'], () => true),
  imageHolds: cited(['S10'], () => true),
};

/** They change a value on its way. The reference gives the value back as it is. */
interface Filters {
  /** The keys that are deleted, of those that were listed. */
  keysToDelete(keys: readonly string[]): readonly string[];
  /** The job whose folder is deleted after a job has failed, given the newest that is FINISHED. */
  deletedAfterFailure(failed: Job, live: Job | undefined): Job;
  /** The other jobs after one has failed. */
  othersAfterFailure(jobs: readonly Job[]): readonly Job[];
  /** The volume for snapshots after an ON that was not refused, given the one before it and the one that it wanted. */
  volumeAfterOn(current: string | undefined, wanted: string): string;
  /** The volume for snapshots after a refused ON that wanted another one. */
  volumeAfterRefusal(current: string | undefined, wanted: string): string | undefined;
  /** The feature as a restarted or another FE finds it (snapshots.md#restarts). */
  managerOfNewLeader(manager: SnapshotManager): SnapshotManager;
  /** The metadata as a restarted or another FE finds it, given what was journaled and the newest image. */
  metaOfNewLeader(journaled: Meta, image: Meta): Meta;
  /** The id of a new job, given the cluster's next id and the newest job's. */
  jobId(nextId: number, lastId: number | undefined): number;
  /** The image that is put into the bucket: the one that was captured, or the newest local one. */
  imageOf<T extends { readonly journalId: number }>(captured: T, local: T): T;
  /** Whether an object can be put, given whether the store would take it. */
  canPut(isTaken: boolean): boolean;
  /** The message of a job that has failed for this reason. */
  errorMessage(reason: string): string;
  /** The metadata of the cluster, given both images and what the FE had before it was wiped. */
  restoredCut(images: Cut, before: Cut): Cut;
  /** The FE journal's newest id once the image was loaded. */
  journalIdAfterRestore(imageId: number): number;
  /** Whether the feature is ON after a restore, given the volume at the capture. */
  volumeAfterRestore(volume: string | undefined): string | undefined;
}

const referenceFilters: Cited<Filters> = {
  keysToDelete: cited(['S06'], (keys) => keys),
  deletedAfterFailure: cited(['S06', 'S09'], (failed) => failed),
  othersAfterFailure: cited(['S06', 'S09'], (jobs) => jobs),
  volumeAfterOn: cited(['S02'], (_current, wanted) => wanted),
  volumeAfterRefusal: cited(['S02'], (current) => current),
  managerOfNewLeader: cited(['S02'], (manager) => manager),
  metaOfNewLeader: cited(['S10'], (journaled) => journaled),
  jobId: cited(['S09'], (nextId) => nextId),
  imageOf: cited(['S03', 'S05', 'S10'], (captured) => captured),
  canPut: cited(['S05'], (isTaken) => isTaken),
  errorMessage: cited(['S09'], (reason) => reason),
  restoredCut: cited(['S10', 'S12'], (images) => images),
  journalIdAfterRestore: cited(['S12'], (imageId) => imageId),
  volumeAfterRestore: cited(['S12'], (volume) => volume),
};

/** They switch on behaviour that the reference does not have. Only `adapters/planted/` asks them. */
interface Switches {
  /** Why a statement is not even looked at; undefined when it is. `serial` is another number for each state. */
  rejection(command: Command, serial: number): string | undefined;
  /** Whether a statement is answered with success without being carried out. */
  skips(command: Command): boolean;
  /** Whether a job goes on after the store has refused an object. */
  goesOnAfterFailedPut(): boolean;
  /** Whether the objects of a FINISHED snapshot are written again. */
  rewritesFinished(): boolean;
  /** Whether a delete that fails ends the job that has just finished as well. */
  failedDeleteEndsJob(): boolean;
  /** Why OFF is refused when it could not delete everything, or undefined (interpretation 24). */
  incompleteOffRefusal(): string | undefined;
  /** Why a statement that makes a snapshot by hand is refused, or undefined: then a job starts. */
  manualRefusal(): string | undefined;
}

const referenceSwitches: Cited<Switches> = {
  rejection: cited(['S02', 'S07', 'S10'], () => undefined),
  skips: cited(['S10'], () => false),
  goesOnAfterFailedPut: cited(['S05', 'S06'], () => false),
  rewritesFinished: cited(['S05'], () => false),
  failedDeleteEndsJob: cited(['S06'], () => false),
  incompleteOffRefusal: cited(['S07'], () => undefined),
  manualRefusal: cited(['S01'], () => NOT_BY_HAND),
};

export const referenceSnapshotFaultPoints: Cited<SnapshotFaultPoints> = {
  ...referenceGuards,
  ...referenceFilters,
  ...referenceSwitches,
};

/** The places at which the model lets foreign code run. The reference has none of these members. `Step` is the step in the making. */
export interface SnapshotEffects<Step> {
  /** The answer to a command that is not carried out as usual. */
  answerInstead?(draft: Step, command: Command): Outcome | undefined;
  /** Whether a job goes on although an object was not put. */
  ignoresFailedPut?(draft: Step): boolean;
  afterFinish?(draft: Step, jobId: number): void;
  /** A folder could not be deleted, in the clean-up of this job or of none. */
  afterFailedDelete?(draft: Step, jobId: number | undefined, dir: string): void;
  /** Why OFF is refused when a delete has failed. */
  refusalOfOff?(draft: Step): string | undefined;
}
