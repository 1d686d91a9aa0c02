import type { Command, Scenario } from '../../../model/scenario.ts';
import { Faults } from '../../../properties/questions/index.ts';
import { identityOf, without } from '../../scenarios/edits.ts';
import { mergedTimes, placesFrom, sameLength, withJoinedWaits } from './candidates.ts';
import { fails, firstFailing, type Shrinking } from './shrink.ts';

/**
 * Shrinks for a stepped system. Its random numbers and daemon rounds depend on the time, so commands are first removed without shifting the others. The
 * reference places replicas elsewhere, and is not asked which commands make sense. In the end no single step can go.
 */
export function* shrinkingInSteps(failing: Scenario): Shrinking {
  let best: Scenario = { ...failing, choices: failing.commands.map(() => []) };
  const tried = new Set([identityOf(best)]);
  for (;;) {
    const before = best;
    best = yield* firstFailing(best, withoutBeginnings, tried);
    best = yield* firstFailing(best, withoutGroups, tried);
    best = yield* dropAmong(best, isAction, tried);
    best = yield* firstFailing(best, (each) => [withJoinedWaits(each)], tried);
    best = yield* dropAmong(best, () => true, tried);
    if (best === before) best = yield* firstFailing(best, mergedTimes, tried);
    if (best === before) best = yield* firstFailing(best, sameLength, tried);
    if (best === before) return best;
  }
}

function isAction(command: Command): boolean {
  return command.do !== 'advance';
}

/** Many failures need only their tables and the last steps. Such candidates cost least, so they come first. */
function* withoutBeginnings(scenario: Scenario): Generator<Scenario> {
  const { commands } = scenario;
  for (let kept = 2; kept < commands.length; kept *= 2) {
    const early = [...placesFrom(0, commands.length - kept)];
    yield without(scenario, new Set(early.filter((place) => commands[place]?.do !== 'createTable')));
  }
}

/** Without all reads, all commands about one table or backend, or all of one kind. The last command stays. */
function withoutGroups(scenario: Scenario): readonly Scenario[] {
  const groups = new Map<string, Set<number>>();
  for (const [place, command] of scenario.commands.slice(0, -1).entries())
    for (const name of groupsOf(command)) groups.set(name, (groups.get(name) ?? new Set<number>()).add(place));
  const largest = [...groups.values()].filter(({ size }) => size > 2).sort((one, other) => other.size - one.size);
  return largest.map((places) => without(scenario, places));
}

function groupsOf(command: Command): readonly string[] {
  if (!isAction(command)) return [];
  return [
    Faults.isQuiet(command) ? 'reads' : command.do,
    ...('table' in command ? [`table ${command.table}`] : []),
    ...('backend' in command ? [`backend ${command.backend}`] : []),
  ];
}

/** Leaves out ever smaller stretches of the commands that may go. */
function* dropAmong(failing: Scenario, mayGo: (command: Command) => boolean, tried: Set<string>): Shrinking {
  let best = failing;
  const places = (): readonly number[] => best.commands.flatMap((command, place) => (mayGo(command) ? [place] : []));
  for (let size = Math.ceil(places().length / 4); size >= 1; size = Math.floor(size / 2)) {
    for (let end = places().length; end > 0; end -= size) {
      const candidate = without(best, new Set(places().slice(Math.max(0, end - size), end)));
      if (yield* fails(candidate, tried)) best = candidate;
    }
  }
  return best;
}
