import type { Profile } from '../../../model/profile.ts';
import type { Recall, RecordedStep } from '../../../model/recall.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { drawCommand, type Plan } from './plan.ts';
import type { Random } from './random.ts';

/** What a walk needs of a model: its first state, its steps, and where runs of it are kept for the reference. */
export interface Machine<State, Result extends { readonly state: State }> {
  readonly start: State;
  readonly step: (state: State, command: Command, choose: (count: number) => number) => Result;
  readonly runs: Recall<State, Result>;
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
 * led to.
 *
 * @param settle takes the commands that end the scenario, when the plan has such an end.
 * @param isOver whether no command makes sense any more.
 */
export function follow<State, Result extends { readonly state: State }>(
  plan: Plan<State>,
  profile: Profile,
  { start, step, runs }: Machine<State, Result>,
  random: Random,
  settle: (course: Course<State>) => void,
  isOver: (state: State) => boolean = () => false,
): Drawn {
  const commands: Command[] = [];
  const choices: number[][] = [];
  const steps: RecordedStep<Result>[] = [];
  // At once, so that the states of the run before are garbage while this one is drawn.
  runs.remember(plan.topology, { profile, start, steps });
  const course = {
    state: start,
    commands,
    take: (command: Command): void => {
      const taken: number[] = [];
      const result = step(course.state, command, (count) => recorded(taken, random.below(count)));
      course.state = result.state;
      commands.push(command);
      choices.push(taken);
      steps.push({ command, choices: taken, result });
    },
  };
  while (commands.length < plan.length && !isOver(course.state)) {
    const command = drawCommand(plan, course.state, random, commands.length + 1);
    if (command === undefined) break;
    course.take(command);
  }
  if (plan.settles) settle(course);
  return { topology: plan.topology, commands, choices };
}

function recorded(choices: number[], choice: number): number {
  choices.push(choice);
  return choice;
}
