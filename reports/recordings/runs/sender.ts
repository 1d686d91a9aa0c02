import { AsyncLocalStorage } from 'node:async_hooks';
import { type AsyncSession, clusterKinds } from '../../../adapters/adapter.ts';

/** Concurrent scenarios share a pool of connections, so only the asynchronous context tells who sends a statement. */
const sender = new AsyncLocalStorage<number>();

/** The number of the scenario for which the calling code works; undefined if it works for the whole cluster. */
export function currentSender(): number | undefined {
  return sender.getStore();
}

/** The session, with its statements attributed to a scenario. A command about the cluster is sent once for all scenarios, and belongs to none. */
export function sendingAs(run: number, session: AsyncSession): Pick<AsyncSession, 'apply' | 'observe'> {
  return {
    apply: (command, choices) =>
      clusterKinds.includes(command.do)
        ? session.apply(command, choices)
        : sender.run(run, () => session.apply(command, choices)),
    observe: () => sender.run(run, () => session.observe()),
  };
}
