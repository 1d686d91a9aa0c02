import { isSwitch } from '../../../../model/commands/faults.ts';
import type { Command, CommandKind } from '../../../../model/scenario.ts';
import { TargetError } from '../../../adapter.ts';
import type { FaultyBackend } from '../faultInjector.ts';
import { type HookedFault, hookedFaults } from './faultHooks.ts';

/** A fault at one place, by the values that stand for the words in braces. */
export interface PlacedFault {
  readonly fault: string;
  readonly values: Readonly<Record<string, string>>;
}

/** What a command does to a fault. */
export interface FaultChange {
  readonly fault: HookedFault;
  readonly begins: boolean;
}

/** The commands that a hook for a fault can carry out. */
export function commandsOf(fault: HookedFault): readonly CommandKind[] {
  if (fault === 'crashBackend') return ['crashBackend', 'restartBackend'];
  return fault === 'failDisk' ? ['failDisk', 'replaceDisk'] : [fault];
}

/** Which fault a command begins or ends; undefined for one that is about none. */
export function changeBy(command: Command): FaultChange | undefined {
  switch (command.do) {
    case 'restartBackend':
      return { fault: 'crashBackend', begins: false };
    case 'replaceDisk':
      return { fault: 'failDisk', begins: false };
    case 'fillDisk':
      return { fault: 'fillDisk', begins: command.usedBytes > 0 };
    default: {
      const fault = hookedFaults.find((kind) => kind === command.do);
      return fault && { fault, begins: !isSwitch(command) || command.on };
    }
  }
}

/** What a command says for the words in braces. */
export function valuesOf(command: Command, backend: FaultyBackend | undefined): Readonly<Record<string, string>> {
  return {
    ...(backend === undefined ? {} : backendValues(backend)),
    ...('disk' in command ? { disk: String(command.disk) } : {}),
    ...(command.do === 'fillDisk' ? { usedBytes: String(command.usedBytes) } : {}),
  };
}

/** What a backend says for the words in braces. */
export function backendValues({ name, id, host, heartbeatPort }: FaultyBackend): Readonly<Record<string, string>> {
  const values = {
    'backend.name': name,
    'backend.id': id,
    'backend.host': host,
    'backend.shortHost': /^[\d.]+$|:/.test(host) ? host : (host.split('.')[0] ?? host),
    'backend.port': String(heartbeatPort),
  };
  expectPlain('backend', values);
  return values;
}

/**
 * The target has said these, and they become arguments of programs, for which a dash at the start has a meaning.
 * @param whom it has said them of
 * @throws TargetError for the first one that is no plain name, address or number
 */
export function expectPlain(whom: string, values: Readonly<Record<string, string>>): void {
  const strange = Object.entries(values).find(([, value]) => !/^[\w[:][\w.:[\]-]{0,253}$/.test(value));
  if (strange === undefined) return;
  const [word, value] = strange;
  throw new TargetError('nonsense', `the target gives a ${whom} the ${word} ${JSON.stringify(value.slice(0, 80))}`);
}

/** Whether two are the same fault at the same place. */
export function isSame(one: PlacedFault, other: PlacedFault): boolean {
  return one.fault === other.fault && ['backend.id', 'disk'].every((word) => one.values[word] === other.values[word]);
}
