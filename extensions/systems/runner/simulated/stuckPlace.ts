/** Asks a thread that no longer answers where it is. Only the inspector can interrupt running code. */

import { once } from 'node:events';
import type { Worker } from 'node:worker_threads';
import { placesIn } from '../../../../adapters/simulator/programs/stacks.ts';
import { durations } from '../../../host/durations.ts';

/** The thread is about to be ended, so its limit need not be put back. */
const STACK = '(Error.stackTraceLimit = 100, new Error().stack)';

/** Such as `/app/server.ts:12`, or undefined if the thread does not tell. */
export async function placeOf({ threadId }: Worker): Promise<string | undefined> {
  if (!process.features.inspector) return undefined;
  const { Session } = await import('node:inspector');
  const session = new Session();
  session.connect();
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
    const question = { id: 1, method: 'Runtime.evaluate', params: { expression: STACK } };
    if (workerInfo.title.startsWith(`[worker ${threadId}]`))
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify(question) });
  });
  try {
    const signal = AbortSignal.timeout(durations.host.signalMs);
    const answer = once(session, 'NodeWorker.receivedMessageFromWorker', { signal });
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
    const [{ params }] = await answer;
    const [place] = placesIn({ stack: JSON.parse(params.message).result.result.value });
    return place && `${place.file}:${place.line}`;
  } catch {
    return undefined;
  } finally {
    session.disconnect();
  }
}
