import { type ContainerRuntimeClient, getContainerRuntimeClient } from 'testcontainers';
import { TargetError } from '../../../adapters/adapter.ts';
import type { Engine } from './engine.ts';

/** A container, with the name by which messages call it. */
interface NamedContainer {
  readonly name: string;
  readonly containerId: string;
}

/** How much of what a container printed is quoted in an error. */
const EXCERPT_LINES = 10;

/**
 * The container engine of this machine, or of `DOCKER_HOST`.
 * @throws TargetError `unreachable` when none answers
 */
export async function openRuntime(): Promise<ContainerRuntimeClient> {
  try {
    return await getContainerRuntimeClient();
  } catch (error) {
    const hint = 'start Docker (or Podman with its Docker socket), or say with DOCKER_HOST where it is';
    throw new TargetError('unreachable', `no container engine answers here: ${hint}`, error);
  }
}

/** The containers that carry a label with this value, also those that have ended. */
async function containersWith({ container: { dockerode } }: ContainerRuntimeClient, label: string) {
  return dockerode.listContainers({ all: true, filters: { label: [label] } });
}

/** Removes whatever carries a label: containers in any state with their volumes, then networks. */
export async function removeLabelled(client: ContainerRuntimeClient, label: string): Promise<void> {
  const { dockerode } = client.container;
  const containers = await containersWith(client, label);
  await Promise.all(containers.map(({ Id }) => gone(dockerode.getContainer(Id).remove({ force: true, v: true }))));
  const networks = await dockerode.listNetworks({ filters: { label: [label] } });
  await Promise.all(networks.map(({ Id }) => gone(dockerode.getNetwork(Id).remove())));
}

/** Somebody else may remove the same at the same time. */
async function gone(removal: Promise<unknown>): Promise<void> {
  try {
    await removal;
  } catch (error) {
    const status = typeof error === 'object' && error !== null && 'statusCode' in error ? error.statusCode : undefined;
    // 404: it is not there any more; 409: its removal is under way.
    if (status !== 404 && status !== 409) throw error;
  }
}

/**
 * Makes sure that containers which must run do so.
 * @throws TargetError `unable` for one that has run out of memory, or with the last lines of one that has ended
 */
export async function expectRunning(client: Engine, members: readonly NamedContainer[]): Promise<void> {
  for (const member of members) {
    const { State, Config } = await client.container.dockerode.getContainer(member.containerId).inspect();
    if (State.OOMKilled) {
      const cure = 'give it more by memoryGiB in a file of your own, or give the engine more';
      throw new TargetError('unable', `${member.name} (${Config.Image}) ran out of memory and was killed; ${cure}`);
    }
    if (State.Running) continue;
    const ended = `${member.name} (${Config.Image}) ended with exit code ${State.ExitCode}`;
    throw new TargetError('unable', `${ended}. ${await lastWords(client, member)}`);
  }
}

/** What a container printed last, as a sentence for a message. */
export async function lastWords(client: Engine, { name, containerId }: NamedContainer): Promise<string> {
  const container = client.container.dockerode.getContainer(containerId);
  const output = await container.logs({ stdout: true, stderr: true, tail: EXCERPT_LINES });
  const said = outputText(output).trim();
  return said === '' ? `${name} printed nothing.` : `${name} printed last:\n${said}`;
}

/** The engine puts eight bytes before each piece: which stream it is of, and its length. */
export function outputText(output: Buffer): string {
  const pieces: Buffer[] = [];
  for (let at = 0; at + 8 <= output.length; ) {
    const end = at + 8 + output.readUInt32BE(at + 4);
    pieces.push(output.subarray(at + 8, end));
    at = end;
  }
  return Buffer.concat(pieces).toString('utf8');
}
