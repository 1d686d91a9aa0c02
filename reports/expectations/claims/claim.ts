import type { Command, Topology } from '../../../model/scenario.ts';
import type { Expectation, Scalar, Sight, ViewRow } from '../expectation.ts';

/** Something that the documents promise, in forms from the strongest to the weakest. The first that all sound systems meet is expected. */
export type Claim = readonly Expectation[];

/** A moment of the reference, from which claims take their numbers and names. */
export interface Moment {
  readonly command: Command;
  /** The commands so far, this one included. */
  readonly past: readonly Command[];
  readonly sight: Sight;
  readonly topology: Topology;
}

/** The values that a column has in some rows, each once. */
export function valuesOf(rows: readonly ViewRow[], column: string): readonly Scalar[] {
  const values = rows.flatMap((row) => row[column]);
  return [...new Set(values)].filter(
    (value) => typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean',
  );
}

/** The partitions to which some rows belong. */
export function partitionsOf(rows: readonly ViewRow[]): readonly { table: string; partition: string }[] {
  const places = rows.map(({ table, partition }) => ({ table: String(table), partition: String(partition) }));
  return [...new Map(places.map((place) => [`${place.table}.${place.partition}`, place])).values()];
}

/** For each of these columns in which all rows agree, the claim that they do. */
export function uniform(about: Expectation, rows: readonly ViewRow[], columns: readonly string[]): Claim[] {
  return columns.flatMap((column) => {
    const [value, ...others] = valuesOf(rows, column);
    return value === undefined || others.length > 0 ? [] : [[{ ...about, each: { [column]: value } }]];
  });
}

/** For each name, the claim that a list has it or lacks it, as on the reference. */
export function membership(
  about: Expectation,
  column: string,
  names: readonly string[],
  seen: readonly Scalar[],
): Claim[] {
  return [...new Set(names)].map((name) => [
    { ...about, each: { [column]: seen.includes(name) ? { has: [name] } : { lacks: [name] } } },
  ]);
}

/** The claim that there are so many rows, or at least one. */
export function counted(about: Expectation, count: number): Claim {
  return count === 0
    ? [{ ...about, count }]
    : [
        { ...about, count },
        { ...about, count: { min: count } },
        { ...about, count: { min: 1 } },
      ];
}
