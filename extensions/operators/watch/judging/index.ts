/** What others may use of this folder; the rest is private. */
export { bystanderProperties, type Judgement, lookAndJudge, type Tolerance } from './bystander.ts';
export { droppedTablets } from './dropped.ts';
