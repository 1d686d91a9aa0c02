/**
 * In a network with fixed addresses, the engine may give one of them to any container that starts before its owner.
 * An order of starts cannot prevent that, since the owner may depend on that container. So all get a fixed address.
 */
import { isIPv6 } from 'node:net';
import { type Attachment, mapValues, type Network, type Service, type Subnet } from '../file/project.ts';

type Services = Readonly<Record<string, Service>>;

/** The subnets that the file gives a network, without those of IPv6. */
export function ipv4Subnets({ ipam }: Network): readonly Subnet[] {
  return (ipam?.config ?? []).filter(({ subnet = '' }) => !isIPv6(subnet.replace(/\/.*/, '')));
}

/** The addresses of a range from its end, since the engine takes the first one for a gateway. */
function* addressesIn(range: string): Generator<string, undefined> {
  const [base = '', bits] = range.split('/');
  const size = 2 ** (32 - Number(bits));
  const number = base.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const first = number - (number % size);
  for (let each = first + size - 2; each > first + 1; each -= 1)
    yield [24, 16, 8, 0].map((shift) => (each >>> shift) & 255).join('.');
}

/** Gives nothing if no service has a fixed address in the network. */
function* freeAddresses(services: Services, name: string, network: Network): Generator<string, undefined> {
  const fixed = Object.values(services).flatMap(({ networks }) => networks?.[name]?.ipv4_address ?? []);
  if (fixed.length === 0) return;
  for (const { subnet = '', ip_range = subnet, gateway, aux_addresses = {} } of ipv4Subnets(network)) {
    const taken = new Set([...fixed, gateway, ...Object.values(aux_addresses)]);
    for (const address of addressesIn(ip_range)) if (!taken.has(address)) yield address;
  }
}

/** Gives each service an address of its own in those networks in which any has one. */
export function withAllAddresses(services: Services, networks: Readonly<Record<string, Network>>): Services {
  const free = new Map(Object.entries(networks).map(([name, each]) => [name, freeAddresses(services, name, each)]));
  function addressed([name, joined]: readonly [string, Attachment | null]): readonly [string, Attachment | null] {
    const ipv4_address = joined?.ipv4_address ?? free.get(name)?.next().value;
    return [name, ipv4_address === undefined ? joined : { ...joined, ipv4_address }];
  }
  return mapValues(services, (service) =>
    service.networks === undefined
      ? service
      : { ...service, networks: Object.fromEntries(Object.entries(service.networks).map(addressed)) },
  );
}
