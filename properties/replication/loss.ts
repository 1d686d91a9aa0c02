import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { concatMap } from '../../model/util/lists.ts';
import {
  about,
  Cluster,
  Faults,
  implied,
  type Property,
  type Say,
  type Step,
  settleBoundMs,
  Tablets,
  type Watcher,
  whileRepairing,
} from '../questions/index.ts';

/** Properties of data that vanishes without a word (R06, R12, R14). */
export const lossProperties: readonly Property[] = [
  {
    id: 'DU-2',
    title: 'a replica whose data is gone is not shown as healthy',
    clauses: ['R06', 'R14'],
    basis: whileRepairing(implied('Overview', 'any replica that fails is repaired, so its failure must be noticed')),
    // Most targets cannot be told to lose data, and are certified all the same.
    level: 'should',
    suite: 'replication',
    needs: ['advance', 'loseReplica'],
    form: 'eventually',
    start: watchLosses,
  },
];

/** A replica whose data the kit has destroyed, and that was shown as sound ever since. */
interface Loss {
  readonly tabletId: string;
  readonly backend: string;
  readonly replicaId: string;
}

function watchLosses(): Watcher {
  const losses = new Map<string, Loss>();
  let quietSinceMs = 0;
  return (step, say) => {
    const { command, after } = step;
    if (!Faults.areAbsent(step)) quietSinceMs = after.nowMs;
    for (const loss of lossesBy(step)) if (isRecorded(step, loss)) losses.set(loss.replicaId, loss);
    if (losses.size === 0) return;
    for (const [id, loss] of losses) if (isBack(step, loss)) losses.delete(id);
    const isOverdue = after.nowMs - quietSinceMs >= settleBoundMs(step);
    for (const [id, loss] of losses) {
      const isNoticed = !isUnnoticed(after, loss);
      if (isNoticed) say.exercised();
      else if (isOverdue) tell(step, say, loss);
      if (isNoticed || isOverdue) losses.delete(id);
    }
    if (losses.size > 0 && command.do === 'advance' && !Faults.areNone(step.ledger))
      say.skipped?.('a fault is in force');
  };
}

/** What the command has destroyed for certain: a single replica, or everything on the only disk of a backend. */
function lossesBy({ command, outcome, before }: Step): readonly Loss[] {
  if (outcome.kind !== 'done') return [];
  if (command.do === 'loseReplica') {
    const tablet = Cluster.tabletsIn(before, command.table, [command.partition])?.[command.bucket];
    return tablet === undefined ? [] : destroyedOn(before, tablet, command.backend);
  }
  const losesOnlyDisk = command.do === 'failDisk' && Cluster.backendNamed(before, command.backend)?.disks.length === 1;
  return losesOnlyDisk
    ? concatMap(Cluster.allTablets(before), (tablet) => destroyedOn(before, tablet, command.backend))
    : [];
}

/** A version that is lost before the frontend has recorded it leaves nothing to notice. */
function isRecorded(step: Step, { tabletId, replicaId }: Loss): boolean {
  const lost = Faults.versionLostIn(step);
  const row = Tablets.rowWithId(Cluster.tabletWithId(step.after, tabletId), replicaId);
  return lost === undefined || (row?.Version ?? 0) > lost.version;
}

/** Whether an unusable copy is whole again. The frontend need not have taken in any report of it meanwhile. */
function isBack({ before, after }: Step, { tabletId, backend }: Loss): boolean {
  const news = after.witnessed === before.witnessed ? [] : (after.witnessed ?? []);
  return news.some((seen) => seen.saw === 'recovered' && seen.tabletId === tabletId && seen.backendId === backend);
}

function destroyedOn(before: Observation, tablet: TabletView, name: string): readonly Loss[] {
  const backend = Cluster.backendNamed(before, name)?.id ?? '';
  const row = Tablets.rowOn(tablet, backend);
  return row?.State === 'NORMAL' ? [{ tabletId: tablet.tabletId, backend, replicaId: row.ReplicaId }] : [];
}

/** Whether the replica is still shown as if nothing had happened, and nothing was copied to it. */
function isUnnoticed(after: Observation, { tabletId, backend, replicaId }: Loss): boolean {
  const row = Tablets.rowWithId(Cluster.tabletWithId(after, tabletId), replicaId);
  const isRepaired = after.ended.some((task) => task.TabletId === tabletId && task.DestBe === backend);
  return row?.Status === 'OK' && !Tablets.isBad(row) && !isRepaired;
}

function tell({ after, ledger }: Step, say: Say, { tabletId, backend, replicaId }: Loss): void {
  say.exercised();
  const name = Cluster.backendName(after, backend);
  const isMarked = Tablets.rowWithId(Cluster.tabletWithId(after, tabletId), replicaId)?.State === 'DECOMMISSION';
  about(say, { tablet: tabletId, backend }).violated(
    'loss never noticed',
    `${ledger.residue?.lostVersions.has(replicaId) ? 'the newest version' : 'the data'} of tablet ${tabletId} on ${name} is gone, but its replica is still shown as OK`,
    { ...Faults.factsOfLoss(ledger, [replicaId]), ...(isMarked && { markedForRemoval: true }) },
  );
}
