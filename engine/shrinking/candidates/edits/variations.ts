import { plainDisk } from '../../../../model/plainCluster.ts';
import type { Advance, BackendSpec, Command, CreateTable, Scenario } from '../../../../model/scenario.ts';
import { replaced } from '../../../scenarios/edits.ts';
import { oneOf, type Random } from '../../../scenarios/random.ts';
import { everyPlacement } from './smaller.ts';

/** Just past the periods and timeouts of each kind of cluster, in seconds. */
const tabletWaits = [1, 15, 20, 21, 25, 40, 45, 61, 65, 120, 125, 201, 225, 425];
const snapshotWaits = [
  1, 5, 20, 130, 300, 1800, 1801, 1803, 1805, 1810, 1860, 3600, 3605, 3610, 3611, 3615, 3660, 5500,
];

/** Waits that are worth trying in this scenario. */
export function waitsFor({ topology }: Scenario): Advance[] {
  return (topology.sharedData === undefined ? tabletWaits : snapshotWaits).map((seconds) => ({
    do: 'advance',
    seconds,
  }));
}

/** The scenario with other arguments in one command, or another cluster. These need not be simpler: they may make a command needless. */
export function variationsOf(scenario: Scenario): Scenario[] {
  const commands = scenario.commands.flatMap((command, place) =>
    otherForms(command, scenario).map((other) => replaced(scenario, place, other)),
  );
  return [...commands, ...otherClusters(scenario), ...everyPlacement(scenario), ...otherOrders(scenario)];
}

/** Two neighbours change places. */
function otherOrders(scenario: Scenario): Scenario[] {
  const swapped = <T>(list: readonly T[], place: number): T[] =>
    list.toSpliced(place, 2, ...list.slice(place, place + 2).reverse());
  const { commands, choices } = scenario;
  return commands
    .slice(1)
    .map((_, place) => ({ ...scenario, commands: swapped(commands, place), choices: swapped(choices, place) }));
}

/** One of the variations, by chance, without making all of them. */
export function anyVariationOf(scenario: Scenario, random: Random): Scenario {
  const place = random.below(scenario.commands.length + 2);
  const command = scenario.commands[place];
  if (command !== undefined)
    return replaced(scenario, place, oneOf(random, [command, ...otherForms(command, scenario)]));
  return oneOf(random, [scenario, ...oneOf(random, [otherClusters, everyPlacement, otherOrders])(scenario)]);
}

function otherForms(command: Command, scenario: Scenario): Command[] {
  if (command.do === 'advance') return [{ do: 'advance', seconds: command.seconds + 1 }, ...waitsFor(scenario)];
  if (command.do === 'createTable') return otherTables(command);
  if (command.do === 'failStore') return [1, 2, 6].map((nth) => ({ ...command, nth }));
  if (command.do === 'breakStore')
    return (['put', 'delete'] as const).map((request) => ({ do: 'failStore', request, nth: 1 }));
  if (command.do === 'beginLoad') return [{ ...command, do: 'load' }];
  if (command.do === 'enableSnapshots') return [{ do: 'enableSnapshots' }];
  if (command.do === 'loseReplica') return [{ ...command, do: 'setReplicaStatus', status: 'bad' }];
  return 'backend' in command ? scenario.topology.backends.map(({ name }) => ({ ...command, backend: name })) : [];
}

function otherTables(table: CreateTable): CreateTable[] {
  return [
    ...[1, 2, 3, 4].map((replicationNum) => ({ ...table, replicationNum })),
    ...['ONE', 'MAJORITY', 'ALL'].map((writeQuorum) => ({ ...table, writeQuorum })),
    ...[1, 2, 4, 8].map((buckets) => ({ ...table, buckets })),
  ];
}

/** Plain clusters, the same with a node more or less, and the same with a backend that is fuller than the others. */
function otherClusters(scenario: Scenario): Scenario[] {
  const { backends, sharedData } = scenario.topology;
  if (sharedData !== undefined) return [withSpareNode(scenario)];
  const plain = [2, 3, 4].map((length) => Array.from({ length }, (_, nth) => plainBackend(nth)));
  const filled = [{ ...plainDisk, usedBytes: Math.round(0.6 * plainDisk.totalBytes) }];
  const uneven = backends
    .slice(0, 2)
    .map((one) => backends.map((other) => (other === one ? { ...one, disks: filled } : other)));
  const others = [...plain, ...uneven, backends.slice(0, -1)].filter(({ length }) => length > 0);
  return [withSpareNode(scenario), ...others.map((each) => ({ ...scenario, topology: { backends: each } }))];
}

/** With one more backend or FE: a repair needs somewhere to go, and a change of the leader someone to take over. */
export function withSpareNode(scenario: Scenario): Scenario {
  const { backends, sharedData } = scenario.topology;
  if (sharedData !== undefined) {
    return {
      ...scenario,
      topology: { backends, sharedData: { ...sharedData, frontends: [...new Set([...sharedData.frontends, 'fe2'])] } },
    };
  }
  const spare = plainBackend(backends.length);
  return backends.some(({ name }) => name === spare.name)
    ? scenario
    : { ...scenario, topology: { backends: [...backends, spare] } };
}

function plainBackend(nth: number): BackendSpec {
  return { name: `b${nth + 1}`, disks: [plainDisk] };
}
