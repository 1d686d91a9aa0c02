import type { Place, Story } from '../../../model/history/story.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import { holdsData, locationIn } from './volumeData.ts';

/** Enters what any step may change of the store and its folders, and which loads are no longer on their way. */
export function enterFaults(story: Story, step: SharedDataStep): void {
  if (step.index === 0) {
    for (const folder of step.before.bucket.folders) {
      story.foreign.add(Folders.identity(step.before, folder));
      story.neighbours.add(folder.serviceId);
    }
  }
  if (story.storeBroken || !hasOneLeader(step)) story.troubleMs = step.afterMs;
  if (step.command.do === 'copyVolume') enterCopiedFolders(story, step);
  if (step.after.catalog.loadJobs.length > 0) story.hadLoadJobs = true;
  forgetVisible(story, step);
  if (!isPilingUp(story, step)) story.mostFiles = Math.max(story.mostFiles, filesAtRest(step.after.bucket.folders));
}

/** More snapshots than this are no backlog of a clean-up that works. */
const MOST_SNAPSHOTS = 5;

/** Deadlines grow with the files to delete. At a short interval, a system that deletes nothing would push them ahead of itself for ever. */
function isPilingUp({ storeBroken, armedDeletes, finished }: Story, { after }: SharedDataStep): boolean {
  const { folders } = after.bucket;
  if (folders.length <= MOST_SNAPSHOTS || storeBroken || armedDeletes > 0) return false;
  return new Set(folders.map(({ name }) => name).filter((name) => finished.has(name))).size > MOST_SNAPSHOTS;
}

/** Whether the same FE leads throughout the step. Nothing is deleted without one, and a new one begins its pauses anew. */
export function hasOneLeader({ before, after, command, outcome }: SharedDataStep): boolean {
  return before.isUp && after.isUp && (command.do !== 'changeLeader' || outcome.kind === 'refused');
}

/** Two snapshots lie side by side during a hand-over. Only a lucky look sees that, so the second one does not count. */
function filesAtRest(folders: SharedDataStep['after']['bucket']['folders']): number {
  const sizes = folders.map(({ files }) => files.length).sort((one, other) => other - one);
  return sizes.reduce((sum, size) => sum + size, 0) - (sizes[1] ?? 0);
}

/** Where a new table has the name and the path of a dropped one, nothing tells which of them a committed load waits for. */
export function enterNewTable(story: Story, { after }: SharedDataStep, name: string): void {
  const table = after.catalog.tables.find((other) => other.name === name);
  for (const [load, path] of story.committed) {
    if (path !== table?.path || story.written.get(load) !== name) continue;
    story.committed.delete(load);
    story.possible.add(load);
  }
}

/** What changed in the listing while nothing else could change it. */
export function enterDamage(story: Story, step: SharedDataStep): void {
  for (const folder of step.before.bucket.folders) {
    const now = Folders.withIdentity(step.after, Folders.identity(step.before, folder));
    if (now !== undefined && Folders.contentOf(now) === Folders.contentOf(folder)) continue;
    story.damaged.add(folder.name);
    story.hasLive = false;
  }
}

/** A copy is no more complete than its original, which a restore may have put where nobody had copied it. */
export function enterCopy(story: Story, step: SharedDataStep, { volume, location }: Place): void {
  const original = { volume, location: locationIn(step.before.catalog, volume) ?? '' };
  const live = step.after.jobs.filter((row) => Jobs.isLive(step, row)).map((row) => row.SNAPSHOT_NAME);
  const isComplete = story.automation.state === 'on' && !story.storeBroken && story.armed === 0;
  const held = live.filter((name) => isComplete && holdsData(story, original, name, story.captures.get(name)?.moments));
  story.copies.set(Folders.normalised(location), { volume, snapshots: new Set(held) });
}

/** A folder that a copy brings, even one that has failed, is none that a job has made. */
function enterCopiedFolders(story: Story, { before, after }: SharedDataStep): void {
  const known = new Set(before.bucket.folders.map((folder) => Folders.identity(before, folder)));
  for (const key of after.bucket.folders.map((folder) => Folders.identity(after, folder))) {
    if (!known.has(key)) story.foreign.add(key);
  }
}

/** Nobody looks after the folders on a volume that was dropped. */
export function enterDroppedVolume(story: Story, { before }: SharedDataStep, volume: string): void {
  story.droppedVolumes.add(volume);
  story.volumesLost = true;
  for (const folder of before.bucket.folders) {
    if (folder.volume !== volume) continue;
    story.foreign.add(Folders.identity(before, folder));
    if (Jobs.named(before, folder.name)?.STATE === 'FINISHED') story.hasLive = false;
  }
}

/** Enters a load that was not refused, and whether it is still on its way. */
export function enterWrite(story: Story, step: SharedDataStep, load: string, tableName: string): void {
  const { outcome, after } = step;
  story.written.set(load, tableName);
  story.lost.delete(load);
  const mayCome = outcome.kind === 'indefinite' || (outcome.kind === 'loaded' && outcome.status === 'COMMITTED');
  const table = after.catalog.tables.find(({ name }) => name === tableName);
  if (mayCome && table !== undefined) story.committed.set(load, table.path);
  forgetVisible(story, step);
}

function forgetVisible(story: Story, { after }: SharedDataStep): void {
  if (!after.isUp || story.committed.size === 0) return;
  const visible = new Set(after.catalog.tables.flatMap((table) => table.loads ?? []));
  for (const load of story.committed.keys()) if (visible.has(load)) story.committed.delete(load);
}
