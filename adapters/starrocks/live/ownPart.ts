import type { ResultSet } from '../../../model/scenario.ts';
import type { SlotsRow, TaskRow } from '../../../model/views/replication.ts';
import { taskEarlier } from '../../observing/timeZone.ts';
import type { SqlLook } from '../views/look.ts';
import { replicasIn } from './stillness.ts';

/** Takes out of what a look shows of the whole cluster everything that is not about the scenario's own tablets. */
export class OwnPart {
  readonly #startMs: number;
  readonly #isAlone: boolean;
  readonly #tablets = new Set<string>();
  readonly #partitions = new Set<string>();
  /** The same row is always the same object, so that what did not change is seen not to have. */
  readonly #shifted = new WeakMap<TaskRow, TaskRow>();

  readonly #undisturbed = undisturbedSlots(({ TabletId }) => !this.#tablets.has(TabletId));
  readonly #isInOrder: (path: SlotsRow) => boolean;

  /**
   * @param startMs when the scenario began, on the scale that times in views are read in
   * @param isAlone whether nobody else has tablets; clone slots say nothing where others take them
   * @param isInOrder whether the slots of a path are not what an earlier scenario has left in disorder
   */
  constructor(startMs: number, isAlone: boolean, isInOrder: (path: SlotsRow) => boolean) {
    this.#startMs = startMs;
    this.#isAlone = isAlone;
    this.#isInOrder = isInOrder;
  }

  /** The ids of all tablets that the scenario has had. */
  get tablets(): ReadonlySet<string> {
    return this.#tablets;
  }

  /** The own part of a look, with all times counted from the scenario's start. */
  of(look: SqlLook): SqlLook {
    for (const { id, tablets } of look.tables.flatMap(({ partitions }) => partitions)) {
      this.#partitions.add(id);
      for (const { tabletId } of tablets) this.#tablets.add(tabletId);
    }
    return {
      ...look,
      pending: this.#tasks(look.pending),
      running: this.#tasks(look.running),
      history: this.#tasks(look.history),
      scheduled: look.scheduled.filter((id) => this.#tablets.has(id)),
      slots: this.#isAlone ? inOrder(this.#undisturbed(look), this.#isInOrder) : [],
      hints: look.hints.filter(({ Partition }) => this.#partitions.has(Partition)),
      foreignReplicas: foreignReplicasIn(look),
    };
  }

  /** What a statement has shown without the rows of others' tablets: lists of tasks are of the whole cluster. */
  ofResult({ columns, rows }: ResultSet): ResultSet {
    const at = columns.indexOf('TabletId');
    return at < 0 ? { columns, rows } : { columns, rows: rows.filter((row) => this.#tablets.has(row[at] ?? '')) };
  }

  #tasks(rows: readonly TaskRow[]): readonly TaskRow[] {
    return rows.filter(({ TabletId }) => this.#tablets.has(TabletId)).map((row) => this.#fromStart(row));
  }

  #fromStart(row: TaskRow): TaskRow {
    const known = this.#shifted.get(row);
    if (known !== undefined) return known;
    const shifted = taskEarlier(row, this.#startMs);
    this.#shifted.set(row, shifted);
    return shifted;
  }
}

type Ends = Pick<TaskRow, 'TabletId' | 'SrcBe' | 'DestBe'>;

interface Work {
  readonly pending: readonly Ends[];
  readonly running: readonly Ends[];
  readonly slots: readonly SlotsRow[];
}

/**
 * Follows which slots others leave alone. A move that waits may give back slots that it does not hold, even after balancing was switched
 * off (clones.md#slots-freed-twice). The backends at its ends then say nothing until no clone uses them any more.
 */
export function undisturbedSlots(isForeign: (task: Ends) => boolean) {
  const spoiled = new Set<string>();
  return ({ pending, running, slots }: Work): readonly SlotsRow[] => {
    for (const id of spoiled)
      if (!running.some(({ SrcBe, DestBe }) => SrcBe === id || DestBe === id)) spoiled.delete(id);
    for (const { SrcBe, DestBe } of pending.filter(isForeign)) spoiled.add(SrcBe).add(DestBe);
    return inOrder(slotsWithout(running.filter(isForeign), slots), ({ BeId }) => !spoiled.has(BeId));
  };
}

/**
 * The slots of backends on which no others are copied, such as tablets of the system and of earlier scenarios: elsewhere nobody can
 * tell whose they are. A backend is left out as a whole, because one with a single path says more than one with several.
 * @param others clones that are not the scenario's
 */
export function slotsWithout(
  others: readonly Pick<TaskRow, 'SrcBe' | 'DestBe'>[],
  slots: readonly SlotsRow[],
): readonly SlotsRow[] {
  const busy = new Set(others.flatMap(({ SrcBe, DestBe }) => [SrcBe, DestBe]));
  return busy.size === 0 ? slots : slots.filter(({ BeId }) => !busy.has(BeId));
}

/** Without the backends one of whose paths is in disorder. */
function inOrder(slots: readonly SlotsRow[], isInOrder: (path: SlotsRow) => boolean): readonly SlotsRow[] {
  const odd = new Set(slots.filter((path) => !isInOrder(path)).map(({ BeId }) => BeId));
  return odd.size === 0 ? slots : slots.filter(({ BeId }) => !odd.has(BeId));
}

/** What backends have beside the tables that were looked at: every cluster has tables of its own. */
function foreignReplicasIn({ backends, tables }: SqlLook): ReadonlyMap<string, number> {
  const own = new Map<string, number>();
  for (const { BackendId } of replicasIn({ tables })) {
    own.set(BackendId, (own.get(BackendId) ?? 0) + 1);
  }
  return new Map(backends.map(({ BackendId, TabletNum }) => [BackendId, TabletNum - (own.get(BackendId) ?? 0)]));
}
