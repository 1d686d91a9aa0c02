import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import { concatMap } from '../../model/util/lists.ts';
import {
  abandonedTablets,
  about,
  Cluster,
  convention,
  excuses,
  Faults,
  Limits,
  type Property,
  roomsIn,
  type Say,
  type Step,
  settleBoundMs,
  Tablets,
  type Watcher,
  whenBytesAreKnown,
} from '../questions/index.ts';

const described = { level: 'must', suite: 'operations' } as const;

/** What an operator can rely on who empties a backend: from the statement until it has left (R01, R08, R14). */
export const decommissionProperties: readonly Property[] = [
  {
    ...described,
    id: 'DC-1',
    title: 'a backend can be decommissioned, dead or alive, when enough others are left',
    clauses: ['R01'],
    basis: convention(
      'the page ALTER SYSTEM',
      'DECOMMISSION BACKEND is accepted when the others can take the replicas',
    ),
    needs: ['decommissionBackend'],
    form: 'outcome',
    on: ['decommissionBackend'],
    judge: judgeStart,
  },
  {
    ...described,
    id: 'DC-2',
    title: 'no new table has replicas on a backend that is being decommissioned',
    clauses: ['R01', 'R08'],
    basis: convention('the page ALTER SYSTEM', 'a decommissioned backend gets no replicas'),
    needs: ['decommissionBackend'],
    form: 'outcome',
    on: ['createTable'],
    judge: judgeNewTable,
  },
  {
    ...described,
    id: 'DC-3',
    title: 'a decommission can be cancelled, and then the backend stays',
    clauses: ['R01', 'R14'],
    basis: convention('the page CANCEL DECOMMISSION', 'a decommission can be undone while it lasts'),
    needs: ['decommissionBackend', 'cancelDecommission'],
    form: 'outcome',
    on: ['cancelDecommission'],
    judge: judgeCancel,
  },
  {
    ...described,
    id: 'DC-4',
    title: 'a backend leaves by itself only when it is decommissioned and none of its tablets lacks anything',
    clauses: ['R01', 'R14'],
    basis: convention('the page ALTER SYSTEM', 'a decommissioned backend is dropped after its replicas have moved'),
    needs: ['decommissionBackend', 'advance'],
    // One look shows it. And a release looks for backends that may go too seldom for it to come again.
    conclusive: ['left too early'],
    form: 'step',
    of: 'all',
    judge: judgeLeaving,
  },
  {
    ...described,
    id: 'DC-5',
    title: 'an emptied backend leaves or stays as drop_backend_after_decommission says',
    clauses: ['R14'],
    basis: convention(
      'the page FE Configuration',
      'drop_backend_after_decommission decides whether an emptied backend goes',
    ),
    level: 'should',
    needs: ['decommissionBackend', 'advance', 'setConfig'],
    form: 'eventually',
    start: watchEmptied,
  },
  {
    ...described,
    id: 'DC-6',
    title: 'a decommission that would leave too few backends for some table is refused',
    clauses: ['R01'],
    basis: convention('SystemHandler', 'a decommission is checked against the replication_num of every table'),
    basisOfKinds: {
      'no room for its data': convention('SystemInfoService', 'the other backends must have room for the data'),
    },
    witness: whenBytesAreKnown(judgeRoom),
    level: 'should',
    needs: ['decommissionBackend'],
    form: 'outcome',
    on: ['decommissionBackend'],
    judge: judgeHopeless,
  },
];

/** The backend that a statement about a decommission names, as it was. */
function namedBackend({ command, before }: Step): BackendView | undefined {
  return 'backend' in command ? Cluster.backendNamed(before, command.backend) : undefined;
}

const isStartExcused = excuses<[Step, left: number, needed: number]>({
  'the outcome is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'too few backends have room': (_, left, needed) => left < needed,
  'the others may lack room for its data': mayLackRoom,
});

/** A system may demand room for all that the leaving backends hold. A dead one is shown with what it held when it last reported. */
function mayLackRoom(step: Step): boolean {
  const isLeaving = (each: BackendView): boolean => each.decommissioned || each === namedBackend(step);
  const disksOf = (backends: readonly BackendView[]) => backends.flatMap((each) => Faults.disksOf(step.ledger, each));
  const { backends } = step.before;
  const held = disksOf(backends.filter(isLeaving)).reduce((sum, disk) => sum + disk.totalBytes - disk.freeBytes, 0);
  const others = disksOf(backends.filter((each) => !isLeaving(each)));
  return held > others.reduce((sum, { online, freeBytes }) => sum + (online ? freeBytes : 0), 0);
}

function judgeStart(step: Step, say: Say): void {
  const { outcome, before } = step;
  const backend = namedBackend(step);
  if (backend?.decommissioned !== false) return;
  const left = roomsIn(step).filter(({ id, alive }) => alive && id !== backend.id).length;
  const needed = Math.max(1, mostReplicas(before), neededByOthers(step));
  if (isStartExcused(say, step, left, needed)) return;
  say.exercised();
  if (outcome.kind === 'refused')
    say.violated(
      backend.alive ? 'refused' : 'refused for a dead backend',
      `${backend.name} cannot be decommissioned although ${left} others are left and no tablet needs more than ${needed}: ${outcome.message}`,
    );
}

/** No look shows the tables of others, so a refusal is believed that says how many replicas one of them needs. */
function neededByOthers({ outcome, before }: Step): number {
  const isShared = before.backends.some(({ foreignReplicas = 0 }) => foreignReplicas > 0);
  return isShared && outcome.kind === 'refused' ? Number(/requires (\d+) replicas/.exec(outcome.message)?.[1] ?? 0) : 0;
}

/** Dead backends count here: a system may expect them back. */
function judgeHopeless(step: Step, say: Say): void {
  const { outcome, before } = step;
  const backend = namedBackend(step);
  const left = before.backends.filter(({ decommissioned }) => !decommissioned).length - 1;
  const needed = mostReplicas(before);
  const isHopeless = backend?.decommissioned === false && left < needed;
  if (!isHopeless) return;
  say.exercised();
  if (outcome.kind === 'done')
    say.violated(
      'can never end',
      `${backend.name} is being decommissioned, but ${left} backends are left for ${needed} replicas`,
    );
}

function judgeRoom(step: Step, say: Say): void {
  const { command, outcome, before } = step;
  const backend = namedBackend(step);
  if (command.do !== 'decommissionBackend' || outcome.kind !== 'done' || backend?.decommissioned !== false) return;
  const own = [...before.load.HDD, ...before.load.SSD].filter(({ BeId }) => BeId === backend.id);
  const used = own.reduce((sum, { UsedCapacity }) => sum + UsedCapacity, 0);
  const free = before.backends.reduce((sum, { freeBytes }) => sum + freeBytes, -backend.freeBytes);
  if (used > free)
    say.violated(
      'no room for its data',
      `${backend.name} is being decommissioned with ${used} bytes, but the others have only ${free} free`,
    );
}

function mostReplicas({ tables }: Observation): number {
  return Math.max(0, ...concatMap(tables, ({ partitions }) => partitions.map((each) => each.replicationNum)));
}

function judgeNewTable({ command, outcome, before, after }: Step, say: Say): void {
  const leaving = before.backends.filter(({ decommissioned }) => decommissioned);
  const isNewBesideLeaving = command.do === 'createTable' && outcome.kind === 'done' && leaving.length > 0;
  if (!isNewBesideLeaving) return;
  say.exercised();
  for (const tablet of Cluster.tabletsIn(after, command.table, command.partitions) ?? []) {
    const backend = leaving.find(({ id }) => Tablets.rowOn(tablet, id) !== undefined);
    if (backend !== undefined)
      about(say, tablet).violated(
        'new table on a leaving backend',
        `${Tablets.describe(tablet)} is new and has a replica on ${backend.name}, which is being decommissioned`,
      );
  }
}

const isCancelExcused = excuses<[Step, BackendView]>({
  'the outcome is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'the backend has left meanwhile': ({ after }, { id }) => Cluster.backendWithId(after, id) === undefined,
});

function judgeCancel(step: Step, say: Say): void {
  const { outcome, after } = step;
  const backend = namedBackend(step);
  if (backend?.decommissioned !== true || isCancelExcused(say, step, backend)) return;
  say.exercised();
  if (outcome.kind === 'refused') {
    say.violated('cancel refused', `the decommission of ${backend.name} cannot be cancelled: ${outcome.message}`);
  } else if (Cluster.backendWithId(after, backend.id)?.decommissioned) {
    say.violated(
      'still decommissioned',
      `the decommission of ${backend.name} was cancelled, but it is still being emptied`,
    );
  }
}

function judgeLeaving(step: Step, say: Say): void {
  const { before, after, command } = step;
  const mayHaveLeftByItself = before.backends !== after.backends && command.do !== 'dropBackend';
  if (!mayHaveLeftByItself) return;
  for (const backend of before.backends.filter(({ id }) => Cluster.backendWithId(after, id) === undefined)) {
    say.exercised();
    const isAsked = command.do === 'decommissionBackend' && command.backend === backend.name;
    if (!backend.decommissioned && !isAsked) {
      about(say, backend).violated(
        'left unasked',
        `${backend.name} has left the cluster although nobody has decommissioned it`,
      );
    }
    const tablet = Cluster.allTablets(after).find((each) => isLeftBehind(step, each, backend.id));
    if (tablet !== undefined) {
      about(say, tablet).violated(
        'left too early',
        `${backend.name} has left the cluster with a replica of ${Tablets.describe(tablet)}`,
      );
    }
  }
}

/** On a running cluster a clone or a report may give a backend a replica in the moment in which it goes. */
function isLeftBehind({ before, ledger, isRunning }: Step, tablet: TabletView, backendId: string): boolean {
  const row = Tablets.rowOn(tablet, backendId);
  if (row === undefined || isRunning !== true) return row !== undefined;
  if (ledger.dropped.has(Cluster.backendName(before, backendId))) return false;
  return row.State !== 'CLONE' && Tablets.has(Cluster.tabletWithId(before, tablet.tabletId), row.ReplicaId);
}

/** Only what the client has configured is known: the documents do not name a default. */
function watchEmptied(): Watcher {
  let quietSinceMs = 0;
  const emptiedMs = new Map<string, number>();
  return (step, say) => {
    const { command, ledger, before, after } = step;
    if (!Faults.isQuiet(command) || !Faults.areNone(ledger)) quietSinceMs = after.nowMs;
    const configured = Limits.configured(ledger, ['drop_backend_after_decommission'])?.toLowerCase();
    if (configured === undefined || command.do === 'dropBackend') return;
    const isOver = after.nowMs - quietSinceMs >= settleBoundMs(step);
    for (const backend of before.backends.filter(({ decommissioned }) => decommissioned)) {
      const isGone = Cluster.backendWithId(after, backend.id) === undefined;
      if (!isGone && !isEmpty(after, backend.id)) continue;
      if (!isEmpty(before, backend.id)) emptiedMs.set(backend.id, lastEndMs(step));
      if (isGone || (isOver && !isJustEmptied(say, step, emptiedMs.get(backend.id) ?? 0)))
        judgeEnd(step, say, backend.name, isGone, configured === 'true');
      else if (!Faults.areNone(ledger)) say.skipped?.('a fault is in force');
    }
  };
}

function lastEndMs({ before, after }: Step): number {
  return after.ended.reduce((latestMs, { Finished }) => Math.max(latestMs, Finished ?? 0), before.nowMs);
}

/** A short queue can make the moves take all the time that the cluster has to settle. */
const isJustEmptied = excuses<[Step, emptiedMs: number]>({
  'the last replica has only just gone': ({ after, profile }, emptiedMs) =>
    after.nowMs - emptiedMs <= 2 * profile.checkerIntervalMs + profile.heartbeatIntervalMs,
});

function isEmpty(seen: Observation, id: string): boolean {
  const { foreignReplicas = 0 } = Cluster.backendWithId(seen, id) ?? {};
  return foreignReplicas === 0 && Tablets.countOn(Cluster.allTablets(seen), id) === 0;
}

function judgeEnd(step: Step, say: Say, name: string, isGone: boolean, mustGo: boolean): void {
  say.exercised();
  if (isGone && !mustGo) say.violated('left although it was to stay', `${name} has left, but is configured to stay`);
  if (!isGone && mustGo)
    say.violated(
      'never leaves',
      `${name} is empty and configured to leave, but is still there`,
      abandonedTablets(step) > 0 ? { afterFailedCreate: true } : {},
    );
}
