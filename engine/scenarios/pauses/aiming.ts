/** Scenarios with a pause. Each is made from a run that has just ended: a stepped system goes the same way again, up to the pause. */

import { type Abilities, type Aim, carriesOut, type Incident } from '../../../adapters/adapter.ts';
import type { Pause } from '../../../model/commands/pause.ts';
import { heal, wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { rivalsAfter } from './rivals.ts';

/** For a few rounds of the scheduler, or for a report of every backend. */
const HELD_SECONDS = [3, 11];
/** Some locks are tried for 3 s before the wait for them has no end. */
const AFTERMATH_MS = 8_000;
const MOST_HOLDS = 20;

/** An attempt to make a cycle hang: one of its threads is held between its two locks, while the others get their chance. */
export function aimedAtCycle(scenario: Scenario, { aims = [] }: Incident, target: Abilities, random: Random): Scenario {
  const aim = oneOf(random, aims);
  const others = aims.filter((each) => each !== aim).map(({ step }) => step);
  if (oneIn(random, 4)) return throughout(scenario, aim, Math.max(aim.step, ...others), random);
  // What led another thread to its place may work only once, so it is also tried with that command put off.
  const isPutOff = oneIn(random, 3);
  const isKept = (_: Command, nth: number): boolean =>
    !isPutOff || !others.includes(nth + 1) || isWait(scenario, nth + 1);
  const step = aim.step > 0 ? aim.step : Math.max(...others);
  const before = scenario.commands.slice(0, Math.max(0, step - 1)).filter(isKept);
  const rivals = others
    .flatMap((each) => scenario.commands[each - 1] ?? [])
    .filter((each) => !('load' in each) || !before.includes(each));
  const trigger = aim.step > 0 ? scenario.commands[step - 1] : undefined;
  const pause: Pause = { do: 'pause', ...aim.point, seconds: oneOf(random, HELD_SECONDS) };
  return ended(scenario, [...before, ...holding(pause, trigger), ...rivals], target, random);
}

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
function throughout(scenario: Scenario, { point, step }: Aim, last: number, random: Random): Scenario {
  const pause: Pause = { do: 'pause', ...point, seconds: oneOf(random, HELD_SECONDS), times: MOST_HOLDS };
  const commands = scenario.commands.slice(0, last + MOST_HOLDS).toSpliced(Math.max(0, step - 1), 0, pause);
  return withCommands(scenario, [...commands, wait(1000 * pause.seconds + AFTERMATH_MS)]);
}

/** A pause takes the place of the wait that has led to its point, and so ends as soon as the thread is there. */
function holding(pause: Pause, trigger = wait(1000 * Math.max(...HELD_SECONDS))): readonly Command[] {
  return trigger.do === 'advance' ? [{ ...pause, wait: Math.ceil(trigger.seconds) }] : [pause, trigger];
}

function ended(scenario: Scenario, commands: readonly Command[], target: Abilities, random: Random): Scenario {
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
