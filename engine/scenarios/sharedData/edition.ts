import type { SnapshotInterval } from '../../../model/snapshot/interval.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import type { Emphasis, Start } from '../walking/generators.ts';
import { drawVolume, isOff, isOn, isUp, type SharedDataGenerator } from './draws/places.ts';
import { switchGenerators } from './draws/switches.ts';
import { timeGenerators } from './draws/time.ts';

/** Mostly short ones, so that many jobs fit into a scenario; the last two must be refused. */
const intervals: readonly SnapshotInterval[] = [
  ...[10, 15, 20, 30, 45].map((value) => ({ value, unit: 'SECOND' })),
  ...[1, 1, 2].map((value) => ({ value, unit: 'MINUTE' })),
  ...['HOUR', 'DAY', 'WEEK'].map((unit) => ({ value: 2, unit })),
  { value: 0, unit: 'SECOND' },
  { value: 1, unit: 'MONTH' },
];

const turnOnWithInterval: SharedDataGenerator = {
  kind: 'alterSnapshotInterval',
  isEnabled: isOff,
  draw: (state, random) => ({
    do: 'enableSnapshots',
    interval: oneOf(random, intervals),
    ...(oneIn(random, 2) ? {} : { volume: drawVolume(state, random) }),
  }),
};

const alterInterval: SharedDataGenerator = {
  kind: 'alterSnapshotInterval',
  isEnabled: isUp,
  draw: (_state, random) => ({ do: 'alterSnapshotInterval', interval: oneOf(random, intervals) }),
};

const showStatus: SharedDataGenerator = {
  kind: 'showSnapshotStatus',
  isEnabled: isUp,
  draw: () => ({ do: 'showSnapshotStatus' }),
};

/** Hosts that the cluster has, had before a restore, or never had. */
const addNode: SharedDataGenerator = {
  kind: 'addNode',
  isEnabled: ({ isUp: isAnswering, launched }) => isAnswering && launched.length > 0,
  draw: (_state, random) => {
    const role = oneOf(random, ['follower', 'observer', 'computeNode'] as const);
    return { do: 'addNode', role, host: `${role === 'computeNode' ? 'cn' : 'fe'}${2 + random.below(4)}` };
  },
};

const otherDefault: SharedDataGenerator = {
  kind: 'setDefaultVolume',
  isEnabled: isUp,
  draw: ({ meta }) => ({ do: 'setDefaultVolume', volume: meta.volumes.at(-1)?.name ?? '' }),
};
const dropBuiltIn: SharedDataGenerator = {
  kind: 'dropVolume',
  isEnabled: isUp,
  draw: ({ builtinVolume }) => ({ do: 'dropVolume', volume: builtinVolume }),
};
const turnOnNameless: SharedDataGenerator = {
  kind: 'enableSnapshots',
  isEnabled: isOff,
  draw: () => ({ do: 'enableSnapshots' }),
};

function times(count: number, generator: SharedDataGenerator): readonly SharedDataGenerator[] {
  return Array.from({ length: count }, () => generator);
}

/** The emphasis with the statements of the edition 4.0, and now and then with another default volume than the built-in one. */
export function withEdition(emphasis: Emphasis<SharedDataState>): Emphasis<SharedDataState> {
  const more = [
    ...times(10, turnOnWithInterval),
    ...times(3, { ...alterInterval, isEnabled: isOn }),
    alterInterval,
    ...times(8, showStatus),
    ...times(emphasis.suite === 'restore' ? 6 : 1, addNode),
  ];
  const start = (random: Random): Start<SharedDataState> => {
    const { topology, opening } = emphasis.start(random);
    if (emphasis.suite === 'restore' || !oneIn(random, 4)) return { topology, opening };
    const volumes = [switchGenerators.createVolume, otherDefault, ...(oneIn(random, 3) ? [dropBuiltIn] : [])];
    return { topology, opening: [...volumes, timeGenerators.setInterval, turnOnNameless] };
  };
  return {
    ...emphasis,
    generators: [...emphasis.generators, ...more],
    calmGenerators: [...emphasis.calmGenerators, ...more],
    start,
  };
}
