/**
 * Keeps what `data.ts` and a user's sample add to a database, beside the plain rows of `tables.ts`. It remembers what the
 * database has held in each version, and compares a restore with that.
 */

import { createHash } from 'node:crypto';
import { surplus } from '../../../../../model/util/lists.ts';
import { counted } from '../../../../../model/util/words.ts';
import { clip } from '../../../../../reports/text.ts';
import type { DatabaseObject, DataSort, SourceChange } from '../../data.ts';
import type { Item, SelectRows, SourceDialect } from './dialect.ts';
import type { Difference } from './differences.ts';

/** Each sort of value has a table of its own, so that a difference tells what the job loses. */
const sortsOfTables = new Map<string, DataSort>([
  ['four_byte_text', 'four-byte-text'],
  ['binary_data', 'binary-data'],
  ['null_values', 'nulls'],
  ['date_values', 'dates'],
  ['decimal_values', 'decimals'],
  ['json_values', 'json'],
  ['long_rows', 'long-rows'],
  ['long_table', 'long-tables'],
  ['children', 'foreign-keys'],
  ['computed', 'generated-columns'],
]);
const sortsOfTypes = new Map<string, DataSort>([
  ['sequence', 'sequences'],
  ['index', 'indexes'],
  ['unique key', 'indexes'],
  ['view', 'views'],
  ['trigger', 'triggers'],
  ['routine', 'routines'],
  ['foreign key', 'foreign-keys'],
  ['generated column', 'generated-columns'],
]);
const TEXTS = 'other_text';
/** The characters in each row of the long table. */
const LONG_TABLE_ROW = 90;
const LONGEST_EXAMPLE = 60;

const hexOf = (value: string): string => Buffer.from(value).toString('hex');
const noiseOf = (characters: number, seed: number): string =>
  createHash('shake128', { outputLength: Math.ceil(0.75 * characters) })
    .update(`${seed}`)
    .digest('base64');
const titleOf = ({ type, name }: Item): string => `the ${type} ${name}`;

/** An item as the source has had it. */
interface Remembered extends Item {
  /** The texts that the kit has put into its rows, in their order. A user's sample is never quoted. */
  readonly texts?: readonly string[];
}

/** One for each database. */
export class VariedRows {
  private readonly dialect: SourceDialect;
  private readonly plain: readonly string[];
  /** Whether the next version has the user's sample. */
  hasSample = false;
  /** The literals of the values in each table. */
  readonly #values = new Map<string, string[]>();
  /** What the literals of the tables with texts stand for. */
  readonly #texts = new Map<string, string[]>();
  readonly #objects = new Set<DatabaseObject>();
  readonly #versions = new Map<number, readonly Remembered[]>();

  /** @param plain the tables that are compared elsewhere. */
  constructor(dialect: SourceDialect, plain: readonly string[]) {
    this.dialect = dialect;
    this.plain = plain;
  }

  /** Changes the next version. */
  change(changes: readonly SourceChange[]): void {
    const { dialect } = this;
    const insert = (table: string, ...literals: readonly string[]) =>
      this.#values.set(table, [...(this.#values.get(table) ?? []), ...literals]);
    for (const change of changes) {
      if (change.is === 'text') {
        // PostgreSQL has no text with a zero byte.
        const text = change.value.replaceAll('\0', '');
        const table = /[\u{10000}-\u{10ffff}]/u.test(text) ? 'four_byte_text' : TEXTS;
        insert(table, dialect.text(hexOf(text)));
        this.#texts.set(table, [...(this.#texts.get(table) ?? []), text]);
      } else if (change.is === 'binary') insert('binary_data', dialect.bytes(change.hex));
      else if (change.is === 'null') insert('null_values', 'NULL', "''", "'NULL'");
      else if (change.is === 'longRow') insert('long_rows', `'${noiseOf(change.bytes, 0)}'`);
      else if (change.is === 'longTable')
        this.#values.set(
          'long_table',
          Array.from({ length: change.rows }, (_, nth) => `'${noiseOf(LONG_TABLE_ROW, nth)}'`),
        );
      else if (change.is === 'deleteRow') for (const rows of [this.#values, this.#texts]) rows.get(TEXTS)?.shift();
      else if (change.is === 'object') this.#objects.add(change.object);
      else this.hasSample ||= change.is === 'sample';
    }
  }

  /** Whether the next version has more than the plain tables. */
  get isVaried(): boolean {
    return this.hasSample || this.#values.size + this.#objects.size > 0;
  }

  /** The statements that add the next version to a database. */
  get statements(): readonly string[] {
    const { textType, bytesType, objects } = this.dialect;
    const tables = [...this.#values].flatMap(([table, literals]) => [
      `CREATE TABLE ${table} (content ${table === 'binary_data' ? bytesType : textType})`,
      ...(literals.length > 0 ? [`INSERT INTO ${table} VALUES (${literals.join('), (')})`] : []),
    ]);
    return [...tables, ...[...this.#objects].flatMap((object) => objects[object])];
  }

  /** Notes what the database holds as a version, and gives the number of things beside the plain tables. */
  async remember(version: number, query: SelectRows): Promise<number> {
    const items = this.isVaried ? await this.#items(query) : [];
    // A table that was just filled by one statement gives its rows in that order.
    const remembered = items.map((item) => ({ ...item, texts: [...(this.#texts.get(item.name) ?? [])] }));
    this.#versions.set(version, remembered);
    return items.length;
  }

  /** Whether a version has more than the plain tables. */
  has(version: number): boolean {
    return Boolean(this.#versions.get(version)?.length);
  }

  /** How the database differs from a version. What that has not had may be the tool's own, and does not count. */
  async differences(version: number, query: SelectRows): Promise<readonly Difference[]> {
    return differencesFrom(this.#versions.get(version) ?? [], await this.#items(query));
  }

  /** Rows are kept as hashes, since a sample may be large. */
  async #items(query: SelectRows): Promise<readonly Item[]> {
    const isPlain = ({ name }: Item): boolean => this.plain.some((table) => [table, `${table}_pkey`].includes(name));
    const hashOf = (row: string): string => createHash('sha256').update(row).digest('base64');
    const items = (await this.dialect.items(query)).filter((item) => !isPlain(item));
    return items.map((item) => ({ ...item, ...(item.rows && { rows: item.rows.map(hashOf) }) }));
  }
}

/** What a database lacks of the items that it should have. */
export function differencesFrom(wanted: readonly Remembered[], items: readonly Item[]): readonly Difference[] {
  const found = new Map(items.map((item) => [titleOf(item), item]));
  return wanted.flatMap((item) => differenceOf(item, found.get(titleOf(item))) ?? []);
}

function differenceOf(wanted: Remembered, found: Item | undefined): Difference | undefined {
  const { type, name, rows = [] } = wanted;
  const isEmpty = type === 'table' && rows.length === 0;
  const sorts = [
    wanted.sort,
    sortsOfTypes.get(type),
    sortsOfTables.get(name),
    isEmpty ? 'empty-tables' : undefined,
  ] as const;
  const told = (what: string): Difference => ({
    text: `${titleOf(wanted)} ${what}`,
    sorts: [...new Set(sorts.flatMap((sort) => sort ?? []))],
  });
  if (found === undefined) return told('is missing');
  const lackingRows = surplus(rows, found.rows ?? []);
  const lacking = lackingRows.length;
  const added = (found.rows?.length ?? 0) - (rows.length - lacking);
  if (lacking + added === 0) return undefined;
  if (type === 'sequence') return told('has another value');
  if (lacking === 0) return { ...told(`has ${counted(added, 'row')} that the source lacked`), sorts: ['deletions'] };
  const text = wanted.texts?.[rows.indexOf(lackingRows[0] ?? '')];
  const example = text === undefined ? '' : `, such as ${JSON.stringify(clip(text, LONGEST_EXAMPLE))}`;
  return told(`${added > 0 ? 'has other values in' : 'lacks'} ${lacking} of ${counted(rows.length, 'row')}${example}`);
}
