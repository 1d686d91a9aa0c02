/**
 * Finds the engine that the user has chosen for the program `docker`, and says what to do if none answers.
 * testcontainers knows nothing of Docker's contexts, and gives no reason when it finds no engine.
 */

import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** The advice for a socket that the user may not open. */
export const JOIN_GROUP = 'join the group docker (sudo usermod -aG docker $USER), and log in again';

/**
 * The address of the current context, unless that is the default one, which stands for `DOCKER_HOST` or the usual
 * socket. A context on another machine is ignored, since only an engine on this one will do.
 */
export async function addressOfContext(env = process.env): Promise<string | undefined> {
  const args = ['context', 'inspect', '--format', '{{.Name}} {{.Endpoints.docker.Host}}'];
  const { stdout } = await promisify(execFile)('docker', args, { env }).catch(() => ({ stdout: '' }));
  const [, name, address] = /^(\S+) (unix:.+)/.exec(stdout) ?? [];
  return name === 'default' ? undefined : address;
}

function mayOpen(socket: string): boolean {
  try {
    accessSync(socket, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Where the engines usually listen. */
export interface UsualSockets {
  readonly docker: string;
  readonly podman: string;
}

const usualSockets = (): UsualSockets => ({
  docker: '/var/run/docker.sock',
  podman: join(process.env.XDG_RUNTIME_DIR ?? '/run', 'podman/podman.sock'),
});

/** What a user can do for whom no engine was found. */
export function adviceWithoutEngine({ docker, podman } = usualSockets(), isOpen = mayOpen): string {
  if (existsSync(docker) && !isOpen(docker)) return `you may not open ${docker}, so ${JOIN_GROUP}`;
  if (existsSync(podman)) return `to use Podman, set DOCKER_HOST=unix://${podman}`;
  return 'start Docker (or Podman with its Docker socket), or say with DOCKER_HOST where it is';
}
