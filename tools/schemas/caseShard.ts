import { caseShardSchema } from '../../cli/cases/shards.ts';
import { schemaFile } from './file.ts';

export const caseShardFile = schemaFile(
  'case-shard',
  'Shard of a real system',
  'The `shard.json` of a `system:` or `backend:` target.',
  caseShardSchema,
);
