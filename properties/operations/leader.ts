import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import { startsFromImage } from '../../adapters/adapter.ts';
import { surplus } from '../../model/util/lists.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  declines,
  excuses,
  Faults,
  implied,
  Limits,
  type Property,
  type Say,
  Slots,
  type Step,
  type Subject,
  Tablets,
  Tasks,
} from '../questions/index.ts';

/** What an ordinary restart or another leader leaves as it was (R22). */
export const leaderProperties: readonly Property[] = [
  {
    id: 'CK-13',
    title:
      'after a leader change or the restart of a backend, the cluster has the same tables, backends, replicas, bad marks and slots',
    clauses: ['R12', 'R22', 'R30'],
    basis: implied(
      'Set replica priority level',
      'what ends with a leader is named, the hint; tables, backends and replicas are not',
    ),
    level: 'must',
    suite: 'operations',
    needs: [],
    occasions: ['changeLeader', 'restartBackend'],
    form: 'outcome',
    on: ['changeLeader', 'restartBackend'],
    // On a running cluster a restart lasts until the backend is back.
    allowsForTime: true,
    judge: judgeKept,
  },
];

/** What has not stayed as it was. */
interface Change {
  readonly subject: Subject;
  readonly words: string;
}

function judgeKept(step: Step, say: Say): void {
  if (step.outcome.kind !== 'done') return;
  say.exercised();
  const event = step.command.do === 'changeLeader' ? 'the leader changed' : 'a backend was restarted';
  const changes = {
    table: changedTable(step),
    backend: changedBackend(step, say),
    slots: changedSlots(step),
  };
  for (const [kind, change] of Object.entries(changes))
    if (change !== undefined) say.violated(`${kind} changed`, `when ${event}, ${change.words}`, {}, change.subject);
  for (const [tablet, now] of changedTablets(step)) {
    const tell = (kind: string, row: ReplicaStatusRow, was: string, is: string): void =>
      about(say, row).violated(kind, `when ${event}, ${became(nameOf(step, tablet, row), was, is)}`);
    for (const back of now.replicas)
      if (isRevived(step, tablet, back)) tell('replica changed', back, ABSENT, condition(back));
    for (const was of tablet.replicas) {
      const is = Tablets.rowWithId(now, was.ReplicaId);
      if (!isChanged(step, say, tablet, was, is)) continue;
      const mark = lostMark(step, was, is);
      tell(mark === undefined ? 'replica changed' : `${mark} bad mark lost`, was, condition(was), condition(is));
    }
  }
}

/** A release writes an image once a minute at most. What was done in so short a time its next leader mostly reads from the journal. */
const JOURNAL_MS = 10_000;

/** The bad marks that a release loses: those that may be in an image, those before the end of a clone, and those from a report. */
type Mark = 'old' | 'overwritten' | 'reported';

function lostMark(
  { command, before, ledger, isRunning, isReal }: Step,
  was: ReplicaStatusRow,
  is?: ReplicaStatusRow,
): Mark | undefined {
  if (command.do !== 'changeLeader' || isReal !== true || !isUnmarked(was, is)) return undefined;
  const mayReadImage = isRunning === true ? before.nowMs > JOURNAL_MS : startsFromImage(before.nowMs);
  if (mayReadImage) return 'old';
  if (ledger.residue?.markedInClone.has(was.ReplicaId) === true) return 'overwritten';
  return was.IsSetBadForce === 'false' ? 'reported' : undefined;
}

function isUnmarked(was: ReplicaStatusRow, is: ReplicaStatusRow | undefined): boolean {
  return is !== undefined && Tablets.isBad(was) && !Tablets.isBad(is);
}

function changedTable({ before, after }: Step): Change | undefined {
  if (before.tables === after.tables) return undefined;
  const table = [...before.tables, ...after.tables].find(
    ({ name }) => definition(before, name) !== definition(after, name),
  );
  if (table === undefined) return undefined;
  const { name } = table;
  return {
    subject: { table: name },
    words: became(`the table ${name}`, definition(before, name), definition(after, name)),
  };
}

/** Whether it has taken a finished replica with it shows in the replicas. */
const mayHaveLeft = excuses<[after: Observation, BackendView]>({
  'a decommissioned backend has left': (after, { id, decommissioned }) =>
    decommissioned && Cluster.backendWithId(after, id) === undefined,
});

function changedBackend({ before, after, isRunning }: Step, say: Say): Change | undefined {
  for (const backend of [...before.backends, ...after.backends]) {
    const [was, is] = [Cluster.backendWithId(before, backend.id), Cluster.backendWithId(after, backend.id)];
    const hasPaths = knowsPaths(was) && knowsPaths(is);
    // A backend that has just joined may report its disks at any moment.
    const isNew = isRunning === true && was?.disks.length === 0;
    const [earlier, later] = [standing(was, hasPaths), standing(isNew && is ? { ...is, disks: [] } : is, hasPaths)];
    if (earlier !== later && !mayHaveLeft(say, after, backend))
      return { subject: { backend: backend.id }, words: became(backend.name, earlier, later) };
  }
  return undefined;
}

/** Each tablet that has changed, as it was and as it is. */
function changedTablets({ before, after }: Step): readonly (readonly [TabletView, TabletView])[] {
  return after.touched.flatMap((index) => {
    const was = at(before.tablets, index);
    const is = was && Cluster.tabletWithId(after, was.tabletId);
    return was === undefined || is === undefined || is === was ? [] : [[was, is] as const];
  });
}

function nameOf({ before }: Step, tablet: TabletView, { BackendId }: ReplicaStatusRow): string {
  return `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(before, BackendId)}`;
}

/** Whether a leader has a replica that the one before it had removed. StarRocks gives ids in order, so one that was made meanwhile has the highest. */
function isRevived({ command, before, isReal }: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  if (command.do !== 'changeLeader' || isReal !== true || Tablets.has(tablet, row.ReplicaId)) return false;
  return Tablets.rowsOf(Cluster.allTablets(before)).some(({ ReplicaId }) => BigInt(ReplicaId) > BigInt(row.ReplicaId));
}

const mayChangeAnyway = excuses<[Step, TabletView, ReplicaStatusRow]>({
  'a task of the tablet has ended meanwhile': ({ after }, { tabletId }) => Tasks.endedFor(after, tabletId).length > 0,
  // A release learns anew from the backend that a replica is broken, and that one no longer reports.
  'the backend of the replica has left': ({ isReal, before }, _, { BackendId }) =>
    isReal === true && Cluster.backendWithId(before, BackendId) === undefined,
  // A backend that was made to drop a tablet finds its files again when it starts.
  'the backend may have found a lost replica again': ({ isRunning, ledger, before }, tablet, { BackendId }) =>
    isRunning === true && Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, BackendId)),
});

/** A release does not journal all that backends tell of their versions. The next report brings it back (clones.md#tablet-reports). */
const mayFallBack = excuses<[Step, TabletView, ReplicaStatusRow]>({
  'only the former leader may have heard of the version': ({ command, isReal, ledger }, tablet, is) =>
    isReal === true &&
    command.do === 'changeLeader' &&
    (is.Version >= tablet.visibleVersion || ledger.residue?.caughtUp.has(is.ReplicaId) === true),
});

function isChanged(
  step: Step,
  say: Say,
  tablet: TabletView,
  was: ReplicaStatusRow,
  is: ReplicaStatusRow | undefined,
): boolean {
  if (is !== undefined && is.Version < was.Version && !mayFallBack(say, step, tablet, is)) return true;
  if (is !== undefined && isMarkedAgain(step, tablet, was, is)) return true;
  const isNoLongerBad = isUnmarked(was, is);
  if ((!isNoLongerBad && isKept(was, is)) || mayChangeAnyway(say, step, tablet, was)) return false;
  const isOpen = step.isRunning === true && !isNoLongerBad && !wasAtRest(step, tablet);
  return !declines(say, isOpen ? 'a task may have ended unseen' : undefined);
}

/** Whether the former leader had no reason to remove a replica. The kit ends one that has played backends right after its look. */
function wasAtRest({ command, before }: Step, tablet: TabletView): boolean {
  const isIdle = Tablets.isHealthy(tablet, before) && !before.scheduled.includes(tablet.tabletId);
  return command.do === 'changeLeader' && before.witnessed !== undefined && isIdle;
}

/** Whether a leader has read a bad mark from its journal that was taken back. Only played backends are known not to have reported it. */
function isMarkedAgain(step: Step, tablet: TabletView, was: ReplicaStatusRow, is: ReplicaStatusRow): boolean {
  const { command, before, after, ledger } = step;
  if (command.do !== 'changeLeader' || after.witnessed === undefined) return false;
  // A frontend that has followed the journal has what the last one lost with its image.
  if (ledger.residue?.unmarked.has(was.ReplicaId) === true) return false;
  const isIntact = !Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, was.BackendId));
  return isIntact && !Tablets.isBad(was) && Tablets.isBad(is);
}

/** An unfinished copy may go or stay. */
function isKept(was: ReplicaStatusRow, is: ReplicaStatusRow | undefined): boolean {
  if (is === undefined) return was.State !== 'NORMAL' || was.Status !== 'OK';
  return (was.State === 'CLONE') === (is.State === 'CLONE');
}

/** Of the number that a path has by default. One that was configured is the subject of SL-7. */
function changedSlots({ before, after, ledger }: Step): Change | undefined {
  if (Limits.slots(ledger) !== undefined) return undefined;
  const path = before.slots.find(({ BeId, PathHash, TotalSlots }) =>
    after.slots.some((now) => now.BeId === BeId && now.PathHash === PathHash && now.TotalSlots !== TotalSlots),
  );
  if (path === undefined) return undefined;
  const words = `${Slots.pathName(path)} got another number of slots than its ${path.TotalSlots}`;
  return { subject: { backend: path.BeId, path: path.PathHash }, words };
}

/** What a client has decided about a table. Loads go on meanwhile, so that its versions may be higher. */
function definition(observation: Observation, name: string): string {
  const table = Cluster.table(observation, name);
  if (table === undefined) return ABSENT;
  const partitions = table.partitions.map(
    (each) => `${each.name} with ${each.buckets} x ${each.replicationNum} replicas`,
  );
  return [
    `replication_num ${table.replicationNum}`,
    `write_quorum ${table.writeQuorum}`,
    table.medium,
    ...partitions,
  ].join(', ');
}

/** A release does not keep the hashes of paths in its journal, and shows 0 until the backend has reported to the new leader. */
function knowsPaths(backend: BackendView | undefined): boolean {
  return backend?.disks.some(({ pathHash }) => pathHash === '0') !== true;
}

function standing(backend: BackendView | undefined, hasPaths: boolean): string {
  if (backend === undefined) return ABSENT;
  const paths = hasPaths ? backend.disks.map(({ pathHash }) => `path ${pathHash}`) : [`${backend.disks.length} paths`];
  return [backend.name, backend.decommissioned ? 'decommissioned' : 'in service', ...paths].join(', ');
}

function condition(row: ReplicaStatusRow | undefined): string {
  return row === undefined ? ABSENT : `${row.State}, ${Tablets.isBad(row) ? 'bad' : 'not bad'}, version ${row.Version}`;
}

const ABSENT = 'absent';

/** Tells only those parts of two descriptions that differ. */
function became(name: string, was: string, is: string): string {
  const own = (one: string, other: string): string => surplus(one.split(', '), other.split(', ')).join(', ') || one;
  return `${name} went from "${own(was, is)}" to "${own(is, was)}"`;
}
