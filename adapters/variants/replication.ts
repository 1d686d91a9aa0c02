import { documentedReasons, type RedundancyReason } from '../../model/replication/decisions/redundancyReasons.ts';
import { referenceRules as reference } from '../../model/replication/rules.ts';
import type { SoundVariant } from './variant.ts';

/**
 * Where replicas go by rank, some reason must single out one of those that nothing is wrong with. No load is high where all scores
 * are 0, so the last place is there once more, for any replica.
 */
const reasons: readonly RedundancyReason[] = [...documentedReasons, 'high load', 'high load'];

/** The order in which redundant replicas go, with two of the reasons in each other's place. */
function orderWith(one: RedundancyReason, other: RedundancyReason): readonly RedundancyReason[] {
  return reasons.map((reason) => (reason === one ? other : reason === other ? one : reason));
}

/** A reserve that no disk has left. */
const BY_SHARE_ALONE = Number.MAX_SAFE_INTEGER;

/** Other ways to keep replicated tablets. */
export const replicationVariants: readonly SoundVariant[] = [
  {
    name: 'bad-mark-during-load-ignored',
    clauses: ['R05'],
    story: 'a replica that was marked bad after it had stored a load still counts for the quorum',
    rules: { countsAsSuccess: ({ lastFailedVersion, state }) => lastFailedVersion < 0 && state !== 'CLONE' },
  },
  {
    name: 'quorum-checked-in-both-phases',
    clauses: ['R03'],
    story: 'the commit of a prepared load fails if it has lost its quorum since',
    rules: { checksQuorumAt: () => true },
  },
  {
    name: 'prepared-loads-expire-in-rounds',
    clauses: ['R03'],
    story: 'prepared loads that have timed out are aborted every 30 seconds',
    rules: { preparedUntilMs: (preparedMs, timeoutMs) => 30_000 * Math.ceil((preparedMs + timeoutMs) / 30_000) },
  },
  {
    name: 'refusals-in-other-words',
    clauses: ['R03', 'R04'],
    story: 'refusals begin with words of their own',
    rules: { reasonTold: (reason) => `this cannot be done. ${reason}` },
  },
  {
    name: 'leaving-replicas-not-read',
    clauses: ['R12'],
    story: 'queries leave out replicas that are about to go',
    rules: {
      isReadable: (replica, isAlive, version) =>
        replica.state === 'NORMAL' && reference.isReadable(replica, isAlive, version),
    },
  },
  {
    name: 'heartbeats-every-2-seconds',
    clauses: ['R08'],
    story: 'backends are asked every 2 seconds whether they live',
    profile: { heartbeatIntervalMs: 2_000 },
  },
  {
    name: 'silence-tolerated-for-10-seconds',
    clauses: ['R08'],
    story: 'the replicas of a dead backend are replaced only when it has been silent for 10 seconds',
    stated: { backendDownToleranceMs: 10_000 },
  },
  {
    name: 'one-missed-heartbeat-tolerated',
    clauses: ['R08'],
    story: 'a backend is dead when it has not answered twice in a row',
    profile: { heartbeatRetryTimes: 1 },
  },
  {
    name: 'no-task-without-a-source',
    clauses: ['R09', 'R10'],
    story: 'a tablet is queued for a clone only when there is a replica to copy from',
    profile: { queuesWithoutSource: false },
  },
  {
    name: 'checked-every-10-seconds',
    clauses: ['R06'],
    story: 'the checker looks at all tablets every 10 seconds',
    profile: { checkerIntervalMs: 10_000 },
  },
  {
    name: 'checked-every-30-seconds',
    clauses: ['R06'],
    story: 'the checker looks at all tablets every 30 seconds',
    stated: { checkerIntervalMs: 30_000 },
  },
  {
    name: 'scheduled-twice-a-second',
    clauses: ['R09'],
    story: 'the scheduler has two rounds a second',
    profile: { schedulerIntervalMs: 500 },
  },
  {
    name: 'repairs-wait-5-seconds',
    clauses: ['R09'],
    story: 'a repair begins 5 seconds after the tablet was found unhealthy',
    stated: { repairDelayMs: 5_000 },
  },
  {
    name: 'last-come-first-served',
    clauses: ['R09'],
    story: 'of equally urgent tasks that were looked at equally long ago the newest goes first',
    rules: {
      compareTasks: (left, right) =>
        reference.compareTasks({ ...left, id: 0 }, { ...right, id: 0 }) || right.id - left.id,
    },
  },
  {
    name: 'full-queue-takes-no-other',
    clauses: ['R09'],
    story: 'a queue that holds exactly as many tasks as configured takes no other',
    rules: { admitsTask: (queued, limit, isUrgent) => isUrgent || queued < limit },
  },
  {
    name: 'priority-rises-after-the-second',
    clauses: ['R21'],
    story: 'a task rises in the first round after its time, not in the same moment',
    rules: { isAged: (waitedMs, agingMs) => waitedMs > agingMs },
  },
  {
    name: 'destination-with-least-load',
    clauses: ['R01', 'R08'],
    story: 'a new replica goes to the backend with the lowest load score',
    profile: { destinationBy: 'loadScore' },
  },
  {
    name: 'replicas-by-rank',
    clauses: ['R10', 'R11'],
    story: 'of several replicas that will do the one that ranks first is copied from, repaired or removed',
    profile: { replicaBy: 'rank', redundancyReasons: reasons },
    rules: {
      redundancyRank: (replica, order) => Math.min(reference.redundancyRank(replica, order), reasons.length - 1),
    },
  },
  {
    name: 'outdated-replica-copied-in-place',
    clauses: ['R07', 'R08'],
    story: 'a replica whose missing versions are nowhere to be had singly is copied anew where it is',
    profile: { tooFarBehind: 'copyInPlace' },
  },
  {
    name: 'two-sources-tried',
    clauses: ['R29'],
    story: 'a clone copies from one of the first two sources that have a free slot',
    rules: { preferredSources: (free) => free.slice(0, 2) },
  },
  {
    name: 'lost-replica-waits-for-loads',
    clauses: ['R08', 'R14'],
    story: 'a lost replica makes room for its successor only when the loads that wrote to it are committed or aborted',
    rules: { forcesAtOnce: (isCommitted = true) => isCommitted },
  },
  {
    name: 'one-load-longer',
    clauses: ['R11'],
    story: 'a replica that is about to go waits for the first load after it was marked as well',
    rules: { waitsForLoad: (loadId, watermark) => loadId <= watermark },
  },
  {
    name: 'clones-take-1-second',
    clauses: ['R10'],
    story: 'a clone takes a second',
    profile: { cloneDurationMs: 1_000 },
  },
  {
    name: 'clones-take-45-seconds',
    clauses: ['R10'],
    story: 'a clone takes 45 seconds',
    profile: { cloneDurationMs: 45_000 },
  },
  {
    name: 'times-out-at-the-limit',
    clauses: ['R11', 'R14'],
    story: 'a clone is given up in the very moment in which its time is over',
    rules: { timesOut: (nowMs, startedMs, timeoutMs) => nowMs - startedMs >= timeoutMs },
  },
  {
    name: 'disks-full-at-95-percent',
    clauses: ['R08'],
    story: 'a disk takes no tablet that would fill it to more than 95 %',
    profile: { diskLimit: { share: 0.95, reserveBytes: BY_SHARE_ALONE } },
  },
  {
    name: 'disks-full-at-85-percent',
    clauses: ['R08'],
    story: 'a disk takes no tablet that would fill it to more than 85 %',
    stated: { diskLimit: { share: 0.85, reserveBytes: BY_SHARE_ALONE } },
  },
  {
    name: 'disks-keep-a-reserve',
    clauses: ['R08'],
    story: 'a disk that is fuller than 85 % keeps 2 GB free',
    profile: { diskLimit: { share: 0.85, reserveBytes: 2_000_000_000 } },
  },
  {
    name: 'room-for-two-copies',
    clauses: ['R08'],
    story: 'a tablet goes only where there is room for it twice',
    rules: { fits: (freeBytes, tabletBytes) => freeBytes >= 2 * tabletBytes },
  },
  {
    name: 'leaving-goes-before-dead',
    clauses: ['R11'],
    story:
      'of redundant replicas the one on a backend that is being decommissioned goes before the one on a dead backend',
    profile: { redundancyReasons: orderWith('backend decommissioned', 'backend dead') },
  },
  {
    name: 'lagging-goes-before-leaving',
    clauses: ['R11'],
    story: 'of redundant replicas the one that is behind goes before the one on a backend that is being decommissioned',
    profile: { redundancyReasons: orderWith('lagging', 'backend decommissioned') },
  },
  {
    name: 'emptied-backends-stay',
    clauses: ['R14'],
    story: 'a decommissioned backend stays in the cluster when nothing is left on it',
    profile: { dropsDecommissioned: false },
  },
  {
    name: 'disks-full-at-90-percent',
    clauses: ['R08'],
    story: 'a disk takes no tablet that would fill it to more than 90 %',
    profile: { diskLimit: { share: 0.9, reserveBytes: BY_SHARE_ALONE } },
  },
  {
    name: 'disks-full-at-70-percent',
    clauses: ['R08'],
    story: 'a disk takes no tablet that would fill it to more than 70 %',
    stated: { diskLimit: { share: 0.7, reserveBytes: BY_SHARE_ALONE } },
  },
  {
    name: 'destination-by-old-statistics',
    clauses: ['R08', 'R25'],
    story:
      'destinations are chosen by statistics that are up to 20 seconds old, so that one may just have died or begun to leave',
    profile: { statisticsIntervalMs: 20_000, destinationBy: 'loadScore' },
    rules: { trustsStatistics: () => true },
  },
  {
    name: 'quorum-in-capitals-only',
    clauses: ['R04'],
    story: 'a write_quorum in small letters is refused',
    rules: { parseWriteQuorum: (text) => (text === text.toUpperCase() ? reference.parseWriteQuorum(text) : undefined) },
  },
  {
    name: 'youngest-source',
    clauses: ['R10'],
    story: 'a clone copies from the youngest replica that has a free slot',
    rules: { preferredSources: (free) => free.slice(-1) },
  },
  {
    name: 'leaving-sources-spared',
    clauses: ['R10', 'R11'],
    story: 'a replica that is about to go is copied from only when no other source has a free slot',
    rules: {
      preferredSources: (free) =>
        free.some(({ state }) => state === 'NORMAL') ? free.filter(({ state }) => state === 'NORMAL') : free,
    },
  },
  {
    name: 'lagging-replica-copied-whole',
    clauses: ['R07'],
    story: 'a lagging replica gets a complete copy in its place, not only what it lacks',
    rules: { cloneKind: () => 'full' },
  },
  {
    name: 'removal-mark-lost-with-leader',
    clauses: ['R11', 'R22'],
    story: 'a new leader does not know that a replica was about to go, and decides anew',
    rules: {
      replicaOfNewLeader: (replica) =>
        replica.state === 'DECOMMISSION' ? { ...replica, state: 'NORMAL', watermark: -1 } : replica,
    },
  },
  {
    name: 'open-loads-end-with-leader',
    clauses: ['R02', 'R22'],
    story: 'loads that are neither prepared nor committed fail when the leader changes',
    rules: {
      changesWithLeader: ({ loads }) => ({
        loads: loads.filter(({ versions, preparedMs }) => versions.length > 0 || preparedMs !== undefined),
      }),
    },
  },
];
