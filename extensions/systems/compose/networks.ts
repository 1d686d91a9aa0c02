/**
 * Creates the networks of a copy that have fixed subnets. Compose creates networks in any order, so the engine could
 * give such a subnet to one of the kit's own first.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../fixtures/errors.ts';
import { persistently } from '../../host/containers/attempts.ts';
import type { Docker } from '../../host/containers/connection.ts';
import type { Lease } from '../../host/containers/engine.ts';
import { COPY_LABEL } from '../../host/containers/removal.ts';
import { durations } from '../../host/durations.ts';
import { CLOSED_BRIDGE, fixedNetworks, nameInEngine } from './copy/rewrite.ts';
import type { DeclaredCluster } from './file/cluster.ts';

const isInUse = (error: unknown): boolean => /overlaps/i.test(messageOf(error));

async function hasOtherCopy(docker: Docker, { name }: Lease): Promise<boolean> {
  const networks = await persistently(() => docker.listNetworks({ filters: { label: [COPY_LABEL] } }));
  return networks.some(({ Labels }) => Labels?.[COPY_LABEL] !== name);
}

/** The copy before this one, or that of a run which was killed, may not have been removed yet. */
async function whileKitHoldsSubnet(docker: Docker, lease: Lease, create: () => Promise<unknown>): Promise<unknown> {
  const endMs = performance.now() + durations.compose.subnetMs;
  for (; ; await sleep(durations.compose.pollMs)) {
    const mayBeFreed = performance.now() < endMs && (await hasOtherCopy(docker, lease));
    try {
      return await persistently(create);
    } catch (error) {
      if (!(isInUse(error) && mayBeFreed)) throw error;
    }
  }
}

/**
 * They are removed with the lease.
 * @throws Error with the network and the cause.
 */
export async function createFixedNetworks(docker: Docker, lease: Lease, cluster: DeclaredCluster): Promise<void> {
  for (const [name, subnets] of fixedNetworks(cluster)) {
    const Config = subnets.map(({ subnet = '', ip_range, gateway, aux_addresses }) => ({
      Subnet: subnet,
      ...(ip_range !== undefined && { IPRange: ip_range }),
      ...(gateway !== undefined && { Gateway: gateway }),
      ...(aux_addresses !== undefined && { AuxiliaryAddresses: aux_addresses }),
    }));
    const options = {
      Name: nameInEngine(lease.name, name),
      CheckDuplicate: true,
      Internal: true,
      EnableIPv6: false,
      Options: CLOSED_BRIDGE,
      IPAM: { Driver: 'default', Config },
      Labels: { ...lease.labels },
    };
    await whileKitHoldsSubnet(docker, lease, () => docker.createNetwork(options)).catch(async (error: unknown) => {
      const holder = (await hasOtherCopy(docker, lease))
        ? "another copy of the kit's may have it, so run one at a time, with --jobs 1"
        : 'stop what has it';
      const why = isInUse(error) ? `is in use; ${holder}` : `is refused: ${messageOf(error)}`;
      throw new Error(`the subnet ${Config.map(({ Subnet }) => Subnet).join(', ')} of the network ${name} ${why}`);
    });
  }
}
