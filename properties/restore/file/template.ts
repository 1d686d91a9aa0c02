/**
 * StarRocks' documentation of cluster snapshots ends with an appendix that has a template of `cluster_snapshot.yaml`. It is all that the
 * documentation says about the form of that file.
 */
import { at, itemsOf, type Written } from './edits.ts';

/** The keys of the properties that the template gives a volume of each type. */
export const templateKeys = {
  S3: ['aws.s3.access_key', 'aws.s3.secret_key', 'aws.s3.region', 'aws.s3.endpoint'],
  HDFS: ['username', 'hadoop.security.authentication'],
} as const;

/**
 * Whether a valid file is that template with other values, perhaps without the sections of nodes. Only such a file must be accepted:
 * the documentation says nothing of one without a snapshot, of empty lists, of slashes behind the path, or of other properties.
 */
export function isLikeTemplate({ cluster_snapshot, frontends, compute_nodes, storage_volumes }: Written): boolean {
  const path = at(cluster_snapshot, ['cluster_snapshot_path']);
  const hasPath = typeof path === 'string' && !path.endsWith('/');
  const areNodesPlain = [frontends, compute_nodes].every((nodes) => nodes === undefined || itemsOf(nodes).length > 0);
  return hasPath && areNodesPlain && itemsOf(storage_volumes).every(isTemplateVolume);
}

function isTemplateVolume(volume: unknown): boolean {
  const keys = itemsOf(at(volume, ['properties'])).map((property) => at(property, ['key']));
  const wanted = at(volume, ['type']) === 'S3' ? templateKeys.S3 : templateKeys.HDFS;
  const hasComment = typeof at(volume, ['comment']) === 'string';
  return hasComment && keys.length === wanted.length && wanted.every((key) => keys.includes(key));
}
