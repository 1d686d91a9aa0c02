import type { MessagePort } from 'node:worker_threads';
import { mutants } from '../../adapters/mutants/catalog.ts';
import { type Scope, type SearchResult, scopes, search, sharedDataScopes } from '../../extensions/explore/index.ts';
import type { Profile } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import { namedAmong } from '../names.ts';

/** What to search, in values that can be handed to another thread. */
export interface SearchOrder {
  /** The name of a scope. */
  readonly scope: string;
  /** What is promised. */
  readonly profile: Profile;
  /** How the system behaves that is searched. */
  readonly behaviour: Profile;
  /** The name of a planted fault. */
  readonly mutant?: string | undefined;
  readonly maxStates: number;
}

/** Called for every depth whose states are all known. */
export type OnDepth = (scope: string, depth: number, states: number) => void;

/** Every scope: of clusters that keep replicated tablets, and of shared-data clusters. */
export const allScopes: readonly Scope[] = [...scopes, ...sharedDataScopes];

/** Searches a scope in this thread. */
export function searchAsOrdered(order: SearchOrder, onDepth: OnDepth): SearchResult {
  const { profile, behaviour, maxStates } = order;
  const scope = namedAmong('scope', order.scope, allScopes);
  const mutant = order.mutant === undefined ? undefined : namedAmong('mutant', order.mutant, mutants);
  return search({
    scope,
    profile,
    behaviour,
    properties,
    maxStates,
    stopsAt: (property: string) => mutant?.expected.includes(property) === true,
    onDepth: (depth: number, states: number) => onDepth(scope.name, depth, states),
    rules: mutant?.rules,
    snapshotRules: mutant?.snapshotRules,
  });
}

/** The same for another thread, which learns through the port how far the search has come. */
export function searchWithProgress({ order, port }: { order: SearchOrder; port: MessagePort }): SearchResult {
  return searchAsOrdered(order, (...depth) => port.postMessage(depth));
}
