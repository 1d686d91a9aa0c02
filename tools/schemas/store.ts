import { storeSchema } from '../../extensions/systems/commands/file.ts';
import { schemaFile } from './file.ts';

export const storeFileSchema = schemaFile(
  'store',
  'Store of two commands',
  'A store for `certify --target system:store.yaml`.',
  storeSchema,
);
