import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer, Wire } from '../../../adapters/starrocks/connection/wire.ts';
import type { QueryClient, Reply } from './inquiry.ts';

/** Longer than a release waits for a slow backend before it publishes a load without it (loads.md#publication). */
const PAUSE_MS = 6_000;

/** A cluster that is asked over this connection. A refusal is an answer, too. */
export function queryClientOn({ ask }: Pick<Wire, 'ask'>, signal?: AbortSignal): QueryClient {
  return {
    // Releases leave cells out of the rows of missing replicas. Those that matter stand before the gap.
    ask: async (sql) => replyOf(await ask(sql, 'any')),
    pause: () => sleep(PAUSE_MS, undefined, { signal }).catch(() => undefined),
  };
}

export function replyOf(answer: Answer): Reply {
  if (answer.kind === 'rows') return { columns: answer.columns, rows: answer.rows };
  return answer.kind === 'error' ? { error: answer } : {};
}
