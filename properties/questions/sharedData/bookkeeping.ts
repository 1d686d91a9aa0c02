import { definitionOf } from '../../../model/commands/definitions.ts';
import type { SharedDataHistory } from '../../../model/history/history.ts';
import type { Story } from '../../../model/history/story.ts';
import type { SharedDataStep } from '../property.ts';
import * as Clock from './clock.ts';
import * as Jobs from './jobs.ts';
import * as Restores from './restores.ts';
import { enterCaptures } from './storyCaptures.ts';
import { enterCopy, enterDamage, enterDroppedVolume, enterFaults, enterNewTable, enterWrite } from './storyFaults.ts';
import { enterRestore } from './storyRestore.ts';
import { enterSnapshots } from './storySnapshots.ts';
import { enterLateFolders, enterOff, enterOn } from './storySwitch.ts';

/** Enters a step into the story, after it was judged. */
export function enterStory(story: Story, step: SharedDataStep): void {
  const was = Restores.momentOf(step.before, story);
  enterFaults(story, step);
  enterLateFolders(story, step);
  if (step.outcome.kind !== 'refused')
    definitionOf(step.command.do).recordShared?.(step.command, historyOf(story, step));
  if (step.profile.firstJobAfter === 'firstRound') enterSleep(story, step);
  enterSnapshots(story, step);
  enterRestore(story, step);
  enterCaptures(story, step, was);
  if (Clock.isUnsteady(step)) Clock.enterUnsteady(story, step);
}

function historyOf(story: Story, step: SharedDataStep): SharedDataHistory {
  return {
    story,
    afterMs: step.afterMs,
    isUp: step.after.isUp,
    turnedOn: (volume, interval) => enterOn(story, step, volume, interval),
    turnedOff: () => enterOff(story, step),
    createdTable: (table) => enterNewTable(story, step, table),
    wrote: (load, table) => enterWrite(story, step, load, table),
    droppedVolume: (volume) => enterDroppedVolume(story, step, volume),
    copiedVolume: (volume, location) => enterCopy(story, step, { volume, location }),
    damagedSnapshot: () => enterDamage(story, step),
  };
}

function enterSleep(story: Story, step: SharedDataStep): void {
  const { before, after } = step;
  const hasWoken = !before.isUp || Jobs.turned(step, 'FINISHED').length > 0;
  story.sleepMs = hasWoken ? after.intervalMs : Math.max(story.sleepMs ?? 0, before.intervalMs);
}
