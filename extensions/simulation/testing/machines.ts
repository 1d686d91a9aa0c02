import { plainDisk } from '../../../model/plainCluster.ts';
import { newCopy } from '../../../model/replication/copies.ts';
import type { DiskSpec } from '../../../model/scenario.ts';
import { realClock } from '../backends/clock.ts';
import type { BackendContext, Life, Machine } from '../backends/machine.ts';
import { Storage } from '../backends/storage.ts';
import { Switches } from '../backends/switches.ts';
import { Tablet } from '../backends/tablet.ts';
import { Witness } from '../backends/witness.ts';
import { MemoryNetwork } from './memoryNetwork.ts';

/** A backend without ports, which a test can stop. */
export type TestMachine = Machine & { isUp: boolean };

/** Three backends, with the ids 1 to 3 and the hosts `h1` to `h3`. */
export function threeMachines(disks: readonly DiskSpec[] = [plainDisk]) {
  const machine = (id: number): TestMachine => ({
    id,
    host: `h${id}`,
    isUp: true,
    storage: new Storage(`h${id}`, disks),
    switches: new Switches(),
  });
  const machines = [machine(1), machine(2), machine(3)] as const;
  const notOffered: string[] = [];
  const context: BackendContext = {
    network: new MemoryNetwork([], () => Buffer.of(0)),
    peers: new Map(machines.map((each) => [each.host, each])),
    witness: new Witness(),
    clock: realClock,
    cloneMs: 0,
    reportMs: 0,
    log: () => undefined,
    onNotOffered: (what) => notOffered.push(what),
  };
  const lifeOf = (of: Machine): Life => ({
    machine: of,
    context,
    signal: new AbortController().signal,
    call: () => Promise.reject(new Error('no frontend')),
  });
  return { machines, context, notOffered, lifeOf };
}

/** Gives a backend the tablet 7 of the partition 70, with one row for each of these versions. */
export function holding({ storage }: Machine, ...versions: readonly number[]): Tablet {
  const tablet = new Tablet({ tabletId: 7, partitionId: 70, schemaHash: 0 }, storage.diskFor(), newCopy(0));
  for (const version of versions) {
    tablet.pending.set(0, { rows: [`v${version}`], ageMs: () => 0 });
    tablet.publish(0, version);
  }
  storage.tablets.set(7, tablet);
  return tablet;
}
