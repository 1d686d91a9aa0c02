/**
 * Candidates for a target that follows the timing of commands. Leaving a command out moves the moment of a race, so that the command
 * seems to be needed. Here the wait or the overlap that comes next is aimed anew.
 */
import { simplerCommands } from '../../../model/commands/definitions.ts';
import { timed, timingOf } from '../../../model/commands/timing.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { replaced, without } from '../../scenarios/edits.ts';
import { dispensable } from './search.ts';

/** A simpler scenario, and the place from which its commands may come at another moment than before. */
interface Edit {
  readonly scenario: Scenario;
  readonly from: number;
}

const FIRST_CHANGES = [1, 2, 3, 4, 5, 6];
const FIRST_TURNS = [0, 1, 2, 3];

/** A wait gets so much longer, to be sure to reach what it waits for. Later steps of shrinking shorten it again. */
const SPARE_SECONDS = 60;

/** The few candidates that help most often. */
export function* droppedAndReaimed(scenario: Scenario): Generator<Scenario> {
  const edits = [...withoutOne(scenario), ...withOneFaultForTwo(scenario)];
  // The reference is not asked which commands make sense, since it lets none of them overlap.
  for (const edit of edits) yield* [edit.scenario, withLongLastWait(edit.scenario)];
  for (const edit of edits) yield* [...otherOverlaps(edit), ...otherChanges(edit, scenario).map(withLongLastWait)];
}

/** The many that help less often. */
export function* editedAndReaimed(scenario: Scenario): Generator<Scenario> {
  for (const edit of [...withSimplerTable(scenario), ...withoutTwo(scenario)])
    yield* otherChanges(edit, scenario).map(withLongLastWait);
  for (const edit of withoutOne(scenario)) {
    const earlier = { ...edit, from: edit.scenario.commands.slice(0, edit.from).findLastIndex(isWait) };
    if (earlier.from >= 0) yield* otherChanges(earlier, scenario);
    yield* otherChanges(edit, scenario);
    yield* otherChanges(edit, scenario, -1).map(withLongLastWait);
  }
}

function isWait(command: Command): boolean {
  return command.do === 'advance';
}

function withoutOne(scenario: Scenario): Edit[] {
  return dispensable(scenario).map((from) => ({ scenario: without(scenario, new Set([from])), from }));
}

/** Neighbours, and two commands about one backend, such as a fault and its end. */
function withoutTwo(scenario: Scenario): Edit[] {
  const places = dispensable(scenario);
  return places.flatMap((from) =>
    places
      .filter((other) => other === from + 1 || (other > from && isSameBackend(scenario, from, other)))
      .map((other) => ({ scenario: without(scenario, new Set([from, other])), from })),
  );
}

/** A backend that crashes and restarts often only has to miss a write. */
function withOneFaultForTwo(scenario: Scenario): Edit[] {
  return scenario.commands.flatMap((command, from) => {
    const end = scenario.commands.findIndex(
      (other, place) =>
        place > from &&
        (other.do === 'heal' || (other.do === 'restartBackend' && isSameBackend(scenario, from, place))),
    );
    if (command.do !== 'crashBackend' || end < 0) return [];
    const failing = replaced(scenario, from, { ...command, do: 'failWrites', on: true });
    return { scenario: without(failing, new Set([end])), from };
  });
}

function isSameBackend({ commands }: Scenario, ...places: readonly [number, number]): boolean {
  const [one, other] = places.map((place) => commands[place]);
  return (
    one !== undefined && other !== undefined && 'backend' in one && 'backend' in other && one.backend === other.backend
  );
}

/** With fewer tablets the system makes fewer changes, and a race at a late one needs another number. */
function withSimplerTable(scenario: Scenario): Edit[] {
  return scenario.commands.flatMap((command, from) =>
    command.do === 'createTable'
      ? simplerCommands(command).map((simpler) => ({ scenario: replaced(scenario, from, simpler), from }))
      : [],
  );
}

function otherOverlaps({ scenario, from }: Edit): Scenario[] {
  const place = scenario.commands.findIndex((command, nth) => nth >= from && timingOf(command).overlap !== undefined);
  const command = scenario.commands[place];
  if (command === undefined) return [];
  const { overlap: own = 0 } = timingOf(command);
  return [...FIRST_TURNS, own + 1, own + 2].map((overlap) =>
    replaced(scenario, place, timed(command, { ...timingOf(command), overlap })),
  );
}

/** The next wait ends at each of the first changes, and at those around its own. It may take as long as all waits of the original. */
function otherChanges({ scenario, from }: Edit, original: Scenario, offsetMs?: number): Scenario[] {
  const place = scenario.commands.findIndex((command, nth) => nth >= from && isWait(command));
  const wait = scenario.commands[place];
  if (wait?.do !== 'advance' || place === scenario.commands.length - 1) return [];
  const timing = timingOf(wait);
  const { change: own = 1 } = timing;
  const changes = new Set([...FIRST_CHANGES, own - 2, own - 1, own, own + 1, own + 2].filter((change) => change >= 1));
  const longer = { ...wait, seconds: secondsOf(original) + SPARE_SECONDS };
  return [...changes].map((change) =>
    replaced(scenario, place, timed(longer, { ...timing, change, offsetMs: offsetMs ?? timing.offsetMs })),
  );
}

function secondsOf({ commands }: Scenario): number {
  return commands.reduce((sum, command) => sum + (command.do === 'advance' ? command.seconds : 0), 0);
}

/** The last of several waits lets the work end that the race has met. Each change in it is judged, so no failure is slept through. */
function withLongLastWait(scenario: Scenario): Scenario {
  const place = scenario.commands.findLastIndex(isWait);
  const wait = scenario.commands[place];
  if (wait?.do !== 'advance' || place === scenario.commands.findIndex(isWait)) return scenario;
  const { shuffle, change = 0 } = timingOf(wait);
  const longer = { ...wait, seconds: wait.seconds + SPARE_SECONDS };
  return replaced(scenario, place, timed(longer, { shuffle, change: change + FIRST_CHANGES.length }));
}
