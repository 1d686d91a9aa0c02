import type { Adapter, Code, Hits, SeedCorpus } from '../../adapters/adapter.ts';
import { fits } from '../../engine/index.ts';
import { bugScenarios } from '../../extensions/compare/files/bugScenarios.ts';
import { execute } from '../../extensions/compare/traces/execute.ts';
import { profiles } from '../../model/profile.ts';
import { grouped } from '../../model/util/lists.ts';
import { goalsIn, isRare } from './distil.ts';

type Ways = NonNullable<SeedCorpus['fixtures']>;

/** Runs the fixtures of bugs that fit this frontend, and tells which of them reach each of its rare branches. */
export async function fixtureWaysOn(adapter: Adapter, code: Code): Promise<Ways> {
  const profile = adapter.behaviour ?? profiles[adapter.profile];
  const hasTablets = adapter.topology?.sharedData === undefined;
  const runs: { readonly id: string; readonly hits: Hits }[] = [];
  for (const { id, scenario } of bugScenarios()) {
    if (!fits(scenario, adapter) || (scenario.topology.sharedData === undefined) !== hasTablets) continue;
    const { hits = new Map() } = await execute(adapter, { scenario, profile, checked: [], isMeasured: true });
    runs.push({ id, hits });
  }
  const ways = goalsIn(code).flatMap(({ method, line, probe }) => {
    const ids = runs.filter(({ hits }) => hits.has(probe)).map(({ id }) => id);
    return ids.length > 0 && isRare(probe, runs) ? [{ method, line, ids }] : [];
  });
  const byMethod = [...grouped(ways, ({ method }) => method)];
  return Object.fromEntries(byMethod.map(([method, own]) => [method, own.map(({ line, ids }) => ({ line, ids }))]));
}

/** Those of two frontends together. */
export function joinedWays(one: Ways, other: Ways): Ways {
  const methods = Object.keys({ ...one, ...other });
  return Object.fromEntries(methods.map((method) => [method, [...(one[method] ?? []), ...(other[method] ?? [])]]));
}
