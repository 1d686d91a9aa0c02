import { validatorOf } from '../../adapters/documents/schemaCompiler.ts';
import type { SchemaOf } from '../../model/util/schema.ts';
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
