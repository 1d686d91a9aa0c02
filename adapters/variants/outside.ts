import type { Diagnosis, HealthRules, ReplicaFacts, TabletFacts } from '../../model/replication/decisions/health.ts';
import { priorities } from '../../model/replication/decisions/priority.ts';
import { countReplicas } from '../../model/replication/decisions/replicaCounts.ts';
import { referenceRules as reference } from '../../model/replication/rules.ts';
import { isAvailable } from '../../model/replication/state.ts';
import { showingEndsLate, showingLate, showingStatisticsFrom } from './lateViews.ts';
import type { SoundVariant } from './variant.ts';

const MIB = 1_048_576;

/** The diagnosis of the reference for a tablet whose replicas are seen in another light. */
function seeing(change: (replica: ReplicaFacts, facts: TabletFacts) => ReplicaFacts) {
  return (facts: TabletFacts, rules: HealthRules): Diagnosis =>
    reference.diagnose({ ...facts, replicas: facts.replicas.map((replica) => change(replica, facts)) }, rules);
}

/** The choices of an implementation that was written from the documentation by somebody who did not know the reference, and some of the same kinds. */
export const outsideVariants: readonly SoundVariant[] = [
  {
    name: 'clone-task-trims',
    clauses: ['R11'],
    story: 'a repair removes the redundant replica itself, and is finished then',
    rules: { trimsAfterClone: () => true },
    // Where it replaces a replica that lags, no view tells that from a replica that vanishes.
    differs: ['SC-16'],
  },
  {
    name: 'disk-loss-at-heartbeat',
    clauses: ['R06', 'R08'],
    story: 'whether a disk works is shown with the next heartbeat',
    shows: () => showingLate('online', 5_000),
  },
  {
    name: 'room-by-live-numbers',
    clauses: ['R08', 'R25'],
    story: 'room is decided by what disks hold now, but shown once a minute',
    shows: () => showingLate('freeBytes', 60_000),
  },
  {
    name: 'statistics-at-second-31',
    clauses: ['R25'],
    story: 'the first load statistics come after 31 seconds',
    shows: () => showingStatisticsFrom(31_000),
  },
  {
    name: 'waiting-moves-show-no-ends',
    clauses: ['R28', 'R31'],
    story: 'A move shows its source and its destination only when its clone starts.',
    shows: showingEndsLate,
  },
  {
    name: 'hint-keeps-origprio',
    clauses: ['R21'],
    story: 'a hint raises the current priority of a task, and leaves the original one',
    rules: {
      originAfterHint: (original) => original,
      raisePriority: (now, original) => (now === 'VERY_HIGH' ? now : reference.raisePriority(now, original)),
    },
  },
  {
    name: 'hint-spares-moves',
    clauses: ['R21'],
    story: 'a hint raises repairs, and no moves',
    rules: { raisesPending: ({ type }, isHinted) => isHinted && type === 'REPAIR' },
  },
  {
    name: 'create-needs-running-backends',
    clauses: ['R01'],
    story: 'a table is refused when too few backends answer, also before a heartbeat has missed them',
    rules: {
      turnsAway: (command, _serial, state) => {
        if (command.do !== 'createTable' || state === undefined) return undefined;
        const answering = state.backends.filter((backend) => backend.running && isAvailable(backend));
        return answering.length < command.replicationNum ? 'too few backends answer' : undefined;
      },
    },
  },
  {
    name: 'begin-fails-early',
    clauses: ['R02', 'R03'],
    story: 'a load that no quorum has stored fails at once, not at its commit',
    rules: { awaitsCommit: (written, quorum) => written >= quorum },
  },
  {
    name: 'moves-between-statistics',
    clauses: ['R27'],
    story: 'moves are picked in any round, by the statistics that are in force',
    rules: { picksInEveryRound: () => true },
  },
  {
    name: 'fifo-ties',
    clauses: ['R09'],
    story: 'of equally urgent tasks the oldest goes first, whenever it was visited',
    rules: {
      compareTasks: (left, right) =>
        reference.compareTasks({ ...left, lastVisitedMs: 0 }, { ...right, lastVisitedMs: 0 }),
    },
    differs: ['SC-3', 'SC-4'],
  },
  {
    name: 'lagging-first',
    clauses: ['R07', 'R08'],
    story: 'a lagging replica is repaired before a lost one is replaced',
    rules: {
      diagnose: (facts, rules) => {
        const found = reference.diagnose(facts, rules);
        const lags = ({ backend, bad, tooFarBehind, state, version }: ReplicaFacts): boolean =>
          backend?.alive === true && !bad && !tooFarBehind && state === 'NORMAL' && version < facts.visibleVersion;
        return found.status === 'REPLICA_MISSING' && facts.replicas.some(lags)
          ? { ...found, status: 'VERSION_INCOMPLETE' }
          : found;
      },
    },
    differs: ['TH-1', 'TH-8', 'CK-16'],
  },
  {
    name: 'no-force-redundant-status',
    clauses: ['R08'],
    story: 'a tablet whose lost replica has to make room is called REPLICA_MISSING',
    rules: {
      diagnose: (facts, rules) => {
        const found = reference.diagnose(facts, rules);
        const isLost = found.status === 'FORCE_REDUNDANT' && countReplicas(facts, rules).alive < facts.replicationNum;
        return isLost ? { ...found, status: 'REPLICA_MISSING' } : found;
      },
    },
    differs: ['TH-1', 'CK-16'],
  },
  {
    name: 'ignores-toofarbehind',
    clauses: ['R07', 'R08'],
    story: 'a replica that lacks nothing is sound, even if it was once found to be too far behind',
    rules: {
      diagnose: seeing((replica, { visibleVersion }) =>
        replica.version >= visibleVersion && replica.lastFailedVersion < 0
          ? { ...replica, tooFarBehind: false }
          : replica,
      ),
    },
    differs: ['TH-1', 'TH-8', 'TH-12'],
  },
  {
    name: 'dead-at-the-tolerance',
    clauses: ['R06', 'R08'],
    story: 'a backend is dead in the very moment in which its tolerance ends',
    rules: { isDead: (alive, downMs, toleranceMs) => !alive && downMs >= toleranceMs },
    differs: ['TH-6'],
  },
  {
    name: 'backends-not-hosts',
    clauses: ['R01', 'R06'],
    story: 'replicas on two backends of one machine count as two',
    rules: {
      diagnose: seeing((replica) => ({
        ...replica,
        backend: replica.backend && { ...replica.backend, host: replica.backend.id },
      })),
    },
    differs: ['TH-10'],
  },
  {
    name: 'rebuild-in-one-task',
    clauses: ['R08', 'R11'],
    story: 'one task removes a lost replica and makes its successor on the same backend',
    rules: { rebuildsInOneTask: () => true },
    differs: ['CL-2', 'SC-16'],
  },
  {
    name: 'failed-clone-requeued',
    clauses: ['R09', 'R28'],
    story: 'a repair whose clone has failed waits again, and ends at its third failure',
    rules: { requeues: (failures) => failures < 3 },
    differs: ['SC-6'],
  },
  {
    name: 'repairs-during-schema-change',
    clauses: ['R09'],
    story: 'a table is repaired in every way while its schema changes',
    rules: { repairsDuringSchemaChange: () => true },
    differs: ['SC-21'],
  },
  {
    name: 'hints-never-expire',
    clauses: ['R22'],
    story: 'a hint ends by a cancel or with the leader, and not with time',
    profile: { hintLifetimeMs: 2 ** 50 },
    differs: ['CK-6'],
  },
  {
    name: 'aging-stops-at-high',
    clauses: ['R21'],
    story: 'waiting raises no task to VERY_HIGH',
    rules: { raisePriority: (now) => (now === 'VERY_HIGH' ? now : reference.raisePriority(now, 'LOW')) },
    differs: ['PR-1', 'SC-5'],
  },
  {
    name: 'aging-not-stated',
    clauses: ['R21'],
    story: 'a waiting task rises every 5 minutes',
    profile: { priorityAgingMs: 300_000 },
    differs: ['SC-5'],
  },
  {
    name: 'hopeless-tasks-sink',
    clauses: ['R21'],
    story: 'a task that cannot be scheduled sinks, as in the example of the page',
    rules: { raisePriority: (now) => (now === 'VERY_HIGH' ? now : (priorities[priorities.indexOf(now) - 1] ?? now)) },
    differs: ['PR-1', 'SC-5'],
  },
  {
    name: 'own-timeout-formula',
    clauses: ['R28'],
    story: 'a clone gets the least timeout, and a second more for every 10 MiB',
    rules: { timeoutMs: (bytes, minMs, maxMs) => Math.min(minMs + Math.floor(bytes / (10 * MIB)) * 1000, maxMs) },
    differs: ['SC-10'],
  },
  {
    name: 'moves-by-live-numbers',
    clauses: ['R23'],
    story: 'a replica is moved whenever that narrows the gap between two scores, without a margin',
    rules: {
      improves: (source, destination) =>
        Math.abs(source.after - destination.after) < source.before - destination.before - 1e-6,
    },
    differs: ['LB-11'],
  },
  {
    name: 'round-every-2s',
    clauses: ['R09'],
    story: 'the scheduler has a round every 2 seconds',
    profile: { schedulerIntervalMs: 2_000 },
    differs: ['LB-17', 'SC-3', 'SC-9', 'SL-7', 'SL-11'],
  },
  {
    name: 'round-every-10s',
    clauses: ['R09'],
    story: 'the scheduler has a round every 10 seconds',
    profile: { schedulerIntervalMs: 10_000 },
    differs: ['LB-17', 'SC-3', 'SC-9', 'SL-7', 'SL-11'],
  },
  {
    name: 'short-history',
    clauses: ['R28'],
    story: 'the history keeps 100 tasks',
    profile: { historyLimit: 100 },
    differs: ['SC-7', 'SC-16', 'CL-2', 'SC-17', 'SC-18'],
  },
  {
    name: 'source-may-lack-unpublished',
    clauses: ['R10'],
    story: 'a replica that holds the visible version is a source, even if it has missed a load that is not visible yet',
    rules: {
      isSource: (replica, backend, version) =>
        reference.isSource(
          replica.lastFailedVersion > version ? { ...replica, lastFailedVersion: -1 } : replica,
          backend,
          version,
        ),
    },
    differs: ['SC-13'],
  },
  {
    name: 'ok-keeps-damage',
    clauses: ['R17'],
    story: 'setting a replica ok takes back the mark of an operator, not what a backend has reported',
    rules: { isBadAfter: (status, replica) => status === 'bad' || (replica?.bad === true && !replica.setBadForce) },
    differs: ['SQL-13'],
  },
];
