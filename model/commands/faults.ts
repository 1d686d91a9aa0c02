import type { Command, SwitchCommand } from '../scenario.ts';
import { isSwitchKind } from './switches.ts';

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

/** Whether the command switches a fault of a backend on or off. */
export function isSwitch(command: Command): command is SwitchCommand {
  return 'on' in command && isSwitchKind(command.do);
}
