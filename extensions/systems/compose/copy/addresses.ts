/**
 * In a network with fixed addresses, the engine may give one of them to any container that starts before its owner.
 * An order of starts cannot prevent that, since the owner may depend on that container. So all get a fixed address.
 */
import { isIPv6 } from 'node:net';
import { type Attachment, mapValues, type Network, type Project, type Service, type Subnet } from '../file/project.ts';

type Services = Readonly<Record<string, Service>>;

/** The subnets that the file gives a network, without those of IPv6. */
export function ipv4Subnets({ ipam }: Network): readonly Subnet[] {
  return (ipam?.config ?? []).filter(({ subnet = '' }) => !isIPv6(subnet.replace(/\/.*/, '')));
}

const numberOf = (address: string): number => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
const addressOf = (number: number): string => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');

/** The smallest subnet of at least 256 addresses that has all of these. Its gateway is the first that is free. */
function subnetAround(addresses: readonly string[]): Subnet {
  const numbers = addresses.map(numberOf);
  const firstsAt = (bits: number) => new Set(numbers.map((number) => number - (number % 2 ** (32 - bits))));
  let bits = 24;
  while (bits > 8 && firstsAt(bits).size > 1) bits -= 1;
  const [first = 0] = firstsAt(bits);
  let gateway = first + 1;
  while (numbers.includes(gateway)) gateway += 1;
  return { subnet: `${addressOf(first)}/${bits}`, gateway: addressOf(gateway) };
}

/** The networks of a file. An external one has its subnet outside the file, so it gets one around its fixed addresses. */
export function networksOf({ services, networks = {} }: Project): Readonly<Record<string, Network>> {
  return mapValues(networks, (network, name) => {
    const fixed = fixedAddresses(services, name);
    return fixed.length === 0 || ipv4Subnets(network).length > 0
      ? network
      : { ipam: { config: [subnetAround(fixed)] } };
  });
}

function fixedAddresses(services: Services, network: string): readonly string[] {
  return Object.values(services).flatMap(({ networks }) => networks?.[network]?.ipv4_address ?? []);
}

/** The addresses of a range from its end, since the engine takes the first one for a gateway. */
function* addressesIn(range: string): Generator<string, undefined> {
  const [base = '', bits] = range.split('/');
  const size = 2 ** (32 - Number(bits));
  const first = numberOf(base) - (numberOf(base) % size);
  for (let each = first + size - 2; each > first + 1; each -= 1) yield addressOf(each);
}

/** Gives nothing if no service has a fixed address in the network. */
function* freeAddresses(services: Services, name: string, network: Network): Generator<string, undefined> {
  const fixed = fixedAddresses(services, name);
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
