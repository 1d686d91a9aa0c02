import type { Command } from 'commander';
import { type Context, print } from '../context.ts';
import { listeningError } from '../errors.ts';
import { exits } from '../exits.ts';
import { askedToEnd } from '../interrupt.ts';
import { type OutputOptions, withFormat } from '../options.ts';
import { integerValue } from '../values.ts';

type BackendOptions = OutputOptions & { readonly host: string; readonly port: number };

/** `serve-backend`: a process to kill, pause and restart, which stands for a backend of `serve --backend`. */
export function defineServeBackend(command: Command, context: Context): void {
  command
    .option('--host <host>', 'address to listen on', '127.0.0.1')
    .option('--port <port>', 'port to listen on; 0 picks a free one', integerValue('--port', 0, 65_535), 9050);
  withFormat(command).action(async ({ host, port, format }: BackendOptions) => {
    const { startBackendProcess } = await import('../../extensions/server/clusters/backendProcess.ts');
    const backend = await startBackendProcess(host, port).catch((error: unknown) => {
      throw listeningError(error, `${host}:${port}`);
    });
    const asked = askedToEnd();
    print(context, format, { host, port: backend.port }, () => `listening on ${host}:${backend.port}`);
    await asked;
    await backend.close();
    context.exitWith(exits.conforms);
  });
}
