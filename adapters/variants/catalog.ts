import { type Designed, withDesign } from '../../model/design.ts';
import { designVariants } from './designs.ts';
import { editionVariants } from './edition.ts';
import { operationVariants } from './operations.ts';
import { outsideVariants } from './outside.ts';
import { replicationVariants } from './replication.ts';
import { shownSnapshotVariants } from './shownSnapshots.ts';
import { snapshotVariants } from './snapshots.ts';
import type { SoundVariant } from './variant.ts';

export { type SoundVariant, variedAdapter } from './variant.ts';

/** Every other way that the documents allow. */
export const soundVariants: readonly SoundVariant[] = [
  ...replicationVariants,
  ...operationVariants,
  ...outsideVariants,
  ...snapshotVariants,
  ...shownSnapshotVariants,
  ...editionVariants,
  ...designVariants,
];

/** The variants that are sound by a design. One that declares another is judged by other demands. */
export function variantsUnder(designed: Designed): readonly SoundVariant[] {
  return soundVariants.filter(({ design }) => withDesign(designed, design) === designed);
}
