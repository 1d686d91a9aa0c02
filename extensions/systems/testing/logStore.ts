/**
 * Provides the driver of a small store that writes real files, on which the kit's own tests try the fault
 * `crash-points`. Its server is `logStore.py`, which lists the flaws that can be switched on.
 */

import { execFileSync } from 'node:child_process';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Processes, ports } from '../drivers/index.ts';
import type { Replicated } from '../stores/driver/store.ts';

const server = fileURLToPath(new URL('logStore.py', import.meta.url));

/** One node for each flaw, or for `none`. The client sends each write to all of them, and reads from the first. */
export async function logStore(...flaws: readonly string[]): Promise<Replicated & { term(): Promise<number> }> {
  const processes = new Processes();
  // The python3 of a version manager is a script, which would take longer than the server at each of hundreds of starts.
  const python = execFileSync('python3', ['-Sc', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
  const nodes = [...'abc'].slice(0, flaws.length);
  const port = await ports(nodes);
  const start = async (node: string) =>
    processes.start(node, python, ['-S', server, flaws[nodes.indexOf(node)] ?? '', `${port[node]}`]);
  async function ask(node: string, line: string): Promise<readonly string[]> {
    const [status, ...words] = (await text(connect(port[node] ?? 0, '127.0.0.1').end(line))).split(' ');
    return status === 'ok' ? words : Promise.reject(new Error(`${node} gave no answer`));
  }
  const askAll = async (line: string): Promise<void> => {
    for (const node of nodes) await ask(node, line);
  };

  await Promise.all(nodes.map(start));
  return {
    nodes,
    quorum: nodes.length,
    fixedLeader: 'a',
    lazyRepair: true,
    settleMs: 6000,
    write: (id) => askAll(`put ${id}`).then(() => 'ok'),
    read: () => ask('a', 'get'),
    readNode: (node) => ask(node, 'get'),
    term: async () => Number((await ask('a', 'term'))[0]),
    compact: () => askAll('compact'),
    start,
    stop: processes.stop,
    close: processes.close,
  };
}
