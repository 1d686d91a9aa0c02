/** What others may use of this folder; the rest is private. */
export { acceptanceOf } from './acceptances.ts';
export { ANSWER } from './answers.ts';
export { recordBase } from './bases.ts';
export { Build } from './build.ts';
export { compareBuilds } from './compare.ts';
export { cellOf, comparedSubjects, differencesOf, EXISTS } from './differences.ts';
export { type Execution, type ExecutionOrder, execute, type RemoteAdapter } from './execute.ts';
export { isAmong } from './promises.ts';
export { statesOf } from './state.ts';
export * from './types.ts';
