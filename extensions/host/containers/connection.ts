/** Connects to the Docker engine through testcontainers, and tells whether that engine is on this machine. */

import { once } from 'node:events';
import { connect } from 'node:net';
import type { ContainerRuntimeClient } from 'testcontainers';
import { TargetError } from '../../../adapters/adapter.ts';
import { codeOf, messageOf } from '../../../fixtures/errors.ts';
import { optionalLibrary } from '../library.ts';
import { addressOfContext, adviceWithoutEngine, JOIN_GROUP } from './chosenEngine.ts';

export type Docker = ContainerRuntimeClient['container']['dockerode'];
export type Container = ReturnType<Docker['getContainer']>;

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
    const advice = codeOf(error) === 'EACCES' ? JOIN_GROUP : 'start it, or correct DOCKER_HOST or the docker context';
    throw new TargetError('unreachable', `no Docker engine answers at ${address} (${codeOf(error)}): ${advice}`);
  } finally {
    socket.destroy();
  }
}

/**
 * The address of an engine, as for `DOCKER_HOST`.
 * @throws TargetError if the engine is on another machine.
 */
export function localAddressOf({ modem }: Docker): string {
  const socket: unknown = Reflect.get(modem, 'socketPath');
  if (typeof socket === 'string') return `${process.platform === 'win32' ? 'npipe' : 'unix'}://${socket}`;
  const host = String(Reflect.get(modem, 'host'));
  if (!LOOPBACK.test(host)) throw elsewhere(host);
  return `tcp://${host}:${Reflect.get(modem, 'port')}`;
}

/**
 * The container engine of this machine, or of `DOCKER_HOST`. testcontainers is optional, and takes seconds to load.
 * @throws TargetError if testcontainers is not installed, or no engine answers.
 */
export async function openRuntime(): Promise<ContainerRuntimeClient> {
  const { getContainerRuntimeClient } = await optionalLibrary(
    'testcontainers',
    async () => await import('testcontainers'),
  )
    .load()
    .catch((error: unknown) => Promise.reject(new TargetError('unable', messageOf(error))));
  try {
    return await getContainerRuntimeClient();
  } catch (error) {
    throw new TargetError('unreachable', `no container engine answers here: ${adviceWithoutEngine()}`, error);
  }
}

/** @throws TargetError unless the engine is on this machine, and is the one that `DOCKER_HOST` or the context names. */
export async function expectLocalEngine(): Promise<void> {
  const chosen = process.env.DOCKER_HOST || (await addressOfContext());
  if (chosen) {
    await expectListening(chosen);
    // Only this variable tells testcontainers, here and in the guard's process.
    process.env.DOCKER_HOST = chosen;
  }
  const address = localAddressOf((await openRuntime()).container.dockerode);
  if (chosen?.startsWith('unix:') && address !== chosen)
    throw new TargetError('unreachable', `DOCKER_HOST is ${chosen}, but testcontainers has chosen ${address}`);
}
