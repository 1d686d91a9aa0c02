import type { SnapshotPart } from '../../../model/snapshot/commands.ts';
import { memoized, memoizedLatest } from '../../../model/util/memo.ts';
import type { SharedDataView, SnapshotFolderView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';

/** The identity of a folder: where it really lies, for a volume may move. */
export function identity(view: SharedDataView, folder: SnapshotFolderView): string {
  return identities(view.catalog.volumes)(folder);
}

type Volumes = SharedDataView['catalog']['volumes'];

/** Most properties ask for it in every step, and most steps leave volumes and folders the objects that they were. */
const identities = memoizedLatest(
  memoized((volumes: Volumes) =>
    memoized((folder: SnapshotFolderView) => `${locationIn(volumes, folder)}|${folder.serviceId}|${folder.name}`),
  ),
);

/**
 * The documentation names no files. Of a folder with other files than those of StarRocks, only the target can tell whether it is whole.
 * Any program may have a file `VERSION` or `ROLE`, so those two say nothing.
 */
export function hasOwnLayout({ files }: SnapshotFolderView): boolean {
  const telling = files.filter(({ path }) => path !== 'VERSION' && path !== 'ROLE');
  return telling.length > 0 && !telling.some(({ path }) => /^(?:v2\/(?:image|checksum)|starmgr\/image)\./.test(path));
}

/** Parts without which nothing can be restored, that a folder lacks (storage.md#files). */
export const missingParts = memoized((folder: SnapshotFolderView): readonly SnapshotPart[] => {
  const { files, feJournalId, starmgrJournalId, isIntact } = folder;
  if (isIntact && hasOwnLayout(folder)) return [];
  const paths = new Set(files.filter(({ bytes }) => bytes > 0).map(({ path }) => path));
  const needed: readonly (readonly [SnapshotPart, string])[] = [
    ['VERSION', 'VERSION'],
    ['ROLE', 'ROLE'],
    ['feImage', `v2/image.${feJournalId}`],
    ['checksum', `v2/checksum.${feJournalId}`],
    ['starmgrImage', `starmgr/image.${starmgrJournalId}`],
  ];
  return needed.filter(([, path]) => !paths.has(path)).map(([part]) => part);
});

/** What is wrong with folders that cannot be restored. Files are named only where they are those of StarRocks. */
export function damageText(folders: readonly SnapshotFolderView[]): string {
  if (folders.every(({ files }) => files.length === 0)) return 'is empty';
  if (folders.every(hasOwnLayout)) return 'is not intact';
  const missing = folders.flatMap(missingParts);
  return missing.length > 0 ? `lacks ${missing.join(', ')}` : 'does not fit its checksum';
}

/** Whether a cluster can be restored from a folder. */
export function isRestorable(folder: SnapshotFolderView): boolean {
  return folder.isIntact && missingParts(folder).length === 0;
}

/** Whether a folder has the file that builds of 2026 upload last. Beside such a folder, one without it is unfinished. */
export function isMarkedComplete({ files }: SnapshotFolderView): boolean {
  return files.some(({ path }) => path === 'snapshot_meta.json');
}

/** Folders after a step that the cluster's own jobs answer for: neither copies nor what nobody can tell the owner of. */
export function ownIn(step: SharedDataStep): readonly SnapshotFolderView[] {
  return step.after.bucket.folders.filter(isOwnAfter(step));
}

/** Those of one name. */
export function ownNamed(step: SharedDataStep, name: string): readonly SnapshotFolderView[] {
  const isOwn = isOwnAfter(step);
  return step.after.bucket.folders.filter((folder) => folder.name === name && isOwn(folder));
}

/** Whether a job that was under way at ON has written this to the former volume, on a release that never looks there again. */
export function isLateOnOldVolume({ story, profile }: SharedDataStep, { name, volume }: SnapshotFolderView): boolean {
  if (profile.deletesOn === 'ownVolume' || story.automation.state !== 'on') return false;
  return story.runningAtOn?.includes(name) === true && volume !== story.automation.volume;
}

function isOwnAfter(step: SharedDataStep): (folder: SnapshotFolderView) => boolean {
  const { before, after, story, command } = step;
  // The story enters copies only after the step that makes them, so here they are what was not there before.
  const known = command.do === 'copyVolume' ? keysOf(before) : undefined;
  return (folder) => {
    const key = identity(after, folder);
    return !story.foreign.has(key) && known?.has(key) !== false && !isLateOnOldVolume(step, folder);
  };
}

function keysOf(view: SharedDataView): ReadonlySet<string> {
  return new Set(view.bucket.folders.map((folder) => identity(view, folder)));
}

/** The folder of this key. */
export function withIdentity(view: SharedDataView, key: string): SnapshotFolderView | undefined {
  return view.bucket.folders.find((other) => identity(view, other) === key);
}

/** What a folder holds, to compare it. */
export const contentOf = memoized(({ files }: SnapshotFolderView): string => {
  return JSON.stringify(files.map(({ path, bytes, etag }) => [path, bytes, etag]));
});

/** The same few locations are asked about in every step. */
const normalPaths = new Map<string, string>();
const MOST_PATHS = 1_000;

/** A path with neither a slash at its end nor empty segments (storage.md#location). */
export function normalised(path: string): string {
  const known = normalPaths.get(path);
  if (known !== undefined) return known;
  if (normalPaths.size > MOST_PATHS) normalPaths.clear();
  const normal = withoutEmptySegments(path);
  normalPaths.set(path, normal);
  return normal;
}

function withoutEmptySegments(path: string): string {
  const [, scheme = '', rest = path] = /^([a-z][a-z0-9+.-]*:\/\/)(.*)$/s.exec(path) ?? [];
  return scheme + rest.split('/').filter(Boolean).join('/');
}

/** The location in which a folder lies, without slashes at its end. */
export function locationOf({ catalog }: SharedDataView, folder: SnapshotFolderView): string {
  return locationIn(catalog.volumes, folder);
}

function locationIn(volumes: Volumes, { volume }: SnapshotFolderView): string {
  return normalised(volumes.find(({ name }) => name === volume)?.location ?? volume);
}

/** Whether a snapshot is on its way into the bucket. */
export function isUploading({ jobs, bucket }: SharedDataView): boolean {
  const hasBegun = (name: string): boolean => bucket.folders.some((folder) => folder.name === name);
  return jobs.some(
    ({ STATE, SNAPSHOT_NAME }) =>
      STATE === 'UPLOADING' || ((STATE === 'INITIALIZING' || STATE === 'SNAPSHOTING') && hasBegun(SNAPSHOT_NAME)),
  );
}
