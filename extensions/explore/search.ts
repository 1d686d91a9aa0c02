import { BreadthFirstSearch } from './breadthFirst/breadth.ts';
import type { SearchResult } from './breadthFirst/result.ts';
import type { SearchOptions, World } from './breadthFirst/world.ts';
import { SharedDataWorld } from './sharedData/world.ts';
import { TabletWorld } from './tablets/world.ts';

/** Searches a scope breadth first, judges every transition, and keeps the shortest way to each violation. */
export function search(options: SearchOptions): SearchResult {
  const startMs = performance.now();
  const world = worldOf(options);
  return {
    ...new BreadthFirstSearch(world, options).run(),
    scope: options.scope.name,
    profile: options.profile.name,
    exercised: world.verdicts.exercised(),
    elapsedMs: performance.now() - startMs,
  };
}

/** The state machine that the topology of the scope asks for. */
export function worldOf(options: SearchOptions): World<unknown, unknown> {
  return options.scope.topology.sharedData === undefined ? new TabletWorld(options) : new SharedDataWorld(options);
}
