/** The `timing` that any command may have: its schema, its words and how it shrinks. */

import type { TimedCommand, Timing } from '../scenario.ts';
import { between, count, definition, optional } from '../util/schema.ts';

const MOST_OFFSET_MS = 60_000;

export const timingSchema = definition<Timing>(
  'timing',
  'When a command begins or a wait ends. Only an adapter with fakeTimers follows it.',
  {
    overlap: optional(
      'It begins while earlier commands wait: 0 in the same tick as the one before, 1 when that waits, 2 after one timer, and so on.',
      count,
    ),
    shuffle: optional('From here on, the seed for the order of timers that are due together.', between(1, 2 ** 30)),
    change: optional("A wait ends at the nth change that the system's own timers make.", between(1, 10_000)),
    offsetMs: optional('It ends so long after that change, or before it.', between(-MOST_OFFSET_MS, MOST_OFFSET_MS)),
  },
);

export function timingOf({ timing }: TimedCommand): Timing {
  return timing ?? {};
}

/** The command with exactly this timing. Members that are undefined are left out, so that equal commands have equal texts. */
export function timed({ timing: _, ...command }: TimedCommand, wanted: Loosely<Timing>): TimedCommand {
  const given = Object.entries(wanted).filter(([, value]) => value !== undefined);
  return given.length === 0 ? command : { ...command, timing: Object.fromEntries(given) };
}

type Loosely<T> = { readonly [Key in keyof T]?: T[Key] | undefined };

/** Whether the command at this place may begin before the one before it has answered. Waits never overlap with anything. */
export function overlapsAt(commands: readonly TimedCommand[], place: number): boolean {
  const command = commands[place];
  const previous = commands[place - 1];
  if (command?.timing?.overlap === undefined || previous === undefined) return false;
  return command.do !== 'advance' && previous.do !== 'advance';
}

/** The same command with less of a timing, the simplest first. */
export function simplerTimings(command: TimedCommand): readonly TimedCommand[] {
  const { timing } = command;
  if (timing === undefined) return [];
  const { overlap, shuffle, change, offsetMs } = timing;
  const below = (value = 0, least = 0): number[] =>
    [...new Set([least, least + 1, least + 2, Math.floor(value / 2), value - 1])].filter(
      (each) => each >= least && each < value,
    );
  const simpler: Loosely<Timing>[] = [
    {},
    ...(shuffle === undefined ? [] : [{ ...timing, shuffle: undefined }]),
    ...(overlap === undefined || shuffle === undefined ? [] : [{ shuffle }]),
    ...(offsetMs === undefined ? [] : [{ ...timing, offsetMs: undefined }]),
    ...(offsetMs !== undefined && offsetMs < -1 ? [{ ...timing, offsetMs: -1 }] : []),
    ...below(overlap).map((earlier) => ({ ...timing, overlap: earlier })),
    ...below(change, 1).map((earlier) => ({ ...timing, change: earlier })),
  ];
  return simpler.map((each) => timed(command, each));
}

/** A command as reports say it, from the words that it would have without its timing. */
export function withTimingWords(command: TimedCommand, words: string): string {
  const { overlap, shuffle, change, offsetMs = 0 } = timingOf(command);
  const order = shuffle === undefined ? '' : ', with timers that are due together in a drawn order';
  if (command.do !== 'advance') return `${overlap === undefined ? '' : 'meanwhile, '}${words}${order}`;
  if (change === undefined) return `${words}${order}`;
  const distance = offsetMs === 0 ? 'just' : `${Math.abs(offsetMs)} ms`;
  const moment = `${distance} ${offsetMs < 0 ? 'before' : 'after'} the system's ${changeWords(change)}`;
  return `wait until ${moment}, at most ${command.seconds} s${order}`;
}

function changeWords(nth: number): string {
  const suffixes: Partial<Record<Intl.LDMLPluralRule, string>> = { one: 'st', two: 'nd', few: 'rd' };
  const suffix = suffixes[new Intl.PluralRules('en', { type: 'ordinal' }).select(nth)] ?? 'th';
  return nth === 1 ? 'next change' : `${nth}${suffix} change`;
}
