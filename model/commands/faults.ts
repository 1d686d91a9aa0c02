import type { Command, SwitchCommand } from '../scenario.ts';
import { isSwitchKind } from './switches.ts';

/** What the kit must know of a fault, beside its effect. */
interface Traits {
  /** `tablets` if simulated backends can keep it to the tablets of one scenario. */
  readonly scope: 'tablets' | 'cluster';
  /** Whether `faults.yaml` has a hook of this name. */
  readonly hasHook: boolean;
}

/** Commands that name a backend, but that a client sends to the frontend. */
type StatementKind =
  | 'addBackend'
  | 'dropBackend'
  | 'dropBackendWithoutForce'
  | 'decommissionBackend'
  | 'cancelDecommission'
  | 'setReplicaStatus'
  | 'readReplica';

/** A command that makes or ends a fault of a backend. Each command that names a backend is one, unless it is a statement. */
export type Fault = Exclude<Extract<Command, { readonly backend: string }>, { readonly do: StatementKind }>;
export type FaultKind = Fault['do'];

/** The registry of faults. Lists of faults are derived from it, and tables of faults are keyed by its types, so that none can miss one. */
const faults = {
  crashBackend: { scope: 'cluster', hasHook: true },
  restartBackend: { scope: 'cluster', hasHook: false },
  failWrites: { scope: 'tablets', hasHook: true },
  failClones: { scope: 'tablets', hasHook: true },
  // Stalled clones take the slots of all.
  stallClones: { scope: 'cluster', hasHook: true },
  stallPublish: { scope: 'tablets', hasHook: true },
  repeatReports: { scope: 'tablets', hasHook: true },
  loseReplica: { scope: 'tablets', hasHook: false },
  compact: { scope: 'tablets', hasHook: false },
  failDisk: { scope: 'cluster', hasHook: true },
  replaceDisk: { scope: 'cluster', hasHook: false },
  fillDisk: { scope: 'cluster', hasHook: true },
  delayReports: { scope: 'cluster', hasHook: false },
  loseAnswers: { scope: 'cluster', hasHook: false },
  // Its backend must be stopped.
  loseVersion: { scope: 'cluster', hasHook: false },
} as const satisfies Record<FaultKind, Traits>;

/** The faults that have these traits. */
export type FaultWith<Wanted> = { [Kind in FaultKind]: (typeof faults)[Kind] extends Wanted ? Kind : never }[FaultKind];

/** All faults of backends. */
export const faultKinds: readonly FaultKind[] = Object.keys(faults).filter(isFaultKind);

/** The faults in which a trait has this value. */
export function faultsWith<Trait extends keyof Traits, const Value extends Traits[Trait]>(trait: Trait, value: Value) {
  const all: Readonly<Record<FaultKind, Traits>> = faults;
  return faultKinds.filter((kind): kind is FaultWith<Record<Trait, Value>> => all[kind][trait] === value);
}

/** Whether the command makes or ends a fault of a backend. */
export function isFault(command: Command): command is Fault {
  return isFaultKind(command.do);
}

/** Whether the command switches a fault of a backend on or off. */
export function isSwitch(command: Command): command is SwitchCommand {
  return 'on' in command && isSwitchKind(command.do);
}

function isFaultKind(name: string): name is FaultKind {
  return Object.hasOwn(faults, name);
}
