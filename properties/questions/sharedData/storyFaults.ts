import type { Place, Story } from '../../../model/history/story.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import { holdsData, locationIn } from './volumeData.ts';

/** Enters what the kit did to the store, the clock, volumes and folders, and which loads are on their way. */
export function enterFaults(story: Story, step: SharedDataStep): void {
  if (step.index === 0) {
    for (const folder of step.before.bucket.folders) {
      story.foreign.add(Folders.identity(step.before, folder));
      story.neighbours.add(folder.serviceId);
    }
  }
  enterStore(story, step);
  if (!hasOneLeader(step)) story.troubleMs = step.afterMs;
  enterVolumes(story, step);
  enterLoads(story, step);
  if (step.outcome.kind !== 'refused') enterOthers(story, step);
  story.mostFiles = Math.max(story.mostFiles, filesAtRest(step.after.bucket.folders));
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

function enterOthers(story: Story, step: SharedDataStep): void {
  const { command } = step;
  if (command.do === 'damageSnapshot') enterDamage(story, step);
  if (command.do === 'createObject' && command.object.kind === 'table') enterNewTable(story, step, command.object.name);
  if (command.do === 'vacuum' && command.full) story.fullyVacuumed = true;
  if (command.do === 'holdPublish') story.publishHeld = command.on;
  if (command.do === 'stepClock') {
    story.clockSteps += 1;
    story.clockBackMs += Math.max(0, -command.seconds * 1000);
  }
}

/** Where a new table has the name and the path of a dropped one, nothing tells which of them a committed load waits for. */
function enterNewTable(story: Story, { after }: SharedDataStep, name: string): void {
  const table = after.catalog.tables.find((other) => other.name === name);
  for (const [load, path] of story.committed) {
    if (path !== table?.path || story.written.get(load) !== name) continue;
    story.committed.delete(load);
    story.possible.add(load);
  }
}

/** What is refused breaks nothing and mends nothing. */
function enterStore(story: Story, { command, outcome, after, afterMs }: SharedDataStep): void {
  if (outcome.kind === 'refused') {
    if (story.storeBroken) story.troubleMs = afterMs;
    return;
  }
  switch (command.do) {
    case 'failStore':
      story.armed += 1;
      if (command.request === 'delete' || command.request === 'list') story.armedDeletes += 1;
      break;
    case 'breakStore':
      story.storeBroken = command.on;
      break;
    case 'heal':
      story.armed = 0;
      story.armedDeletes = 0;
      story.storeBroken = false;
      if (after.isUp) story.publishHeld = false;
      break;
    default:
      if (!story.storeBroken) return;
  }
  story.troubleMs = afterMs;
}

/** What changed in the listing while nothing else could change it. */
function enterDamage(story: Story, step: SharedDataStep): void {
  for (const folder of step.before.bucket.folders) {
    const now = Folders.withIdentity(step.after, Folders.identity(step.before, folder));
    if (now !== undefined && Folders.contentOf(now) === Folders.contentOf(folder)) continue;
    story.damaged.add(folder.name);
    story.hasLive = false;
  }
}

/** A folder that appears because volumes and their locations have changed is none that a job has made. */
function enterVolumes(story: Story, step: SharedDataStep): void {
  const { command, outcome, before, after } = step;
  switch (command.do) {
    case 'copyVolume':
      break;
    case 'dropVolume':
      if (outcome.kind !== 'done') return;
      story.droppedVolumes.add(command.volume);
      story.volumesLost = true;
      for (const folder of before.bucket.folders) {
        if (folder.volume !== command.volume) continue;
        story.foreign.add(Folders.identity(before, folder));
        if (Jobs.named(before, folder.name)?.STATE === 'FINISHED') story.hasLive = false;
      }
      return;
    default:
      return;
  }
  const known = new Set(before.bucket.folders.map((folder) => Folders.identity(before, folder)));
  for (const key of after.bucket.folders.map((folder) => Folders.identity(after, folder))) {
    if (!known.has(key)) story.foreign.add(key);
  }
  if (command.do === 'copyVolume' && outcome.kind === 'done') enterCopy(story, step, command);
}

/** A copy is no more complete than its original, which a restore may have put where nobody had copied it. */
function enterCopy(story: Story, step: SharedDataStep, { volume, location }: Place): void {
  const original = { volume, location: locationIn(step.before.catalog, volume) ?? '' };
  const live = step.after.jobs.filter((row) => Jobs.isLive(step, row)).map((row) => row.SNAPSHOT_NAME);
  const isComplete = story.automation.state === 'on' && !story.storeBroken && story.armed === 0;
  const held = live.filter((name) => isComplete && holdsData(story, original, name, story.captures.get(name)?.moments));
  story.copies.set(Folders.normalised(location), { volume, snapshots: new Set(held) });
}

function enterLoads(story: Story, { command, outcome, after }: SharedDataStep): void {
  if (command.do === 'writeTable') {
    if (outcome.kind !== 'refused') {
      story.written.set(command.load, command.table);
      story.lost.delete(command.load);
    }
    const mayCome = outcome.kind === 'indefinite' || (outcome.kind === 'loaded' && outcome.status === 'COMMITTED');
    const table = after.catalog.tables.find(({ name }) => name === command.table);
    if (mayCome && table !== undefined) story.committed.set(command.load, table.path);
  }
  if (after.catalog.loadJobs.length > 0) story.hadLoadJobs = true;
  if (!after.isUp || story.committed.size === 0) return;
  const visible = new Set(after.catalog.tables.flatMap((table) => table.loads ?? []));
  for (const load of story.committed.keys()) if (visible.has(load)) story.committed.delete(load);
}
