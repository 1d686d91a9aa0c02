/** The faults that the kit adds to a driver whose servers run under `Processes`. */
import { Disk } from './disk.ts';
import type { Equipment, Machine } from './machine.ts';
import { Network } from './network.ts';

/** The values and bound methods of a driver that has not been validated yet. */
export type Members = Readonly<Record<string, unknown>>;

/** By the name of each fault that was asked for: why it cannot be had, or undefined. */
export type Wanted = ReadonlyMap<string, string | undefined>;

interface Supply {
  /** The driver's method. A driver that has its own keeps it. */
  readonly method: string;
  readonly needs?: Equipment;
  methods(machine: Machine, driver: Members): Members;
}

const nodesOf = ({ nodes }: Members): readonly string[] => (Array.isArray(nodes) ? nodes : []);

/** A further server, such as `a-sentinel`, is on the side of the node that its name mentions. */
function nodeOf(server: string, driver: Members): string {
  if (server.startsWith('client')) return server;
  const mentioned = nodesOf(driver).filter((node) => `-${server}-`.includes(`-${node}-`));
  return mentioned.toSorted((one, other) => other.length - one.length)[0] ?? server;
}

function cutLinks(machine: Machine, driver: Members, links: readonly (readonly [string, string])[]) {
  const serversOf = (node: string) => machine.servers.filter((server) => nodeOf(server, driver) === node);
  return machine.cutLinks(
    links.flatMap(([from, to]) =>
      serversOf(from).flatMap((one) => serversOf(to).map((other) => [one, other] as const)),
    ),
  );
}

/** By the names of the faults. */
export const supplies: ReadonlyMap<string, Supply> = new Map(
  Object.entries<Supply>({
    partition: {
      method: 'cutLinks',
      needs: 'network',
      methods: (machine, driver) => ({ cutLinks: cutLinks.bind(null, machine, driver) }),
    },
    power: {
      method: 'cutPower',
      needs: 'disks',
      methods: (machine) => ({ cutPower: machine.cutPower.bind(machine), syncDisks: machine.syncDisks.bind(machine) }),
    },
    'disk-full': {
      method: 'fillDisk',
      needs: 'disks',
      methods: (machine) => ({ fillDisk: machine.fillDisk.bind(machine) }),
    },
    corruption: { method: 'damageFile', methods: (machine) => ({ damageFile: machine.damageFile.bind(machine) }) },
    'rolling-restart': {
      method: 'stopGracefully',
      methods: (machine, { settleMs }) => ({
        stopGracefully: (node: string) => machine.stopGracefully(node, Number(settleMs)),
      }),
    },
  }),
);

const probes = new Map<Equipment, Promise<string | undefined>>();

/** What this machine must install or allow for a fault, if anything. */
export async function machineObstacle(fault: string): Promise<string | undefined> {
  const needs = supplies.get(fault)?.needs;
  if (needs && !probes.has(needs)) probes.set(needs, { network: Network, disks: Disk }[needs].obstacle());
  return needs && probes.get(needs);
}

/** What keeps the kit from adding a fault to this open driver, if anything. */
export function driverObstacle(fault: string, driver: Members, { outside, servers }: Machine): string | undefined {
  const [advice, nodes] = [`add ${supplies.get(fault)?.method} to the driver`, nodesOf(driver)];
  if (outside !== undefined) return `${advice}, since it uses ${outside}`;
  if (!nodes.every((node) => servers.includes(node)))
    return `${advice}, or start each node under its own name with Processes`;
  const stray = servers.find((server) => !nodes.includes(nodeOf(server, driver)) && !server.startsWith('client'));
  if (fault !== 'partition' || stray === undefined) return undefined;
  return `name the server ${stray} after its node, as in ${nodes[0]}-${stray}, or client-${stray} if it reaches all nodes`;
}

/** What the faults that can be had need. */
export function equipmentFor(wanted: Wanted): readonly Equipment[] {
  return [...wanted].flatMap(([fault, obstacle]) => (obstacle === undefined && supplies.get(fault)?.needs) || []);
}

/** A driver may be an instance of a class. */
export function membersIn(driver: unknown): Members {
  const members: Record<string, unknown> = {};
  for (let level = Object(driver); level && level !== Object.prototype; level = Object.getPrototypeOf(level))
    for (const name of Object.getOwnPropertyNames(level).filter((each) => each !== 'constructor')) {
      const value: unknown = Reflect.get(Object(driver), name);
      members[name] = typeof value === 'function' ? value.bind(driver) : value;
    }
  return members;
}

/** The driver with the methods of the wanted faults, and with the reasons for those that cannot be had. */
export function supplied(driver: Members, machine: Machine, wanted: Wanted): Members {
  const [added, unavailable] = [{}, { ...Object(driver.unavailable) }];
  for (const [fault, { method, methods }] of supplies) {
    if (!wanted.has(fault) || driver[method] !== undefined || unavailable[fault] !== undefined) continue;
    const obstacle = wanted.get(fault) ?? driverObstacle(fault, driver, machine);
    if (obstacle === undefined) Object.assign(added, methods(machine, driver));
    else unavailable[fault] = obstacle;
  }
  return { ...driver, ...added, unavailable };
}
