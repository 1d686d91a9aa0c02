import type { SessionAnswer } from '../../../../fixtures/runs/session.ts';
import { procPathIn } from '../../../../model/operations/tabletById.ts';
import { memoizedByValue } from '../../../../model/util/memo.ts';
import { bool, bytes, time } from '../../../../model/views/columns.ts';
import { isElided } from '../../../../properties/operations/index.ts';

type Cells = readonly (string | null)[];

/** The few names that the code asks for, again for every row. */
const namesIn = memoizedByValue((group: string) => group.toLowerCase().split('|'));

/** An answer with rows. Its columns say what it is about, because the statement may have been left out. */
export interface Sheet {
  /** Where it begins in the text; for a cluster, how many answers came before it. */
  readonly line: number;
  readonly sql: string | undefined;
  readonly path: string | undefined;
  readonly names: readonly string[];
  /** The places of its columns, by their names in lower case. */
  readonly places: ReadonlyMap<string, number>;
  readonly rows: readonly Row[];
  /** Nothing shows that rows were left out, by the statement or by whoever copied them. */
  readonly isWhole: boolean;
  /** It shows that no row is missing: the client has counted them, or no person has had a hand in it. */
  readonly isComplete: boolean;
}

/** A row of which any cell may be missing, masked or illegible. Such a cell is undefined, never a guess. */
export class Row {
  readonly sheet: Sheet;
  readonly #cells: Cells;

  constructor(sheet: Sheet, cells: Cells) {
    this.sheet = sheet;
    this.#cells = cells;
  }

  /** The first of these columns that it has, as it stands. Releases differ in what they call some. */
  text(...names: readonly string[]): string | undefined {
    for (const name of names) {
      const cell = this.#cells[this.sheet.places.get(namesIn(name)[0] ?? '') ?? -1];
      if (cell !== undefined && cell !== null && cell !== '') return cell;
    }
    return undefined;
  }

  /** The same, unless it was masked or shortened. */
  word(...names: readonly string[]): string | undefined {
    const cell = this.text(...names);
    return cell === undefined || isElided(cell) ? undefined : cell;
  }

  whole(...names: readonly string[]): number | undefined {
    const cell = this.text(...names) ?? '';
    return /^-?\d{1,15}$/.test(cell) ? Number(cell) : undefined;
  }

  id(...names: readonly string[]): number | undefined {
    return idIn(this.text(...names));
  }

  flag(name: string): boolean | undefined {
    return bool.decode(this.text(name) ?? null)?.value;
  }

  bytes(...names: readonly string[]): number | undefined {
    // Older releases leave out the zero before the point, and the unit of nothing.
    const cell = this.text(...names)
      ?.replace(/^\./, '0.')
      .replace(/^(0\.0+)$/, '$1 B');
    return this.whole(...names) ?? bytes.decode(cell ?? null)?.value;
  }

  /** A percentage, as a part of 1. */
  share(...names: readonly string[]): number | undefined {
    const [, percent] = /^(\d{1,3}(?:\.\d+)?) ?%?$/.exec(this.text(...names) ?? '') ?? [];
    return percent === undefined ? undefined : Number(percent) / 100;
  }

  moment(...names: readonly string[]): number | undefined {
    return momentIn(this.text(...names));
  }
}

export function idIn(text = ''): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** A time as a view shows it. */
export function momentIn(cell: string | undefined): number | undefined {
  if (cell === undefined) return undefined;
  // Before 4.0 the table of tasks counts seconds since 1970.
  const written = /^\d{10}(?:\.\d+)?$/.test(cell) ? new Date(Number(cell) * 1000).toISOString() : cell;
  return time.decode(written.slice(0, 19).replace('T', ' '))?.value ?? undefined;
}

/** The answers that have rows, or none. One whose rows were all left out tells nothing. */
export function sheetsIn(answers: readonly SessionAnswer[], isCopied = false): readonly Sheet[] {
  return answers.flatMap(({ rows: cells, columns = [], line, sql, gap, count }) => {
    if (cells === undefined) return [];
    const names = columns.map((column) => (typeof column === 'string' ? column : column.name));
    const places = placesOf(names.map((name) => name.toLowerCase()));
    const isWhole = gap === undefined && places.size === names.length && !leavesOut(sql ?? '', cells.length);
    const isComplete = isWhole && (!isCopied || (count !== undefined && (sql !== undefined || !takesFilter(places))));
    const rows: Row[] = [];
    const path = procPathIn(sql ?? '')?.replace(/\/$/, '');
    const sheet = { line, sql, path, names, places, rows, isWhole, isComplete };
    for (const row of cells) rows.push(new Row(sheet, row));
    return cells.length === 0 && !isComplete ? [] : [sheet];
  });
}

/** What the lists of SHOW PROC call the columns of `information_schema.fe_tablet_schedules`. Its timeout has another unit. */
const inListsOfTasks: ReadonlyMap<string, string> = new Map(
  Object.entries({
    tablet_id: 'tabletid',
    tablet_status: 'status',
    schedule_reason: 'status',
    clone_src: 'srcbe',
    src_be_id: 'srcbe',
    clone_dest: 'destbe',
    dest_be_id: 'destbe',
    create_time: 'create',
    schedule_time: 'lstsched',
    finish_time: 'finished',
    failed_running_count: 'failedrunning',
    msg: 'errmsg',
    timeout: 'timeout_s',
  }),
);

function placesOf(names: readonly string[]): Sheet['places'] {
  const isOfTasks = names.includes('tablet_id') && names.includes('msg');
  return new Map(names.map((name, nth) => [isOfTasks ? (inListsOfTasks.get(name) ?? name) : name, nth]));
}

/** The views whose statement may have a WHERE. Without the statement, their count proves nothing. */
function takesFilter(places: Sheet['places']): boolean {
  return (places.has('tabletid') && places.has('backendid')) || places.has('job_id');
}

function leavesOut(sql: string, rows: number): boolean {
  const [, limit = Infinity] = /\bLIMIT\s+(?:\d+\s*,\s*)?(\d+)/i.exec(sql) ?? [];
  return (
    /\b(?:(?:WHERE|HAVING|JOIN|EXCEPT|GROUP|AS|OFFSET)\b|(?<!CONFIG\s+)LIKE\s|LIMIT\s+[1-9]\d*\s*,)/i.test(sql) ||
    rows >= Number(limit)
  );
}

/** Whether it has one column of each group. The names in a group are divided by bars. */
export function has({ places }: Sheet, ...groups: readonly string[]): boolean {
  return groups.every((group) => namesIn(group).some((name) => places.has(name)));
}

/** The rows of all answers that have these columns. */
export function rowsWith(sheets: readonly Sheet[], ...groups: readonly string[]): readonly Row[] {
  return sheets.flatMap((sheet) => (has(sheet, ...groups) ? sheet.rows : []));
}

/** The latest moment in these columns; undefined when they have none. */
export function latestIn(rows: readonly Row[], ...names: readonly string[]): number | undefined {
  const latest = rows.reduce(
    (most, row) => Math.max(most, ...names.map((name) => row.moment(name) ?? most)),
    -Infinity,
  );
  return Number.isFinite(latest) ? latest : undefined;
}

export function textsIn(rows: readonly Row[], name: string): readonly string[] {
  return rows.flatMap((row) => row.text(name) ?? []);
}

export function numbersIn(rows: readonly Row[], ...names: readonly string[]): readonly number[] {
  return rows.flatMap((row) => row.id(...names) ?? []);
}

export function lastWith(sheets: readonly Sheet[], ...groups: readonly string[]): Sheet | undefined {
  return sheets.findLast((sheet) => has(sheet, ...groups));
}
