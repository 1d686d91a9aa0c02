import { isDeepStrictEqual } from 'node:util';
import type { MetadataReading, ValueCounts } from '../../../adapters/adapter.ts';
import { sumOf } from '../../../model/util/lists.ts';
import { counted } from '../../../model/util/words.ts';
import type { StepFailure } from '../types.ts';

/** What a field holds that nothing has set. */
const UNSET: ReadonlySet<string> = new Set(['empty', '0', '-1', '0.0', 'false']);

/** Three runs of one scenario: each build with its own metadata, and the reader with the writer's. */
export interface Trio<T> {
  readonly writer: T;
  readonly reader: T;
  readonly mixed: T;
}

/** Something that only the mixed run shows. */
export interface Flaw extends Pick<StepFailure, 'kind' | 'message' | 'stacks'> {
  /** It rests on taking two fields for one that was renamed. */
  readonly isGuessed?: boolean;
}

/**
 * What a build gets wrong in the other's journal or image. A value is owed only as often as both builds have it from their own, so a
 * field that is new, retired or converted needs no list, and neither does a bug that one build has alone.
 */
export function flawsIn(readings: Trio<MetadataReading>): Flaw[] {
  const { writer, reader, mixed } = readings;
  if (mixed.failures.length === 0) return Object.keys(mixed.fields).flatMap((field) => lossOf(field, readings) ?? []);
  return mixed.failures
    .filter(({ doing }) => ![...writer.failures, ...reader.failures].some((own) => own.doing === doing))
    .map(({ type, doing, message, frames }) => ({
      kind: `${type} in ${doing}`,
      message: `it throws ${type} in ${doing}: ${message}`,
      stacks: [{ title: `${type} in ${doing}`, frames }],
    }));
}

function lossOf(field: string, readings: Trio<MetadataReading>): Flaw | undefined {
  const written = Object.hasOwn(readings.writer.fields, field) ? field : formerNameOf(field, readings);
  if (written === undefined) return undefined;
  const shortage = shortageIn({
    writer: readings.writer.fields[written] ?? {},
    reader: readings.reader.fields[field] ?? {},
    mixed: readings.mixed.fields[field] ?? {},
  });
  const name = written === field ? field : `${field}, which seems to be the other build's ${written},`;
  return shortage === undefined
    ? undefined
    : { kind: `${field} is not kept`, message: `${name} ${shortage}`, isGuessed: written !== field };
}

/** A field that only the writer has, with the same values, and the same class or name. */
function formerNameOf(field: string, { writer, reader }: Trio<MetadataReading>): string | undefined {
  const isKin = (other: string): boolean => other.split('.').some((part, nth) => part === field.split('.')[nth]);
  return Object.keys(writer.fields).find(
    (other) =>
      !Object.hasOwn(reader.fields, other) &&
      isKin(other) &&
      isDeepStrictEqual(writer.fields[other], reader.fields[field]),
  );
}

/** Ids and times may differ between the builds, but still must not become unset. */
function shortageIn({ writer, reader, mixed }: Trio<ValueCounts>): string | undefined {
  const values = Object.keys(writer).map((value) => ({
    value,
    count: (all: ValueCounts) => (Object.hasOwn(all, value) && all[value]) || 0,
  }));
  for (const { value, count } of [...values, { value: 'a value', count: timesSet }]) {
    const owed = Math.min(count(writer), count(reader));
    if (count(mixed) < owed)
      return `holds ${value} in ${counted(count(mixed), 'place')}, but in ${owed} when each build reads its own`;
  }
  return undefined;
}

function timesSet(counts: ValueCounts): number {
  return sumOf(Object.entries(counts).map(([value, times]) => (UNSET.has(value) ? 0 : times)));
}
