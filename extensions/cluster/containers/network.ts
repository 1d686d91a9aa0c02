import type { ContainerRuntimeClient } from 'testcontainers';

/** A network whose members keep their addresses for as long as it is there. */
export interface ClusterNetwork {
  readonly id: string;
  readonly name: string;
  /** An address that no member has. */
  nextAddress(): string;
}

/** How often somebody else may take the subnet in the moment between two calls. */
const ATTEMPTS = 5;

/**
 * Makes a network. An FE remembers backends by address, so that one which comes back must have the address that it had. An
 * address can only be asked for where the subnet was given: so the engine chooses one, and is given the same again.
 */
export async function createNetwork(
  { container: { dockerode } }: ContainerRuntimeClient,
  name: string,
  labels: Readonly<Record<string, string>>,
): Promise<ClusterNetwork> {
  const options = { Name: name, Driver: 'bridge', Labels: { ...labels } };
  for (let attempt = 1; ; attempt += 1) {
    const draft = await dockerode.createNetwork(options);
    const { IPAM } = await draft.inspect();
    const { Subnet, Gateway } = IPAM?.Config?.[0] ?? {};
    if (Subnet === undefined || Gateway === undefined) throw new Error(`the network ${name} has no subnet`);
    await draft.remove();
    try {
      const { id } = await dockerode.createNetwork({ ...options, IPAM: { Config: [{ Subnet, Gateway }] } });
      let given = 0;
      return { id, name, nextAddress: () => afterGateway(Gateway, ++given) };
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    }
  }
}

/** The gateway has the first address of a subnet, and a cluster is smaller than the smallest one. */
function afterGateway(gateway: string, offset: number): string {
  const parts = gateway.split('.').map(Number);
  return [...parts.slice(0, 3), (parts[3] ?? 0) + offset].join('.');
}
