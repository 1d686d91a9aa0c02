import type { Observation, Sighting, TabletView } from '../../adapters/adapter.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  Faults,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
  type Witnessed,
  witnessing,
} from '../questions/index.ts';
import { quorumOf } from './quorum.ts';

/** The promises that can be judged by what the backends have seen. None of these depends on the moment of a look. */

/** No view shows a replica with a version that its backend has never held. */
export function recordedVersions(): Watcher {
  return witnessing({
    look: (soFar, { after, ledger }, say) => {
      for (const tablet of touchedIn(after)) {
        for (const row of tablet.replicas.filter(
          ({ Version, LastSuccessVersion }) => Math.max(Version, LastSuccessVersion) > 1,
        )) {
          const backend = Cluster.backendName(after, row.BackendId);
          // A backend that has lost the tablet tells of no failure when a load is published.
          if (Faults.mayBeLost(ledger, tablet, backend) || hasLeft(after, row)) continue;
          say.exercised();
          const excess = excessOf(row, soFar);
          if (excess !== undefined)
            about(say, row).violated(
              'version never held',
              `${Tablets.describe(tablet)} is recorded on ${backend} with ${excess}`,
            );
        }
      }
    },
  });
}

function excessOf(
  { TabletId, BackendId, Version, LastSuccessVersion }: ReplicaStatusRow,
  soFar: Witnessed,
): string | undefined {
  const [held, newest = LastSuccessVersion] = [soFar.highest(TabletId, BackendId), soFar.newest(TabletId, BackendId)];
  if (Version > held) return `version ${Version}, but has never held more than ${held} there`;
  if (LastSuccessVersion <= newest) return undefined;
  return `the last successful version ${LastSuccessVersion}, but has published no more than ${newest} there`;
}

/** Some backend has held each version that is visible, and a write quorum of them had when it became so. */
export function visibleVersions(): Watcher {
  /** By tablet, the version that a lost replica may have made visible. It stays so when that replica is gone. */
  const inVain = new Map<string, number>();
  return witnessing({
    look: (soFar, step, say) => {
      for (const tablet of touchedIn(step.after).filter(({ visibleVersion }) => visibleVersion > 1)) {
        const was = at(step.before.tablets, tablet.index) ?? tablet;
        if ([was, tablet].some((seen) => mayPublishInVain(step, seen)))
          inVain.set(tablet.tabletId, tablet.visibleVersion);
        if (inVain.get(tablet.tabletId) === tablet.visibleVersion) continue;
        const holders = soFar.holders(tablet.tabletId, tablet.visibleVersion);
        const shown = `version ${tablet.visibleVersion} of ${Tablets.describe(tablet)} is visible`;
        const needed = Math.min(quorumIn(step.before, was), quorumIn(step.after, tablet));
        if (holders === 0)
          about(say, tablet).violated('visible though never held', `${shown}, but no backend has ever held it`);
        else if (holders < needed && was.visibleVersion < tablet.visibleVersion)
          about(say, tablet).violated(
            'never held by a quorum',
            `${shown}, but only ${holders} of ${needed} backends have ever held it`,
          );
      }
    },
  });
}

/** Whether a replica may count as published without anybody's fault: its data is gone, or its backend. */
function mayPublishInVain({ after, ledger }: Step, tablet: TabletView): boolean {
  const isLost = after.backends.some(({ name }) => Faults.mayBeLost(ledger, tablet, name));
  return isLost || tablet.replicas.some((row) => hasLeft(after, row));
}

function quorumIn(seen: Observation, { table, replicationNum }: TabletView): number {
  return quorumOf(replicationNum, Cluster.table(seen, table)?.writeQuorum ?? 'ONE');
}

/** A clone is ordered from a backend that has held its version. */
export function cloneOrders(): Watcher {
  return witnessing({
    event: (order, soFar, step, say) => {
      const { after } = step;
      const tablet = Cluster.tabletWithId(after, order.tabletId);
      if (order.saw !== 'cloneOrder' || tablet === undefined) return;
      const source = Cluster.backendName(after, order.sourceId);
      if (Faults.mayBeLostDuring(step, tablet, order.sourceId)) return;
      say.exercised();
      const held = soFar.highest(order.tabletId, order.sourceId);
      if (held >= order.version) return;
      const told = `${Cluster.backendName(after, order.backendId)} was told to clone version ${order.version} of ${Tablets.describe(tablet)}`;
      about(say, { tablet: order.tabletId, backend: order.sourceId }).violated(
        'source never held the version',
        `${told} from ${source}, which has never held more than ${held}`,
      );
    },
  });
}

/** A query is sent to backends that have held its version, also where the frontend would try another one, and to no bad replica. */
export function readOrders(): Watcher {
  return witnessing({
    event: (read, soFar, step, say) => {
      const { command, before, after } = step;
      const tablet = Cluster.tabletWithId(after, read.tabletId);
      if (read.saw !== 'read' || command.do !== 'query' || tablet === undefined) return;
      const [held, backend] = [
        soFar.highest(read.tabletId, read.backendId),
        Cluster.backendName(after, read.backendId),
      ];
      if ([before, after].every((seen) => isBadIn(seen, read)))
        about(say, { tablet: read.tabletId, backend: read.backendId }).violated(
          'bad replica read',
          `a query has read ${Tablets.describe(tablet)} on ${backend}, where it is bad`,
        );
      if (held >= read.version || Faults.mayBeLostDuring(step, tablet, read.backendId)) return;
      const asked = `a query asked ${backend} for version ${read.version} of ${Tablets.describe(tablet)}`;
      about(say, { tablet: read.tabletId, backend: read.backendId }).violated(
        'read where the version never was',
        `${asked}, but it has never held more than ${held}`,
      );
    },
  });
}

function isBadIn(seen: Observation, { tabletId, backendId }: Sighting): boolean {
  const row = Tablets.rowOn(Cluster.tabletWithId(seen, tabletId), backendId);
  return row !== undefined && Tablets.isBad(row);
}

/** The only copy of the visible version on a living backend is not dropped while its table stays, unless somebody has called it bad. */
export function dropOrders(): Watcher {
  // A release forces these out without looking for another complete one (scheduler.md#forced-removal).
  const leaving = new Set<string>();
  return witnessing({
    look: (_, { after }) => {
      for (const row of touchedIn(after).flatMap(({ replicas }) => replicas))
        leaving[isLeaving(after, row) ? 'add' : 'delete'](pairKey(row.TabletId, row.BackendId));
    },
    event: ({ saw, tabletId, backendId }, soFar, step, say) => {
      const { before, after, ledger, profile } = step;
      const tablet = Cluster.tabletWithId(before, tabletId);
      if (saw !== 'dropped' || tablet === undefined || Cluster.tabletWithId(after, tabletId) === undefined) return;
      say.exercised();
      const backend = Cluster.backendName(before, backendId);
      if (!isLastKeeper(step, soFar, tablet, backendId)) return;
      if (Faults.mayBeLost(ledger, tablet, backend)) return void say.skipped?.('the replica may be lost');
      if (soFar.marked.has(tabletId)) return void say.skipped?.('a replica of the tablet was marked by hand');
      if (!profile.keepsLastCopy && leaving.has(pairKey(tabletId, backendId)))
        return void say.skipped?.('this release forces a leaving replica out');
      judgeOnlyCopy(step, say, tablet, backend);
    },
  });
}

/** A copy that the catalog had given up before the step may have been one of many then, so any other keeper counts for it. */
function isLastKeeper(step: Step, soFar: Witnessed, tablet: TabletView, backendId: string): boolean {
  const { tabletId, visibleVersion } = tablet;
  const keepers = soFar.keepers(tabletId, visibleVersion);
  const isNeeded =
    Tablets.completeRows(tablet).some(({ BackendId }) => BackendId === backendId) &&
    Cluster.tabletWithId(step.after, tabletId)?.visibleVersion === visibleVersion;
  return (
    keepers.includes(backendId) &&
    keepers.every((id) => id === backendId || (isNeeded && Faults.isKnownToBeDown(step, id)))
  );
}

/** A replica that has lost a version, or all its data, is credited with later ones until a report gives it away (clones.md#lost-versions). */
function judgeOnlyCopy(step: Step, say: Say, tablet: TabletView, backend: string): void {
  const [{ ledger }, complete] = [step, Tablets.completeRows(tablet)];
  const ids = complete.map(({ ReplicaId }) => ReplicaId);
  const awaitsReport = ({ ReplicaId, BackendId }: ReplicaStatusRow): boolean =>
    ledger.residue?.lostVersions.get(ReplicaId) ??
    (Faults.mayBeLostDuring(step, tablet, BackendId) && !Faults.isKnownToBeDown(step, BackendId));
  if (complete.some(awaitsReport)) return void say.skipped?.('a loss may be unnoticed');
  const copy = `its copy of ${Tablets.describe(tablet)}, the only one with version ${tablet.visibleVersion} on a living backend`;
  about(say, tablet).violated(
    'last copy dropped',
    `${backend} was told to drop ${copy}`,
    Faults.factsOfLoss(ledger, ids),
  );
}

/** Whether the replica is marked for removal, or its backend is decommissioned or dead. */
function isLeaving(seen: Observation, { State, BackendId }: ReplicaStatusRow): boolean {
  const backend = Cluster.backendWithId(seen, BackendId);
  return State === 'DECOMMISSION' || backend?.alive !== true || backend.decommissioned;
}

/** No more clones are filed as FINISHED than have succeeded. */
export function finishedClones(): Watcher {
  const filed = new Map<string, number>();
  return witnessing({
    look: (soFar, { after }, say) => {
      for (const { TabletId, DestBe } of after.ended.filter(Tasks.isFinishedClone)) {
        const [key, tablet] = [pairKey(TabletId, DestBe), Cluster.tabletWithId(after, TabletId)];
        filed.set(key, (filed.get(key) ?? 0) + 1);
        if (tablet === undefined) continue;
        say.exercised();
        if ((filed.get(key) ?? 0) <= soFar.clones(TabletId, DestBe)) continue;
        const clone = `a clone of ${Tablets.describe(tablet)} to ${Cluster.backendName(after, DestBe)}`;
        about(say, tablet).violated(
          'finished without success',
          `${clone} is filed as FINISHED, but has not succeeded there`,
        );
      }
    },
  });
}

/** Nobody asks a backend that was dropped to publish a load, and so nobody learns that it has not. */
function hasLeft(seen: Observation, { BackendId }: ReplicaStatusRow): boolean {
  return Cluster.backendWithId(seen, BackendId) === undefined;
}

function touchedIn({ touched, tablets }: Observation): readonly TabletView[] {
  return touched.flatMap((index) => at(tablets, index) ?? []);
}
