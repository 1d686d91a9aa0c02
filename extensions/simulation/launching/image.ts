import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GenericContainer } from 'testcontainers';
import { openRuntime } from '../../host/containers/connection.ts';
import { launch, noWait } from '../../host/containers/launch.ts';
import { type Launch, type Launched, type SupervisorFiles, supervisorProgram } from './launch.ts';

/** The folder of the kit's package, seen from its built files. */
const root = fileURLToPath(new URL('../../../..', import.meta.url));

/**
 * Starts the supervisor in a container without a network. The container gets the Node.js that runs the kit, so the engine must run on this
 * machine. It ends with the supervisor, and is removed then.
 */
export function launchIn(image: string, temporary: string): Launch {
  return { temporary, start: (supervisorFiles) => startIn(image, supervisorFiles) };
}

async function startIn(image: string, { folder, logFiles }: SupervisorFiles): Promise<Launched> {
  const client = await openRuntime();
  const mounts = (mode: 'ro' | 'rw', ...paths: readonly string[]) =>
    paths.map((path) => ({ source: path, target: path, mode }));
  const container = new FleetingContainer(image)
    .withNetworkMode('none')
    .withUser('0')
    .withBindMounts([
      ...mounts('ro', process.execPath, join(root, 'dist'), join(root, 'package.json')),
      ...mounts('rw', folder, ...logFiles),
    ])
    .withEntrypoint(['sh', '-c', 'log=$1; shift; exec "$@" >>"$log" 2>&1', 'sh', logFiles[1]])
    .withCommand([process.execPath, supervisorProgram, folder, ...logFiles])
    .withAutoCleanup(false)
    .withWaitStrategy(noWait);
  const started = await launch(container, `of ${image}`);
  const ended = client.container.getById(started.getId()).wait({ condition: 'removed' });
  return { isConfined: true, ended: ended.then(nothing, nothing) };
}

class FleetingContainer extends GenericContainer {
  protected override async beforeContainerCreated(): Promise<void> {
    this.hostConfig.AutoRemove = true;
  }
}

function nothing(): string {
  return '';
}
