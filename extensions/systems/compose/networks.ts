/**
 * Creates the networks of a copy that have fixed subnets. Compose creates networks in any order, so the engine could
 * give such a subnet to one of the kit's own first.
 */

import { messageOf } from '../../../fixtures/errors.ts';
import { persistently } from '../../host/containers/attempts.ts';
import type { Docker } from '../../host/containers/connection.ts';
import type { Lease } from '../../host/containers/engine.ts';
import { CLOSED_BRIDGE, fixedNetworks, nameInEngine } from './copy/rewrite.ts';
import type { Cluster } from './file/cluster.ts';

/**
 * They are removed with the lease.
 * @throws Error with the network and the cause.
 */
export async function createFixedNetworks(docker: Docker, lease: Lease, cluster: Cluster): Promise<void> {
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
    await persistently(() => docker.createNetwork(options)).catch((error: unknown) => {
      const why = /overlaps/i.test(messageOf(error))
        ? 'is in use; stop what has it'
        : `is refused: ${messageOf(error)}`;
      throw new Error(`the subnet ${Config.map(({ Subnet }) => Subnet).join(', ')} of the network ${name} ${why}`);
    });
  }
}
