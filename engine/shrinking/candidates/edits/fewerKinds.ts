import type { Command, CommandKind, Scenario } from '../../../../model/scenario.ts';
import { without } from '../../../scenarios/edits.ts';

/** Faults that a small system lacks. Each often only serves to keep a replica from a load or a clone. */
const rareFaults: readonly CommandKind[] = [
  ...(['dropBackend', 'decommissionBackend', 'failDisk', 'loseReplica', 'setReplicaStatus'] as const),
  ...(['stallPublish', 'stallClones', 'failClones'] as const),
];

/** The two faults that every system with replicas has, switched on or off. */
const commonFaults: readonly ((backend: string, on: boolean) => Command)[] = [
  (backend, on) => ({ do: 'failWrites', backend, on }),
  (backend, on) => ({ do: on ? 'crashBackend' : 'restartBackend', backend }),
];

/** Scenarios that ask less of a system: without all commands of a kind, or with a common fault in the place of a rare one. */
export function* fewerKinds(scenario: Scenario): Generator<Scenario> {
  const { commands } = scenario;
  for (const kind of new Set(commands.map((command) => command.do))) {
    if (kind === 'createTable') continue;
    yield without(scenario, new Set([...commands.keys()].filter((place) => commands[place]?.do === kind)));
    for (const fault of rareFaults.includes(kind) ? commonFaults : []) {
      const common = (each: Command): Command =>
        each.do === kind && 'backend' in each && each.backend !== undefined
          ? fault(each.backend, !('on' in each) || each.on !== false)
          : each;
      yield { ...scenario, commands: commands.map(common) };
    }
  }
}
