/**
 * Gives this process its one handle on the Docker engine, which runs Compose and hands out the names and labels for
 * each copy of a cluster. It starts `guardProcess.ts`, so that all that has those labels is removed however the kit
 * ends.
 */

import { randomBytes } from 'node:crypto';
import type { ContainerRuntimeClient } from 'testcontainers';
import { type ComposeOutput, runCompose } from './compose.ts';
import { type Docker, localAddressOf, openRuntime } from './connection.ts';
import { type Guarding, startGuard } from './guard.ts';
import { COPY_LABEL, RUN_LABEL, removeLabelled } from './removal.ts';

/** A name with labels under which containers, networks and volumes are made, and removed together. */
export interface Lease {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  release(): Promise<void>;
}

/** A compose file that is handed to Compose on its standard input, so that its passwords are written to no disk. */
export interface Handover {
  readonly name: string;
  readonly file: object;
  /** Where Compose looks for `.env`. */
  readonly folder: string;
  readonly signal?: AbortSignal;
}

/** The Docker engine, as this process uses it. */
export class Engine {
  readonly client: ContainerRuntimeClient;
  static #opened: Engine | undefined;
  readonly docker: Docker;
  readonly #run = randomBytes(5).toString('hex');
  readonly #guarding: Guarding;
  #leases = 0;

  private constructor(client: ContainerRuntimeClient) {
    this.client = client;
    this.docker = client.container.dockerode;
    this.#guarding = startGuard(`${RUN_LABEL}=${this.#run}`);
  }

  /** @throws TargetError if there is no engine. */
  static async open(): Promise<Engine> {
    const client = await openRuntime();
    Engine.#opened ??= new Engine(client);
    return Engine.#opened;
  }

  /** A lease that is never released ends with this process. */
  lease(): Lease {
    this.#leases += 1;
    const name = `tabletproof-${this.#run}-${this.#leases}`;
    const dismiss = this.#guarding(name);
    return {
      name,
      labels: { [RUN_LABEL]: this.#run, [COPY_LABEL]: name },
      release: () => removeLabelled(this.docker, `${COPY_LABEL}=${name}`).then(dismiss),
    };
  }

  /**
   * Compose would pull an image of BuildKit for Podman, which builds well without. Newer releases build by Bake, which
   * would refuse a Dockerfile that the kit has put outside the context.
   */
  async #builderSettings(): Promise<NodeJS.ProcessEnv> {
    const isPodman = 'BuildahVersion' in (await this.docker.info());
    return isPodman ? { DOCKER_BUILDKIT: '0' } : { BUILDX_BAKE_ENTITLEMENTS_FS: '0' };
  }

  /** @throws ComposeFailure */
  async compose({ name, file, folder, signal }: Handover, ...args: readonly string[]): Promise<ComposeOutput> {
    const { DOCKER_CONTEXT: _, ...inherited } = process.env;
    const ofBuilder = args[0] === 'build' && (await this.#builderSettings());
    return runCompose(['--project-name', name, '--project-directory', folder, '--file', '-', ...args], {
      input: JSON.stringify(file).replaceAll('$', '$$$$'),
      env: { ...ofBuilder, ...inherited, DOCKER_HOST: localAddressOf(this.docker) },
      signal,
      onStart: this.#guarding,
    });
  }
}
