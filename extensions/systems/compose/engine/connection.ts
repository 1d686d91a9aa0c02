/** Connects to the Docker engine through testcontainers, and refuses an engine that is not on this machine. */

import { once } from 'node:events';
import { connect } from 'node:net';
import type { ContainerRuntimeClient } from 'testcontainers';
import { TargetError } from '../../../../adapters/adapter.ts';
import { codeOf, messageOf } from '../../../../fixtures/errors.ts';
import { memberOf } from '../../clients/answers.ts';
import { optionalLibrary } from '../../clients/library.ts';

export type Docker = ContainerRuntimeClient['container']['dockerode'];
export type Container = ReturnType<Docker['getContainer']>;

/** An engine that has answered. */
export interface Connection {
  readonly docker: Docker;
  /** As for `DOCKER_HOST`. */
  readonly address: string;
}

const LOOPBACK = /^(localhost|127\.[\d.]+|\[?::1\]?)$/;

function elsewhere(host: string): TargetError {
  const why = "the kit reaches the containers on 127.0.0.1, and checks what they mount in this machine's files";
  return new TargetError('unable', `the Docker engine is on ${host}, but must be on this machine: ${why}`);
}

/** testcontainers would go on to the default socket, and so to an engine that the user has not chosen. */
async function expectListening(address: string): Promise<void> {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (url?.protocol === 'npipe:') return;
  if (url === undefined || (url.protocol !== 'unix:' && !LOOPBACK.test(url.hostname)))
    throw elsewhere(url?.hostname ?? address);
  const socket = url.protocol === 'unix:' ? connect(url.pathname) : connect(Number(url.port || 2375), url.hostname);
  try {
    await once(socket, 'connect');
  } catch (error) {
    const advice = codeOf(error) === 'EACCES' ? 'join the group docker' : 'start it, or correct DOCKER_HOST';
    throw new TargetError('unreachable', `no Docker engine answers at ${address} (${codeOf(error)}): ${advice}`);
  } finally {
    socket.destroy();
  }
}

function addressOf({ modem }: Docker): string {
  const socket = memberOf(modem, 'socketPath');
  if (typeof socket === 'string') return `${process.platform === 'win32' ? 'npipe' : 'unix'}://${socket}`;
  const host = String(memberOf(modem, 'host'));
  if (!LOOPBACK.test(host)) throw elsewhere(host);
  return `tcp://${host}:${memberOf(modem, 'port')}`;
}

/** @throws TargetError if testcontainers is not installed, or no engine answers on this machine. */
export async function connectToEngine(): Promise<Connection> {
  const chosen = process.env.DOCKER_HOST;
  if (chosen) await expectListening(chosen);
  const { openRuntime } = await optionalLibrary(
    'testcontainers@11',
    async () => await import('../../../host/containers/runtime.ts'),
  )
    .load()
    .catch((error: unknown) => Promise.reject(new TargetError('unable', messageOf(error))));
  const docker = (await openRuntime()).container.dockerode;
  const address = addressOf(docker);
  if (chosen?.startsWith('unix:') && address !== chosen)
    throw new TargetError('unreachable', `DOCKER_HOST is ${chosen}, but testcontainers has chosen ${address}`);
  return { docker, address };
}

/** Gives a handler of rejections that accepts the engine's answers with these HTTP status codes. */
export function accepting(...codes: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (codes.some((code) => code === memberOf(error, 'statusCode'))) return undefined;
    throw error;
  };
}
