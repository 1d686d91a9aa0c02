import type { Command, Scenario } from '../../../../model/scenario.ts';
import { exchanged } from './lowerBackends.ts';

/** Fewer tablets or backends where that takes several changes at once, because commands name what goes. */
export function* smallerClusters(scenario: Scenario): Generator<Scenario> {
  const { backends } = scenario.topology;
  if (
    scenario.commands.some((command) => command.do === 'createTable' && command.buckets * command.partitions.length > 1)
  ) {
    yield* everyPlacement({ ...scenario, commands: scenario.commands.map(onOneTablet) });
  }
  const last = backends.at(-1);
  if (last === undefined) return;
  for (const { name } of backends.slice(0, -1)) {
    const rest = backends.slice(0, -1).map((backend) => (backend.name === name ? { ...last, name } : backend));
    yield* everyPlacement({ ...exchanged(scenario, name, last.name), topology: { backends: rest } });
  }
}

function onOneTablet(command: Command): Command {
  if (command.do === 'createTable') return { ...command, partitions: ['p1'], buckets: 1 };
  if ('bucket' in command) return { ...command, partition: 'p1', bucket: 0 };
  return 'partitions' in command ? { ...command, partitions: ['p1'] } : command;
}

/** The first decision of a new table is the backend at which its replicas begin. */
export function everyPlacement(scenario: Scenario): Scenario[] {
  return scenario.topology.backends.map((_, first) => ({
    ...scenario,
    choices: scenario.commands.map((command, nth) =>
      command.do === 'createTable' ? [first] : (scenario.choices[nth] ?? []),
    ),
  }));
}
