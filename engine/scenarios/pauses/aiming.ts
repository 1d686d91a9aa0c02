/** Scenarios with a pause. Each is made from a run that has just ended: a stepped system goes the same way again, up to the pause. */

import { type Abilities, type Aim, carriesOut } from '../../../adapters/adapter.ts';
import type { Pause } from '../../../model/commands/pause.ts';
import { heal, wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { rivalsAfter } from './rivals.ts';

/** For a few rounds of the scheduler, or for a report of every backend. */
export const HELD_SECONDS = [3, 11];
/** Some locks are tried for 3 s before the wait for them has no end. */
const AFTERMATH_MS = 8_000;
const MOST_HOLDS = 20;

/** A thread is held at a point in the step that has reached it, and something is changed under it. */
export function aimedAtPoint(scenario: Scenario, { point, step }: Aim, target: Abilities, random: Random): Scenario {
  const skip = oneIn(random, 3) ? { skip: 1 + random.below(3) } : {};
  const pause: Pause = { do: 'pause', ...point, seconds: oneOf(random, HELD_SECONDS), ...skip };
  return ended(
    scenario,
    [...scenario.commands.slice(0, step - 1), ...holding(pause, scenario.commands[step - 1])],
    target,
    random,
  );
}

/** Whether time passes in this step, so that the threads which run in it are not those of a client. */
export function isWait({ commands }: Scenario, step: number): boolean {
  return step === 0 || commands[step - 1]?.do === 'advance';
}

/** Holds the thread again and again, while the scenario goes on as it was. */
export function throughout(scenario: Scenario, { point, step }: Aim, last: number, random: Random): Scenario {
  const pause: Pause = { do: 'pause', ...point, seconds: oneOf(random, HELD_SECONDS), times: MOST_HOLDS };
  const commands = scenario.commands.slice(0, last + MOST_HOLDS).toSpliced(Math.max(0, step - 1), 0, pause);
  return withCommands(scenario, [...commands, wait(1000 * pause.seconds + AFTERMATH_MS)]);
}

/** A pause takes the place of the wait that has led to its point, and so ends as soon as the thread is there. */
export function holding(pause: Pause, trigger = wait(1000 * Math.max(...HELD_SECONDS))): readonly Command[] {
  return trigger.do === 'advance' ? [{ ...pause, wait: Math.ceil(trigger.seconds) }] : [pause, trigger];
}

/** These commands, something that is changed under the held thread, and the time for all to come to rest. */
export function ended(scenario: Scenario, commands: readonly Command[], target: Abilities, random: Random): Scenario {
  const rivals = rivalsAfter(commands, scenario.topology, random);
  const queries = commands.flatMap((each): Command[] =>
    each.do === 'createTable' ? [{ do: 'query', table: each.table }] : [],
  );
  const ending = [...rivals, wait(1000 * Math.max(...HELD_SECONDS)), heal, wait(AFTERMATH_MS), ...queries];
  return withCommands(scenario, [...commands, ...ending.filter((each) => carriesOut(target, each))]);
}

/** A restore starts another JVM, which costs as much as many attempts and knows no earlier pause. */
function withCommands(scenario: Scenario, all: readonly Command[]): Scenario {
  const commands = all.filter((each) => each.do !== 'restore');
  return { ...scenario, commands, choices: commands.map(() => []) };
}
