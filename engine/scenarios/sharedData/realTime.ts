import type { Command } from '../../../model/scenario.ts';
import type { Restore } from '../../../model/snapshot/commands.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn } from '../random.ts';
import type { Emphasis } from '../walking/generators.ts';
import { objectGenerators } from './draws/objects.ts';
import type { SharedDataGenerator } from './draws/places.ts';
import { restoreGenerators } from './draws/restores.ts';
import { INTERVAL } from './draws/time.ts';
import { pause, restoredTwice } from './episodes.ts';

/** Nobody waits longer for one command. */
const LONGEST_SECONDS = 20;
/** The longest time between two snapshots. */
const INTERVAL_SECONDS = 10;

/** Objects that belong to the whole cluster, or need others that do. */
const foreign: ReadonlySet<SharedDataGenerator> = new Set<SharedDataGenerator>([
  objectGenerators.createOther,
  objectGenerators.createLoadJob,
  objectGenerators.dropOther,
]);

/** Restores that leave nothing to the target but what a user would do: most of the others mean harm. */
const plainRestores: readonly SharedDataGenerator[] = [
  restoreGenerators.restoreSnapshot,
  restoreGenerators.restoreMeta,
];

/**
 * The emphasis for a cluster that runs: scenarios make nothing but tables, snapshots follow each other in seconds, and the last one is
 * restored as it is.
 */
export function inRealTime(emphasis: Emphasis<SharedDataState>): Emphasis<SharedDataState> {
  const adapted = (generators: readonly SharedDataGenerator[]): readonly SharedDataGenerator[] =>
    generators
      .filter(
        (generator) => !foreign.has(generator) && (generator.kind !== 'restore' || plainRestores.includes(generator)),
      )
      .map((generator) => shortened(generator.kind === 'restore' ? whileUp(generator) : generator));
  return {
    ...emphasis,
    generators: adapted(emphasis.generators),
    calmGenerators: adapted(emphasis.calmGenerators),
    start: (random) => {
      const { topology, opening } = emphasis.start(random);
      const isAboutRestores = emphasis.suite === 'restore' && oneIn(random, 2);
      return { topology, opening: isAboutRestores ? restoredTwice(random).map(shortened) : adapted(opening) };
    },
  };
}

/** The file of a restore is written from what the FE tells. */
function whileUp(generator: SharedDataGenerator): SharedDataGenerator {
  return { ...generator, isEnabled: (state) => state.isUp && generator.isEnabled(state) };
}

/** The generator with commands that nobody has to wait long for. */
export function shortened(generator: SharedDataGenerator): SharedDataGenerator {
  if (generator === pause) return generator;
  return { ...generator, draw: (state, random, serial) => shorter(generator.draw(state, random, serial), state) };
}

function shorter(command: Command, state: SharedDataState): Command {
  if (command.do === 'restore') return plain(command, state);
  if (command.do === 'advance') return { ...command, seconds: Math.min(command.seconds, LONGEST_SECONDS) };
  const isLong = command.do === 'setConfig' && command.name === INTERVAL && Number(command.value) > INTERVAL_SECONDS;
  return isLong ? { ...command, value: String(INTERVAL_SECONDS) } : command;
}

/** The last snapshot, with all nodes and volumes as they are. */
function plain({ source: { from, trailingSlashes } }: Restore, { host: leader, meta }: SharedDataState): Restore {
  const source = { from, ...(trailingSlashes === undefined ? {} : { trailingSlashes }) };
  const others = meta.frontends.filter(({ host }) => host !== leader).map(({ host }) => ({ host }));
  return { do: 'restore', source, ...(others.length === 0 ? {} : { frontends: others }) };
}
