/** Scenarios with a pause. Each is made from a run that has just ended: a stepped system goes the same way again, up to the pause. */

import { type Abilities, type Aim, carriesOut } from '../../../adapters/adapter.ts';
import type { Pause } from '../../../model/commands/pause.ts';
import { heal, wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { oneOf, type Random } from '../random.ts';
import { movesAfter } from './secondActor.ts';

/** For a few rounds of the scheduler, or for a report of every backend. */
export const HELD_SECONDS = [3, 11];
/** Some locks are tried for 3 s before the wait for them has no end. */
const AFTERMATH_MS = 8_000;
const MOST_HOLDS = 20;
/** A cycle of readers hangs only behind a writer. These moves ask for the write locks of the catalog, the index and the loads. */
const WRITING = /remove (request|replica|partition|table)|change (replica|load|database)/;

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
  // Nobody knows which table the threads of a cycle are at, as after a wait.
  const moves = movesAfter([...commands.filter((each) => each.do !== 'statement'), wait(0)], scenario.topology, random);
  const writers = moves.filter(({ verb, object, way }) => way === 0 && WRITING.test(`${verb} ${object}`));
  const writer = writers.length > 0 ? oneOf(random, writers).commands : [];
  const queries = commands.flatMap((each): Command[] =>
    each.do === 'createTable' ? [{ do: 'query', table: each.table }] : [],
  );
  const ending = [...writer, wait(1000 * Math.max(...HELD_SECONDS)), heal, wait(AFTERMATH_MS), ...queries];
  return withCommands(scenario, [...commands, ...ending.filter((each) => carriesOut(target, each))]);
}

/** The scenario with other commands. A restore starts another JVM, which costs as much as many attempts and knows no earlier pause. */
export function withCommands(scenario: Scenario, all: readonly Command[]): Scenario {
  const commands = all.filter((each) => each.do !== 'restore');
  return { ...scenario, commands, choices: commands.map(() => []) };
}
