/** On the real clock `advance` only lets time pass, so an adapter need not have it. */
import type { Adapter, AsyncAdapter, AsyncSession, SyncSession } from './adapter.ts';

/** The same adapter, for which the kit sleeps if it runs scenarios on the real clock and lacks `advance`. */
export function withSleep<Given extends Adapter>(adapter: Given): Given | AsyncAdapter {
  const { capabilities } = adapter;
  const runsScenarios = capabilities.has('createTable') || capabilities.has('enableSnapshots');
  if (!runsScenarios || capabilities.has('virtualTime') || capabilities.has('advance')) return adapter;
  return {
    ...adapter,
    mode: 'async',
    capabilities: new Set([...capabilities, 'advance']),
    open: async (...opening) => sleeping(await adapter.open(...opening)),
    law: async (call) => adapter.law(call),
    close: async () => (adapter.mode === 'async' ? adapter.close() : undefined),
  };
}

type Session = (SyncSession | AsyncSession) & Partial<Pick<AsyncSession, 'prepare' | 'hits' | 'confirm' | 'close'>>;

function sleeping(session: Session): AsyncSession {
  return {
    apply: async (command, choices) => {
      if (command.do !== 'advance') return session.apply(command, choices);
      await new Promise((resolve) => setTimeout(resolve, 1000 * command.seconds));
      return { kind: 'done' };
    },
    prepare: async (command) => session.prepare?.(command),
    observe: async () => session.observe(),
    hits: async () => session.hits?.(),
    confirm: async (findings) => session.confirm?.(findings),
    close: async () => session.close?.(),
  };
}
