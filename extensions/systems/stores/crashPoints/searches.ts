/** Says what each search is about and which drivers get it, whether it tries crash states or fails calls. */

import type { Store } from '../driver/store.ts';
import { plots } from './failedCalls.ts';
import { scripts } from './moments.ts';
import { failsCalls, type Search } from './observations.ts';

/** What the store is doing in a search, in a few words. */
export function titleOf(search: Search): string {
  return failsCalls(search) ? plots[search].title : scripts[search].title;
}

/** Whether a driver has the nodes and the methods for a search. */
export function appliesTo(search: Search, driver: Store): boolean {
  return (failsCalls(search) ? plots[search] : scripts[search]).appliesTo?.(driver) ?? true;
}
