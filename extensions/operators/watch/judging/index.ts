/** What others may use of this folder; the rest is private. */
export { type Judgement, observerProperties, pollAndCheck, type Tolerance } from './checker.ts';
export { droppedTablets } from './dropped.ts';
