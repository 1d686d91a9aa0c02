import { setTimeout as sleep } from 'node:timers/promises';

const PAUSE_MS = 200;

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

/** Repeats a step of a driver's setup until it succeeds. After `timeoutMs` it rejects as the last attempt did. */
export async function retry<Result>(work: () => Promise<Result>, timeoutMs = 60_000): Promise<Result> {
  for (const deadline = performance.now() + timeoutMs; ; await sleep(PAUSE_MS)) {
    try {
      return await work();
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}
