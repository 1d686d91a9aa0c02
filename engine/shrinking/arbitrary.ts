import * as fc from 'fast-check';
import { simplerCommands } from '../../model/commands/definitions.ts';
import type { Command, OwnCommand, Scenario, Topology } from '../../model/scenario.ts';
import { replaced, without } from '../scenarios/edits.ts';
import { oneIn, oneOf, type Random } from '../scenarios/random.ts';
import { sourceOf } from '../scenarios/seeded.ts';
import { walk } from '../scenarios/walk.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { candidatesOf } from './candidates/positions.ts';
import { shrinking, shrinkingWithTiming } from './candidates/shrink.ts';
import { simplerTopologies } from './candidates/simpler/simplerTopologies.ts';
import { shrinkingInSteps } from './candidates/stepped.ts';

/** One in so many commands is followed by one of the user's own. */
const OWN_ONE_IN = 8;

/** What scenarios are drawn from. */
export interface ScenarioOptions extends WalkOptions {
  /** Commands of your own, to mix in. Each comes as the field `own` of a wait of one second. */
  readonly ownCommands?: fc.Arbitrary<OwnCommand> | undefined;
  /** With true, shrinking never leaves a command without what it needs, such as a load without its table. */
  readonly keepsSense?: boolean;
  /** With true, shrinking also moves commands to other moments of the target's own work. For adapters with `fakeTimers`. */
  readonly followsTiming?: boolean | undefined;
}

/**
 * Scenarios as a fast-check arbitrary: replayable by seed and path, and shrinkable without the context in which they
 * were drawn, so that any scenario from anywhere can be passed as an example. Campaigns draw and shrink through it too.
 */
export class ScenarioArbitrary extends fc.Arbitrary<Scenario> {
  readonly #draw: (random: Random) => Scenario;
  readonly #own: fc.Arbitrary<OwnCommand> | undefined;
  readonly #keepsSense: boolean;
  readonly #strategy: typeof shrinking;

  /** @param draw how a scenario is drawn; by one walk when absent */
  constructor(options: ScenarioOptions, draw = (random: Random): Scenario => walk(options, random)) {
    super();
    this.#draw = draw;
    const usual = options.followsTiming === true ? shrinkingWithTiming : shrinking;
    this.#strategy = options.isDense === true ? shrinkingInSteps : usual;
    this.#own = options.ownCommands;
    this.#keepsSense = options.keepsSense === true;
  }

  override generate(random: fc.Random): fc.Value<Scenario> {
    const scenario = this.#draw(sourceOf(random));
    return new fc.Value(this.#own === undefined ? scenario : withOwn(scenario, this.#own, random), undefined);
  }

  override canShrinkWithoutContext(value: unknown): value is Scenario {
    return hasKeys(value, 'commands', 'topology');
  }

  override shrink(scenario: Scenario, context?: unknown): IteratorObject<fc.Value<Scenario>> {
    return this.#simpler(scenario, context);
  }

  *#simpler(scenario: Scenario, context: unknown): Generator<fc.Value<Scenario>> {
    yield* candidatesOf(this.#strategy, scenario, context);
    for (const [place, command] of scenario.commands.entries()) {
      if (command.do !== 'advance' || command.own === undefined || !this.#own?.canShrinkWithoutContext(command.own))
        continue;
      for (const { value: own } of this.#own.shrink(command.own, undefined))
        yield new fc.Value(replaced(scenario, place, { ...command, own }), undefined);
    }
    // A property of the user's may fail whether or not a command is refused.
    for (const place of this.#keepsSense ? [] : scenario.commands.keys())
      yield new fc.Value(without(scenario, new Set([place])), undefined);
  }
}

/** The clusters in which such scenarios start. They shrink to fewer and plainer nodes. */
export class TopologyArbitrary extends fc.Arbitrary<Topology> {
  readonly #options: WalkOptions;

  constructor(options: Omit<WalkOptions, 'length'>) {
    super();
    this.#options = { ...options, length: 1 };
  }

  override generate(random: fc.Random): fc.Value<Topology> {
    return new fc.Value(walk(this.#options, sourceOf(random)).topology, undefined);
  }

  override canShrinkWithoutContext(value: unknown): value is Topology {
    return hasKeys(value, 'backends');
  }

  override shrink(topology: Topology): IteratorObject<fc.Value<Topology>> {
    return withoutContext(simplerTopologies(topology));
  }
}

/**
 * Single commands of such scenarios. They shrink to simpler arguments. Out of its scenario a command may name a table or a backend
 * that is not there, and a system must refuse it then.
 */
export class CommandArbitrary extends fc.Arbitrary<Command> {
  readonly #options: WalkOptions;

  constructor(options: Omit<WalkOptions, 'length'>) {
    super();
    // In a short scenario the names are few, so that commands meet.
    this.#options = { ...options, length: 12 };
  }

  override generate(random: fc.Random): fc.Value<Command> {
    const source = sourceOf(random);
    return new fc.Value(oneOf(source, walk(this.#options, source).commands), undefined);
  }

  override canShrinkWithoutContext(value: unknown): value is Command {
    return hasKeys(value, 'do');
  }

  override shrink(command: Command): IteratorObject<fc.Value<Command>> {
    return withoutContext(simplerCommands(command));
  }
}

function* withoutContext<T>(values: Iterable<T>): Generator<fc.Value<T>> {
  for (const value of values) yield new fc.Value(value, undefined);
}

function hasKeys(value: unknown, ...keys: readonly string[]): boolean {
  return typeof value === 'object' && value !== null && keys.every((key) => key in value);
}

function withOwn(scenario: Scenario, own: fc.Arbitrary<OwnCommand>, random: fc.Random): Scenario {
  const steps = scenario.commands.flatMap((command, nth): (readonly [Command, readonly number[]])[] => [
    [command, scenario.choices[nth] ?? []],
    ...(oneIn(sourceOf(random), OWN_ONE_IN)
      ? [[{ do: 'advance', seconds: 1, own: own.generate(random, undefined).value }, []] as const]
      : []),
  ]);
  return { ...scenario, commands: steps.map(([command]) => command), choices: steps.map(([, choices]) => choices) };
}
