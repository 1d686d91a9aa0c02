import { type Restoration, type Story, unknownAutomation } from '../../../model/history/story.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';
import * as Clock from './clock.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import * as Restores from './restores.ts';

/** Enters that a restore was begun or has come to its end. */
export function enterRestore(story: Story, step: SharedDataStep): void {
  const { command, after } = step;
  if (!Restores.areAbsent(step)) enterInherited(story, step);
  if (mayTakeNeededData(step)) enterExposed(story, step);
  if (command.do === 'restore') {
    enterBeginning(story, step, Restores.beginning(step, command));
  } else if (story.unsettled && story.restoration?.isOver === false) {
    // A change by a client is not in the snapshot, so the cluster need not match that any more.
    if (!isIdle(step)) story.restoration = { ...story.restoration, moments: undefined };
    if (Restores.isFinished(step)) {
      enterOrphans(story, step, story.restoration.source);
      enterEnd(story, step, story.restoration);
    }
  }
  if (!after.isUp) return;
  story.mayHaveMoved = false;
  if (story.unsettled) {
    // While the state of the cluster is unknown, no snapshot is sure to keep its data.
    for (const name of story.restoration?.moments === undefined ? story.captures.keys() : []) story.unkept.add(name);
    return;
  }
  enterProtection(story, step);
  enterCopies(story, step);
}

function enterInherited(story: Story, { before, after }: SharedDataStep): void {
  story.inherited = new Set([
    ...(story.inherited ?? []),
    ...before.bucket.data.values(),
    ...after.bucket.data.values(),
  ]);
}

/** Some releases take for garbage what snapshots need: in a full vacuum, or by a clock that was set (storage.md#kept-data). */
export function mayTakeNeededData(step: SharedDataStep): boolean {
  const { command, profile } = step;
  if (command.do === 'vacuum' && command.full && !profile.fullVacuumKeepsSnapshots) return true;
  return profile.measuredBy === 'wallClock' && Clock.isUnsteady(step);
}

/** That harms the snapshots which there are, and none that is begun afterwards. */
function enterExposed(story: Story, { after }: SharedDataStep): void {
  for (const name of [...story.captures.keys(), ...after.jobs.map((row) => row.SNAPSHOT_NAME)]) story.unkept.add(name);
}

/** Nothing keeps what a snapshot needs once it was given up, whatever a later restore makes of it. */
function enterProtection(story: Story, step: SharedDataStep): void {
  const isOn = story.automation.state === 'on';
  const names = new Set<string>();
  for (const name of story.captures.keys()) {
    if (story.unkept.has(name)) continue;
    const row = Jobs.named(step.after, name);
    const isKept = isOn && row !== undefined && !story.olderJobs.has(name);
    if (isKept && row.STATE === 'FINISHED' && !Jobs.isReplaced(step, row)) names.add(name);
    else if (!isKept || !Jobs.isUnfinished(row)) story.unkept.add(name);
  }
  story.protectedNames = names;
}

/** In a location that the cluster uses, what belonged to a snapshot only stays as long as that is protected. */
function enterCopies(story: Story, { after }: SharedDataStep): void {
  const used = new Set(after.catalog.volumes.map(({ location }) => Folders.normalised(location)));
  for (const [location, { volume, snapshots }] of story.copies) {
    if (!used.has(location)) continue;
    const left = [...snapshots].filter((name) => story.protectedNames.has(name));
    story.copies.set(location, { volume, snapshots: new Set(left) });
  }
}

function isIdle({ command }: SharedDataStep): boolean {
  return ['advance', 'readTable', 'describeVolume', 'showSnapshotStatus'].includes(command.do);
}

function enterBeginning(story: Story, step: SharedDataStep, restoration: Restoration): void {
  const { outcome, after, profile } = step;
  if (outcome.kind === 'refused') {
    // A restore that validates late may have destroyed metadata before it was refused.
    if (!after.isUp && (profile.restoreValidates === 'late' || restoration.command.killedAfter !== undefined))
      enterBrokenOff(story, step, restoration);
    return;
  }
  if (!after.isUp) {
    story.wasKilled = true;
    enterBrokenOff(story, step, restoration);
    return;
  }
  story.restoration = restoration;
  story.unsettled = true;
  story.generation += 1;
  // Nothing is known of what a damaged snapshot gave, and so nothing is expected of its job.
  if (restoration.source !== undefined && restoration.moments === undefined) story.damaged.add(restoration.source);
  enterCapturedState(story, step, restoration);
  enterOrphans(story, step, restoration.source);
  if (restoration.isOver) enterEnd(story, step, restoration);
}

/** How far it came nobody can see, so that the volumes may lie where they did at the capture, or where the file says. */
function enterBrokenOff(story: Story, step: SharedDataStep, restoration: Restoration): void {
  story.mayHaveMoved ||= mayMove(step, restoration);
  loseTrack(story);
}

/** Whether a restore may put a volume elsewhere than it was seen before. */
function mayMove({ before }: SharedDataStep, { volumes, moments }: Restoration): boolean {
  if (volumes === undefined || moments === undefined) return true;
  // A volume that the snapshot does not know is gone with the old metadata.
  if (volumes.some(({ name }) => moments.some(({ catalog }) => !catalog.volumes.some((other) => other.name === name))))
    return true;
  const places = [...volumes, ...moments.flatMap(({ catalog }) => catalog.volumes)];
  return before.catalog.volumes.some(({ name, location }) =>
    places.some((other) => other.name === name && Folders.normalised(other.location) !== Folders.normalised(location)),
  );
}

function loseTrack(story: Story): void {
  story.restoration = undefined;
  story.unsettled = true;
  story.automation = unknownAutomation;
  story.hasLive = false;
}

function enterEnd(story: Story, { after, profile }: SharedDataStep, restoration: Restoration): void {
  story.restoration = { ...restoration, isOver: true };
  // A release that validates late restores damaged snapshots as well, and nobody has promised what comes of it.
  story.unsettled = profile.restoreValidates === 'late' && restoration.moments === undefined;
  story.wasKilled = false;
  story.hasLive = story.automation.state === 'on' && restoration.moments !== undefined;
  enterLostLoads(story, after, restoration);
}

/** What a client had written and the snapshot does not hold; a table in the recycle bin may hold anything. */
function enterLostLoads(story: Story, { catalog }: SharedDataView, { moments }: Restoration): void {
  story.lost.clear();
  if (moments === undefined || moments.some((moment) => moment.catalog.recycled.length > 0)) return;
  const kept = new Set([
    ...catalog.tables.flatMap(({ loads = [] }) => loads),
    ...story.committed.keys(),
    ...story.possible,
  ]);
  const isHidden = catalog.tables.some(({ loads }) => loads === undefined);
  if (!isHidden) for (const load of story.written.keys()) if (!kept.has(load)) story.lost.add(load);
}

/** Automation, and loads that were committed, are as at the capture. */
function enterCapturedState(
  story: Story,
  { before, after, afterMs }: SharedDataStep,
  { moments = [], source = '' }: Restoration,
): void {
  story.automation = Restores.agreedAutomation(moments.map(({ automation }) => automation));
  story.onSinceMs = afterMs;
  story.offSinceMs = afterMs;
  story.olderJobs = new Set();
  story.hasLive = false;
  story.droppedVolumes.clear();
  if (before.catalog.volumes.some(({ name }) => !after.catalog.volumes.some((other) => other.name === name)))
    story.volumesLost = true;
  story.committed.clear();
  story.possible.clear();
  if (moments.length === 0) for (const load of story.written.keys()) story.possible.add(load);
  for (const { possible } of moments) for (const load of possible) story.possible.add(load);
  // What was committed only at one of the later moments need not be in the snapshot.
  for (const [load, path] of moments[0]?.committed ?? []) story.committed.set(load, path);
  for (const { committed } of moments)
    for (const load of committed.keys()) if (!story.committed.has(load)) story.possible.add(load);
  if (!story.unkept.has(source)) return;
  // Nothing has kept the data of a snapshot that was given up, so its loads may never be published.
  for (const load of story.committed.keys()) story.possible.add(load);
  story.committed.clear();
}

/**
 * Folders of jobs that the restored cluster has never heard of, or that may be those of other jobs of the same name, and
 * those at places that it does not use any more.
 */
function enterOrphans(story: Story, { before, after, profile }: SharedDataStep, source: string | undefined): void {
  const known = new Set(
    [...after.jobs.map((row) => row.SNAPSHOT_NAME), source].filter((name) => !isOthers(story, name)),
  );
  const used = new Set(after.catalog.volumes.map(({ location }) => Folders.normalised(location)));
  // Where a restore validates late it is unknown which location it cleans up.
  const validatesLate = profile.restoreValidates === 'late';
  for (const view of [before, after]) {
    for (const folder of view.bucket.folders)
      if (!known.has(folder.name) || !used.has(Folders.locationOf(view, folder)) || validatesLate)
        story.foreign.add(Folders.identity(view, folder));
  }
  // A folder in the place where its job expects it is the cluster's own, even if it was copied there.
  const place = source === undefined ? undefined : story.places.get(source)?.volume;
  for (const folder of after.bucket.folders)
    if (
      folder.name === source &&
      used.has(Folders.locationOf(after, folder)) &&
      (place ?? folder.volume) === folder.volume
    )
      story.foreign.delete(Folders.identity(after, folder));
}

function isOthers(story: Story, name: string | undefined): boolean {
  return name !== undefined && Jobs.isNameRepeated(story, name);
}
