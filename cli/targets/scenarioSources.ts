import type { Adapter } from '../../adapters/adapter.ts';
import type { CampaignOptions } from '../../engine/index.ts';

/** A stepped or dense adapter that a user has written cannot name the simulation's sources, which are not exported. */
export async function sourcesLackedBy({ stepping, isDense }: Adapter): Promise<CampaignOptions['targetSources']> {
  if (stepping === undefined ? isDense !== true : 'sources' in stepping) return undefined;
  return (await import('../../extensions/simulation/scenarios/sources.ts')).simulationSources;
}

/** A copy of a stepped adapter that has them itself, for threads that only do jobs. */
export async function withScenarioSources(adapter: Adapter): Promise<Adapter> {
  const sources = await sourcesLackedBy(adapter);
  const stepping = sources && adapter.stepping && { ...adapter.stepping, sources };
  return stepping === undefined ? adapter : { ...adapter, stepping };
}
