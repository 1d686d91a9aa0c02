import * as fc from 'fast-check';
import type { Adapter } from '../../../adapters/adapter.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import { initialState, step } from '../../../model/replication/step.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import { referenceSnapshotRules } from '../../../model/snapshot/rules.ts';
import { initialSharedDataState, sharedDataStep } from '../../../model/snapshot/step.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { basesOf } from '../../../properties/subjects.ts';
import type { Random } from '../../scenarios/random.ts';
import { sharedDataTopology } from '../../scenarios/scripts/probes.ts';
import { seeded } from '../../scenarios/seeded.ts';
import { sharedDataEmphases } from '../../scenarios/sharedData/emphasis.ts';
import { emphases } from '../../scenarios/tablets/emphasis.ts';
import type { CommandGenerator } from '../../scenarios/walking/generators.ts';
import { drawableSuites, isSharedDataSuite } from '../../scenarios/walking/suites.ts';

/** A command before it has met a state: which way to draw one, and the numbers from which its arguments follow. */
export interface Draw {
  readonly generator: number;
  readonly numbers: readonly number[];
}

/** The reference during one run of `fc.modelRun`. It says which commands make sense, and gives them their arguments. */
export interface RunModel {
  allows(draw: Draw): boolean;
  /** The command that the draw means now. The model carries it out. */
  take(draw: Draw): Command;
}

/** The commands of a suite on a target, and the model that they start from. */
export interface Drawing {
  readonly topology: Topology;
  readonly draws: readonly fc.Arbitrary<Draw>[];
  start(): RunModel;
}

const numbers = fc.array(fc.nat(9_999), { minLength: 10, maxLength: 10 });

/** Where the specification leaves a choice, the model takes the first, as a target does that is given none. */
const first = (): number => 0;

/** @throws RangeError when the target can do nothing of the suite. */
export function drawingFor(
  { capabilities }: Adapter,
  suite: Suite,
  profile: Profile,
  given: Topology | undefined,
): Drawing {
  const bases = drawableSuites(basesOf(suite), capabilities);
  if (bases.length === 0) throw new RangeError(`the target can do nothing of what ${suite} is about`);
  const isAble = ({ kind }: Pick<CommandGenerator, 'kind'>): boolean => capabilities.has(kind);
  if (isSharedDataSuite(suite)) {
    const topology = given ?? sharedDataTopology;
    const generators = bases.flatMap((base) => (isSharedDataSuite(base) ? sharedDataEmphases[base].generators : []));
    const start = initialSharedDataState(profile, topology);
    return drawingOf(
      topology,
      generators.filter(isAble),
      start,
      (state, command) => sharedDataStep(referenceSnapshotRules, state, command, first).state,
    );
  }
  const topology = given ?? plainCluster(4);
  const generators = bases.flatMap((base) => (isSharedDataSuite(base) ? [] : emphases[base].generators));
  const start = initialState(profile, topology);
  return drawingOf(
    topology,
    generators.filter(isAble).map(whileBackendsAreLeft),
    start,
    (state, command) => step(referenceRules, state, command, first).state,
  );
}

function whileBackendsAreLeft(generator: CommandGenerator): CommandGenerator {
  return { ...generator, isEnabled: (state) => state.backends.length > 0 && generator.isEnabled(state) };
}

function drawingOf<State>(
  topology: Topology,
  generators: readonly CommandGenerator<State>[],
  initial: State,
  next: (state: State, command: Command) => State,
): Drawing {
  const start = (): RunModel => {
    let [state, serial] = [initial, 0];
    return {
      allows: ({ generator }) => generators[generator]?.isEnabled(state) === true,
      take: (draw) => {
        serial += 1;
        const command = generators[draw.generator]?.draw(state, tapeOf(draw), serial);
        if (command === undefined) throw new RangeError('the command was made for another model');
        state = next(state, command);
        return command;
      },
    };
  };
  return {
    topology,
    start,
    draws: generators.map((_, generator) => fc.record({ generator: fc.constant(generator), numbers })),
  };
}

/** Smaller numbers give simpler arguments, so fast-check shrinks those too. */
function tapeOf(draw: Draw): Random {
  const [left, beyond] = [[...draw.numbers], seeded(1)];
  return { below: (count) => (left.shift() ?? beyond.below(count)) % count };
}
