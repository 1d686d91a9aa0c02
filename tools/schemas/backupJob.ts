import { jobSchema } from '../../extensions/systems/backups/job/file.ts';
import { schemaFile } from './file.ts';

export const backupJobSchema = schemaFile(
  'backup-job',
  'Backup job',
  'A job for `certify --target system:job.yaml`.',
  jobSchema,
);
