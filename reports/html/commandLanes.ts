import type { TraceStep } from '../../engine/index.ts';
import { isSwitch } from '../../model/commands/faults.ts';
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

const switches = {
  failWrites: 'writes fail',
  failClones: 'clones fail',
  stallClones: 'clones stall',
  stallPublish: 'publish stalls',
  repeatReports: 'reports twice',
  delayReports: 'reports late',
  loseAnswers: 'answers lost',
  breakStore: 'store broken',
  holdPublish: 'publish held',
} as const;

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
    const lane = `load ${command.load}`;
    if (outcome.kind === 'loaded') return client(lane, outcome.status);
    if (outcome.kind !== 'done') return client(lane, outcome.kind);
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
  const group = 'backend' in command ? command.backend : 'Faults';
  const fault = (text: string, isOn: boolean, lasts = true): Effect => ({
    group,
    lane: `fault: ${text}`,
    bar: isOn ? { text, tone: 'bad' } : undefined,
    lasts,
  });
  if (isSwitch(command)) return fault(switches[command.do], command.on);
  switch (command.do) {
    case 'breakStore':
    case 'holdPublish':
      return fault(switches[command.do], command.on);
    case 'crashBackend':
    case 'restartBackend':
      return fault('crashed', command.do === 'crashBackend');
    case 'loseReplica':
      return fault('data lost', true, false);
    case 'loseVersion':
      return fault('version lost', true, false);
    case 'failDisk':
      return fault(`disk ${command.disk} fails`, true, false);
    case 'failStore':
      return fault(`a ${command.request} will fail`, true, false);
    case 'damageSnapshot':
      return fault('damage', true, false);
    default:
      return undefined;
  }
}
