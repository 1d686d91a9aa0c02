import type { Adapter, Capability } from '../../adapters/adapter.ts';
import { isAboutSharedData, type Property } from './property.ts';

/** What a target must be able to do for a property to say anything: a shared-data cluster is one that has snapshots. */
function needsOf(property: Property): readonly Capability[] {
  return isAboutSharedData(property)
    ? [...new Set<Capability>(['enableSnapshots', ...property.needs])]
    : property.needs;
}

/** What of it the target cannot do. */
export function missingFor(property: Property, { capabilities }: Pick<Adapter, 'capabilities'>): readonly Capability[] {
  return needsOf(property).filter((need) => !capabilities.has(need));
}
