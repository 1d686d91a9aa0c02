import type { Automation, Capture, Moment, Place, Restoration, Story } from '../../../model/history/story.ts';
import { unknownAutomation } from '../../../model/history/story.ts';
import type { Restore, RestoredVolume } from '../../../model/snapshot/commands.ts';
import type { SharedDataView, SnapshotFolderView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import { locationIn } from './volumeData.ts';

/** Where a restore looks. */
export interface Source {
  readonly folders: readonly SnapshotFolderView[];
  /** What the file says of the volume in which it looks; added to it by whoever writes the file, when it is not listed. */
  readonly volume: RestoredVolume;
}

/** What the source of a restore means in the bucket as it is before; undefined when that is not certain. */
export function sourceOf(step: SharedDataStep, { source, volumes }: Restore): Source | undefined {
  const { before, story } = step;
  if (story.missedJobs) return undefined;
  // A restore that broke off may have moved volumes, and the FE has not answered since: their locations are unknown.
  const isLost = !before.isUp && story.mayHaveMoved;
  if (isLost && source.job === undefined) return undefined;
  const name = source.job === undefined ? lastWithFolder(step) : story.numbered[source.job - 1];
  if (name === undefined || Jobs.isNameRepeated(story, name)) return undefined;
  const place = placeOf(step, name);
  if (place === undefined) return undefined;
  const volume = source.volume ?? place.volume;
  const serviceId = story.services.get(name);
  const listed = volumes?.find((other) => other.name === volume)?.location;
  if (isLost && listed === undefined) return undefined;
  // Nothing says where to look for another volume that is gone and is not listed.
  const location = listed ?? (volume === place.volume ? place.location : locationIn(before.catalog, volume));
  if (location === undefined) return undefined;
  if (serviceId === undefined && source.from === 'meta') return undefined;
  const there = before.bucket.folders.filter(
    (folder) => Folders.locationOf(before, folder) === Folders.normalised(location) && folder.serviceId === serviceId,
  );
  const folders = source.from === 'meta' ? there : there.filter((folder) => folder.name === name);
  return isNewestInDoubt(step, folders) ? undefined : { folders, volume: { name: volume, location } };
}

/** Once the clock was set back, the latest name, the latest time and the last job may be of different snapshots. Each may be meant. */
function isNewestInDoubt({ before, story, profile }: SharedDataStep, folders: readonly SnapshotFolderView[]): boolean {
  if (story.clockBackMs === 0 || profile.restoredFromMeta === 'firstListed') return false;
  const names = byName(folders.filter(Folders.isRestorable)).map(({ name }) => name);
  const rows = names.map((name) => Jobs.named(before, name));
  return [
    names.map((name) => story.numbered.lastIndexOf(name)),
    rows.map((row) => row?.CREATED_TIME ?? undefined),
    rows.map((row) => row?.FINISHED_TIME ?? undefined),
  ].some(isLastOvertaken);
}

/** Whether another number reaches the last one, as far as both are known. */
function isLastOvertaken(numbers: readonly (number | undefined)[]): boolean {
  const last = numbers.at(-1);
  return last !== undefined && numbers.slice(0, -1).some((other) => other !== undefined && other >= last);
}

/** Where a snapshot lies: on the volume to which its job wrote, wherever that is now. */
function placeOf({ before, story }: SharedDataStep, name: string): Place | undefined {
  const place = story.places.get(name);
  if (place === undefined) return undefined;
  return { volume: place.volume, location: locationIn(before.catalog, place.volume) ?? place.location };
}

function lastWithFolder(step: SharedDataStep): string | undefined {
  const { before, story } = step;
  for (const name of [...story.numbered].reverse()) {
    const folders = before.bucket.folders.filter((folder) => folder.name === name);
    if (folders.length === 0) continue;
    if (Jobs.isNameRepeated(story, name)) return name;
    const place = placeOf(step, name);
    if (place === undefined) return undefined;
    if (folders.some((folder) => Folders.locationOf(before, folder) === Folders.normalised(place.location)))
      return name;
  }
  return undefined;
}

/** The folders by name, the newest last: names order as times do. */
export function byName(folders: readonly SnapshotFolderView[]): readonly SnapshotFolderView[] {
  return [...folders].sort((one, other) => (one.name < other.name ? -1 : Number(one.name > other.name)));
}

/** The folder that is restored: the one that was named, or the one that is taken from `meta`. */
export function chosenFrom(
  step: SharedDataStep,
  { source }: Restore,
  { folders }: Source,
): SnapshotFolderView | undefined {
  const sorted = byName(folders);
  if (source.from === 'snapshot') return sorted[0];
  if (step.profile.restoredFromMeta === 'firstListed') return sorted[0];
  const restorable = sorted.filter(Folders.isRestorable);
  return restorable.findLast(Folders.isMarkedComplete) ?? restorable.at(-1);
}

/** When a snapshot was captured; undefined when that is not known, or several have borne its name. */
export function captureOf(story: Story, name: string): Capture | undefined {
  return Jobs.isNameRepeated(story, name) ? undefined : story.captures.get(name);
}

/** All moments at which the documentation lets a job capture the cluster. */
export function momentsOf({ moments, later }: Capture): readonly Moment[] {
  return later === undefined ? moments : [...moments, ...later];
}

/** The restore that the step begins. */
export function beginning(step: SharedDataStep, command: Restore): Restoration {
  const source = sourceOf(step, command);
  const found = source === undefined ? undefined : chosenFrom(step, command, source);
  const chosen = found !== undefined && Jobs.isNameRepeated(step.story, found.name) ? undefined : found;
  const name = chosen?.name;
  // Nothing is expected of the restore of a damaged snapshot but that it is refused, which RS-6 judges.
  const isUndamaged = chosen !== undefined && Folders.isRestorable(chosen) && !step.story.damaged.has(chosen.name);
  const isPlain = isUndamaged && command.flaw === undefined;
  const capture = isPlain ? captureOf(step.story, chosen.name) : undefined;
  return {
    command,
    source: name,
    volumes: source === undefined ? undefined : volumesOf(command, source),
    moments: capture?.isOver === true ? momentsOf(capture) : undefined,
    generation: capture?.generation ?? 0,
    was: step.before,
    isOver: isFinished(step),
  };
}

function volumesOf({ volumes = [] }: Restore, { volume }: Source): readonly RestoredVolume[] {
  return volumes.some(({ name }) => name === volume.name) ? volumes : [volume, ...volumes];
}

/** Whether a restore has come to its end after the step. */
export function isFinished({ outcome, after }: SharedDataStep): boolean {
  return outcome.kind !== 'refused' && after.isUp && after.restoreState === 'finished';
}

/** The restore that comes to its end in the step. */
export function endedIn(step: SharedDataStep): Restoration | undefined {
  const { command, story } = step;
  if (!isFinished(step)) return undefined;
  if (command.do === 'restore') return beginning(step, command);
  return story.unsettled && story.restoration?.isOver === false ? story.restoration : undefined;
}

/** What a snapshot that was captured at this moment would hold. */
export function momentOf(
  { catalog, computeNodes, jobs, bucket }: SharedDataView,
  { automation, committed, possible, written }: Story,
): Moment {
  return {
    catalog,
    computeNodes,
    jobs,
    automation,
    committed: new Map(committed),
    possible: new Set(possible),
    ...(written.size > 0 ? { hadLoads: true } : {}),
    data: bucket.data,
  };
}

/** What all of the moments at which a snapshot may have been captured agree on. */
export function agreedAutomation(all: readonly Automation[]): Automation {
  const [first, ...others] = all;
  if (first === undefined || others.some(({ state }) => state !== first.state)) return unknownAutomation;
  return {
    ...first,
    ...(others.some(({ volume }) => volume !== first.volume) ? { volume: undefined } : {}),
    ...(others.some(({ intervalMs }) => intervalMs !== first.intervalMs) ? { intervalMs: 'unknown' as const } : {}),
  };
}

/** Whether the step leads from one state of a cluster to a later one of the same cluster: no restore lies between. */
export function areAbsent({ command, story }: SharedDataStep): boolean {
  return command.do !== 'restore' && !story.unsettled;
}
