import type { Backends } from '../backends/backends.ts';
import { Refusal } from '../backends/refusal.ts';
import type { FrontendProcess } from './frontendProcess.ts';
import type { Given, Order, OrderName, Result, Word } from './orders.ts';

/** What carries out each order. */
export type Handlers = { readonly [Name in OrderName]: (given: Given<Name>) => Promise<Result<Name>> };

/** Carries out orders on a frontend and its backends. */
export function handlersFor(
  frontend: FrontendProcess,
  backends: Backends,
  relayStore: () => Promise<string>,
): Handlers {
  const nothing = (): null => null;
  return {
    boot: (boot) => frontend.start(boot).then(nothing),
    buildAgent: async ({ boot, cache }) => frontend.buildAgent(boot, cache),
    kill: () => frontend.kill().then(nothing),
    howEnded: async () => frontend.howEnded ?? null,
    restoreState: (login) => frontend.restoreState(login),
    relayStore,
    startComputeNode: () => backends.startComputeNode(),
    heardSince: async (ms) => backends.heardSince(ms),
    startBackend: (disks) => backends.start(disks),
    shape: async (wanted) => {
      backends.keepOnly(wanted.map(({ host }) => host));
      for (const { host, disks } of wanted) backends.equip(host, disks);
      return null;
    },
    inject: ({ command, host, ...aim }) =>
      backends.inject(command, host, aim).then(nothing, (error: unknown) => {
        if (error instanceof Refusal) return error.message;
        throw error;
      }),
    heal: () => backends.heal().then(nothing),
    sightings: async (tabletIds) => backends.witness.handOver(tabletIds),
    beginLoad: ({ user, password, ...load }) => backends.loads.begin(load, { user, password }),
    prepareLoad: ({ database, label }) => backends.loads.prepare(database, label),
    endLoad: ({ database, label, how }) => backends.loads.end(database, label, how),
  };
}

/** The answer to an order. */
export async function carryOut<Name extends OrderName>(
  handlers: Handlers,
  { id, name, given }: Order<Name>,
): Promise<Word> {
  try {
    return { id, result: JSON.stringify(await handlers[name](given)) };
  } catch (error) {
    return { id, error: error instanceof Error ? error.message : String(error) };
  }
}
