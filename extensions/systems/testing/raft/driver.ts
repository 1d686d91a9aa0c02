/** The driver of `server.ts`, for real processes and for a simulation alike. The variable `FLAW` passes on to the servers. */

import { fileURLToPath } from 'node:url';
import { type Answer, Processes, ports, type Replicated } from 'tabletproof/systems';
import { post } from './post.ts';

const nodes = ['a', 'b', 'c'];
const CALL_MS = 500;

function answerFor({ code }: NodeJS.ErrnoException): 'elsewhere' | undefined {
  const isTakenForRefusal = process.env.FLAW === 'calls a reset a failure' && code === 'ECONNRESET';
  return code === 'ECONNREFUSED' || isTakenForRefusal ? 'elsewhere' : undefined;
}

export default async function open(): Promise<Replicated> {
  const processes = new Processes();
  const chosen = await ports(nodes);
  const portOf = (node: string): number => chosen[node] ?? 0;
  const all = nodes.map(portOf);
  const server = fileURLToPath(new URL('server.ts', import.meta.url));
  const start = async (node: string): Promise<void> =>
    processes.start(node, process.execPath, [server, ...[portOf(node), ...all].map(String)], {
      env: { FLAW: process.env.FLAW },
    });
  /** Writers and readers each stay with a node for as long as it serves them. */
  const current = { write: 0, read: 0 };
  async function call<Result>(what: 'write' | 'read', body: object, serves: (result: Result) => boolean) {
    const nth = current[what];
    const result = await post<Result>(all[nth] ?? 0, `/${what}`, body, CALL_MS).catch(answerFor);
    if (result === undefined || result === 'elsewhere' || !serves(result)) current[what] = (nth + 1) % all.length;
    return result;
  }
  for (const node of nodes) await start(node);
  return {
    nodes,
    quorum: 2,
    settleMs: 5000,
    async write(id) {
      const answer = await call<Answer | 'elsewhere'>('write', { id }, (each) => each === 'ok');
      return answer === 'elsewhere' ? 'failed' : (answer ?? 'unknown');
    },
    async read() {
      const ids = await call<string[] | null>('read', {}, Boolean);
      return Array.isArray(ids) ? ids : Promise.reject(new Error('no leader'));
    },
    readNode: (node) => post(portOf(node), '/copy'),
    async leader() {
      const terms = await Promise.all(all.map((port) => post<number>(port, '/term').catch(() => 0)));
      return nodes[terms.indexOf(Math.max(1, ...terms))];
    },
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}
