import type { Story } from '../../../model/history/story.ts';
import type { ClusterSnapshotJobRow } from '../../../model/views/snapshot.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import * as Restores from './restores.ts';

const historyNames = ['max_historical_automated_cluster_snapshot_jobs'];

/** Enters which jobs there have been, and whether a snapshot must be available from now on. */
export function enterSnapshots(story: Story, step: SharedDataStep): void {
  const { command, outcome, after, profile } = step;
  story.historyLimit ??= profile.jobHistoryLimit;
  if (command.do === 'setConfig' && outcome.kind === 'done' && historyNames.includes(command.name))
    story.historyLimit = Number(command.value);
  if (!after.isUp) return;
  if (!Jobs.doIdsGrow(step)) story.haveIdsFallen = true;
  const fresh = freshJobs(story, step).map((row) => row.SNAPSHOT_NAME);
  for (const name of fresh) enterNewName(story, step, name);
  for (const { name, serviceId } of after.bucket.folders)
    if (!story.neighbours.has(serviceId) && !story.services.has(name)) story.services.set(name, serviceId);
  enterPlaces(story, step, fresh);
  if (story.automation.volume === undefined && Restores.areAbsent(step)) enterUploads(story, step);
  if (Jobs.mayHaveMissed(step)) story.missedJobs = true;
  if (forgets(step)) {
    const isLive = ({ STATE, SNAPSHOT_NAME: name }: ClusterSnapshotJobRow): boolean =>
      STATE === 'FINISHED' && !story.damaged.has(name);
    story.hasLive &&= after.jobs.some(isLive);
  }
  for (const row of after.jobs) {
    const name = row.SNAPSHOT_NAME;
    if (!Jobs.hasFinished(row) || story.finished.has(name)) continue;
    story.finished.add(name);
    const isPromised = story.automation.state === 'on' && !story.olderJobs.has(name) && !story.damaged.has(name);
    const volume = story.places.get(name)?.volume ?? Jobs.listed(after, name)?.STORAGE_VOLUME;
    const isWithinReach = volume === undefined || !story.droppedVolumes.has(volume);
    if (isPromised && isWithinReach && !story.unsettled && command.do !== 'restore') story.hasLive = true;
  }
}

/** Whether a leader does not know of a snapshot that the one before it had shown. */
function forgets(step: SharedDataStep): boolean {
  return step.before.jobs.some((was) => {
    const is = Jobs.withId(step.after, was.JOB_ID);
    return is !== undefined && Jobs.isForgotten(step, was, is);
  });
}

function freshJobs(story: Story, step: SharedDataStep): readonly ClusterSnapshotJobRow[] {
  if (Restores.areAbsent(step)) return Jobs.newIn(step);
  const { command, before, after } = step;
  // A restore brings old jobs back. But one that appears while the cluster simply runs is new, even under a name that was seen before.
  const isRunning = command.do !== 'restore' && before.isUp && story.restoration?.isOver !== false;
  const isFresh = ({ SNAPSHOT_NAME: name, JOB_ID: id }: ClusterSnapshotJobRow): boolean =>
    !story.numbered.includes(name) || (isRunning && Jobs.withId(before, id)?.SNAPSHOT_NAME !== name);
  return Jobs.inOrder(step, after.jobs.filter(isFresh));
}

/** A restored cluster may use a name of a job that it has never heard of, when the clock was set back. */
function enterNewName(story: Story, { command, before }: SharedDataStep, name: string): void {
  // A restore may bring back a job that came and went unseen. It is older than the restored snapshot.
  if (story.missedJobs && command.do === 'restore') story.numbered.unshift(name);
  else story.numbered.push(name);
  story.finished.delete(name);
  story.damaged.delete(name);
  story.unkept.delete(name);
  story.services.delete(name);
  story.places.delete(name);
  const left = new Set(before.bucket.folders.map((folder) => Folders.identity(before, folder)));
  for (const key of story.foreign) if (key.endsWith(`|${name}`) && !left.has(key)) story.foreign.delete(key);
}

/** Jobs write to the volume that is in force; the view says so itself in the end. */
function enterPlaces(story: Story, { command, before, after }: SharedDataStep, names: readonly string[]): void {
  const { volume, state } = story.automation;
  const location = before.catalog.volumes.find(({ name }) => name === volume)?.location;
  const isSure = state === 'on' && command.do !== 'restore' && command.do !== 'enableSnapshots';
  if (volume !== undefined && location !== undefined && isSure)
    for (const name of names) story.places.set(name, { volume, location });
  for (const { SNAPSHOT_NAME: name, STORAGE_VOLUME: own, STORAGE_PATH: path } of after.snapshots) {
    if (story.places.has(name)) continue;
    const place = after.catalog.volumes.find((other) => other.name === own)?.location;
    if (place !== undefined && Folders.normalised(path).startsWith(`${Folders.normalised(place)}/`))
      story.places.set(name, { volume: own, location: place });
  }
}

/** Where the volume in force is left open, the folder of a job that is under way shows which one it is. */
function enterUploads(story: Story, step: SharedDataStep): void {
  for (const { SNAPSHOT_NAME: name } of step.after.jobs.filter(Jobs.isUnfinished)) {
    const [folder, another] = story.places.has(name) ? [] : Folders.ownNamed(step, name);
    const volume = step.after.catalog.volumes.find((other) => other.name === folder?.volume);
    if (volume !== undefined && another === undefined)
      story.places.set(name, { volume: volume.name, location: volume.location });
  }
}
