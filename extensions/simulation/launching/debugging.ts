import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { TargetError } from '../../../adapters/adapter.ts';
import type { Login } from '../backends/streamLoads.ts';
import { socketsIn } from '../supervisor/orders.ts';
import { relay } from '../supervisor/relay.ts';
import type { Supervisor } from './supervisor.ts';

/**
 * Lets debuggers reach the frontend by a port of the loopback, and waits for the first.
 * @throws TargetError `unable` when the port is taken
 */
export async function awaitDebugger(
  supervisor: Supervisor,
  port: number,
  tell: (line: string) => void,
): Promise<Server> {
  const server = await relay({ host: '127.0.0.1', port }, { path: socketsIn(supervisor.folder).debugger }).catch(
    (error: Error) => {
      throw new TargetError('unable', `no debugger can attach to port ${port}: ${error.message}`, error);
    },
  );
  tell(`the frontend is up. The run begins when a debugger has attached to 127.0.0.1:${port}`);
  await once(server.unref(), 'connection');
  return server;
}

/** Says how a frontend that stays can be reached. Its password is not printed, but stands in a file of the user's. */
export function keptText(supervisor: Supervisor, { user, password }: Login): string {
  const file = join(supervisor.folder, 'client.cnf');
  const lines = ['[client]', `socket=${socketsIn(supervisor.folder).mysql}`, `user=${user}`, `password=${password}`];
  writeFileSync(file, `${lines.join('\n')}\n`, { mode: 0o600 });
  return `the frontend keeps running until Ctrl-C. Its log is ${supervisor.logs.files[0]}; connect by mysql --defaults-file=${file}`;
}
