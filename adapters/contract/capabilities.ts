import { commandKinds, denseKinds, unmodelledKinds } from '../../model/commands/kinds.ts';
import { laterKinds } from '../../model/editions.ts';
import type { CommandKind } from '../../model/scenario.ts';

export {
  backendKinds,
  catalogKinds,
  clusterKinds,
  commandKinds,
  mayStayOpen,
  ownFaultKinds,
  ownTableKinds,
  showKinds,
} from '../../model/commands/kinds.ts';

/**
 * What a target can do: the commands it takes; `laws` when it answers pure decisions; `choices` when it lets the
 * scenario decide what the specification leaves open; `virtualTime` when time passes only when it is told to;
 * `exclusive` when nobody but the kit uses or changes it while it is judged; `localFiles` when its machines have the files that a
 * scenario names, such as the JAR of a function. One that takes the command `inspection` is watched from inside.
 */
export type Capability = CommandKind | 'laws' | 'choices' | 'virtualTime' | 'exclusive' | 'localFiles';

/** Everything that a target may be able to do; the reference can. */
export const allCapabilities: readonly Capability[] = [
  ...commandKinds,
  ...laterKinds,
  ...denseKinds,
  'laws',
  'choices',
  'virtualTime',
  'exclusive',
  'localFiles',
];

/** All that a stored run may name: a stepped frontend can do more than the reference. */
export const storedCapabilities: readonly Capability[] = [
  ...allCapabilities,
  ...unmodelledKinds,
  'monitor',
  'inspection',
];
