import { designOf } from '../../model/design.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { SnapshotFolderView } from '../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  cases,
  convention,
  excuses,
  Folders,
  hasOneLeader,
  Jobs,
  type Say,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import { canDelete, canWork, deletionBoundMs, isPoisoned, isSeen, jobBoundMs } from './conditions.ts';
import { brokenStore, poisoned, unsettled } from './excuses.ts';

/** A folder that nobody needs any more. */
export interface Leftover {
  readonly folder: SnapshotFolderView;
  /** The row of its job; undefined when the history has given it up. */
  readonly row: ClusterSnapshotJobRow | undefined;
  /** Since when it should have been going, on a store that works, in milliseconds of the target's clock. */
  sinceMs: number;
  /** Whether a request to the store may have failed since it was first seen. */
  hadTrouble: boolean;
  /** Whether some of its files went, and not by the kit. */
  isPartial: boolean;
  /** Whether a clean-up has begun since it was left behind, and since a deletion may have failed last. */
  wasCleanedUp: boolean;
  /** How many clean-ups have begun since a fault of the store began or ended. */
  cleanUps: number;
}

/** What a property says about folders that stay. */
export interface LeftoverPromise {
  readonly kind: string;
  readonly message: string;
  concerns(step: SharedDataStep, leftover: Leftover): boolean;
}

const FAILED_UPLOAD = 'failed upload left';

/** The documentation promises that old snapshots are deleted, and says nothing of files that never became one. */
export const failedUploads = {
  [FAILED_UPLOAD]: convention('ClusterSnapshotMgr', 'the files of a failed job are deleted like those of a snapshot'),
};

/** The kind of failure for a folder that stays: the given one if it ever held a snapshot. */
export function kindOfLeftover({ story }: SharedDataStep, { name }: SnapshotFolderView, kind: string): string {
  return story.finished.has(name) ? kind : FAILED_UPLOAD;
}

/**
 * Watches that folders of superseded and failed jobs go within the bound for deletions, as long as the FE is up and the
 * store works.
 */
export function watchLeftovers({ kind, message, concerns }: LeftoverPromise): Watcher<SharedDataStep> {
  const leftovers = new Map<string, Leftover>();
  return (step, say) => {
    if (!canWork(step)) {
      if ([...leftovers.values()].some((leftover) => concerns(step, leftover))) cannotDelete(say, step);
      restart(step, leftovers);
      return;
    }
    const wanted = new Set(leftovers.keys());
    for (const leftover of leftoversIn(step)) {
      const key = Folders.identity(step.after, leftover.folder);
      wanted.delete(key);
      follow(step, leftovers, key, leftover);
    }
    for (const key of wanted) {
      const gone = leftovers.get(key);
      leftovers.delete(key);
      if (gone !== undefined && concerns(step, gone)) say.exercised();
    }
    if (goneAtOnce(step).some((gone) => concerns(step, gone))) say.exercised();
    for (const leftover of cases(say, leftovers.values())) {
      if (!concerns(step, leftover) || mayStay(say, step, leftover)) continue;
      if (step.afterMs - leftover.sinceMs > boundMs(step)) judge(step, say, leftover, kind, message);
    }
  };
}

const cannotDelete = excuses<[SharedDataStep]>({
  ...unsettled,
  ...brokenStore,
  'the leader was away': (step) => !hasOneLeader(step) || !isSeen(step),
});

/** A release without retries deletes in the next clean-up alone, and what fails then waits for the one after it. */
const mayStay = excuses<[SharedDataStep, Leftover]>({
  ...poisoned,
  'this release deletes only in a clean-up': ({ profile }, { wasCleanedUp }) =>
    profile.deleteRetryMs === null && !wasCleanedUp,
});

function boundMs(step: SharedDataStep): number {
  return step.profile.deleteRetryMs === null ? 2 * jobBoundMs(step) : deletionBoundMs(step);
}

function judge(step: SharedDataStep, say: Say, leftover: Leftover, kind: string, message: string): void {
  say.exercised();
  const seconds = Math.round((step.afterMs - leftover.sinceMs) / 1000);
  const state = leftover.row?.STATE ?? 'no longer listed';
  about(say, { job: leftover.folder.name }).violated(
    kindOfLeftover(step, leftover.folder, kind),
    `${message}: ${leftover.folder.name} (${state}) is still there after ${seconds} s`,
  );
}

/** What happens to the store or the FE begins the time anew. */
function restart({ afterMs, command }: SharedDataStep, leftovers: Map<string, Leftover>): void {
  if (command.do === 'restore') leftovers.clear();
  for (const leftover of leftovers.values()) {
    leftover.sinceMs = afterMs;
    leftover.hadTrouble = true;
    leftover.wasCleanedUp = false;
    leftover.cleanUps = 0;
  }
}

/** Several properties watch the same folders, so each must copy what it changes. */
const leftoversIn = memoizedLatest((step: SharedDataStep): readonly Leftover[] => {
  const { after, afterMs } = step;
  return Folders.ownIn(step).flatMap((folder) => {
    const row = Jobs.named(after, folder.name);
    if (row === undefined ? mayOutliveJob(step, folder) : !isLeftBehind(row)) return [];
    // A folder of a job that had ended before the step, but is seen only now, was out of reach meanwhile.
    const hadTrouble = !canDelete(step) || isPoisoned(step) || isLeftBehind(Jobs.named(step.before, folder.name));
    return [{ folder, row, sinceMs: afterMs, hadTrouble, isPartial: false, wasCleanedUp: false, cleanUps: 0 }];
  });
});

/** Folders that nobody needs since this step, and that went within it: a store may delete faster than anybody looks. */
const goneAtOnce = memoizedLatest((step: SharedDataStep): readonly Leftover[] => {
  const { before, after, afterMs, story } = step;
  if (before.jobs === after.jobs || !canDelete(step)) return [];
  return before.bucket.folders.flatMap((folder) => {
    const key = Folders.identity(before, folder);
    const row = Jobs.named(after, folder.name);
    const wasNeeded = !isLeftBehind(Jobs.named(before, folder.name));
    const isGone = isLeftBehind(row) && Folders.withIdentity(after, key) === undefined;
    if (!wasNeeded || !isGone || story.foreign.has(key)) return [];
    return [{ folder, row, sinceMs: afterMs, hadTrouble: false, isPartial: true, wasCleanedUp: true, cleanUps: 1 }];
  });
});

/** A snapshot that is kept needs no row of a job, and a release may forget a failed job before its folder (snapshots.md#history). */
function mayOutliveJob({ after, profile, story }: SharedDataStep, { name }: SnapshotFolderView): boolean {
  const areAllKept = story.automation.state === 'on' && after.snapshots.length <= designOf(profile).keep;
  return profile.trimsFailedJobs || (areAllKept && Jobs.listed(after, name) !== undefined);
}

function isLeftBehind(row: ClusterSnapshotJobRow | undefined): boolean {
  return row?.STATE === 'ERROR' || row?.STATE === 'EXPIRED' || row?.STATE === 'DELETED';
}

function follow(step: SharedDataStep, leftovers: Map<string, Leftover>, key: string, now: Leftover): void {
  const { before, after, command, outcome, afterMs } = step;
  const was = leftovers.get(key);
  if (was === undefined) {
    leftovers.set(key, { ...now });
    return;
  }
  const earlier = Folders.withIdentity(before, key);
  const shrank = earlier !== undefined && Folders.contentOf(earlier) !== Folders.contentOf(now.folder);
  const cleansUp =
    Jobs.turned(step, 'FINISHED').length > 0 || (command.do === 'disableSnapshots' && outcome.kind === 'done');
  // When a fault begins or ends, and after OFF, the deletion has its whole time again.
  const begins = command.do === 'failStore' || command.do === 'breakStore' || command.do === 'heal';
  const cleanedNow = cleansUp && Jobs.named(after, now.folder.name) !== undefined;
  const hasTrouble = !canDelete(step) || isPoisoned(step);
  // Each request that the kit denies can spoil one clean-up. Later ones must not put the deadline off for ever.
  const isNewChance = cleansUp && !was.wasCleanedUp && was.cleanUps <= step.story.armedDeletes;
  leftovers.set(key, {
    folder: now.folder,
    row: now.row,
    sinceMs: begins || isNewChance ? afterMs : was.sinceMs,
    hadTrouble: was.hadTrouble || hasTrouble,
    isPartial: was.isPartial || (shrank && command.do !== 'damageSnapshot'),
    wasCleanedUp: !hasTrouble && (was.wasCleanedUp || cleanedNow),
    cleanUps: begins || isPoisoned(step) ? 0 : was.cleanUps + Number(cleansUp),
  });
}
