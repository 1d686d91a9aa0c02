/** Chooses the kind of cluster by where the changed code can run. */

import { OF_SHARED_DATA } from '../../simulation/stepping/guards.ts';
import { type Edit, writtenLinesOf } from './aim.ts';

/** A frontend is started either with replicated tablets, or with shared data for snapshots. */
export type ClusterKind = (typeof clusterKinds)[number];
const clusterKinds = ['replicas', 'snapshots'] as const;

/** Code that snapshots rest on too: checkpoints, images and their upload, the start of a frontend, and what keeps dropped data. */
const OF_BOTH =
  /\/(journal|fs|persist\/(gson|metablock))\/|Checkpoint|Image|Recycle|\/(Storage|MetaCleaner|GlobalStateMgr|NodeMgr|StarRocksFE\w*)\.java/;

/**
 * The clusters on which these source files matter. Replicas are the default, as their scenarios also draw statements about all else.
 * @param edits the changed methods of those files, as far as they are known
 */
export function clustersFor(files: readonly string[], edits: readonly Edit[] = []): ClusterKind[] {
  const kinds = files.flatMap((file) =>
    clustersOfFile(
      file,
      edits.filter(({ method }) => method.file === file),
    ),
  );
  return kinds.length === 0 ? ['replicas'] : clusterKinds.filter((kind) => kinds.includes(kind));
}

function clustersOfFile(file: string, edits: readonly Edit[]): readonly ClusterKind[] {
  if (OF_SHARED_DATA.test(file)) return ['snapshots'];
  const usual = OF_BOTH.test(file) ? clusterKinds : (['replicas'] as const);
  const ofLines = edits.flatMap((edit) =>
    writtenLinesOf(edit).flatMap(({ number }): readonly ClusterKind[] => {
      const parts = (edit.surroundings?.sharedDataLines ?? []).filter(({ line }) => line === number);
      if (parts.length === 0) return usual;
      return parts.every(({ isWhole }) => isWhole) ? ['snapshots'] : clusterKinds;
    }),
  );
  return ofLines.length > 0 ? ofLines : usual;
}
