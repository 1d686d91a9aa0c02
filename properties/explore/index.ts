/** What others may use of this folder; the rest is private. */
export { newOdometer } from './odometer.ts';
export { type Extent, pinnedProfile, pins } from './pins.ts';
export type { SearchResult, Violation } from './result.ts';
export { movesAfter, type Scope } from './scope.ts';
export { search } from './search.ts';
export { sharedDataScopes } from './sharedData/scopes.ts';
export { shortestOf } from './shortest.ts';
export { scopes } from './tablets/scopes.ts';
export { isRepetition } from './tablets/symmetry.ts';
