import { carriesOut } from '../../../adapters/adapter.ts';
import { designOf } from '../../../model/design.ts';
import type { Recall, RecordedStep } from '../../../model/recall.ts';
import { groupTable } from '../../../model/replicaGroup.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { skewed } from '../edits.ts';
import type { Random } from '../random.ts';
import { suitsGroup, withOfferedQuorum } from './design.ts';
import { type CommandGenerator, just } from './generators.ts';
import { drawCommand, type Plan, type PlanOptions } from './plan.ts';

/** A walk ends when the target would have refused so many of its commands. */
const MOST_REFUSED = 100;

/** What a walk needs of a model: its first state, its steps, and where runs of it are kept for the reference. */
export interface Machine<State, Result extends { readonly state: State }> {
  readonly start: State;
  readonly step: (state: State, command: Command, choose: (count: number) => number) => Result;
  readonly runs: Recall<State, Result>;
  /** Whether no real system could take this step, although the model does. */
  readonly isImpossible?: (command: Command, before: State, after: State) => boolean;
}

/** A scenario that is being drawn. */
export interface Course<State> {
  /** The state to which the commands so far have led. */
  readonly state: State;
  readonly commands: readonly Command[];
  take(command: Command): void;
}

/** The commands of a scenario, the cluster that they happen on, and the decisions that the specification leaves open. */
export type Drawn = Pick<Scenario, 'topology' | 'commands' | 'choices'>;

/**
 * Follows a plan through a model: each command is drawn among those that are enabled in the state that the earlier ones have
 * led to. What the target would not carry out, or no system could, is left out.
 *
 * @param settle takes the commands that end the scenario, when the plan has such an end.
 * @param isOver whether no command makes sense any more.
 */
export function follow<State, Result extends { readonly state: State }>(
  plan: Plan<State>,
  options: PlanOptions,
  { start, step, runs, isImpossible }: Machine<State, Result>,
  random: Random,
  settle: (course: Course<State>) => void,
  isOver: (state: State) => boolean = () => false,
): Drawn {
  const commands: Command[] = [];
  const choices: number[][] = [];
  const steps: RecordedStep<Result>[] = [];
  // At once, so that the states of the run before are garbage while this one is drawn.
  runs.remember(plan.topology, { profile: options.profile, start, steps });
  const isGroup = designOf(options.profile).groups === 'one' && plan.topology.sharedData === undefined;
  const course = {
    state: start,
    commands,
    take: (command: Command): void => {
      if (!carriesOut(options, command) || (isGroup && commands.length > 0 && !suitsGroup(command))) return;
      const taken: number[] = [];
      const result = step(course.state, command, (count) => recorded(taken, random.below(count)));
      if (isImpossible?.(command, course.state, result.state)) return;
      course.state = result.state;
      commands.push(command);
      choices.push(taken);
      steps.push({ command, choices: taken, result });
    },
  };
  let rest = isGroup ? aboutGroup(plan) : plan;
  for (let refused = 0; commands.length < plan.length && refused < MOST_REFUSED && !isOver(course.state);) {
    const at = commands.length;
    const drawn = drawCommand(rest, course.state, random, at + 1);
    if (drawn === undefined) break;
    // An opening needs its tables. Later commands also ask for quorums that the design lacks, which must be refused.
    const command = at < rest.opening.length ? withOfferedQuorum(options.profile, drawn) : drawn;
    course.take(options.isSkewed === true && !isGroup ? skewed(command) : command);
    if (commands.length > at) continue;
    refused += 1;
    rest = { ...rest, opening: rest.opening.filter((_, nth) => nth !== at) };
  }
  if (plan.settles) settle(course);
  return { topology: plan.topology, commands, choices };
}

/** A single replica group is there from the first command on, and no other table ever is. */
function aboutGroup<State>(plan: Plan<State>): Plan<State> {
  const keepsTables = ({ kind }: CommandGenerator<State>): boolean => kind !== 'createTable' && kind !== 'dropTable';
  return {
    ...plan,
    opening: [just(groupTable(plan.topology)), ...plan.opening.filter(keepsTables)],
    generators: plan.generators.filter(keepsTables),
  };
}

function recorded(choices: number[], choice: number): number {
  choices.push(choice);
  return choice;
}
