import type { KeyContext } from './digest.ts';
import { type Encoder, exact } from './encoders.ts';
import { Numbering } from './numbering.ts';
import { compileRows, type RowCode } from './shapes.ts';

/** A record as numbers: for each field, the number of its value. */
export type Row = readonly number[];

/** The values that one field has had. Of those that are equal, the first is kept. */
export class Column<T> {
  /** Where its number stands in a row. */
  readonly place: number;
  /** By their numbers. */
  readonly values: T[] = [];
  private readonly numbering: Numbering<T>;

  /** @param encode tells which values are equal. */
  constructor(encode: Encoder<T, KeyContext>, place: number) {
    this.place = place;
    this.numbering = new Numbering(encode);
  }

  /** The number of the kept value that equals this one, which is kept if there is none. */
  numberOf(value: T): number {
    const number = this.numbering.numberOf(value);
    if (number === this.values.length) this.values.push(value);
    return number;
  }

  /** The value with this number. */
  at(number: number): T {
    const value = this.values[number];
    if (value === undefined) throw new RangeError(`no value has the number ${number}`);
    return value;
  }

  numberIn(row: Row): number {
    return row[this.place] ?? -1;
  }

  valueIn(row: Row): T {
    return this.at(this.numberIn(row));
  }
}

/** A pure function of a field, computed once for each of its values. */
export class Derived<T, Result> {
  private readonly column: Column<T>;
  private readonly derive: (value: T) => Result;
  private readonly results: Result[] = [];

  constructor(column: Column<T>, derive: (value: T) => Result) {
    this.column = column;
    this.derive = derive;
  }

  of(row: Row): Result {
    const number = this.column.numberIn(row);
    this.results[number] ??= this.derive(this.column.at(number));
    return this.results[number];
  }
}

/** Encoders that tell which values of a field are equal. By default that is `exact`. */
export type Sameness<T> = { readonly [Field in keyof T]?: Encoder<T[Field], KeyContext> };

/** A record with its row. */
export interface Numbered<T> {
  readonly record: T;
  readonly row: Row;
}

/**
 * Turns records into rows and back. Thousands of states are combinations of a few hundred different parts: a row takes little room, and
 * whatever follows from a part is computed once.
 */
export class Rows<T extends object> {
  readonly fields: readonly (keyof T & string)[];
  private readonly sameness: Sameness<T>;
  private readonly byField: { [Field in keyof T]?: Column<T[Field]> } = {};
  private readonly columns: readonly object[];
  private readonly code: RowCode<T>;

  /** @param sample tells which fields there are. */
  constructor(sample: T, sameness: Sameness<T>) {
    const fields: (keyof T & string)[] = [];
    for (const field in sample) fields.push(field);
    this.fields = fields;
    this.sameness = sameness;
    this.columns = fields.map((field) => this.column(field));
    this.code = compileRows(fields);
  }

  column<Field extends keyof T & string>(field: Field): Column<T[Field]> {
    const column =
      this.byField[field] ?? new Column<T[Field]>(this.sameness[field] ?? exact, this.fields.indexOf(field));
    this.byField[field] = column;
    return column;
  }

  /** The row of a record. */
  rowOf(record: T): Row {
    return this.fields.map((field) => this.column(field).numberOf(record[field]));
  }

  /** The same for a record that was made from another one. The fields that both share are not read. */
  rowAfter(record: T, before: Numbered<T>): Row {
    return this.code.rowAfter(this.columns, record, before.record, before.row.slice());
  }

  /** A new record of the kept values. */
  recordOf(row: Row): { -readonly [Field in keyof T]: T[Field] } {
    return this.code.recordOf(this.columns, row);
  }
}
