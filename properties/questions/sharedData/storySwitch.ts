import type { Automation, Story } from '../../../model/history/story.ts';
import { lengthMsOf, type SnapshotInterval } from '../../../model/snapshot/interval.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';

/** Enters that automated snapshots were switched on or off. */
export function enterSwitch(story: Story, step: SharedDataStep): void {
  const { command, outcome, before, after, afterMs } = step;
  for (const folder of after.bucket.folders)
    if (Folders.isLateOnOldVolume(step, folder)) story.foreign.add(Folders.identity(after, folder));
  if (outcome.kind !== 'done') return;
  if (command.do === 'disableSnapshots') {
    if (story.automation.state === 'off') return;
    story.wasRunningAtOff = before.jobs.some(Jobs.isUnfinished);
    story.automation = { state: 'off', volume: undefined };
    story.hasLive = false;
    story.offSinceMs = afterMs;
  } else if (command.do === 'setDefaultVolume') {
    const { isByDefault, volume } = story.automation;
    if (isByDefault && volume !== command.volume) story.automation = { ...story.automation, volume: undefined };
  } else if (command.do === 'alterSnapshotInterval') {
    if (story.automation.state !== 'off')
      story.automation = { ...story.automation, intervalMs: lengthMsOf(command.interval) ?? 'unknown' };
  } else if (command.do === 'enableSnapshots') {
    const wasOff = story.automation.state === 'off';
    const wasOn = story.automation.state === 'on';
    story.automation = {
      ...automationAfter(story.automation, command.volume, step),
      ...intervalAfter(story.automation, command.interval, step),
    };
    if (wasOn) return;
    enterOldVolumes(story, step);
    story.onSinceMs = afterMs;
    story.olderJobs = new Set(wasOff ? before.jobs.map((row) => row.SNAPSHOT_NAME) : []);
    enterRunning(story, before);
    story.hasLive = false;
  }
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
