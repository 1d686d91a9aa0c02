/**
 * Writes the data that a backup service saves, through the kit's client, and compares a restored database with it. A
 * backup must hold all that could be read before it began, and of the writes beside it an unbroken beginning.
 */

import { randomBytes } from 'node:crypto';
import { counted } from '../../../../model/util/words.ts';
import type { Comparison } from '../../backups/job/sources/source.ts';
import type { Operations } from '../../clients/client.ts';

/** Values that no tool can compress, and of which a dump is too large for the buffers of its connection. */
const LARGE = { count: 24, bytes: 250_000 };
/** The size of the large values together. */
export const SAMPLE_BYTES = LARGE.count * LARGE.bytes;
/** Each transaction writes to both. */
const ROWS = ['tabletproof-left', 'tabletproof-right'];

/** A write, or a transaction. */
interface Change {
  readonly id: string;
  readonly isTransaction: boolean;
}

/** What a database holds. */
class Contents {
  readonly ids: ReadonlySet<string>;
  readonly rows: readonly ReadonlySet<string>[];

  constructor(ids: ReadonlySet<string>, rows: readonly ReadonlySet<string>[]) {
    this.ids = ids;
    this.rows = rows;
  }

  static async of(operations: Operations): Promise<Contents> {
    const rows = (await operations.readRows?.()) ?? {};
    return new Contents(
      new Set(await operations.read()),
      ROWS.map((row) => new Set(rows[row])),
    );
  }

  get changes(): readonly Change[] {
    const transactions = [...(this.rows[0] ?? [])].map((id) => ({ id, isTransaction: true }));
    return [...[...this.ids].map((id) => ({ id, isTransaction: false })), ...transactions];
  }

  has({ id, isTransaction }: Change): boolean {
    return isTransaction ? this.rows.every((row) => row.has(id)) : this.ids.has(id);
  }

  /** A transaction that only some of its rows show. */
  get torn(): string | undefined {
    return this.rows.flatMap((row) => [...row]).find((id) => !this.has({ id, isTransaction: true }));
  }
}

/** One version of the data. */
interface Night {
  readonly version: number;
  /** What could be read before the run. */
  readonly before: readonly Change[];
  /** What was acknowledged since, each after the one before it. */
  readonly since: Change[];
}

/** What a restore has given, and how many acknowledged writes it lacks. */
export interface Compared extends Comparison {
  readonly lostWrites?: number;
}

/** Ids have the form that the commands of a user are promised. The last write of each version has a number of its own. */
const idOf = (number: number): string => `w${number}`;
const markOf = (version: number): string => idOf(1_000_000 + version);

/** The id of the row that belongs to an uploaded file. */
export const uploadIdOf = (nth: number): string => idOf(2_000_000 + nth);

/** An id that no version has. */
export const SPARE_ID = idOf(0);

/** The data of one copy. */
export class Sample {
  readonly #large = new Map(
    Array.from({ length: LARGE.count }, (_, nth) => [
      idOf(1 + nth),
      randomBytes((LARGE.bytes * 3) / 4).toString('base64'),
    ]),
  );
  readonly #nights: Night[] = [];
  #count = LARGE.count;

  /**
   * Writes a version. The data is read first, since a database may lose writes of its own when the kit kills it, and
   * its backup is not to blame for those.
   *
   * @throws Error if the database refuses a write.
   */
  async renew(operations: Operations, version: number): Promise<void> {
    const present = new Set(await operations.read());
    const large = operations.readValue ? [...this.#large].filter(([id]) => !present.has(id)) : [];
    const expectWritten = async (id: string, value?: string): Promise<void> => {
      if ((await operations.write(id, value)) !== 'ok') throw new Error('the database does not take a write');
    };
    for (const [id, value] of large) await expectWritten(id, value);
    await operations.transact?.(this.#nextId(), ROWS);
    await expectWritten(markOf(version));
    this.#nights.push({ version, before: (await Contents.of(operations)).changes, since: [] });
  }

  /** Makes one write and then one transaction, as an application does beside a backup. */
  async work(operations: Operations): Promise<void> {
    const since = this.#nights.at(-1)?.since;
    for (const isTransaction of [false, true]) {
      const id = this.#nextId();
      const answer = await (isTransaction ? operations.transact?.(id, ROWS) : operations.write(id))?.catch(() => {});
      if (answer === 'ok') since?.push({ id, isTransaction });
    }
  }

  /** Compares a restored database with the newest version of which it has the last write. */
  async compare(operations: Operations): Promise<Compared> {
    const contents = await Contents.of(operations);
    const night = this.#nights.findLast(({ version }) => contents.ids.has(markOf(version)));
    if (night === undefined) {
      const what = contents.ids.size === 0 ? "has none of the test's data" : 'lacks writes from before the backup';
      return { restorable: false, problem: `the restored database ${what}` };
    }
    const { version } = night;
    const lacking = night.before.filter((change) => !contents.has(change)).length + (await this.#changed(operations));
    if (lacking > 0) {
      const problem = `the restored database lacks ${counted(lacking, 'write')} from before the backup`;
      return { restorable: false, version, problem };
    }
    const mixture = operations.transact && mixtureIn(contents, night);
    if (mixture) return { restorable: false, version, isIncomplete: true, problem: mixture };
    const { before = [], since = [] } = this.#nights.at(-1) ?? {};
    return {
      restorable: true,
      version,
      lostWrites: [...before, ...since].filter((each) => !contents.has(each)).length,
    };
  }

  /** How many of the large values are there with other bytes. */
  async #changed({ readValue }: Operations): Promise<number> {
    let changed = 0;
    for (const [id, value] of readValue ? this.#large : []) {
      const found = await readValue?.(id);
      if (found !== undefined && Buffer.from(found).toString() !== value) changed += 1;
    }
    return changed;
  }

  #nextId(): string {
    this.#count += 1;
    return idOf(this.#count);
  }
}

/** Writes and transactions go to different tables. A copy that has a later one without an earlier one would tear a transaction across those. */
function mixtureIn(contents: Contents, { since }: Night): string | undefined {
  if (contents.torn !== undefined) return `the restored database has a part of the transaction ${contents.torn}`;
  const gap = since.findIndex((change) => !contents.has(change));
  const later = gap < 0 ? undefined : since.slice(gap).find((change) => contents.has(change));
  if (later === undefined) return undefined;
  return `the restored database has ${later.id} without the earlier ${since[gap]?.id}, so its tables are of different moments`;
}
