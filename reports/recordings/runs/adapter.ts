import { isDeepStrictEqual } from 'node:util';
import {
  type AsyncAdapter,
  type AsyncSession,
  type Inspection,
  type Observation,
  TargetError,
} from '../../../adapters/adapter.ts';
import type { Broken, LawLine } from '../../../fixtures/runs/format.ts';
import type { RecordedCampaign, RecordedRun } from '../../../fixtures/runs/read.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { observationsOf } from './seen.ts';

/** What the adapter of a recording answers to a question that nobody has asked. */
export const neverAsked: unique symbol = Symbol('never asked');

/**
 * An adapter that answers as the target did when it was recorded: the scenarios one after the other, in the order of the
 * recording. Anything else cannot be asked any more.
 */
export function replayingAdapter(recording: RecordedCampaign): AsyncAdapter {
  const { head, capabilities, profile, laws, runs } = recording;
  const answers = new Map(laws.map((line) => [questionKey(line), line]));
  const left = [...runs];
  return {
    mode: 'async',
    target: head.target,
    profile: profile.name,
    capabilities,
    ...(runs.some(({ events }) => events.some((event) => 'seen' in event && event.seen.interleaving)) && {
      followsTiming: true,
    }),
    open: async () => {
      const run = left.shift();
      if (run !== undefined) return replayingSession(run);
      throw new TargetError('unable', 'a recording has no other scenarios than its own');
    },
    law: async (call) => {
      const line = answers.get(questionKey(call));
      if (line === undefined) return neverAsked;
      if (line.broke !== undefined) throw errorOf(line.broke);
      return line.answer;
    },
    close: async () => undefined,
  };
}

function questionKey({ law, args }: Pick<LawLine, 'law' | 'args'>): string {
  return JSON.stringify([law, args]);
}

/** The scenario that was run, as far as its commands were answered. */
export function scenarioOf({ head }: RecordedCampaign, { topology, events }: RecordedRun): Scenario {
  const steps = events.filter((event) => 'command' in event);
  return {
    profile: head.profile,
    suite: head.suites.join(','),
    topology,
    commands: steps.map(({ command }) => command),
    choices: steps.map(({ choices }) => choices),
  };
}

function replayingSession({ events }: RecordedRun): AsyncSession {
  const observations = observationsOf(events.flatMap((event) => ('seen' in event ? [event.seen] : [])));
  let next = 0;
  let seen = 0;
  let last: Observation | undefined;

  /** A newer kit may look more or less often than the one that recorded. */
  function look(): Observation | undefined {
    const event = events[next];
    if (event === undefined || !('seen' in event)) return undefined;
    next += 1;
    last = observations[seen];
    seen += 1;
    return last;
  }

  /** It may follow on an observation that has failed. */
  function inspection(): Inspection | undefined {
    const place = 'broke' in (events[next] ?? {}) ? next + 1 : next;
    const event = events[place];
    if (event === undefined || !('inspected' in event)) return undefined;
    next = place + 1;
    return event.inspected;
  }

  return {
    inspect: async () => inspection() ?? { checked: [], incidents: [] },
    apply: async (command) => {
      while ((look() ?? inspection()) !== undefined);
      const event = events[next];
      next += 1;
      if (event !== undefined && 'command' in event) {
        if (isDeepStrictEqual(command, event.command)) return event.outcome;
        throw new TargetError('unable', 'a recording answers its own scenarios only; certify checks them');
      }
      throw errorOf(event !== undefined && 'broke' in event ? event.broke : brokenOff);
    },
    observe: async () => {
      const event = events[next];
      if (event !== undefined && 'broke' in event) throw errorOf(event.broke);
      const observation = look() ?? last;
      if (observation === undefined) throw errorOf(brokenOff);
      return observation;
    },
    close: async () => undefined,
  };
}

const brokenOff: Broken = { fault: 'disconnected', message: 'the recording breaks off within a scenario' };

function errorOf({ fault, message }: Broken): TargetError {
  return new TargetError(fault, message);
}
