import type { BackendView, Observation, TabletView, TableView } from '../../../adapters/adapter.ts';
import { toArray } from '../../../model/util/vector.ts';
import type { LoadRow, ReplicaStatusRow, SlotsRow, TaskRow } from '../../../model/views/replication.ts';
import type { Aliases } from './aliases.ts';
import { row, seconds } from './row.ts';
import type { Row } from './types.ts';

/**
 * The rows of a cluster with replicated tablets.
 *
 * @param history every task that has ended so far.
 */
export function tabletRows(seen: Observation, history: readonly TaskRow[], names: Aliases): Row[] {
  const tablets = toArray(seen.tablets).filter((tablet) => tablet !== undefined);
  return [
    ...seen.backends.flatMap(backendRows),
    ...seen.tables.map(tableRow),
    ...taskRows([...history, ...seen.running, ...seen.pending], names),
    ...tablets.flatMap((tablet) => [
      tabletRow(tablet, seen, names),
      ...tablet.replicas.map((each) => replicaRow(each, names)),
    ]),
    ...seen.slots.map((slots) => slotsRow(slots, names)),
    ...seen.hints.map(({ RemainingTimeMs }, nth) =>
      row('hint', `repair hint ${nth + 1}`, [], { Until: seconds(seen.nowMs + RemainingTimeMs) }),
    ),
    ...Object.entries(seen.load).flatMap(([medium, scores]) => scores.map((score) => scoreRow(medium, score, names))),
  ];
}

function backendRows({ name, alive, decommissioned, disks }: BackendView): Row[] {
  const State = `${alive ? 'alive' : 'dead'}${decommissioned ? ', leaving' : ''}`;
  return [
    row('backend', `backend ${name}`, [name], { State }),
    ...disks.map(({ medium, online, freeBytes, totalBytes }, nth) =>
      row('disk', `disk ${nth} of ${name}`, [name], {
        State: online ? 'online' : 'offline',
        Medium: medium,
        Used: totalBytes > 0 ? `${Math.round(100 - (100 * freeBytes) / totalBytes)} %` : undefined,
      }),
    ),
  ];
}

function tableRow({ name, writeQuorum, medium, altering }: TableView): Row {
  return row('table', `table ${name}`, [name], {
    WriteQuorum: writeQuorum,
    Medium: medium,
    SchemaChange: altering || undefined,
  });
}

function tabletRow(tablet: TabletView, { scheduled, pending, running }: Observation, names: Aliases): Row {
  const { tabletId, visibleVersion, replicationNum } = tablet;
  const name = names.of('tablet', tabletId);
  const isHeld = scheduled.includes(tabletId) && ![...pending, ...running].some((task) => task.TabletId === tabletId);
  return row('tablet', `tablet ${name}`, [name], {
    VisibleVersion: visibleVersion,
    ReplicationNum: replicationNum,
    ScheduledWithoutTask: isHeld || undefined,
  });
}

function replicaRow(replica: ReplicaStatusRow, names: Aliases): Row {
  const { Version, LastFailedVersion, State, Status, IsBad } = replica;
  const owners = [names.of('backend', replica.BackendId), names.of('tablet', replica.TabletId)];
  return row('replica', `replica ${owners[1]} on ${owners[0]}`, owners, {
    Version,
    Status,
    State,
    LastFailedVersion: LastFailedVersion < 0 ? undefined : LastFailedVersion,
    IsBad: IsBad === 'true' || undefined,
    NewReplicaId: names.isSuccessor(replica.ReplicaId) || undefined,
  });
}

/** Tasks have no id: those of a tablet are counted. */
function taskRows(tasks: readonly TaskRow[], names: Aliases): Row[] {
  const counts = new Map<string, number>();
  return tasks.map((task) => {
    const tablet = names.of('tablet', task.TabletId);
    counts.set(tablet, (counts.get(tablet) ?? 0) + 1);
    return taskRow(`task ${counts.get(tablet)} of ${tablet}`, tablet, task, names);
  });
}

function taskRow(name: string, tablet: string, task: TaskRow, names: Aliases): Row {
  const { State, Type, Status, DynmPrio, ErrMsg, Timeout } = task;
  const [From, To] = [task.SrcBe, task.DestBe].map((id) => (id === '-1' ? undefined : names.of('backend', id)));
  const disks = [`${task.SrcBe}/${task.SrcPath}`, `${task.DestBe}/${task.DestPath}`].map((id) => names.of('path', id));
  return row('task', name, [tablet, ...(To === undefined ? [] : disks)], {
    ...{ State, Type, Status, Priority: DynmPrio, From, To },
    Timeout: Timeout > 0 ? Timeout : undefined,
    Created: seconds(task.Create),
    Finished: seconds(task.Finished),
    Error: ErrMsg,
  });
}

function slotsRow({ BeId, PathHash, AvailSlots, TotalSlots }: SlotsRow, names: Aliases): Row {
  const disk = names.of('path', `${BeId}/${PathHash}`);
  return row('slots', `slots of ${disk}`, [names.of('backend', BeId), disk], { AvailSlots, TotalSlots });
}

function scoreRow(medium: string, { BeId, Score, Class, ReplicaNum }: LoadRow, names: Aliases): Row {
  const backend = names.of('backend', BeId);
  // A recording has null where the target said NaN.
  const score = Number.isFinite(Score) ? Score.toFixed(4) : 'NaN';
  return row('score', `${medium} load of ${backend}`, [backend], { Score: score, Class, ReplicaNum });
}
