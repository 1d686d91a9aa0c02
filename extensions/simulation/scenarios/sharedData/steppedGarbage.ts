import { oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import type { SharedDataGenerator } from '../../../../engine/scenarios/sharedData/draws/places.ts';
import { just } from '../../../../engine/scenarios/walking/generators.ts';
import type { Command } from '../../../../model/scenario.ts';

const tables = ['t1', 't2', 't3', 't4', 't5'];
const advance = (seconds: number): Command => ({ do: 'advance', seconds });
const oneJob = advance(610);
const restart: readonly Command[] = [{ do: 'crashFrontend' }, { do: 'restartFrontend' }];
const dropVolume: Command = { do: 'dropVolume', volume: 'v2' };

/** The first table stays. The last has a database and a volume to itself. */
export function tableNamed(name: string) {
  const place = name === 't5' ? { database: 'd2', volume: 'v2' } : { database: 'd1' };
  return { kind: 'table', name, ...place } as const;
}

const filled: readonly Command[] = [
  ...['d1', 'd2'].map((name): Command => ({ do: 'createObject', object: { kind: 'database', name } })),
  ...tables.flatMap((table): Command[] => [
    { do: 'createObject', object: tableNamed(table) },
    { do: 'writeTable', table, load: `first_${table}` },
  ]),
];

/** A vacuum is due while two loads wait for their publication, which then takes both at once. Their logs must outlast it. */
export const vacuumUnderLoads: readonly Command[] = [
  advance(5),
  { do: 'writeTable', table: 't1', load: 'second' },
  { do: 'holdPublish', on: true },
  ...['held1', 'held2'].map((load): Command => ({ do: 'writeTable', table: 't1', load })),
  advance(70),
  { do: 'holdPublish', on: false },
  advance(70),
];

/** No table and no snapshot keeps this volume, only that it is in use. It comes last, since some releases let it go. */
const volumeInUse: readonly Command[] = [
  { do: 'disableSnapshots' },
  { do: 'createVolume', volume: 'v3', location: 's3://lake/v3' },
  { do: 'enableSnapshots', volume: 'v3' },
  { do: 'dropVolume', volume: 'v3' },
];

/** Garbage of every kind. Each turn takes the other way for half of the drops. */
function drops(turn: number): readonly Command[] {
  const [some, others] = turn % 2 === 0 ? [{}, { force: true }] : [{ force: true }, {}];
  return [
    { do: 'writeTable', table: 't1', load: 'later' },
    { do: 'dropObject', object: tableNamed('t2'), ...others },
    { do: 'dropObject', object: tableNamed('t3'), partitionOnly: true, ...some },
    {
      do: 'dropObject',
      object: tableNamed('t4'),
      truncatedFirst: true,
      ...(turn % 3 !== 1 && { partitionOnly: true }),
      ...others,
    },
    { do: 'dropObject', object: { kind: 'database', name: 'd2' }, ...some },
  ];
}

/**
 * The whole of the nth scenario about garbage, from 0. At the documented interval a snapshot is replaced before the
 * recycle bin erases anything. Here jobs fail for longer than that, so that only the snapshot keeps the data. Then it lets go.
 */
export function garbageEpisode(nth: number, random: Random): readonly SharedDataGenerator[] {
  const perhapsRestart = () => (oneIn(random, 3) ? restart : []);
  const commands: readonly Command[] = [
    ...filled,
    ...vacuumUnderLoads,
    { do: 'enableSnapshots' },
    ...[advance(100), oneJob, ...oneOf(random, [[], [oneJob]]), ...perhapsRestart()],
    { do: 'breakStore', on: true },
    ...drops(nth),
    ...[dropVolume, ...perhapsRestart(), oneJob, oneJob, dropVolume],
    { do: 'breakStore', on: false },
    ...[oneJob, dropVolume, oneIn(random, 3) ? ({ do: 'disableSnapshots' } as const) : oneJob],
    ...[advance(310), advance(310), dropVolume],
    { do: 'readTable', table: 't1' },
    ...volumeInUse,
  ];
  return commands.map(just);
}
