import { inspect } from 'node:util';
import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import type { SchemaOf } from '../../../model/util/schema.ts';
import { DriverError } from './run.ts';

/** A check of what a driver's method returns. It throws `DriverError` for a value of another form. */
export function answerOf<T>(method: string, schema: SchemaOf<T>): (answer: unknown) => T {
  const validate = validatorOf(schema, 'answer');
  return (answer) => {
    const checked = validate(answer);
    if ('value' in checked) return checked.value;
    throw new DriverError(method, `returned a wrong form: ${checked.malformed}`);
  };
}

/** The error for an answer of the wrong type. The answer is cut at a word, since half a secret would not be recognised. */
export function wrongAnswer(method: string, value: unknown, expected: string): DriverError {
  const whole = inspect(value, { breakLength: Number.POSITIVE_INFINITY });
  const shown = whole.length > 100 ? whole.slice(0, 100).replace(/\S*$/, '...') : whole;
  return new DriverError(method, `returned ${shown} instead of ${expected}`);
}
