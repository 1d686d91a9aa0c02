import { backendKinds, type Observation, type TabletView } from '../../../adapters/adapter.ts';
import type { Command, OnPartitions, Outcome } from '../../../model/scenario.ts';
import { sameElements } from '../../../model/util/lists.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import { Cluster, LONGEST_MOMENT_MS, Tablets, Tasks } from '../../../properties/questions/index.ts';

/**
 * Whether something has happened by itself between two looks with a command between them: a round of the checker or the
 * scheduler, a heartbeat, a report, a step of a snapshot. Then nobody can tell what the command has met.
 */
export function hasIntervened(command: Command, before: Observation, after: Observation): boolean {
  const { sharedData: earlier } = before;
  const { sharedData: later } = after;
  if (earlier !== undefined && later !== undefined) return isMoving(earlier) || isMoving(later);
  if (after.nowMs - before.nowMs > LONGEST_MOMENT_MS || hasReport(command, before, after)) return true;
  const dropped = command.do === 'dropBackendWithoutForce' ? command.backend : undefined;
  return (
    hasRound(before, after) ||
    !sameElements(aliveIn(before, dropped), aliveIn(after, dropped)) ||
    losesHints(command, before, after)
  );
}

/** What was seen after a command, as of the moment before it: a command takes no time of its own. */
export function atOnce(before: Observation, after: Observation): Observation {
  return { ...after, nowMs: before.nowMs };
}

/** The outcome, or that it is open when the replica that was read has left service meanwhile. */
export function openIfLeft(command: Command, outcome: Outcome, after: Observation): Outcome {
  if (command.do !== 'readReplica') return outcome;
  const tablet = Cluster.tabletsIn(after, command.table, [command.partition])?.[command.bucket];
  const row = Tablets.rowOn(tablet, Cluster.backendNamed(after, command.backend)?.id ?? '');
  const serves = row?.State === 'NORMAL' && row.Status === 'OK';
  return serves ? outcome : { kind: 'indefinite', message: 'the replica has left service' };
}

/** Whether a report of a backend has made a replica bad, or has taken one away while it was loaded or read. */
function hasReport(command: Command, before: Observation, after: Observation): boolean {
  if (command.do === 'setReplicaStatus' || after.touched.length === 0) return false;
  return Cluster.allTablets(before).some(({ tabletId, replicas }) =>
    replicas.some((was) => {
      const is = Tablets.rowWithId(Cluster.tabletWithId(after, tabletId), was.ReplicaId);
      return is === undefined ? backendKinds.includes(command.do) : Tablets.isBad(is) && !Tablets.isBad(was);
    }),
  );
}

/** Tasks are born, begin and end in rounds only. An attempt that fails counts if the task is not what it was. */
function hasRound(before: Observation, after: Observation): boolean {
  if (after.ended.length > 0 || !sameElements(before.running.map(Tasks.identity), after.running.map(Tasks.identity)))
    return true;
  const known = new Map(before.pending.map((task) => [Tasks.identity(task), task]));
  return after.pending.some((task) => {
    const was = known.get(Tasks.identity(task));
    return was === undefined || isChangedByAttempt(was, task);
  });
}

/** Waiting tasks are tried in every round, so an attempt alone says little. No attempt makes a task VERY_HIGH, but a hint does. */
function isChangedByAttempt(was: TaskRow, is: TaskRow): boolean {
  const isReranked = was.DynmPrio !== is.DynmPrio && is.DynmPrio !== 'VERY_HIGH';
  return was.FailedSched !== is.FailedSched && (isReranked || was.Status !== is.Status);
}

/**
 * Whether a hint has gone, or was never seen, though not by the command: a round of the checker drops those for partitions that need
 * no repair.
 */
function losesHints(command: Command, before: Observation, after: Observation): boolean {
  const lost = withoutListed(before, after);
  switch (command.do) {
    case 'changeLeader':
    case 'dropTable':
      return false;
    case 'cancelRepair':
      return lost > 0 && (mayDropHint('other', command, after) || hasExpired(before, after));
    case 'repairTable':
      return (
        lost > 0 ||
        (isListedInPart(command, before, after) && [before, after].some((seen) => mayDropHint('named', command, seen)))
      );
    default:
      return lost > 0;
  }
}

function hasExpired(before: Observation, after: Observation): boolean {
  return before.hints.some(({ RemainingTimeMs }) => RemainingTimeMs <= after.nowMs - before.nowMs);
}

function isListedInPart(command: OnPartitions<'repairTable'>, before: Observation, after: Observation): boolean {
  return withoutListed(after, before) < namedIn(command, before).length;
}

/** How many hints were listed before and are not any more. */
function withoutListed(before: Observation, after: Observation): number {
  const left = new Set(after.hints.map(Tasks.hintedPartition));
  return before.hints.filter((hint) => !left.has(Tasks.hintedPartition(hint))).length;
}

function namedIn({ table, partitions }: OnPartitions<string>, { tables }: Observation): readonly string[] {
  return partitions ?? tables.find(({ name }) => name === table)?.partitions.map(({ name }) => name) ?? [];
}

/** Whether the checker may drop the hint of a partition that the command names, or of another one: no tablet there waits for a task. */
function mayDropHint(which: 'named' | 'other', command: OnPartitions<string>, seen: Observation): boolean {
  const named = namedIn(command, seen);
  const withTask = new Set(seen.scheduled);
  const mayBeContent = (tablet: TabletView): boolean => withTask.has(tablet.tabletId) || Tablets.isOnlySilent(tablet);
  return seen.tables.some(({ name: table, partitions }) =>
    partitions
      .filter(({ name }) => (table === command.table && named.includes(name)) === (which === 'named'))
      .some(({ name }) => Tablets.unhealthyIn(seen, table, name).every(mayBeContent)),
  );
}

function aliveIn({ backends }: Observation, except: string | undefined): readonly string[] {
  return backends.filter(({ alive, name }) => alive && name !== except).map(({ id }) => id);
}

/** Whether a snapshot is being made or removed, or a restore is under way. */
function isMoving({ jobs, restoreState }: SharedDataView): boolean {
  return restoreState === 'restoring' || jobs.some(({ STATE }) => STATE !== 'FINISHED' && STATE !== 'DELETED');
}
