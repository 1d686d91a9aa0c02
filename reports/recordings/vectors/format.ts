import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import type { SchemaOf } from '../../../model/util/schema.ts';
import type { Decisions } from './decisions.ts';

/** Where and how a decision differs from what was recorded. */
export interface Disagreement {
  /** The case and the step within the row. */
  readonly where: string;
  readonly expected: string;
  readonly actual: string;
}

/** What the check of one row found. */
export type RowResult = 'agree' | Disagreement;

/** A row that does not have the form of its recording. */
export interface MalformedRow {
  readonly malformed: string;
}

/** One kind of recording: what its rows look like and which decisions they judge. */
export interface RecordingFormat {
  /** The name of its files, without folder and endings. */
  readonly name: string;
  /** What a row is, in a few words. */
  readonly row: string;
  /** Judges one unvalidated row. A decision that throws disagrees. */
  readonly check: (row: unknown, decisions: Decisions) => RowResult | MalformedRow;
}

/**
 * Makes a recording format.
 *
 * @param name the name of its files, without folder and endings.
 * @param row what a row is, in a few words.
 * @param schema what a row is like.
 * @param compare compares a valid row with what is decided. It gives the first difference.
 */
export function recordingFormat<Row>(
  name: string,
  row: string,
  schema: SchemaOf<Row>,
  compare: (row: Row, decisions: Decisions) => RowResult,
): RecordingFormat {
  const validate = validatorOf(schema, 'row');
  const check = (value: unknown, decisions: Decisions): RowResult | MalformedRow => {
    const read = validate(value);
    return 'malformed' in read ? read : guarded(() => compare(read.value, decisions));
  };
  return { name, row, check };
}

function guarded(compare: () => RowResult): RowResult {
  try {
    return compare();
  } catch (error) {
    return { where: 'the whole row', expected: 'an answer', actual: `an error: ${messageOf(error)}` };
  }
}
