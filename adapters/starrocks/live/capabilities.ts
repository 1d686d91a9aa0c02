import type { CommandKind } from '../../../model/scenario.ts';
import { type Capability, ownTableKinds } from '../../adapter.ts';
import type { FaultInjector } from './faultInjector.ts';
import { loaderKinds, ownerKinds } from './owner.ts';

/**
 * What harms nothing but tables of the kit's own. A load that is begun and committed later is not among it: in a transaction a
 * release forgets the label that the load was given.
 */
const harmless: readonly CommandKind[] = [...ownTableKinds, 'showBalance', 'recycle', 'heal'];

/** What no search draws for a running cluster. It can leave damage that would be held against later scenarios. */
export const singleUseKinds: readonly CommandKind[] = [
  'dropBackendWithoutForce',
  'beginSchemaChange',
  'endSchemaChange',
  'unmodelled',
];

/** Faults that only whoever runs the backends can make. */
export const backendFaults: readonly CommandKind[] = [
  'crashBackend',
  'restartBackend',
  'loseReplica',
  'failWrites',
  'failClones',
  'stallClones',
  'stallPublish',
  'failDisk',
  'replaceDisk',
  'changeLeader',
];

/** What a run may do to a system that is not the kit's. */
export interface Permissions {
  readonly faults: FaultInjector | undefined;
  /** The backends are the kit's own. */
  readonly isOwned?: boolean;
  readonly takesHttpLoads?: boolean;
  /** It was started for a single scenario. */
  readonly isSingleUse?: boolean | undefined;
  readonly mayAlter?: boolean | undefined;
  /** Nobody else has tables there. */
  readonly isAlone: boolean;
  /** It keeps its data in an object store. */
  readonly isShared: boolean;
  /** The configuration may be changed while scenarios run. */
  readonly mayConfigure: boolean;
  /** Some frontends only observe. */
  readonly hasObservers: boolean;
  /** The recycle bin of a cluster with shared data can be seen. */
  readonly seesRecycleBin: boolean;
}

/** The same on a cluster with shared data. */
const harmlessOnShared: readonly CommandKind[] = [
  'createObject',
  'dropObject',
  'writeTable',
  'readTable',
  'createSnapshot',
  'describeVolume',
  'showSnapshotStatus',
  'advance',
  'heal',
];

/** Automated snapshots are of the whole cluster. */
const onSharedAlone: readonly CommandKind[] = ['enableSnapshots', 'disableSnapshots'];

/** What scenarios may hold on such a system. */
export function capabilitiesFor(permissions: Permissions): ReadonlySet<Capability> {
  const { faults: injector, isAlone, isShared, mayConfigure, seesRecycleBin } = permissions;
  return new Set<Capability>([
    ...(isShared ? harmlessOnShared : harmless),
    // Whoever recovers a table must know what there was to recover.
    ...(isShared && seesRecycleBin ? (['recoverTable'] as const) : []),
    ...(isShared && isAlone && mayConfigure ? onSharedAlone : []),
    // Before a restore snapshots are paused by the configuration, which an interval of their own would overrule.
    ...(isShared && isAlone && mayConfigure && !new Set(injector?.commands).has('restore')
      ? (['alterSnapshotInterval'] as const)
      : []),
    ...[...(injector?.commands ?? [])].filter((kind) => isPossible(kind, permissions)),
    ...(permissions.isOwned === true ? ownerKinds : []),
    ...(permissions.takesHttpLoads === true && !isShared ? loaderKinds : []),
    ...(permissions.isSingleUse === true ? singleUseKinds : []),
    ...(permissions.mayAlter === true && !isShared ? (['unmodelled'] as const) : []),
    ...(isAlone ? (['exclusive'] as const) : []),
    ...(isAlone && mayConfigure ? (['setConfig'] as const) : []),
  ]);
}

/**
 * A restore replaces all that a cluster has, so that it must be the kit's alone. Scenarios know of no observers, which would come back
 * as followers. Nor does the FE crash under other people. No other hook concerns a cluster whose data lies elsewhere.
 */
function isPossible(kind: CommandKind, { isAlone, isShared, mayConfigure, hasObservers }: Permissions): boolean {
  if (kind === 'restore') return isShared && isAlone && mayConfigure && !hasObservers;
  if (kind === 'crashFrontend' || kind === 'restartFrontend') return isShared && isAlone && mayConfigure;
  return !isShared || kind === 'heal';
}

/** What only whoever runs the frontends, or the object store, can do to a cluster with shared data. */
const faultsOfShared: readonly CommandKind[] = [
  'restore',
  'changeLeader',
  'crashFrontend',
  'failStore',
  'breakStore',
  'damageSnapshot',
  'copyVolume',
  'stepClock',
];

/** The faults that stay unexercised because nobody can make them. */
export function missingFaults(capabilities: ReadonlySet<Capability>, isShared: boolean): readonly CommandKind[] {
  return (isShared ? faultsOfShared : backendFaults).filter((kind) => !capabilities.has(kind));
}
