// A library is a store of one node. A small server in Python gives it a process that can crash.
// Needs python3 on the PATH, and python/libraries.py.
import { fileURLToPath } from 'node:url';
import { Processes, ports, type Replicated } from 'tabletproof/systems';

/** @param command a server that takes its port as a last argument. PUT /ID stores an id, and GET / lists all. */
export async function served(...[program, ...args]: readonly [string, ...string[]]): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'crash-points' });
  const port = await ports(['a']);
  const start = async () => processes.start('a', program, [...args, `${port.a}`]);
  async function call(method: string, id = ''): Promise<string> {
    const reply = await fetch(`http://127.0.0.1:${port.a}/${id}`, { method });
    return reply.ok ? reply.text() : Promise.reject(new Error(await reply.text()));
  }
  const read = async () => (await call('GET')).split('\n').filter(Boolean);

  await start();
  return {
    nodes: ['a'],
    quorum: 1,
    fixedLeader: 'a',
    settleMs: 10_000,
    jobs: 2,
    write: (id) => call('PUT', id).then(() => 'ok'),
    read,
    readNode: read,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}

/** One of the libraries of python/libraries.py, with its settings. */
export const library = (...settings: string[]) =>
  served('python3', fileURLToPath(new URL('python/libraries.py', import.meta.url)), ...settings);

/** SQLite with a rollback journal. To see the test fail, use its default of `full`, which does not sync the journal's removal. */
export default () => library('sqlite', 'delete', 'extra');
