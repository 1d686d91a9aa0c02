/** What others may use of this folder; the rest is private. */
export { bystanderProperties, type Judgement, lookAndJudge } from './bystander.ts';
