import type { TraceStep } from '../../engine/index.ts';
import { definitionOf } from '../../model/commands/definitions.ts';
import type { Command } from '../../model/scenario.ts';
import { type Bar, bar } from './bars.ts';

/** What a command does to a lane: it shows a bar for one step, or until another command ends it. */
export interface Effect {
  /** A backend, `Client` or `Faults`. */
  readonly group: string;
  readonly lane: string;
  readonly bar: Bar | undefined;
  readonly lasts: boolean;
}

/** The loads, queries and faults that are under way in each of these steps. */
export function effectsAt(trace: readonly TraceStep[], steps: readonly number[]): (readonly Effect[])[] {
  const wanted = new Map<number, readonly Effect[]>(steps.map((step) => [step, []]));
  let active: Effect[] = [];
  for (const [nth, step] of trace.entries()) {
    const effect = clientEffect(step) ?? (step.outcome.kind === 'done' ? faultEffect(step.command) : undefined);
    const ends = ({ group, lane }: Effect): boolean =>
      (group === effect?.group && lane === effect.lane) || (step.command.do === 'heal' && group !== 'Client');
    active = [...active.filter((each) => each.lasts && !ends(each)), ...(effect?.bar === undefined ? [] : [effect])];
    if (wanted.has(nth + 1)) wanted.set(nth + 1, active);
  }
  return steps.map((step) => wanted.get(step) ?? []);
}

function clientEffect({ command, outcome }: TraceStep): Effect | undefined {
  const client = (lane: string, text: string, lasts = false): Effect => ({
    group: 'Client',
    lane,
    bar: bar(text),
    lasts,
  });
  if ('load' in command) {
    const lane = `write ${command.load}`;
    if (outcome.kind === 'loaded') return client(lane, outcome.status);
    if (outcome.kind !== 'done') return client(lane, outcome.kind);
    if (command.do === 'prepareLoad') return client(lane, 'prepared', true);
    return command.do === 'beginLoad'
      ? client(lane, 'writing', true)
      : client(lane, command.do === 'abortLoad' ? 'aborted' : 'done');
  }
  if (outcome.kind === 'answered') {
    return client(
      'answer',
      `reads ${[...new Set(outcome.contents.map(({ loads }) => loads.join(' ') || 'nothing'))].join(' | ')}`,
    );
  }
  return outcome.kind === 'done' ? undefined : client('answer', outcome.kind);
}

function faultEffect(command: Command): Effect | undefined {
  const mark = definitionOf(command.do).mark?.(command);
  if (mark === undefined) return undefined;
  const { text, isOn, lasts } = mark;
  const group = ('backend' in command ? command.backend : undefined) ?? 'Faults';
  return { group, lane: `fault: ${text}`, bar: isOn ? { text, tone: 'bad' } : undefined, lasts };
}
