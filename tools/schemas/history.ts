import { historyEventSchema } from '../../extensions/systems/history/schema.ts';
import { schemaFile } from './file.ts';

export const historySchema = schemaFile(
  'history',
  'History of a system',
  'One line of a file in `histories/` of a report.',
  historyEventSchema,
);
