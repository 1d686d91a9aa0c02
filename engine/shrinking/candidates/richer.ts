import { plainDisk } from '../../../model/plainCluster.ts';
import type { Command, Scenario, Topology } from '../../../model/scenario.ts';
import { without } from '../../scenarios/edits.ts';
import { variationsOf, withSpareNode } from './edits/variations.ts';

/** After so many seconds the first clones of the checker are running, and those of the balancer. */
const FIRST_REPAIRS = 20;
const FIRST_MOVES = 61;

/**
 * The same commands where more happens by itself. A case that was made as simple as possible needs a command for everything, while
 * many tablets on uneven backends, and longer waits, bring about clones and jobs unasked.
 */
export function richerScenarios(scenario: Scenario): readonly Scenario[] {
  if (scenario.topology.sharedData !== undefined)
    return [...withLongerWait(scenario, 1_805), ...onSpareVolume(scenario)];
  const crowded = withBuckets(scenario, 8);
  const spare = withSpareNode(crowded);
  return [
    crowded,
    spare,
    withSpareNode(spare),
    withFirstWait(spare, FIRST_REPAIRS),
    ...withLongerWait(crowded, 220),
    ...withFullerBackend(spare).flatMap((uneven) => [uneven, withFirstWait(uneven, FIRST_MOVES)]),
  ];
}

/** With several tablets it hardly matters which backend a command names. */
export function withBuckets(scenario: Scenario, least: number): Scenario {
  return mapped(scenario, (command) =>
    command.do === 'createTable' ? { ...command, buckets: Math.max(least, command.buckets) } : command,
  );
}

function withLongerWait(scenario: Scenario, seconds: number): Scenario[] {
  return scenario.commands
    .filter((command) => command.do === 'advance')
    .map((wait) =>
      mapped(scenario, (command) => (command === wait ? { do: 'advance', seconds: wait.seconds + seconds } : command)),
    );
}

/** With snapshots, or tables, on a volume of their own. */
function onSpareVolume(scenario: Scenario): Scenario[] {
  const volume = 'v2';
  const topology = preparedBy({ do: 'createVolume', volume, location: 's3://bucket/spare' }, scenario.topology);
  const spare = { ...scenario, topology: topology ?? scenario.topology };
  const withTable = (command: Command): Command =>
    command.do === 'createObject' && command.object.kind === 'table'
      ? { ...command, object: { ...command.object, volume } }
      : command;
  const snapshots = mapped(spare, (command) => (command.do === 'enableSnapshots' ? { ...command, volume } : command));
  return [snapshots, mapped(spare, withTable)];
}

/** The first wait ends at this moment. A long one is there to outlast something, and is prolonged instead. */
function withFirstWait(scenario: Scenario, moment: number): Scenario {
  const first = scenario.commands.find((command) => command.do === 'advance');
  const seconds = first !== undefined && first.seconds > FIRST_MOVES ? first.seconds + moment : moment;
  return mapped(scenario, (command) => (command === first ? { do: 'advance', seconds } : command));
}

function withFullerBackend(scenario: Scenario): Scenario[] {
  const { backends } = scenario.topology;
  const disks = [{ ...plainDisk, usedBytes: Math.round(0.6 * plainDisk.totalBytes) }];
  return [backends[0], backends.at(-1)].map((fuller) => ({
    ...scenario,
    topology: { backends: backends.map((backend) => (backend === fuller ? { ...backend, disks } : backend)) },
  }));
}

/** Scenarios without a command that only prepares something: the cluster begins with it, or another table does for two. */
export function* withoutPreparation(scenario: Scenario): Generator<Scenario> {
  for (const [place, command] of scenario.commands.entries()) {
    const rest = without(scenario, new Set([place]));
    const topology = preparedBy(command, scenario.topology);
    if (topology !== undefined) yield { ...rest, topology };
    if (command.do === 'createTable') yield* onAnotherTable(rest, command.table);
  }
}

function preparedBy(command: Command, { backends, sharedData }: Topology): Topology | undefined {
  if (command.do === 'createVolume' && sharedData?.volumes.every(({ name }) => name !== command.volume)) {
    const volumes = [...sharedData.volumes, { name: command.volume, location: command.location }];
    return { backends, sharedData: { ...sharedData, volumes } };
  }
  if (command.do === 'addBackend' && backends.every(({ name }) => name !== command.backend))
    return { backends: [...backends, { name: command.backend, disks: [plainDisk] }] };
  if (command.do !== 'fillDisk') return undefined;
  const { backend, disk: place, usedBytes } = command;
  return {
    backends: backends.map((each) => ({
      ...each,
      disks: each.disks.map((disk, nth) =>
        each.name === backend && nth === place ? { ...disk, usedBytes: Math.min(usedBytes, disk.totalBytes) } : disk,
      ),
    })),
  };
}

function onAnotherTable(scenario: Scenario, gone: string): Scenario[] {
  const table = scenario.commands.find((command) => command.do === 'createTable')?.table;
  if (table === undefined) return [];
  const merged = mapped(scenario, (command) =>
    'table' in command && command.table === gone ? { ...command, table } : command,
  );
  return [
    merged,
    ...richerScenarios(merged),
    ...variationsOf(withBuckets(merged, 8)),
    ...variationsOf(withSpareNode(merged)),
  ];
}

function mapped(scenario: Scenario, change: (command: Command) => Command): Scenario {
  return { ...scenario, commands: scenario.commands.map(change) };
}
