import type { Adapter, Capability } from '../../adapters/adapter.ts';
import { isAboutSharedData, type Property } from './property.ts';

/** What a target must be able to do for a property to say anything: a shared-data cluster is one that has snapshots. */
function needsOf(property: Property): readonly Capability[] {
  return isAboutSharedData(property)
    ? [...new Set<Capability>(['enableSnapshots', ...property.needs])]
    : property.needs;
}

/** What of it the target cannot do. */
export function missingFor(
  property: Property,
  { capabilities, isAuditedFromOutside }: Pick<Adapter, 'capabilities' | 'isAuditedFromOutside'>,
): readonly Capability[] {
  const needs = (isAuditedFromOutside === true ? property.needsFromOutside : undefined) ?? needsOf(property);
  return needs.filter((need) => !capabilities.has(need));
}
