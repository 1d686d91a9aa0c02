import { about, cases, Garbage, Restores, type Say, type SharedDataStep } from '../questions/index.ts';

/** The empty version that the tablets of a partition share. Deleting the tablets one by one leaves it. */
const FIRST_VERSION = '/0000000000000000_0000000000000001.meta';

interface Dropped {
  readonly name: string;
  readonly droppedMs: number;
  /** Since when neither the recycle bin nor a snapshot has had a reason to keep it, under one leader. */
  freeMs?: number | undefined;
}

/** Follows the objects of dropped tables, on a system that empties its recycle bin by itself. */
export class Erasure {
  /** By the table's path. */
  readonly #dropped = new Map<string, Dropped>();

  /** A restored cluster knows nothing of later tables. */
  interrupt(step: SharedDataStep): void {
    if (!Restores.areAbsent(step)) this.#dropped.clear();
  }

  /** @param boundaryMs no snapshot needs what was dropped before this, as of the start of the step */
  judge(step: SharedDataStep, say: Say, retentionMs: number, boundaryMs = Number.NEGATIVE_INFINITY): void {
    const { before, after, beforeMs, afterMs } = step;
    this.#redate(step);
    for (const [path, table] of cases(say, [...this.#dropped])) {
      table.freeMs =
        table.droppedMs < boundaryMs ? (table.freeMs ?? Math.max(beforeMs, table.droppedMs + retentionMs)) : undefined;
      // The boundary may move back within a step, so only the time before it counts.
      if (table.freeMs !== undefined && beforeMs > table.freeMs + Garbage.ERASING_MS)
        this.#expectGone(step, say, path, table);
    }
    for (const { name, path } of before.catalog.tables) this.#dropped.set(path, { name, droppedMs: afterMs });
    for (const { path } of after.catalog.tables) this.#dropped.delete(path);
  }

  /** StarRocks dates a drop anew when it replays it, and when a table of the same name comes into the bin. */
  #redate({ before, after, afterMs }: SharedDataStep): void {
    const gone = before.catalog.tables.filter(({ path }) => !after.catalog.tables.some((table) => table.path === path));
    for (const [path, { name }] of this.#dropped)
      if (!before.isUp || gone.some((table) => table.name === name))
        this.#dropped.set(path, { name, droppedMs: afterMs });
  }

  #expectGone({ after }: SharedDataStep, say: Say, path: string, { name }: Dropped): void {
    this.#dropped.delete(path);
    say.exercised();
    const left = Garbage.objectsBelow(after, path);
    if (left.length > 0)
      about(say, { table: name }).violated(
        'garbage kept',
        `${name} was dropped, and neither the recycle bin nor a snapshot needs it, but its objects stay`,
        { onlyFirstVersion: left.every((key) => key.endsWith(FIRST_VERSION)) },
      );
  }
}
