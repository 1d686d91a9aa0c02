import type { Command } from '../../../model/scenario.ts';
import type { Restore } from '../../../model/snapshot/commands.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn } from '../random.ts';
import type { Emphasis } from '../walking/alphabet.ts';
import { objectLetters } from './draws/objects.ts';
import type { SharedDataLetter } from './draws/places.ts';
import { restoreLetters } from './draws/restores.ts';
import { INTERVAL } from './draws/time.ts';
import { pause, restoredTwice } from './episodes.ts';

/** Nobody waits longer for one command. */
const LONGEST_SECONDS = 20;
/** The longest time between two snapshots. */
const INTERVAL_SECONDS = 10;

/** Objects that belong to the whole cluster, or need others that do. */
const foreign: ReadonlySet<SharedDataLetter> = new Set<SharedDataLetter>([
  objectLetters.createOther,
  objectLetters.createLoadJob,
  objectLetters.dropOther,
]);

/** Restores that leave nothing to the target but what a user would do: most of the others mean harm. */
const plainRestores: readonly SharedDataLetter[] = [restoreLetters.restoreSnapshot, restoreLetters.restoreMeta];

/**
 * The emphasis for a cluster that runs: scenarios make nothing but tables, snapshots follow each other in seconds, and the last one is
 * restored as it is.
 */
export function inRealTime(emphasis: Emphasis<SharedDataState>): Emphasis<SharedDataState> {
  const adapted = (letters: readonly SharedDataLetter[]): readonly SharedDataLetter[] =>
    letters
      .filter((letter) => !foreign.has(letter) && (letter.kind !== 'restore' || plainRestores.includes(letter)))
      .map((letter) => shortened(letter.kind === 'restore' ? whileUp(letter) : letter));
  return {
    ...emphasis,
    letters: adapted(emphasis.letters),
    calmLetters: adapted(emphasis.calmLetters),
    start: (random) => {
      const { topology, opening } = emphasis.start(random);
      const isAboutRestores = emphasis.suite === 'restore' && oneIn(random, 2);
      return { topology, opening: isAboutRestores ? restoredTwice(random).map(shortened) : adapted(opening) };
    },
  };
}

/** The file of a restore is written from what the FE tells. */
function whileUp(letter: SharedDataLetter): SharedDataLetter {
  return { ...letter, isEnabled: (state) => state.isUp && letter.isEnabled(state) };
}

/** The letter with commands that nobody has to wait long for. */
export function shortened(letter: SharedDataLetter): SharedDataLetter {
  if (letter === pause) return letter;
  return { ...letter, draw: (state, random, serial) => shorter(letter.draw(state, random, serial), state) };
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
