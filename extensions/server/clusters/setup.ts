import type { Rules } from '../../../model/replication/rules.ts';
import type { RestoreFileRules } from '../../../model/restore/file/rules.ts';
import type { SnapshotRules } from '../../../model/snapshot/rules.ts';
import type { ObjectHome } from '../bucket/mirror.ts';

/** By what the clusters of a server decide, and where those with shared data keep their objects. */
export interface Setup {
  readonly rules: Rules;
  readonly snapshotRules: SnapshotRules;
  readonly restoreFileRules: RestoreFileRules;
  readonly objects: ObjectHome;
}
