import { type ContainerRuntimeClient, ImageName } from 'testcontainers';
import { TargetError } from '../../../adapters/adapter.ts';
import { archiveOf } from './archive.ts';
import type { CloneTrafficDefinition } from './definition.ts';
import type { CloneFault, FilterClones } from './faults.ts';
import type { Member } from './member.ts';
import { lastWords } from './running.ts';

/** The cluster whose traffic is filtered. */
export interface Filtered {
  readonly client: ContainerRuntimeClient;
  readonly labels: Readonly<Record<string, string>>;
  readonly frontend: Member;
  readonly backends: readonly Member[];
}

/**
 * A backend downloads a clone from the HTTP port of its source, which backends use for nothing else among each other
 * (storage/task/engine_clone_task.cpp). So a packet filter can hold clones up or make them fail, and leave loads and queries alone.
 *
 * @returns undefined when no filter can be set here; the user is told why
 */
export async function cloneFilter(
  definition: CloneTrafficDefinition,
  cluster: Filtered,
  tell: (line: string) => void,
): Promise<FilterClones | undefined> {
  const filter: FilterClones = (member, faults) =>
    setRules(cluster, definition.image, member, rulesFor(faults, definition.port, cluster.frontend));
  const [first] = cluster.backends;
  if (first === undefined) return undefined;
  try {
    await cluster.client.image.pull(ImageName.fromString(definition.image));
    await filter(first, ['failClones']);
  } catch (error) {
    tell(`clones cannot be stalled or made to fail here: ${whyOf(error)}`);
    return undefined;
  }
  await filter(first, []);
  return filter;
}

/** A clone that hangs cannot fail meanwhile. The frontend sends loads to the same port. */
function rulesFor(faults: readonly CloneFault[], port: number, frontend: Member): string {
  const downloads = `-p tcp --dport ${port} -j`;
  const refuse = `${downloads} REJECT --reject-with tcp-reset`;
  const stalling = faults.includes('stallClones') ? [`-A OUTPUT ${downloads} DROP`] : [];
  const failing = faults.includes('failClones')
    ? [`-A OUTPUT ${refuse}`, `-A INPUT ! -s ${frontend.address} ${refuse}`]
    : [];
  return ['*filter', ...stalling, ...failing, 'COMMIT', ''].join('\n');
}

/** The images of StarRocks have no iptables, and no right to use it. A container that shares the backend's network has both. */
async function setRules({ client, labels }: Filtered, image: string, member: Member, rules: string): Promise<void> {
  const name = `the packet filter of ${member.name}`;
  try {
    const container = await client.container.dockerode.createContainer({
      Image: image,
      Entrypoint: ['iptables-restore', '/rules'],
      Labels: { ...labels },
      HostConfig: { NetworkMode: `container:${member.containerId}`, CapAdd: ['NET_ADMIN'] },
    });
    try {
      await container.putArchive(archiveOf('rules', Buffer.from(rules)), { path: '/' });
      await container.start();
      const { StatusCode: code }: { readonly StatusCode: number } = await container.wait();
      if (code !== 0) throw new Error(await lastWords(client, { ...member, name: image, containerId: container.id }));
    } finally {
      await container.remove({ force: true, v: true });
    }
  } catch (error) {
    throw new TargetError('unable', `${name} cannot be set: ${whyOf(error)}`, error);
  }
}

function whyOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
