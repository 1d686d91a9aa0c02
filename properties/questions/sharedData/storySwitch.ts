import type { Automation, Story } from '../../../model/history/story.ts';
import { lengthMsOf, type SnapshotInterval } from '../../../model/snapshot/interval.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';

/** Enters the folders that jobs have left on a volume which is no longer in force. */
export function enterLateFolders(story: Story, step: SharedDataStep): void {
  for (const folder of step.after.bucket.folders)
    if (Folders.isLateOnOldVolume(step, folder)) story.foreign.add(Folders.identity(step.after, folder));
}

/** Enters that automated snapshots were switched off. */
export function enterOff(story: Story, { before, afterMs }: SharedDataStep): void {
  if (story.automation.state === 'off') return;
  story.wasRunningAtOff = before.jobs.some(Jobs.isUnfinished);
  story.automation = { state: 'off', volume: undefined };
  story.hasLive = false;
  story.offSinceMs = afterMs;
}

/** Enters that they were switched on, with the volume and the interval that the statement names. */
export function enterOn(story: Story, step: SharedDataStep, volume?: string, interval?: SnapshotInterval): void {
  const { before, afterMs } = step;
  const was = story.automation;
  story.automation = { ...automationAfter(was, volume, step), ...intervalAfter(was, interval, step) };
  if (was.state === 'on') return;
  enterOldVolumes(story, step);
  story.onSinceMs = afterMs;
  story.olderJobs = new Set(was.state === 'off' ? before.jobs.map((row) => row.SNAPSHOT_NAME) : []);
  enterRunning(story, before);
  story.hasLive = false;
}

function enterRunning(story: Story, { jobs }: SharedDataView): void {
  const running = jobs.filter(Jobs.isUnfinished).map((row) => row.SNAPSHOT_NAME);
  if (running.length > 0 || story.runningAtOn !== undefined) story.runningAtOn = running;
}

/** Some releases never come back to what lies on a volume that is not in force any more (storage.md#old-volumes). */
function enterOldVolumes(story: Story, { before, profile }: SharedDataStep): void {
  if (profile.deletesOn === 'ownVolume') return;
  for (const folder of before.bucket.folders)
    if (folder.volume !== story.automation.volume) story.foreign.add(Folders.identity(before, folder));
}

/** What ON leads to: a second one is answered by doing nothing, or by changing to the volume that it names (D12, D13). */
function automationAfter(was: Automation, named: string | undefined, step: SharedDataStep): Automation {
  if (was.state === 'unknown') return { state: 'on', volume: undefined };
  const volume = named ?? defaultVolume(step);
  if (named !== undefined) return { state: 'on', volume };
  const isSure = volume !== undefined && (was.state === 'off' || was.volume === volume);
  return isSure ? { state: 'on', volume, isByDefault: true } : { state: 'on', volume: undefined };
}

/** Whether a second ON changes the interval is left open, too. */
function intervalAfter(
  was: Automation,
  named: SnapshotInterval | undefined,
  { profile }: SharedDataStep,
): Pick<Automation, 'intervalMs'> {
  if (profile.edition === undefined) return {};
  if (was.state !== 'off') return { intervalMs: 'unknown' };
  return named === undefined ? {} : { intervalMs: lengthMsOf(named) ?? 'unknown' };
}

/** The volume of an ON that names none; undefined where that is left open (D1). */
function defaultVolume({ before, profile }: SharedDataStep): string | undefined {
  return profile.defaultVolume === 'marked' ? markedDefault(before) : undefined;
}

/** The volume that is marked as the default one. */
function markedDefault({ catalog }: SharedDataView): string | undefined {
  return catalog.volumes.find((volume) => volume.isDefault)?.name;
}
