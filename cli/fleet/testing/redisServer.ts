import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { reservedPort } from '../../../adapters/testing/ports.ts';

/** The program on the PATH that serves the Redis protocol, if there is one. */
export const redisProgram = ['redis-server', 'valkey-server'].find(
  (name) => spawnSync(name, ['--version']).status === 0,
);

/** Starts a server on loopback that asks for a password and keeps nothing on disk. */
export async function startRedis(password: string): Promise<{ url: string; stop(): Promise<unknown> }> {
  const port = await reservedPort();
  const settings = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--requirepass', password];
  const server = spawn(redisProgram ?? 'redis-server', settings, {
    cwd: tmpdir(),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  await new Promise((resolve, reject) => {
    server.stdout.on('data', (text) => String(text).includes('Ready to accept') && resolve(undefined));
    ended.then(() => reject(new Error('Redis ended before it was ready')), reject);
  });
  const stop = (): Promise<unknown> => {
    server.kill();
    return ended;
  };
  return { url: `redis://:${password}@127.0.0.1:${port}`, stop };
}
