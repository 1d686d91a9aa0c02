import { memoizedByValue } from '../../../model/util/memo.ts';
import { FIRST_TAG, mixWordSource } from './fingerprint.ts';

// A loop over the fields of objects of many shapes is several times slower than code that names them. So that code is generated,
// once for each type of record. Field names are the only input, and they are quoted.

/** A field and how it is hashed: by a function, or else in line, which is fastest for values of the same type as the sample. */
export interface FieldPlan {
  readonly name: string;
  readonly sample: unknown;
  readonly encode: unknown;
}

/** A function that hashes these fields. `wordFor` gives the word that stands for any value. */
export function compileEncoder(
  fields: readonly FieldPlan[],
  wordFor: (value: unknown) => number,
): (record: object, out: object) => void {
  const inline = fields.filter(({ encode }) => encode === undefined);
  const called = fields.filter(({ encode }) => encode !== undefined);
  const source = `
    const yes = wordFor(true), no = wordFor(false), none = wordFor(undefined);
    ${inline.map((_, nth) => `var last${nth} = inline[${nth}].sample, word${nth} = wordFor(last${nth});`).join('\n')}
    ${called.map((_, nth) => `const encode${nth} = called[${nth}].encode;`).join('\n')}
    return (record, out) => {
      let { left, right } = out, value, word;
      ${inline.map(({ name, sample }, nth) => `value = record[${JSON.stringify(name)}]; word = ${wordSource(sample, nth)}; ${mixWordSource}`).join('\n')}
      out.left = left;
      out.right = right;
      ${called.map(({ name }, nth) => `encode${nth}(record[${JSON.stringify(name)}], out, record);`).join('\n')}
    }`;
  return new Function('wordFor', 'inline', 'called', source)(wordFor, inline, called);
}

/** An expression that equals `wordFor(value)`. A text or a fraction is usually the one that the field had last time. */
function wordSource(sample: unknown, nth: number): string {
  if (typeof sample === 'boolean') return 'value === true ? yes : value === false ? no : wordFor(value)';
  const asBefore = `value === last${nth} ? word${nth} : (word${nth} = wordFor((last${nth} = value)))`;
  if (typeof sample !== 'number') return `value === undefined ? none : ${asBefore}`;
  return `typeof value === 'number' && (value | 0) === value && value < ${FIRST_TAG} ? value | 0 : ${asBefore}`;
}

/** Tells whether objects of one shape have identical values in all fields but these. */
export function sameExcept<T extends object>(...ignored: readonly (keyof T)[]): (one: T, other: T) => boolean {
  let compare: ((one: T, other: T) => boolean) | undefined;
  return (one, other) => {
    compare ??= comparerOf(Object.keys(one).filter((field) => !ignored.some((each) => each === field)));
    return compare(one, other);
  };
}

function comparerOf(fields: readonly string[]): (one: object, other: object) => boolean {
  const tests = fields.map((field) => `one[${JSON.stringify(field)}] === other[${JSON.stringify(field)}]`);
  return new Function(`return (one, other) => ${tests.join(' && ')}`)();
}

/** Code between records and their rows. `columns` has a `Column` for each field. */
export interface RowCode<T> {
  /** Writes into `row`, which is that of `before`, the numbers of the fields that differ. */
  rowAfter(columns: readonly object[], record: T, before: T, row: number[]): number[];
  recordOf(columns: readonly object[], row: readonly number[]): T;
}

/** The code for records with these fields. Every search gets the same functions, which the engine has optimized already. */
export function compileRows<T>(fields: readonly string[]): RowCode<T> {
  const names = fields.map((field) => JSON.stringify(field));
  const renewals = names.map(
    (name, nth) => `if (record[${name}] !== before[${name}]) row[${nth}] = columns[${nth}].numberOf(record[${name}]);`,
  );
  const values = names.map((name, nth) => `${name}: columns[${nth}].values[row[${nth}]]`);
  return resultOf(`return {
    rowAfter(columns, record, before, row) { ${renewals.join('\n')} return row; },
    recordOf: (columns, row) => ({ ${values.join(',\n')} }),
  }`);
}

const resultOf = memoizedByValue((source: string) => new Function(source)());
