/** A frontend is started either with replicated tablets, or with shared data for snapshots. */
export type ClusterKind = 'replicas' | 'snapshots';

/** Code that only runs with shared data. */
const OF_SNAPSHOTS =
  /\/(lake|staros|storagevolume)\/|\/Lake|ClusterSnapshot|AutomatedSnapshot|StorageVolume|StarMgr|SharedData/;
/** Code that snapshots rest on too: checkpoints, images and their upload, the start of a frontend, and what keeps dropped data. */
const OF_BOTH =
  /\/(journal|fs|persist\/(gson|metablock))\/|Checkpoint|Image|Recycle|\/(Storage|MetaCleaner|GlobalStateMgr|NodeMgr|StarRocksFE\w*)\.java/;

/** The clusters on which these source files matter. Replicas are the default, as their scenarios also draw statements about all else. */
export function clustersFor(files: readonly string[]): ClusterKind[] {
  if (files.length > 0 && files.every((file) => OF_SNAPSHOTS.test(file))) return ['snapshots'];
  return files.some((file) => OF_SNAPSHOTS.test(file) || OF_BOTH.test(file)) ? ['replicas', 'snapshots'] : ['replicas'];
}
