import { validatorOf } from '../../../../adapters/documents/schemaCompiler.ts';
import {
  closed,
  type Fitting,
  flag,
  integer,
  listOf,
  mapOf,
  natural,
  oneOf,
  optional,
  record,
  texts,
  words,
} from '../../../../model/util/schema.ts';
import { SteppingError } from '../line.ts';

/** The names, ids, states, flags and versions of an object, by field. */
type Outline = Readonly<Record<string, string>>;

/** One step from the catalog towards a difference: a field of an object, or a member of a collection. */
export interface Hop {
  /** With its class, such as `Replica.version`. Absent for a member. */
  readonly field?: string;
  /** This build's images lack the field. */
  readonly isSavedOnlyByMain?: boolean;
  readonly key: string;
  /** The index of a member of a list. */
  readonly place?: number;
  /** The class of the object that it leads to. */
  readonly type?: string;
  readonly expected?: Outline;
  readonly actual?: Outline;
}

const check = oneOf(['follower', 'image', 'restore']);
/** The index of a command; -1 before the first. */
const step = integer({ minimum: -1 });
const hop = closed<Hop>({
  field: optional(words),
  isSavedOnlyByMain: optional(flag),
  key: words,
  place: optional(natural),
  type: optional(words),
  expected: optional(mapOf(words)),
  actual: optional(mapOf(words)),
});
const values = { how: words, expected: words, actual: words };
const difference = record({ check, since: step, step, operations: texts, path: listOf(hop), ...values });
/** As `Findings.java` writes an exception. */
export const failure = record({ check, step, doing: words, type: words, message: words, frames: texts });
const report = record({ checked: listOf(check), differences: listOf(difference), failures: listOf(failure) });
const validate = validatorOf(report, 'the comparison with a follower');

/** A place in which a follower, an image or a restored cluster is not as expected. See `Difference.java`. */
export type Difference = Fitting<typeof difference>;
/** An exception while an entry is replayed, or an image is saved or loaded. */
export type Failure = Fitting<typeof failure>;
/** What `ReplayChecks.java` answers. */
export type ReplayReport = Fitting<typeof report>;

/** @throws SteppingError if the text is no report */
export function reportIn(text: string): ReplayReport {
  const read = validate(JSON.parse(text));
  if ('value' in read) return read.value;
  throw new SteppingError(read.malformed);
}

/** The innermost field of its path. */
export function fieldOf({ path }: Difference): string {
  return path.findLast(({ field }) => field !== undefined)?.field ?? '';
}

/** The field on its path that main saves, and this build does not. */
export function unsavedFieldOf({ path }: Difference): string | undefined {
  return path.find(({ isSavedOnlyByMain }) => isSavedOnlyByMain)?.field;
}

/** The step to the innermost object on its path. */
export function ownerOf({ path }: Difference): Hop | undefined {
  return path.findLast(({ type }) => type !== undefined);
}
