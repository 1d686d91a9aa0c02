import type { Moment, Story } from '../../../model/history/story.ts';
import type { SharedDataStep } from '../property.ts';
import * as Folders from './folders.ts';
import * as Jobs from './jobs.ts';
import * as Restores from './restores.ts';

/**
 * Enters the moments at which jobs may have captured the cluster: from before a job was first seen until after it was seen
 * to have left INITIALIZING, and the later ones until its folder was whole.
 *
 * @param was the moment before the step.
 */
export function enterCaptures(story: Story, step: SharedDataStep, was: Moment): void {
  const { command, before, after } = step;
  // While a cluster is being restored it is unknown which loads are committed.
  if (!after.isUp || command.do === 'restore' || story.unsettled) return;
  const is = Restores.momentOf(after, story);
  for (const { SNAPSHOT_NAME: name, STATE } of after.jobs) {
    const isOver = STATE !== 'INITIALIZING';
    const known = story.captures.get(name);
    const had = Jobs.named(before, name)?.STATE;
    const isNew = had === undefined && known?.generation !== story.generation;
    // A job that was not entered before, as after a restore that broke off: what it has captured so far is unknown.
    const isUnseen = known === undefined && had === 'INITIALIZING';
    if (isNew || isUnseen) story.captures.set(name, { moments: [was, is], isOver, generation: story.generation });
    else if (known?.isOver === false) story.captures.set(name, { ...known, moments: [...known.moments, is], isOver });
    else if (known !== undefined && had === 'SNAPSHOTING' && !isStored(before, name))
      story.captures.set(name, { ...known, later: [...(known.later ?? []), is] });
  }
}

function isStored({ bucket }: SharedDataStep['before'], name: string): boolean {
  return bucket.folders.some((folder) => folder.name === name && Folders.isRestorable(folder));
}
