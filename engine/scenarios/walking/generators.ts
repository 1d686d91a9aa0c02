import type { State } from '../../../model/replication/state.ts';
import type { Command, CommandKind, Topology } from '../../../model/scenario.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import type { Random } from '../random.ts';

/** How one kind of command is drawn from the state of the model: of tablets unless it says otherwise. */
export interface CommandGenerator<S = State> {
  readonly kind: CommandKind;
  /** Whether the command makes sense in this state; asked for every command, so it must be cheap. */
  readonly isEnabled: (state: S) => boolean;
  /** `serial` is a number that no earlier command of the scenario had, for names that must be new. */
  readonly draw: (state: S, random: Random, serial: number) => Command;
}

/** The generator of a scripted command, which is the same in every state. */
export function just(command: Command): CommandGenerator<unknown> {
  return { kind: command.do, isEnabled: () => true, draw: () => command };
}

/** How often each generator is drawn compared with the others that are enabled; one without a weight is never drawn. */
export type Weights<Name extends string = CommandKind> = Readonly<Partial<Record<Name, number>>>;

/** What a walk is mostly about: one suite. */
export interface Emphasis<S = State> {
  readonly suite: Suite;
  /** Each generator repeated by its weight, so that one is drawn with a single number. */
  readonly generators: readonly CommandGenerator<S>[];
  /** The same for every other run, without what keeps others from happening. */
  readonly calmGenerators: readonly CommandGenerator<S>[];
  /** Kinds without which a run says nothing. */
  readonly indispensable: readonly CommandKind[];
  readonly start: (random: Random) => Start<S>;
}

/** How a walk begins. */
export interface Start<S = State> {
  readonly topology: Topology;
  /** What is drawn first, in this order. */
  readonly opening: readonly CommandGenerator<S>[];
}

/** Generators by their names, each once. */
export type GeneratorTable<S, Name extends string> = readonly (readonly [name: Name, generator: CommandGenerator<S>])[];

/**
 * Repeats each generator by its weight.
 *
 * @param without names of generators that are left out.
 */
export function weighted<S, Name extends string>(
  generatorTable: GeneratorTable<S, Name>,
  weights: Weights<Name>,
  without: readonly Name[] = [],
): readonly CommandGenerator<S>[] {
  return generatorTable.flatMap(([name, generator]) =>
    Array.from({ length: without.includes(name) ? 0 : (weights[name] ?? 0) }, () => generator),
  );
}
