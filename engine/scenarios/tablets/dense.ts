import { definitionOf } from '../../../model/commands/definitions.ts';
import { denseKinds } from '../../../model/commands/kinds.ts';
import { type FaultSwitch, isSwitchKind } from '../../../model/commands/switches.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { step } from '../../../model/replication/step.ts';
import type { Command, DenseKind } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import type { CommandGenerator, Emphasis } from '../walking/generators.ts';
import { faultSwitch, onBackend } from './draws/backends.ts';
import { prepareLoad } from './draws/loads.ts';
import { always, drawTablet, hasTable, stoppedReplicas } from './draws/places.ts';

/** In seconds. The longest outlasts the timeout of a clone, and the time between two load statistics. */
const waits = [1, 1, 1, 2, 2, 3, 3, 5, 8, 12, 22];
/** So long a wait may last that ends when a clone begins. */
const HORIZON_SECONDS = 22;

const advance: CommandGenerator = {
  kind: 'advance',
  isEnabled: always,
  draw: (state, random) => ({ do: 'advance', seconds: drawSeconds(state, random) }),
};

const loseVersion: CommandGenerator = {
  kind: 'loseVersion',
  isEnabled: (state) => stoppedReplicas(state).length > 0,
  draw: (state, random) => ({ do: 'loseVersion', ...oneOf(random, stoppedReplicas(state)) }),
};

const recycle: CommandGenerator = {
  kind: 'recycle',
  isEnabled: hasTable,
  draw: (state, random) => {
    const { table, partition } = drawTablet(state, random).ref;
    // Some releases repair no partition in the recycle bin, and no document says that they must.
    return {
      do: 'recycle',
      table,
      ...(oneIn(random, 3) ? { partition, seconds: 0 } : { seconds: oneOf(random, waits) }),
    };
  },
};

/** How the arguments of each command of dense scenarios are drawn. All switches are drawn alike. */
const draws: Readonly<Record<Exclude<DenseKind, FaultSwitch>, CommandGenerator>> = {
  loseVersion,
  dropBackendWithoutForce: onBackend('dropBackendWithoutForce', (_, { backends }) => backends.length > 2),
  prepareLoad,
  recycle,
};
const denseGenerators = denseKinds.flatMap((kind) => {
  const generator = isSwitchKind(kind) ? faultSwitch(kind) : draws[kind];
  return Array.from({ length: Number(definitionOf(kind).weight) }, () => generator);
});

/**
 * The emphasis for a stepped system, which has work to do in every second. Waits are short, and many end where the model has just begun a
 * clone, so that the next commands meet it.
 */
export function dense(emphasis: Emphasis, drawsDenseCommands: boolean): Emphasis {
  const adapted = (generator: CommandGenerator): CommandGenerator =>
    generator.kind === 'advance'
      ? advance
      : { ...generator, draw: (state, random, serial) => varied(generator.draw(state, random, serial), random) };
  const more = drawsDenseCommands ? denseGenerators : [];
  return {
    ...emphasis,
    generators: [...emphasis.generators.map(adapted), ...more],
    calmGenerators: [...emphasis.calmGenerators.map(adapted), ...more],
  };
}

/** Simulated backends know more forms of these faults than the model does. */
function varied(command: Command, random: Random): Command {
  if (command.do === 'loseReplica' && oneIn(random, 3)) return { ...command, leavesRuin: true };
  return command;
}

function drawSeconds(state: State, random: Random): number {
  if (oneIn(random, 2)) return oneOf(random, waits);
  return state.running.length > 0 ? 1 : (secondsUntilClone(state) ?? 1);
}

function secondsUntilClone(start: State): number | undefined {
  let state = start;
  for (let seconds = 1; seconds <= HORIZON_SECONDS; seconds += 1) {
    state = step(referenceRules, state, { do: 'advance', seconds: 1 }, () => 0).state;
    if (state.running.length > 0) return seconds;
  }
  return undefined;
}
