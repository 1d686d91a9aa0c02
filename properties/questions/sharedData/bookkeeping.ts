import type { Story } from '../../../model/history/story.ts';
import type { SharedDataStep } from '../property.ts';
import * as Clock from './clock.ts';
import * as Jobs from './jobs.ts';
import * as Restores from './restores.ts';
import { enterCaptures } from './storyCaptures.ts';
import { enterFaults } from './storyFaults.ts';
import { enterRestore } from './storyRestore.ts';
import { enterSnapshots } from './storySnapshots.ts';
import { enterSwitch } from './storySwitch.ts';

/** Enters a step into the story, after it was judged. */
export function enterStory(story: Story, step: SharedDataStep): void {
  const was = Restores.momentOf(step.before, story);
  enterFaults(story, step);
  enterSwitch(story, step);
  if (step.profile.firstJobAfter === 'firstRound') enterSleep(story, step);
  enterSnapshots(story, step);
  enterRestore(story, step);
  enterCaptures(story, step, was);
  if (Clock.isUnsteady(step)) Clock.enterUnsteady(story, step);
}

function enterSleep(story: Story, step: SharedDataStep): void {
  const { before, after } = step;
  const hasWoken = !before.isUp || Jobs.turned(step, 'FINISHED').length > 0;
  story.sleepMs = hasWoken ? after.intervalMs : Math.max(story.sleepMs ?? 0, before.intervalMs);
}
