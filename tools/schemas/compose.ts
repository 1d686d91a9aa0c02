import { type Block, blockSchema } from '../../extensions/systems/compose/file/block.ts';
import { open } from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

export const composeSchema = schemaFile(
  'compose',
  'Compose file',
  'The block of a compose file for `certify --target system:compose.yaml`, once its variables are resolved.',
  open<{ 'x-tabletproof': Block }>({ 'x-tabletproof': blockSchema }),
);
