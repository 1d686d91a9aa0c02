import type { Adapter } from '../../adapters/adapter.ts';
import { type CampaignResult, scenarioList } from '../../engine/index.ts';
import { UNLIMITED_RUNS } from '../options.ts';

/** These options give other scenarios than the list has, or a part of them. */
const altering = ['length', 'shard', 'without'];

/**
 * How many scenarios `certify` draws, and whether they are those of the fixed list.
 * @param isGiven whether the user has set this option
 */
export function runsFor(
  { runs, time }: { readonly runs: number; readonly time?: number },
  { stepping, capabilities, topology }: Pick<Adapter, 'stepping' | 'capabilities' | 'topology'>,
  isGiven: (option: string) => boolean,
): Pick<CampaignResult, 'runs' | 'list'> {
  if (isGiven('runs')) return { runs };
  if (stepping !== undefined && !isGiven('seed')) {
    const listed = { runs: scenarioList.runs[topology?.sharedData === undefined ? 'replicas' : 'sharedData'] };
    return altering.some(isGiven) ? listed : { ...listed, list: { version: scenarioList.version, ...listed } };
  }
  // On a real system the time is what a user can plan by, so a search uses all that it is given.
  const isReal = stepping !== undefined || !capabilities.has('virtualTime');
  return { runs: time !== undefined && isReal ? UNLIMITED_RUNS : runs };
}
