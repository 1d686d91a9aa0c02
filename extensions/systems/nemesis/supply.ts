/** The faults that the kit adds to a driver whose servers run under `Processes`. */
import { faults } from '../faults/index.ts';
import { Disk } from './disk.ts';
import { type Equipment, type Machine, nodeOf } from './machine.ts';
import { Network } from './network.ts';

/** The values and bound methods of a driver that has not been validated yet. */
export type Members = Readonly<Record<string, unknown>>;

/** By the name of each fault that was asked for: why it cannot be had, or undefined. */
export type Wanted = ReadonlyMap<string, string | undefined>;

const nodesOf = ({ nodes }: Members): readonly string[] => (Array.isArray(nodes) ? nodes : []);

/** By the names of the faults, each with the method that a driver may have instead. */
export const supplies = new Map(
  faults.flatMap(({ name, needs: [method], supply }) =>
    supply && method ? [[name, { ...supply, method }] as const] : [],
  ),
);

const probes = new Map<Equipment, Promise<string | undefined>>();

/** What this machine must install or allow for a fault, if anything. */
export async function machineObstacle(fault: string): Promise<string | undefined> {
  const needed = supplies.get(fault)?.equipment;
  if (needed && !probes.has(needed)) probes.set(needed, { network: Network, disks: Disk }[needed].obstacle());
  return needed && probes.get(needed);
}

/** What keeps the kit from adding a fault to this open driver, if anything. */
export function driverObstacle(fault: string, driver: Members, { outside, servers }: Machine): string | undefined {
  const [advice, nodes] = [`add ${supplies.get(fault)?.method} to the driver`, nodesOf(driver)];
  if (outside !== undefined) return `${advice}, since it uses ${outside}`;
  if (!nodes.every((node) => servers.includes(node)))
    return `${advice}, or start each node under its own name with Processes`;
  const stray = servers.find((server) => !nodes.includes(nodeOf(server, nodes)) && !server.startsWith('client'));
  if (supplies.get(fault)?.equipment !== 'network' || stray === undefined) return undefined;
  return `name the server ${stray} after its node, as in ${nodes[0]}-${stray}, or client-${stray} if it reaches all nodes`;
}

/** What the faults that can be had need. */
export function equipmentFor(wanted: Wanted): readonly Equipment[] {
  return [...wanted].flatMap(([fault, obstacle]) => (obstacle === undefined && supplies.get(fault)?.equipment) || []);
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
  const values = { nodes: nodesOf(driver), settleMs: Number(driver.settleMs) };
  for (const [fault, { method, methods }] of supplies) {
    if (!wanted.has(fault) || driver[method] !== undefined || unavailable[fault] !== undefined) continue;
    const obstacle = wanted.get(fault) ?? driverObstacle(fault, driver, machine);
    if (obstacle === undefined) Object.assign(added, methods(machine, values));
    else unavailable[fault] = obstacle;
  }
  return { ...driver, ...added, unavailable };
}
