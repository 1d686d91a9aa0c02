/** What an FE is in the restored cluster (S14). */
export type FrontendType = 'follower' | 'observer';

/** Kinds of storage volumes: the documents name the first two (S16), the main branch all (restore.md#keys-of-the-file). */
export type VolumeType = 'S3' | 'HDFS' | 'AZBLOB' | 'ADLS2' | 'GS';

/** What is downloaded for the restore (S13). */
export interface SnapshotSource {
  /** URI of one snapshot or of the `meta` folder, with single slashes and none at its end. */
  readonly path: string;
  /** The volume that keeps the snapshot, as it was called in the original cluster. */
  readonly storageVolumeName: string;
}

/** An FE beside the leader (S14). */
export interface RestoreFrontend {
  readonly host: string;
  readonly editLogPort: number;
  readonly type: FrontendType;
}

/** A compute node (S15); the last two only in the main branch. */
export interface RestoreComputeNode {
  readonly host: string;
  readonly heartbeatServicePort: number;
  readonly warehouse?: string;
  readonly cngroup?: string;
}

/** One setting of a storage volume; the value may be a secret. */
export interface VolumeProperty {
  readonly key: string;
  readonly value: string;
}

/** A storage volume of the restored cluster (S16). */
export interface RestoreVolume {
  readonly name: string;
  readonly type: VolumeType;
  readonly location: string;
  readonly comment?: string | undefined;
  readonly properties: readonly VolumeProperty[];
}

/**
 * What `cluster_snapshot.yaml` says (Appendix; S13 to S16). A section that is absent and one that is an empty list are
 * different: without `computeNodes` those of the original cluster stay, with an empty list none is left.
 */
export interface RestoreFile {
  readonly clusterSnapshot?: SnapshotSource | undefined;
  readonly frontends?: readonly RestoreFrontend[] | undefined;
  readonly computeNodes?: readonly RestoreComputeNode[] | undefined;
  readonly storageVolumes?: readonly RestoreVolume[] | undefined;
}

/** How a target answers the question what it makes of a file. The reason is for people. */
export type RestoreFileAnswer =
  { readonly accepted: true; readonly file: RestoreFile } | { readonly accepted: false; readonly reason: string };

/** A snapshot's URI taken apart (S03, S13). */
export interface SnapshotPath {
  readonly scheme: string;
  /** Bucket, container, or host with its port; without user info. */
  readonly bucket: string;
  /** Folder of the storage volume inside the bucket; empty when the volume is the whole bucket. */
  readonly prefix: string;
  /** Opaque id of the cluster that took the snapshot (snapshots.md#names-and-ids). */
  readonly serviceId: string;
  readonly target: { readonly kind: 'snapshot'; readonly name: string } | { readonly kind: 'meta' };
}

/** 13 digits: milliseconds (snapshots.md#names-and-ids, restore.md#what-the-kit-demands). */
const snapshotUri =
  /^([a-z][a-z0-9+.-]*):\/\/([^/\s]+)\/(?:([^\r\n]+)\/)?([^/\r\n]+)\/meta(?:\/image\/(automated_cluster_snapshot_[1-9][0-9]{12}))?$/;

/**
 * Takes the URI of a snapshot or of a `meta` folder apart (S13; interpretation 29).
 *
 * @param text the URI; doubled slashes and slashes at its end do not matter (restore.md#what-the-kit-demands).
 * @returns undefined when it is neither.
 */
export function parseSnapshotPath(text: string): SnapshotPath | undefined {
  const [, scheme, authority, prefix = '', serviceId, name] = snapshotUri.exec(normalisedUri(text)) ?? [];
  const isVague = /:\/\/\/|\/\.{1,2}(?:\/|$)/.test(text);
  if (isVague || scheme === undefined || authority === undefined || serviceId === undefined) return undefined;
  const target = name === undefined ? ({ kind: 'meta' } as const) : ({ kind: 'snapshot', name } as const);
  return { scheme, bucket: authority.replace(/^.*@/, ''), prefix, serviceId, target };
}

/** The same URI with single slashes and none at its end; what has no scheme is left as it is. */
export function normalisedUri(text: string): string {
  const start = text.indexOf('://') + 3;
  const parts = text.slice(start).split('/');
  return start < 3 ? text : `${text.slice(0, start)}${parts.filter((part) => part !== '').join('/')}`;
}

/** Whether a snapshot lies in the folder of a volume: same scheme, bucket and prefix. */
export function liesUnder({ scheme, bucket, prefix }: SnapshotPath, location: string): boolean {
  const folder = normalisedUri(location.replace(/:\/\/[^/]*@/, '://'));
  return folder === normalisedUri(`${scheme}://${bucket}/${prefix}`);
}
