import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import type { SharedDataView } from '../../model/views/sharedData.ts';
import type { BackendView, DiskView, Observation } from '../adapter.ts';
import type { Look, PartitionLook, TableLook, TabletLook } from '../observing/look.ts';
import { type Memory, newMemory, remember } from '../observing/remember.ts';
import { unlessEqual, unlessSame } from '../observing/same.ts';
import { withoutTablets } from '../withoutTablets.ts';
import { createRowKeeper, type RowKeeper } from './rowKeeper.ts';
import { diskView, hasRow, hintRow, loadRow, replicaRow, slotsRow, taskRow } from './rows.ts';
import { sharedDataView } from './sharedData.ts';
import { wrongTabletIds } from './tabletIds.ts';
import type { WireBackend, WireObservation, WirePartition, WireShown, WireTable, WireTablet } from './wireTypes.ts';

/** What is kept of a tablet from one look to the next. */
interface KeptTablet {
  readonly keep: RowKeeper<ReplicaStatusRow, ReplicaStatusRow>;
  look?: TabletLook;
}

/** The same of a backend. */
interface KeptBackend {
  readonly keep: RowKeeper<DiskView, DiskView>;
  view?: BackendView;
}

/** Makes observations of what a program shows; what did not change is the same object as before. */
export class Observer {
  readonly #pending = createRowKeeper(taskRow, 'TabletId');
  readonly #running = createRowKeeper(taskRow, 'TabletId');
  readonly #history = createRowKeeper(taskRow, 'Finished');
  readonly #slots = createRowKeeper(slotsRow, 'PathHash');
  readonly #hints = createRowKeeper(hintRow, 'Partition');
  readonly #hdd = createRowKeeper(loadRow, 'BeId');
  readonly #ssd = createRowKeeper(loadRow, 'BeId');
  readonly #backends = new Map<string, KeptBackend>();
  readonly #tablets = new Map<string, KeptTablet>();
  #memory: Memory = newMemory();
  #sharedData: SharedDataView | undefined;

  /**
   * The observation that is shown, or what is wrong with the ids of its tablets.
   *
   * @param earlier what was taken the time before, if nobody can have changed it since. What is the same object in both is passed over.
   */
  take(shown: WireShown, earlier?: WireShown): { readonly observation: Observation } | { readonly nonsense: string } {
    if ('sharedData' in shown) {
      this.#sharedData = sharedDataView(shown.sharedData, shown.nowMs, this.#sharedData);
      return { observation: withoutTablets(shown.nowMs, this.#sharedData) };
    }
    const look = this.#look(shown, earlier === undefined || 'sharedData' in earlier ? undefined : earlier);
    const nonsense = look.tables === this.#memory.tables ? undefined : wrongTabletIds(look.tables, this.#memory);
    if (nonsense !== undefined) return { nonsense };
    this.#memory = remember(this.#memory, look);
    return { observation: this.#memory.observation };
  }

  #look(shown: WireObservation, earlier: WireObservation | undefined): Look {
    const { observation: before, tables } = this.#memory;
    return {
      nowMs: shown.nowMs,
      backends: renewed(shown.backends, earlier?.backends, before.backends, (backend) => this.#backend(backend)),
      tables: renewed(shown.tables, earlier?.tables, tables, (table, was, look) => this.#table(table, was, look)),
      pending: this.#pending(shown.pending, earlier?.pending),
      running: this.#running(shown.running, earlier?.running),
      history: this.#history(shown.history, earlier?.history),
      scheduled: unlessSame(before.scheduled, [...shown.scheduled]),
      slots: this.#slots(shown.slots, earlier?.slots),
      hints: this.#hints(shown.hints ?? [], earlier?.hints),
      load: unlessEqual(before.load, {
        HDD: this.#hdd(shown.load?.HDD ?? [], earlier?.load?.HDD),
        SSD: this.#ssd(shown.load?.SSD ?? [], earlier?.load?.SSD),
      }),
    };
  }

  #backend({ name, id, alive, decommissioned, disks: shown }: WireBackend): BackendView {
    const kept = this.#backends.get(id) ?? { keep: createRowKeeper(diskView, 'pathHash') };
    const disks = kept.keep(shown);
    const freeBytes = disks.reduce((sum, disk) => sum + disk.freeBytes, 0);
    this.#backends.set(id, kept);
    kept.view = unlessEqual(kept.view, { name, id, alive, decommissioned, freeBytes, disks });
    return kept.view;
  }

  #table(table: WireTable, earlier: WireTable | undefined, before: TableLook | undefined): TableLook {
    const { name, replicationNum, writeQuorum, medium, altering = false } = table;
    const partitions = renewed(table.partitions, earlier?.partitions, before?.partitions ?? [], (shown, was, look) =>
      this.#partition(shown, was, look),
    );
    const look = { name, replicationNum, writeQuorum, medium, altering, partitions };
    return partitions === before?.partitions ? unlessEqual(before, look) : look;
  }

  #partition(
    shown: WirePartition,
    earlier: WirePartition | undefined,
    before: PartitionLook | undefined,
  ): PartitionLook {
    const { name, visibleVersion, replicationNum } = shown;
    // The look of a tablet also holds what follows from these two.
    const isAlike = earlier?.visibleVersion === visibleVersion && earlier.replicationNum === replicationNum;
    const tablets = renewed(shown.tablets, isAlike ? earlier.tablets : undefined, before?.tablets ?? [], (tablet) =>
      this.#tablet(tablet, shown),
    );
    // Partitions are told apart by their first tablets, whose ids are never given again.
    const look = { id: tablets[0]?.tabletId ?? '', name, visibleVersion, replicationNum, tablets };
    return tablets === before?.tablets ? unlessEqual(before, look) : look;
  }

  #tablet({ id, replicas: shown }: WireTablet, { visibleVersion, replicationNum }: WirePartition): TabletLook {
    const kept = this.#tablets.get(id) ?? { keep: createRowKeeper((row: ReplicaStatusRow) => row, 'ReplicaId') };
    const last = kept.look?.replicas;
    // Most tablets are as they were, and then no row is made.
    const replicas =
      last?.length === shown.length && shown.every((replica, nth) => hasRow(replica, visibleVersion, last[nth]))
        ? last
        : kept.keep(shown.map((replica) => replicaRow(replica, id, visibleVersion)));
    const missing = Math.max(0, replicationNum - replicas.length);
    if (kept.look?.replicas === replicas && kept.look.missing === missing) return kept.look;
    kept.look = { tabletId: id, replicas, missing };
    this.#tablets.set(id, kept);
    return kept.look;
  }
}

/** Makes something of each element that is shown. Where that is the same object as `earlier`, what was made `before` stays. */
function renewed<Shown, Made>(
  shown: readonly Shown[],
  earlier: readonly Shown[] | undefined,
  before: readonly Made[],
  make: (shown: Shown, earlier: Shown | undefined, before: Made | undefined) => Made,
): readonly Made[] {
  if (shown === earlier) return before;
  const all = shown.map((each, nth) => {
    const made = before[nth];
    return made !== undefined && each === earlier?.[nth] ? made : make(each, earlier?.[nth], made);
  });
  return unlessSame(before, all);
}
