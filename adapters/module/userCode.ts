import type { Outcome } from '../../model/scenario.ts';
import {
  type Adapter,
  type AsyncAdapter,
  type AsyncSession,
  Breakdown,
  type Observation,
  type SyncAdapter,
  type SyncSession,
  TargetError,
} from '../adapter.ts';
import { closeInTime, USER_CLOSE_MS } from '../closing.ts';
import { withSleep } from '../sleeping.ts';
import { thrownBy } from './blame.ts';
import { Calls, limitsMs } from './calls.ts';
import { SessionCloser } from './sessionCloser.ts';
import { nextTurn, StrayErrors } from './strayErrors.ts';

/**
 * An adapter whose code is the user's own. What that code throws, leaves unhandled or never answers is a `Breakdown`, and an answer in
 * a wrong form is a `TargetError`. Neither is a defect of the kit.
 */
export function withUserCode(adapter: Adapter): Adapter {
  if (adapter.mode === 'async') return withSleep(asyncAdapter(adapter));
  const wrapped = withSleep(syncAdapter(adapter));
  return wrapped.mode === 'async' ? asyncAdapter(wrapped) : wrapped;
}

/** What the adapter says of itself; read field by field, because it may be an object of a class. */
function described({
  target,
  profile,
  capabilities,
  topology,
  takesAnyTopology,
  takesSkew,
  isBareGroup,
  followsTiming,
  inForce,
  behaviour,
  stepping,
}: Adapter) {
  return {
    target,
    profile,
    capabilities,
    ...(topology === undefined ? {} : { topology }),
    ...(takesAnyTopology === undefined ? {} : { takesAnyTopology }),
    ...(takesSkew === undefined ? {} : { takesSkew }),
    ...(isBareGroup === undefined ? {} : { isBareGroup }),
    followsTiming: followsTiming === true,
    ...(inForce === undefined ? {} : { inForce }),
    ...(behaviour === undefined ? {} : { behaviour }),
    ...(stepping === undefined ? {} : { stepping }),
  };
}

function syncAdapter(adapter: SyncAdapter): SyncAdapter {
  const calls = callsOf(adapter);
  return {
    mode: 'sync',
    ...described(adapter),
    open: (topology) => {
      // A run outside `guard` only repeats an earlier one, and its stray errors must not end the process.
      void new StrayErrors().end();
      return syncSession(
        calls.makeAtOnce('open', () => adapter.open(topology)),
        calls,
      );
    },
    law: (call) => calls.makeAtOnce(`law ${call.law}`, () => adapter.law(call)),
    guard: (run) => guarded(run, calls),
    endBy: (endMs) => calls.endBy(endMs),
  };
}

/** A stepped system computes in a process of its own, for as long as a wait needs. */
function callsOf({ capabilities, stepping, followsTiming }: Adapter): Calls {
  const limitMs = capabilities.has('virtualTime') && stepping === undefined ? limitsMs.virtual : limitsMs.real;
  return new Calls(limitMs, followsTiming === true);
}

async function guarded(run: () => void, calls: Calls): Promise<void> {
  // What earlier runs have left behind is not the doing of this one.
  await nextTurn();
  const strays = new StrayErrors();
  try {
    await calls.around(run);
    await strays.expectNone();
  } finally {
    await strays.end();
  }
}

function syncSession(session: SyncSession, calls: Calls): SyncSession {
  return {
    apply: (command, choices) => ended(calls.makeAtOnce(`apply ${command.do}`, () => session.apply(command, choices))),
    observe: () => observed(calls.makeAtOnce('observe', () => session.observe())),
  };
}

function asyncAdapter(adapter: AsyncAdapter): AsyncAdapter {
  const isRealTime = !adapter.capabilities.has('virtualTime');
  const closer = new SessionCloser(!isRealTime);
  const calls = callsOf(adapter);
  return {
    mode: 'async',
    ...described(adapter),
    isInProcess: !isRealTime,
    open: async (topology, commands, _batch, seed) => {
      // The error may have been the end of the very work that a call waits for.
      const strays = new StrayErrors((error) => calls.abandon(error));
      try {
        // A system on a virtual clock may have servers to start, too.
        const session = await calls.make('open', () => adapter.open(topology, commands, undefined, seed), {
          extraMs: limitsMs.real,
        });
        return asyncSession(session, { calls, strays, closer, isRealTime });
      } catch (error) {
        await strays.end();
        throw error;
      }
    },
    law: (call) => calls.make(`law ${call.law}`, () => adapter.law(call)),
    endBy: (endMs) => calls.endBy(endMs),
    close: async () => {
      await closeInTime(
        'the adapter',
        closing(() => adapter.close()),
        USER_CLOSE_MS,
      );
    },
  };
}

/** What watches over one session. */
interface Watch {
  readonly calls: Calls;
  readonly strays: StrayErrors;
  readonly closer: SessionCloser;
  readonly isRealTime: boolean;
}

function asyncSession(session: AsyncSession, { calls, strays, closer, isRealTime }: Watch): AsyncSession {
  return {
    prepare: (command) => calls.make(`prepare ${command.do}`, () => session.prepare?.(command)),
    apply: async (command, choices) => {
      const waitMs = isRealTime && command.do === 'advance' ? 1000 * command.seconds : 0;
      try {
        return ended(await calls.make(`apply ${command.do}`, () => session.apply(command, choices), { waitMs }));
      } catch (error) {
        if (!(error instanceof Breakdown)) throw error;
        throw new Breakdown(error.kind, error.message, error.stacks, session.unfinished?.());
      }
    },
    observe: async () => {
      await strays.expectNone();
      const observation = await calls.make('observe', () => session.observe());
      closer.expectNoOverlap();
      return observed(observation);
    },
    hits: () => calls.make('hits', () => session.hits?.()),
    confirm: async (findings) => {
      await strays.expectNone();
      await calls.make('confirm', () => session.confirm?.(findings));
    },
    close: () => closer.waitFor(closing(() => session.close())).finally(() => strays.end()),
  };
}

/** Closing has time limits of its own. */
async function closing(close: () => Promise<void>): Promise<void> {
  try {
    await close();
  } catch (error) {
    throw thrownBy('close', error);
  }
}

function ended(outcome: Outcome): Outcome {
  return checked('apply', 'kind', outcome);
}

/** What an observation must have at least, or the judge would stumble over it. */
const observedFields: readonly (keyof Observation)[] = [
  'nowMs',
  'backends',
  'tables',
  'tablets',
  'indices',
  'touched',
  'pending',
  'running',
  'scheduled',
  'ended',
  'slots',
  'hints',
  'load',
];

function observed(observation: Observation): Observation {
  for (const field of observedFields) checked('observe', field, observation);
  return observation;
}

/** Code in JavaScript is checked by no compiler. */
function checked<T extends object>(name: string, field: keyof T & string, answer: T): T {
  if (typeof answer === 'object' && answer !== null && answer[field] !== undefined) return answer;
  throw new TargetError('nonsense', `the answer of the adapter's ${name} has no field ${field}`);
}
