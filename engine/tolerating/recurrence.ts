import { isConclusive } from '../../properties/questions/index.ts';
import type { FailureKind } from '../search/finding.ts';
import type { Campaign } from './terms.ts';

/**
 * Whether a failure must come again before it counts. Where time passes by itself, looks at different moments can show what never was;
 * but hardly twice.
 */
export function mustComeAgain(
  { adapter, properties }: Pick<Campaign, 'adapter' | 'properties'>,
  { property: id, kind }: FailureKind,
): boolean {
  const property = properties.find((each) => each.id === id);
  return !adapter.capabilities.has('virtualTime') && property !== undefined && !isConclusive(property, kind);
}
