import { isCycle } from '../../properties/incidents.ts';
import {
  type Basis,
  basisOf,
  conventionsBind,
  isConventional,
  type Level,
  type Property,
} from '../../properties/questions/index.ts';
import type { FailureKind } from '../search/finding.ts';
import { names } from './deviation.ts';
import type { Campaign } from './terms.ts';

type Weighing = Pick<Campaign, 'adapter' | 'profile' | 'properties' | 'conventions' | 'known'>;

/** What a finding rests on; undefined for a property that does not say. */
export function basisOfFinding(
  { properties }: Pick<Campaign, 'properties'>,
  { property, kind }: FailureKind,
): Basis | undefined {
  return basisOf(properties.find(({ id }) => id === property) ?? {}, kind);
}

/** The list of a release is a way to judge StarRocks itself. */
function bind(campaign: Weighing): boolean {
  return conventionsBind(campaign) || campaign.known?.some(({ habit }) => habit !== undefined) === true;
}

/** Whether a failure only shows that the target differs from StarRocks, or is a cycle that has not hung. What a list names is judged as the list says. */
export function isNote(campaign: Weighing, finding: FailureKind): boolean {
  if (isCycle(finding)) return true;
  if (basisOfFinding(campaign, finding)?.is !== 'convention' || bind(campaign)) return false;
  return !campaign.known?.some((known) => known.property === finding.property && names(known, finding.kind));
}

/** A certificate by the documentation does not wait for a convention to be judged. */
export function levelIn(campaign: Weighing, property: Property): Level {
  return isConventional(property) && !bind(campaign) ? 'should' : property.level;
}
