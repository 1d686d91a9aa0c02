import type { Outcome } from '../../model/scenario.ts';
import {
  type Adapter,
  type AsyncAdapter,
  type AsyncSession,
  type Observation,
  type SyncAdapter,
  type SyncSession,
  TargetError,
} from '../adapter.ts';
import { closeInTime, USER_CLOSE_MS } from '../closing.ts';
import { withSleep } from '../sleeping.ts';
import { SessionCloser } from './sessionCloser.ts';

/**
 * An adapter whose code is the user's own: what it throws, and what it answers in a wrong form, is a fault of the target and
 * no defect of the kit.
 */
export function withUserCode(adapter: Adapter): Adapter {
  return withSleep(adapter.mode === 'sync' ? syncAdapter(adapter) : asyncAdapter(adapter));
}

/** What the adapter says of itself; read field by field, because it may be an object of a class. */
function described({
  target,
  profile,
  capabilities,
  topology,
  takesAnyTopology,
  takesSkew,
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
    ...(followsTiming === undefined ? {} : { followsTiming }),
    ...(inForce === undefined ? {} : { inForce }),
    ...(behaviour === undefined ? {} : { behaviour }),
    ...(stepping === undefined ? {} : { stepping }),
  };
}

function syncAdapter(adapter: SyncAdapter): SyncAdapter {
  return {
    mode: 'sync',
    ...described(adapter),
    open: (topology) => syncSession(called('open', () => adapter.open(topology))),
    law: (call) => called(`law ${call.law}`, () => adapter.law(call)),
  };
}

function syncSession(session: SyncSession): SyncSession {
  return {
    apply: (command, choices) => ended(called(`apply ${command.do}`, () => session.apply(command, choices))),
    observe: () => observed(called('observe', () => session.observe())),
  };
}

function asyncAdapter(adapter: AsyncAdapter): AsyncAdapter {
  const closer = new SessionCloser(adapter.capabilities.has('virtualTime'));
  return {
    mode: 'async',
    ...described(adapter),
    open: async (topology, commands) =>
      asyncSession(await awaited('open', () => adapter.open(topology, commands)), closer),
    law: (call) => awaited(`law ${call.law}`, () => adapter.law(call)),
    close: async () => {
      const closing = awaited('close', () => adapter.close());
      await closeInTime('the adapter', closing, USER_CLOSE_MS);
    },
  };
}

function asyncSession(session: AsyncSession, closer: SessionCloser): AsyncSession {
  return {
    prepare: (command) => awaited(`prepare ${command.do}`, async () => session.prepare?.(command)),
    apply: async (command, choices) =>
      ended(await awaited(`apply ${command.do}`, () => session.apply(command, choices))),
    observe: async () => {
      const observation = await awaited('observe', () => session.observe());
      closer.expectNoOverlap();
      return observed(observation);
    },
    hits: () => awaited('hits', async () => session.hits?.()),
    confirm: (findings) => awaited('confirm', async () => session.confirm?.(findings)),
    close: () => closer.waitFor(awaited('close', () => session.close())),
  };
}

function called<T>(name: string, call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw thrown(name, error);
  }
}

async function awaited<T>(name: string, call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw thrown(name, error);
  }
}

function thrown(name: string, error: unknown): TargetError {
  if (error instanceof TargetError) return error;
  const [, where = ''] = error instanceof Error ? (error.stack ?? '').split(/\n\s+at /) : [];
  const place = where === '' ? '' : `, at ${where}`;
  return new TargetError('unable', `the adapter's ${name} threw ${String(error)}${place}`, error);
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
