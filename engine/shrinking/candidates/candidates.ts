import type { Command, Scenario } from '../../../model/scenario.ts';
import { replaced, without } from '../../scenarios/edits.ts';
import { lowerBackends } from './edits/lowerBackends.ts';
import { renamed } from './edits/rename.ts';
import { smallerClusters } from './edits/smaller.ts';
import { simplerScenarios } from './simpler/simpler.ts';

/** Of longer scenarios not every two commands are left out. */
export const pairsUpTo = 40;

/** Other names, and simpler forms of single commands. */
export function* sameLength(scenario: Scenario): Generator<Scenario> {
  yield renamed(scenario);
  yield* simplerScenarios(scenario);
  yield* lowerBackends(scenario);
  yield* smallerClusters(scenario);
}

/** Leaves out every two commands. */
export function* pairs(scenario: Scenario): Generator<Scenario> {
  for (let left = scenario.commands.length - 1; left > 0; left -= 1) {
    for (let right = left - 1; right >= 0; right -= 1) yield without(scenario, new Set([left, right]));
  }
}

/** Lets a later or an earlier stretch of time take over the seconds of another one. */
export function* mergedTimes(scenario: Scenario): Generator<Scenario> {
  const times = scenario.commands.flatMap((command, place) => (command.do === 'advance' ? [{ command, place }] : []));
  for (const [nth, left] of times.entries()) {
    const right = times[nth + 1];
    if (right === undefined) return;
    const seconds = left.command.seconds + right.command.seconds;
    const places = [left.place, right.place];
    const decisions = places.flatMap((place) => scenario.choices[place] ?? []);
    const joined = {
      ...scenario,
      choices: scenario.choices.map((own, place) => (places.includes(place) ? decisions : own)),
    };
    yield without(replaced(joined, right.place, { do: 'advance', seconds }), new Set([left.place]));
    yield without(replaced(joined, left.place, { do: 'advance', seconds }), new Set([right.place]));
  }
}

/** Creates a table with what a later command alters it to, and leaves that command out. */
export function* mergedAlterations(scenario: Scenario): Generator<Scenario> {
  const { commands } = scenario;
  for (const [place, command] of commands.entries()) {
    if (command.do !== 'alterWriteQuorum' && command.do !== 'alterReplicationNum') continue;
    const earlier = commands
      .slice(0, place)
      .findLastIndex((each) => each.do === 'createTable' && each.table === command.table);
    const table = commands[earlier];
    if (table?.do !== 'createTable') continue;
    const altered =
      command.do === 'alterWriteQuorum'
        ? { writeQuorum: command.writeQuorum }
        : { replicationNum: command.replicationNum };
    yield without(replaced(scenario, earlier, { ...table, ...altered }), new Set([place]));
  }
}

/** The last wait stays apart, as a failure often shows by what was observed before it. */
export function withJoinedWaits(scenario: Scenario): Scenario {
  const commands: Command[] = [];
  for (const [place, command] of scenario.commands.entries()) {
    const last = commands.at(-1);
    const joins = last?.do === 'advance' && command.do === 'advance' && place < scenario.commands.length - 1;
    if (joins && !('timing' in last || 'timing' in command))
      commands.splice(-1, 1, { ...last, seconds: last.seconds + command.seconds });
    else commands.push(command);
  }
  return { ...scenario, commands, choices: commands.map(() => []) };
}

/** The places from the first up to, but without, the second. */
export function placesFrom(from: number, to: number): ReadonlySet<number> {
  return new Set(Array.from({ length: to - from }, (_, nth) => from + nth));
}
