import { simplerCommands } from '../../../../model/commands/definitions.ts';
import { simplerTimings } from '../../../../model/commands/timing.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { replaced } from '../../../scenarios/edits.ts';
import { waitsFor } from '../edits/variations.ts';
import { simplerTopologies } from './simplerTopologies.ts';

/** Scenarios of the same length with one simpler command, fewer backends, or fewer decisions. */
export function* simplerScenarios(scenario: Scenario): Generator<Scenario> {
  for (const [place, command] of scenario.commands.entries())
    for (const simpler of simplerTimings(command)) yield replaced(scenario, place, simpler);
  for (const topology of simplerTopologies(scenario.topology)) yield { ...scenario, topology };
  if (scenario.choices.some((choices) => choices.length > 0)) {
    yield { ...scenario, choices: scenario.choices.map(() => []) };
  }
  for (const [place, command] of scenario.commands.entries()) {
    for (const simpler of simplerCommands(command)) yield replaced(scenario, place, simpler);
    if (scenario.topology.sharedData === undefined) continue;
    // A wait of many intervals would take hundreds of executions to come down step by step.
    for (const wait of waitsFor(scenario))
      if (command.do === 'advance' && wait.seconds < command.seconds - 60) yield replaced(scenario, place, wait);
    for (const shorter of shorterTimes(command)) yield replaced(scenario, place, shorter);
  }
  // Last, because shorter waits and smaller tables leave most decisions unused.
  yield* fewerChoices(scenario);
}

/** Less time, second by second: a job goes on in atoms of a second. */
export function shorterTimes(command: Command): readonly Command[] {
  if (command.do !== 'advance' || command.seconds <= 1) return [];
  const { seconds } = command;
  const shorter = new Set([1, 10, Math.floor(seconds / 2), seconds - 10, seconds - 1]);
  return [...shorter]
    .filter((fewer) => fewer >= 1 && fewer < seconds)
    .sort((left, right) => left - right)
    .map((fewer) => ({ ...command, seconds: fewer }));
}

/** A long wait takes hundreds of decisions, and nobody reads more than the first. */
const LOWERED_CHOICES = 16;

/** Decisions of one command forgotten, or lowered one by one. */
function* fewerChoices(scenario: Scenario): Generator<Scenario> {
  for (const [place, choices] of scenario.choices.entries()) {
    if (choices.length === 0) continue;
    const put = (fewer: readonly number[]): Scenario => ({
      ...scenario,
      choices: scenario.choices.map((other, nth) => (nth === place ? fewer : other)),
    });
    yield put([]);
    for (let kept = 1; kept < choices.length; kept *= 2) yield put(choices.slice(0, kept));
    if (choices[choices.length - 1] === 0) yield put(choices.slice(0, -1));
    for (const [nth, choice] of choices.slice(0, LOWERED_CHOICES).entries()) {
      if (choice > 0) yield put(choices.map((other, at) => (at === nth ? 0 : other)));
    }
  }
}
