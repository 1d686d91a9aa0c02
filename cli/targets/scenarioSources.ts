import type { Adapter } from '../../adapters/adapter.ts';

/** A stepped adapter that a user has written cannot name the simulation's sources, which are not exported. */
export async function withScenarioSources(adapter: Adapter): Promise<Adapter> {
  if (adapter.stepping === undefined || 'sources' in adapter.stepping) return adapter;
  const { simulationSources } = await import('../../extensions/simulation/scenarios/sources.ts');
  const stepping = { ...adapter.stepping, sources: simulationSources };
  return { ...adapter, stepping };
}
