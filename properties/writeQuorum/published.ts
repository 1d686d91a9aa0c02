import type { TabletView, TableView } from '../../adapters/adapter.ts';
import {
  about,
  Cluster,
  Faults,
  Limits,
  Loads,
  type Step,
  subjectOfRows,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { quorumOf } from './quorum.ts';

/** A release waits five seconds for a silent backend, unless it is told otherwise. The rest is for a busy machine. */
const WAIT_MS = { usual: 5_000, beyond: 5_000 };

/**
 * Once a write quorum of every tablet is recorded with the next version, that version becomes visible: whatever faults are in force, and
 * whether the replicas have got it from the load or from a clone.
 */
export function watchPublished(): Watcher {
  /** Since when each table has been ready for the versions that are named with it. */
  let sinceMs = new Map<string, number>();
  return (step, say) => {
    const { command, after, ledger } = step;
    const earlier = command.do === 'changeLeader' ? undefined : sinceMs;
    const ready = after.tables.filter((table) => isReady(step, table));
    sinceMs = new Map(ready.map(withVersions).map((table) => [table, earlier?.get(table) ?? after.nowMs]));
    const configuredMs = Number(Limits.configured(ledger, ['quorum_publish_wait_time_ms']) ?? 0);
    for (const table of ready) {
      const ms = sinceMs.get(withVersions(table)) ?? after.nowMs;
      if (after.nowMs - ms <= Math.max(WAIT_MS.usual, configuredMs) + WAIT_MS.beyond) continue;
      const waited = `${Math.floor((after.nowMs - ms) / 1000)} s`;
      about(say, subjectOfRows(after, table.name)).violated(
        'published but not visible',
        `${withVersions(table)} for ${waited}, though a write quorum of every tablet has the next version`,
        Faults.factsOfDrop(ledger, table.name),
      );
    }
  };
}

function withVersions({ name, partitions }: TableView): string {
  return `${name} has stayed at ${partitions.map((each) => `version ${each.visibleVersion} in ${each.name}`).join(' and ')}`;
}

function isReady(step: Step, table: TableView): boolean {
  const tablets = Cluster.tabletsIn(step.after, table.name, awaitedIn(step, table)) ?? [];
  return (
    tablets.length > 0 &&
    tablets.every((tablet) => aheadIn(tablet) >= quorumOf(tablet.replicationNum, table.writeQuorum))
  );
}

/** Loads of a table become visible in turn, so all partitions that wait for one must be ready. Any may, if a load had no definite answer. */
function awaitedIn({ ledger, after }: Step, { name, partitions }: TableView): readonly string[] {
  const dues = Loads.waitingIn(ledger, name).map((label) => ledger.dueVersions?.get(label));
  const open = dues.flatMap((due = []) =>
    due.filter(({ partition, version }) => Loads.shownVersion(after, name, partition) < version),
  );
  return dues.includes(undefined) ? partitions.map((each) => each.name) : open.map(({ partition }) => partition);
}

function aheadIn({ replicas, visibleVersion }: TabletView): number {
  return replicas.filter((row) => row.State === 'NORMAL' && Tablets.isComplete(row, visibleVersion + 1)).length;
}
