/**
 * Provides `observation`, which defines a sort of history event that is no driver call, such as the start of a backup
 * run. The definition records such an event, and validates it against a schema when a checker reads it back.
 */

import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import type { SchemaOf } from '../../../model/util/schema.ts';
import type { HistoryEvent } from './events.ts';
import type { Run } from './run.ts';

/** How one sort of observation is recorded, and recognised in a history. */
export function observation<T>(what: string, schema: SchemaOf<T>, inWords?: (value: T) => string) {
  const validate = validatorOf(schema, what);
  return {
    record: (run: Run, value: T): void => run.observe(what, value, inWords?.(value)),
    /** @throws RangeError for a value of another form. */
    in(event: HistoryEvent): T | undefined {
      if (event.type !== 'observed' || event.what !== what) return undefined;
      const checked = validate(event.value);
      if ('value' in checked) return checked.value;
      throw new RangeError(checked.malformed);
    },
  };
}
