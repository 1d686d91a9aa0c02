/** What others may use of this folder; the rest is private. */

export type { SearchResult, Violation } from './breadthFirst/result.ts';
export type { Scope } from './breadthFirst/scope.ts';
export { type Extent, pinnedProfile, pins } from './pins.ts';
export { search } from './search.ts';
export { sharedDataScopes } from './sharedData/scopes.ts';
export { shortestOf } from './shortest.ts';
export { scopes } from './tablets/scopes.ts';
