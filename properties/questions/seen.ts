import type { Observation } from '../../adapters/adapter.ts';
import type { Seen } from '../../model/history/history.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import { clampSlotsPerPath } from '../../model/replication/decisions/slots.ts';
import type { Command, SetConfig, TabletRef } from '../../model/scenario.ts';
import type { SlotsRow } from '../../model/views/replication.ts';
import * as Cluster from './cluster.ts';
import * as Limits from './limits.ts';
import { shownVersion } from './loads.ts';
import * as Slots from './slots.ts';
import * as Tablets from './tablets.ts';

/** Answers from an observation what the definitions of commands ask when they write the history. */
export class SeenIn implements Seen {
  private readonly after: Observation;

  constructor(after: Observation) {
    this.after = after;
  }

  get nowMs() {
    return this.after.nowMs;
  }

  partitionsOf(table: string) {
    return Cluster.table(this.after, table)?.partitions.map(({ name }) => name);
  }

  versionOf(table: string, partition: string) {
    return shownVersion(this.after, table, partition);
  }

  replicasIn(table: string, partitions: readonly string[]) {
    return Tablets.rowsOf(Cluster.tabletsIn(this.after, table, partitions) ?? []);
  }

  replicasOn(backend: string, only?: TabletRef) {
    const { after } = this;
    const backendId = Cluster.backendNamed(after, backend)?.id ?? '';
    const tablets = only
      ? [Cluster.tabletsIn(after, only.table, [only.partition])?.[only.bucket]]
      : Cluster.allTablets(after);
    return tablets.flatMap((tablet) => {
      const row = Tablets.rowOn(tablet, backendId);
      return tablet === undefined || row === undefined ? [] : [{ tablet, id: row.ReplicaId }];
    });
  }

  unfinishedReplicas() {
    const ids = new Set(this.after.backends.map(({ id }) => id));
    return Tablets.rowsOf(Cluster.allTablets(this.after))
      .filter((row) => row.State === 'CLONE' && ids.has(row.BackendId))
      .map((row) => row.ReplicaId);
  }

  needyUnlessListed(table: string, partition: string) {
    if (this.after.hints.length > 0) return undefined;
    return Tablets.unhealthyIn(this.after, table, partition).map(({ tabletId }) => tabletId);
  }

  mayExceedSlots(setting: SetConfig) {
    return lowersSlots(setting, this.after) || setsHiddenSlots(setting, this.after);
  }

  fitsSlots(ledger: Ledger) {
    const configured = clampSlotsPerPath(Limits.slots(ledger) ?? 0);
    const fits = (path: SlotsRow) => path.TotalSlots === configured && clonesOn(this.after, path) <= configured;
    return !hidesSlots(this.after) && this.after.slots.every(fits);
  }
}

/** Whether more clones may run on a path than it will have slots: those that run now, or that a last round by the old number starts. */
function lowersSlots(command: Command, after: Observation): boolean {
  const configured = Limits.slotsSetBy(command);
  if (configured === undefined) return false;
  // Free slots that are shown as none do not tell how many are taken.
  const taken = (path: SlotsRow): number => Math.max(path.TotalSlots - path.AvailSlots, clonesOn(after, path));
  if (after.slots.some((path) => taken(path) > configured)) return true;
  return after.slots.some((path) => path.TotalSlots > clampSlotsPerPath(configured)) && after.tables.length > 0;
}

function clonesOn({ running }: Observation, path: SlotsRow): number {
  return running.filter((task) => Slots.areUsedBy(task, path)).length;
}

/** A running cluster's slots are left out of a look while they change, so nobody can tell whether the new number is too low for what runs. */
function setsHiddenSlots(command: Command, after: Observation): boolean {
  return Limits.slotsSetBy(command) !== undefined && after.tables.length > 0 && hidesSlots(after);
}

function hidesSlots({ backends, slots }: Observation): boolean {
  return backends.some(
    ({ id, foreignReplicas }) => foreignReplicas !== undefined && !slots.some(({ BeId }) => BeId === id),
  );
}
