/** Test doubles that differ from an adapter in a few methods. */
import type { AsyncAdapter, AsyncSession, Stepping, SyncAdapter, SyncSession } from '../adapter.ts';

/** The adapter with other methods in each session. */
export function overriding(adapter: SyncAdapter, methods: (session: SyncSession) => Partial<SyncSession>): SyncAdapter {
  const open: SyncAdapter['open'] = (topology) => {
    const session = adapter.open(topology);
    return { apply: session.apply.bind(session), observe: () => session.observe(), ...methods(session) };
  };
  return { ...adapter, open };
}

type AsyncMethods = (session: SyncSession, ...opened: Parameters<AsyncAdapter['open']>) => Partial<AsyncSession>;

/** The same behind promises. The kit does not take it for the reference, whatever it wraps. */
export function asAsync(adapter: SyncAdapter, methods?: AsyncMethods): AsyncAdapter {
  const { target, profile, capabilities } = adapter;
  const close = async () => undefined;
  const open: AsyncAdapter['open'] = async (topology, ...more) => {
    const session = adapter.open(topology);
    return {
      apply: async (command, choices) => session.apply(command, choices),
      observe: async () => session.observe(),
      close,
      ...methods?.(session, topology, ...more),
    };
  };
  return { mode: 'async', target, profile, capabilities, open, law: async (call) => adapter.law(call), close };
}

/** The `stepping` of a simulated frontend that cannot start a fresh process. */
export const stubStepping: Stepping = {
  jobs: 1,
  startMs: 0,
  repeated: () => 0,
  afresh: () => Promise.reject(new Error('there is no fresh process')),
};

/** That of one whose fresh processes behave as this adapter, and log these exceptions. */
export function steppingLike({ open }: Pick<AsyncAdapter, 'open'>, exceptions: readonly string[] = []): Stepping {
  return { ...stubStepping, afresh: async (use) => ({ result: await use(open), exceptions }) };
}
