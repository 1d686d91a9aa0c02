/** What reports say of commands that overlap: whether any did, and the timeline of those in a finding. */
import type { Happening } from '../../adapters/adapter.ts';
import type { CampaignResult, TraceStep, Witness } from '../../engine/index.ts';
import { counted } from '../text.ts';

/** One line of a timeline. */
export interface RaceEvent {
  /** Since the first of the commands began. */
  readonly atMs: number;
  /** The number of the command in the scenario, from 1. Absent for the system's own work. */
  readonly step?: number;
  readonly text: string;
}

/** Commands that were under way together, or one beside which the system did work of its own. */
export interface Race {
  readonly steps: readonly number[];
  readonly events: readonly RaceEvent[];
}

/** A long timeline keeps its start and its end. */
const MOST_EVENTS = 14;
/** Of what a wait has changed, tasks and folders come last. */
const CHANGES_SHOWN = 2;

/** Says in how many scenarios commands overlapped; nothing if in none. */
export function racePhrases({ races }: Pick<CampaignResult, 'races'>): readonly string[] {
  if (races === undefined || races.scenarios === 0) return [];
  return [`${counted(races.scenarios, 'more scenario')} for races; commands overlapped in ${races.overlapped} of them`];
}

/** For "Not checked": that no commands overlapped, where the user's own system could have that. */
export function untriedRaceLines({ races }: Pick<CampaignResult, 'races'>): readonly string[] {
  if (races === undefined || races.overlapped > 0) return [];
  if (races.scenarios > 0) return ['races between commands: none overlapped, since each answered without waiting'];
  return ['races: commands never overlapped. To try them, connect async code by plainAdapter({ fakeTimers: true })'];
}

/** The races in a trace. A command that was alone counts only if the scenario has aimed it at the system's work, or ends with it. */
export function racesIn({ trace, unfinished = [] }: Pick<Witness, 'trace' | 'unfinished'>): readonly Race[] {
  const finished = trace.flatMap(({ happenings = [] }, last) => {
    const count = begunIn(happenings);
    const isAimed = trace[last - 1]?.command.timing !== undefined || last === trace.length - 1;
    return count > 1 || (count === 1 && isAimed) ? raceOf(happenings, last + 2 - count) : [];
  });
  const hasRaced = begunIn(unfinished) > 1 || unfinished.some(({ is }) => is === 'changes');
  return hasRaced ? [...finished, raceOf(unfinished, trace.length + 1)] : finished;
}

function begunIn(happenings: readonly Happening[]): number {
  return happenings.filter(({ is }) => is === 'begins').length;
}

/** @param first the number of the command that began first. */
function raceOf(happenings: readonly Happening[], first: number): Race {
  return {
    steps: Array.from({ length: begunIn(happenings) }, (_, nth) => first + nth),
    events: abridged(eventsOf(happenings, first)),
  };
}

/** How far the system has come when a wait for one of its changes ends, since the number of that change tells nobody. */
export function reachedIn({ command, changes }: TraceStep): string | undefined {
  if (command.timing?.change === undefined || changes.length === 0) return undefined;
  return `by then, ${changes.slice(-CHANGES_SHOWN).join('; ')}`;
}

/** A race as lines of text. */
export function raceLines({ events }: Race): readonly string[] {
  return events.map(({ atMs, step, text }) => `at ${atMs} ms, ${step === undefined ? '' : `step ${step} `}${text}`);
}

function eventsOf(happenings: readonly Happening[], first: number): readonly RaceEvent[] {
  const startMs = happenings[0]?.atMs ?? 0;
  const events: RaceEvent[] = [];
  for (const [nth, happening] of happenings.entries()) {
    const { atMs, is, call } = happening;
    const previous = happenings[nth - 1];
    const goesOn = previous !== undefined && previous.call === call && previous.atMs === atMs;
    // A command that asks several backends at once sets a timer for each.
    if (goesOn && previous.is === is) continue;
    const joined = goesOn ? events.pop() : undefined;
    const text = joined === undefined ? textOf(happening) : `${joined.text} and ${textOf(happening)}`;
    events.push({ atMs: atMs - startMs, ...(call !== undefined && { step: first + call }), text });
  }
  return events;
}

function textOf({ is, delayMs, place }: Happening): string {
  if (is === 'changes') return "a timer of the system's own changes its state";
  if (is !== 'waits') return is;
  return `waits ${delayMs} ms${place ? ` in ${place}` : ''}`;
}

function abridged(events: readonly RaceEvent[]): readonly RaceEvent[] {
  const left = events.length - MOST_EVENTS;
  const gap = events[MOST_EVENTS / 2];
  if (left <= 1 || gap === undefined) return events;
  return events.toSpliced(MOST_EVENTS / 2, left, { atMs: gap.atMs, text: `${left} more events follow` });
}
