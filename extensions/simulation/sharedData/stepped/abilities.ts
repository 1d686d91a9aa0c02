import { type Capability, TargetError } from '../../../../adapters/adapter.ts';
import type { Command, Topology } from '../../../../model/scenario.ts';
import type { SharedDataSpec } from '../../../../model/snapshot/commands.ts';
import { SO_USE_REAL_TIME } from '../../stepping/realTimeAdvice.ts';
import { statementRefusal } from '../../stepping/statements.ts';
import * as RealTime from '../abilities.ts';
import { alterRefusal } from './alters.ts';
import { BUILTIN_LOCATION } from './store.ts';

/** What a stepped frontend with shared data takes. */
export const sharedDataAbilities = {
  capabilities: new Set<Capability>([
    ...RealTime.capabilities,
    'recoverTable',
    'holdPublish',
    'virtualTime',
    'inspection',
    'pause',
    'monitor',
    'statement',
    'unmodelled',
  ]),
  topology: { backends: [], sharedData: RealTime.usualSpec },
  refusalOf,
} as const;

function refusalOf(command: Command): string | undefined {
  if (command.do === 'statement') return statementRefusal(command);
  if (command.do === 'unmodelled') return alterRefusal(command);
  if (command.do === 'restore' && command.computeNodes?.length === 0)
    return 'holds a restore without compute nodes, after which no table can be read';
  return RealTime.refusalOf(command);
}

/**
 * The cluster that a scenario asks for.
 * @throws TargetError `unable` when it cannot be made
 */
export function specIn(topology: Topology): SharedDataSpec {
  const spec = topology.sharedData ?? RealTime.specIn(topology);
  RealTime.specIn({ ...topology, sharedData: { ...spec, neighbour: false } });
  if (spec.volumes[0]?.location === BUILTIN_LOCATION && spec.computeNodes.length > 0) return spec;
  throw new TargetError(
    'unable',
    `on a virtual clock, a scenario needs a compute node and its first volume at ${BUILTIN_LOCATION}${SO_USE_REAL_TIME}`,
  );
}
