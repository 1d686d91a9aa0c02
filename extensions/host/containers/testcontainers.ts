/** Gives `Containers` its containers, which testcontainers pulls and starts on the network of the host. */

import { GenericContainer } from 'testcontainers';
import type { Container } from './connection.ts';
import type { ContainerEngine, NodeContainer } from './containerEngine.ts';
import { Engine } from './engine.ts';
import { outputText } from './exec.ts';
import { launch, noWait } from './launch.ts';
import { removeAtOnce } from './removal.ts';

/** The engine that testcontainers finds. Its containers are removed when this process ends. */
export async function openEngine(): Promise<ContainerEngine> {
  const engine = await Engine.open();
  const lease = engine.lease();
  return {
    async create(image, args, { env = {} }) {
      const container = new GenericContainer(image)
        .withNetworkMode('host')
        .withLabels(lease.labels)
        .withEnvironment(env)
        .withAutoCleanup(false)
        .withWaitStrategy(noWait);
      const started = await launch(args.length > 0 ? container.withCommand([...args]) : container, image);
      return nodeContainer(engine.docker.getContainer(started.getId()));
    },
    close: lease.release,
  };
}

function nodeContainer(container: Container): NodeContainer {
  return {
    state: async () => (await container.inspect()).State,
    log: async (tail) =>
      outputText(await container.logs({ stdout: true, stderr: true, follow: false, ...(tail && { tail }) })),
    start: () => container.start(),
    kill: () => container.kill({ signal: 'SIGKILL' }).then(() => container.wait()),
    pause: (on) => (on ? container.pause() : container.unpause()),
    remove: () => removeAtOnce(container),
  };
}
