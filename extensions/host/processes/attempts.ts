import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../durations.ts';
import { Scope } from './scope.ts';

/** Asks the nodes in turn, and gives the first answer. Rejects as the last node did. */
export async function firstOf<Node, Answer>(
  nodes: Iterable<Node>,
  ask: (node: Node) => Promise<Answer>,
): Promise<Answer> {
  let failure: unknown = new Error('there is no node to ask');
  for (const node of [...nodes]) {
    try {
      return await ask(node);
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

/**
 * Repeats a step of a driver's setup until it succeeds. It rejects as the last attempt did
 * after `timeoutMs`, or once the servers that it waits for have exited.
 */
export async function retry<Result>(work: () => Promise<Result>, timeoutMs = durations.host.retryMs): Promise<Result> {
  const isInVain = Scope.watchServers();
  for (const deadline = performance.now() + timeoutMs; ; await sleep(durations.host.retryPauseMs)) {
    // The work gets one chance to start them again.
    const wasInVain = isInVain();
    try {
      return await work();
    } catch (error) {
      if (performance.now() > deadline || (wasInVain && isInVain())) throw error;
    }
  }
}
