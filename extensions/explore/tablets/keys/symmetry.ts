import type { Profile } from '../../../../model/profile.ts';
import type { State } from '../../../../model/replication/state.ts';
import type { Command } from '../../../../model/scenario.ts';
import { commandsIn, type Scope } from '../../breadthFirst/scope.ts';

/**
 * The backends of a scope by name, each with the number of its class. Backends are of one class when neither the topology
 * nor the commands tell them apart: exchanging their names everywhere gives the same scope again.
 */
export function backendClasses(scope: Scope, behaviour: Profile): ReadonlyMap<string, number> {
  const classes = new Map<string, number>();
  const { backends } = scope.topology;
  const isOrdered = scope.isOrdered === true || (breaksTiesByOrder(behaviour) && mayBalance(scope));
  backends.forEach(({ name }, nth) => {
    const alike = backends.slice(0, nth).find((other) => !isOrdered && areAlike(scope, other.name, name));
    classes.set(name, (alike === undefined ? undefined : classes.get(alike.name)) ?? nth);
  });
  return classes;
}

/** Where the documents leave a choice, releases take the first of equally good backends or replicas. */
export function breaksTiesByOrder({ replicaBy, destinationBy }: Profile): boolean {
  return replicaBy !== 'any' || destinationBy !== 'any';
}

/**
 * Whether a release could find something to move. Of its choices only these go by the order of backends; the others go by the order of
 * replicas, which the key has. A single small tablet on empty disks is never moved.
 */
function mayBalance(scope: Scope): boolean {
  const addsLoad = (each: Command): boolean =>
    each.do === 'createTable'
      ? each.buckets * each.partitions.length > 1 || each.rowBytes !== undefined
      : each.do === 'fillDisk';
  return (
    commandsIn(scope).some(addsLoad) ||
    scope.topology.backends.some(({ disks }) => disks.some(({ usedBytes = 0 }) => usedBytes > 0))
  );
}

/** New replicas are dealt out round the backends from any start. That favours neighbours, unless it can give every placement. */
export function placesByOrder(scope: Scope): boolean {
  const allButOne = scope.topology.backends.length - 1;
  return commandsIn(scope).some(
    (each) =>
      each.do === 'createTable' && (each.buckets > 1 || (each.replicationNum > 1 && each.replicationNum < allButOne)),
  );
}

function areAlike(scope: Scope, left: string, right: string): boolean {
  const disksOf = (name: string): string =>
    JSON.stringify(scope.topology.backends.find((backend) => backend.name === name)?.disks);
  if (disksOf(left) !== disksOf(right)) return false;
  return scope.commandGroups.every(({ commands, inOrder }) => {
    const texts = commands.map((command) => JSON.stringify(command));
    const swapped = commands.map((command) => JSON.stringify(exchanged(command, left, right)));
    return inOrder === true ? texts.join() === swapped.join() : texts.sort().join() === swapped.sort().join();
  });
}

function exchanged(command: Command, left: string, right: string): Command {
  if (!('backend' in command)) return command;
  const { backend } = command;
  if (backend === left) return { ...command, backend: right };
  return backend === right ? { ...command, backend: left } : command;
}

/** Whether the command is about a backend that has a twin before it, so that it was taken with that one already. */
export function isRepetition({ backends }: State, twins: number, command: Command): boolean {
  if (twins === 0 || !('backend' in command)) return false;
  const { backend: name } = command;
  for (let nth = 1; nth < backends.length; nth += 1) {
    if ((twins & (1 << nth)) !== 0 && backends[nth]?.name === name) return true;
  }
  return false;
}
