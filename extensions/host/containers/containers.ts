import { noteSecrets } from '../../../adapters/secrets/sources.ts';
import { codeOf } from '../../../fixtures/errors.ts';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { type Resource, Scope } from '../processes/scope.ts';
import type { ContainerEngine, ContainerOptions, NodeContainer } from './containerEngine.ts';

const TAIL_LINES = 1000;

/** testcontainers is an optional dependency, and takes seconds to load. */
async function openTestcontainers(): Promise<ContainerEngine> {
  try {
    return await (await import('./testcontainers.ts')).openEngine();
  } catch (cause) {
    if (codeOf(cause) !== 'ERR_MODULE_NOT_FOUND') throw cause;
    throw new Error('Containers needs the package testcontainers: npm install testcontainers', { cause });
  }
}

/**
 * What `Processes` is for programs, for images. Nodes share the network of the host, so they bind 127.0.0.1 and take
 * their ports from `ports`. No container is left, however the kit ends.
 */
export class Containers implements Resource {
  private readonly openEngine: typeof openTestcontainers;
  readonly #nodes = new Map<string, { readonly container: NodeContainer; readonly definition: string }>();
  readonly #creations: Promise<unknown>[] = [];
  #engine: Promise<ContainerEngine> | undefined;
  #closed: Promise<void> | undefined;

  constructor(openEngine = openTestcontainers) {
    this.openEngine = openEngine;
    Scope.host()?.leave('containers');
    Scope.adopt(this);
  }

  /** Launches a node, and does not wait for it. A stopped one keeps its container, and so its data and its arguments. */
  async start(
    node: string,
    image: string,
    args: readonly string[] = [],
    options: ContainerOptions = {},
  ): Promise<void> {
    if (this.#closed !== undefined) throw new Error('the containers have been closed');
    const [known, definition] = [this.#nodes.get(node), JSON.stringify([image, args, options])];
    if (known?.definition === definition) return void (await known.container.start());
    if (known !== undefined) throw new Error(`${node} can start with other arguments only after wipe()`);
    noteSecrets({ ...options.env }, args);
    this.#engine ??= this.openEngine();
    const creation = this.#engine.then((engine) => engine.create(image, args, options));
    this.#creations.push(creation);
    this.#nodes.set(node, { container: await creation, definition });
  }

  /** All that a node has printed since it was last wiped. */
  async log(node: string): Promise<string> {
    return this.#nodes.get(node)?.container.log() ?? '';
  }

  logs(): Promise<readonly ProgramLog[]> {
    return Promise.all(
      [...this.#nodes].map(async ([name, { container }]) => ({ name, text: await container.log(TAIL_LINES) })),
    );
  }

  /** Kills a node with SIGKILL, also a frozen one, and waits until it has ended. */
  readonly stop = async (node: string): Promise<void> => {
    const container = this.#nodes.get(node)?.container;
    if (container && (await container.state()).Running) await container.kill();
  };

  /** Pauses a node or lets it continue. Its connections stay open. */
  readonly freeze = async (node: string, on: boolean): Promise<void> => {
    const container = this.#nodes.get(node)?.container;
    const state = await container?.state();
    if (state?.Running && state.Paused !== on) await container?.pause(on);
  };

  /** Removes the container of a node with its volumes. */
  readonly wipe = async (node: string): Promise<void> => {
    await this.#nodes.get(node)?.container.remove();
    this.#nodes.delete(node);
  };

  /** Removes all containers, also those that are still starting. */
  readonly close = (): Promise<void> => {
    this.#closed ??= Promise.allSettled(this.#creations).then(async () => {
      const engine = await this.#engine?.catch(() => undefined);
      await engine?.close();
    });
    return this.#closed;
  };
}
