/**
 * Finds out which means of injecting faults the Docker engine allows: a firewall, loop devices and pausing. Each is
 * tried once in a scratch container, since rootless engines and those with a policy refuse some.
 */

import { messageOf } from '../../../fixtures/errors.ts';
import { persistently } from '../../host/containers/attempts.ts';
import type { Container } from '../../host/containers/connection.ts';
import type { Engine, Lease } from '../../host/containers/engine.ts';
import { Shell } from '../../host/containers/shell.ts';
import { nameInEngine } from './copy/rewrite.ts';
import { Disks } from './disks.ts';
import { dropFrom } from './firewall.ts';

/** For each means that the engine refuses, a phrase with the cause. */
export interface Obstacles {
  readonly firewall: string | undefined;
  readonly loopDevices: string | undefined;
  readonly pause: string | undefined;
}

async function obstacleTo(what: string, attempt: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await attempt();
    return undefined;
  } catch (error) {
    return `this Docker engine allows no ${what}: ${messageOf(error).trim()}`;
  }
}

/** Uses each means in a container that is removed again. */
export async function obstaclesIn(engine: Engine, toolImage: string): Promise<Obstacles> {
  const { docker } = engine;
  const lease: Lease = engine.lease();
  async function start(settings: object): Promise<Container> {
    const container = await docker.createContainer({
      Image: toolImage,
      Cmd: ['sleep', 'infinity'],
      Labels: { ...lease.labels },
      HostConfig: { NetworkMode: 'none', ...settings },
    });
    await persistently(() => container.start());
    return container;
  }
  async function tryDisk(): Promise<void> {
    const disk = {
      volume: 'trial',
      node: 'trial',
      folder: '/data',
      backing: 'named' as const,
      access: undefined,
      sharers: [],
    };
    const disks = await Disks.create({ docker, lease, toolImage, onLoopDevices: true, gigabytes: 1 }, [disk]);
    const user = await start({ Binds: [`${nameInEngine(lease.name, disk.volume)}:${disk.folder}`] });
    await user.remove({ force: true });
    await disks.cutPower([disk.node]);
  }
  const tryFirewall = async () =>
    dropFrom(await Shell.open(await start({ CapAdd: ['NET_ADMIN'] })), ['02:00:00:00:00:01']);
  const [firewall, loopDevices, pause] = await Promise.all([
    obstacleTo('nftables in a container with NET_ADMIN', tryFirewall),
    obstacleTo('ext4 on loop devices in a container with SYS_ADMIN', tryDisk),
    obstacleTo('pause of a container', () => persistently(async () => (await start({})).pause())),
  ]);
  await lease.release();
  return { firewall, loopDevices, pause };
}
