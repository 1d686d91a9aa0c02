import type { Profile } from '../../../model/profile.ts';
import type { State } from '../../../model/replication/state.ts';
import type { CommandKind, Topology } from '../../../model/scenario.ts';
import { oneIn } from '../random.ts';
import type { CommandGenerator, Emphasis } from '../walking/generators.ts';
import { advanceFor } from './draws/time.ts';

/** Nobody waits longer for one command, whatever intervals a system is configured with. */
const LONGEST_SECONDS = 60;
/** So many rounds of the scheduler a repair may need to begin, once it is due. */
const ROUNDS = 3;

/**
 * The emphasis for a system whose time passes by itself: nobody can wait for hours, so that time passes in steps in which
 * something happens by the configuration in force, and rows weigh what they weigh.
 */
export function inRealTime(emphasis: Emphasis, profile: Profile): Emphasis {
  const advance = advanceFor(durationsOf(profile));
  const adapted = ({ kind, ...generator }: CommandGenerator): CommandGenerator => {
    if (kind === 'advance') return advance;
    return kind === 'createTable'
      ? { ...generator, kind, draw: withoutWeight(generator.draw) }
      : { ...generator, kind };
  };
  return {
    ...emphasis,
    generators: emphasis.generators.map(adapted),
    calmGenerators: emphasis.calmGenerators.map(adapted),
    start: (random) => {
      const { topology, opening } = emphasis.start(random);
      // Openings that wait for each round of the scheduler would take too long.
      const first = opening.filter(({ kind }) => kind !== 'advance').map(adapted);
      return { topology, opening: oneIn(random, 2) ? first : [...first, ...loadsDuringRepair(emphasis, profile)] };
    },
  };
}

/** Loads while a replica is cloned: by chance that hardly ever happens in the few scenarios that there is time for. */
function loadsDuringRepair({ generators }: Emphasis, profile: Profile): readonly CommandGenerator[] {
  const generatorOf = (kind: CommandKind): readonly CommandGenerator[] =>
    generators.filter((generator) => generator.kind === kind).slice(0, 1);
  const { schedulerIntervalMs, checkerIntervalMs, repairDelayMs } = profile;
  const untilRepair = Math.min(LONGEST_SECONDS, Math.ceil((checkerIntervalMs + repairDelayMs) / 1000));
  const rounds = [untilRepair, ...Array.from({ length: ROUNDS }, () => Math.ceil(schedulerIntervalMs / 1000))];
  const load = generatorOf('load');
  const damage = generatorOf('setReplicaStatus');
  return [...load, ...damage, ...damage, ...damage, ...rounds.flatMap((seconds) => [advanceFor([seconds]), ...load])];
}

/** The emphasis for scenarios that all happen on one cluster. */
export function onCluster<S>(emphasis: Emphasis<S>, topology: Topology): Emphasis<S> {
  return { ...emphasis, start: (random) => ({ ...emphasis.start(random), topology }) };
}

/** A moment, a round of the scheduler, one of the checker, and as long as a repair takes to begin. */
function durationsOf({ schedulerIntervalMs, checkerIntervalMs, repairDelayMs, backendDownToleranceMs }: Profile) {
  const round = schedulerIntervalMs + checkerIntervalMs;
  const durations = [schedulerIntervalMs, schedulerIntervalMs, round, round, round + repairDelayMs];
  const seconds = [...durations, round + repairDelayMs + backendDownToleranceMs].map((ms) => Math.ceil(ms / 1000));
  return seconds.map((each) => Math.min(each, LONGEST_SECONDS));
}

function withoutWeight(draw: CommandGenerator['draw']): CommandGenerator['draw'] {
  return (state: State, random, serial) => {
    const command = draw(state, random, serial);
    if (command.do !== 'createTable') return command;
    const { rowBytes: _, ...plain } = command;
    return plain;
  };
}
