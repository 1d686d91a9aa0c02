import { journalLine } from '../../extensions/server/clusters/journal.ts';
import { schemaFile } from './file.ts';

export const journalSchema = schemaFile(
  'journal',
  'Line of a journal',
  'One line of the `shared-data.journal` of `serve --data-dir`.',
  journalLine,
);
