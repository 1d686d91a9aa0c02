import { randomUUID } from 'node:crypto';
import { type ContainerRuntimeClient, GenericContainer } from 'testcontainers';
import type { ContainerEngine, NodeContainer } from './containerEngine.ts';
import { guardLabelled } from './guard.ts';
import { launch, noWait } from './launch.ts';
import { openRuntime, outputText, removeLabelled } from './runtime.ts';

const LABEL = 'tabletproof.system';

/** The engine that testcontainers finds. Its containers are removed when this process ends. */
export async function openEngine(): Promise<ContainerEngine> {
  const [client, name] = [await openRuntime(), randomUUID()];
  const guard = guardLabelled(`${LABEL}=${name}`);
  return {
    async create(image, args, { env = {} }) {
      const container = new GenericContainer(image)
        .withNetworkMode('host')
        .withLabels({ [LABEL]: name })
        .withEnvironment(env)
        .withAutoCleanup(false)
        .withWaitStrategy(noWait);
      const started = await launch(args.length > 0 ? container.withCommand([...args]) : container, image);
      return nodeContainer(client, started.getId());
    },
    close: () => removeLabelled(client, `${LABEL}=${name}`).then(guard.dismiss),
  };
}

function nodeContainer(client: ContainerRuntimeClient, id: string): NodeContainer {
  const container = client.container.dockerode.getContainer(id);
  return {
    state: async () => (await container.inspect()).State,
    log: async (tail) =>
      outputText(await container.logs({ stdout: true, stderr: true, follow: false, ...(tail && { tail }) })),
    start: () => container.start(),
    kill: () => container.kill({ signal: 'SIGKILL' }).then(() => container.wait()),
    pause: (on) => (on ? container.pause() : container.unpause()),
    remove: () => container.remove({ force: true, v: true }),
  };
}
