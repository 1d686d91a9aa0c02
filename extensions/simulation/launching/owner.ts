import { UnreliableError } from '../../../adapters/adapter.ts';
import { type FaultInjector, FaultRefused } from '../../../adapters/starrocks/live/faultInjector.ts';
import type { Owner } from '../../../adapters/starrocks/live/owner.ts';
import type { BackendSupply, Shaper } from '../../../adapters/starrocks/nodes/shaper.ts';
import { faultKinds, isDenseKind } from '../../../model/commands/kinds.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import type { Login } from '../backends/streamLoads.ts';
import type { Supervisor } from './supervisor.ts';

/**
 * The faults of backends that the kit plays.
 * @param restart kills the frontend and starts it again; undefined where it is not the kit's
 */
export function faultsOf(supervisor: Supervisor, restart: (() => Promise<void>) | undefined): FaultInjector {
  return {
    commands: new Set<CommandKind>([
      ...faultKinds.filter((kind) => !isDenseKind(kind)),
      ...(restart === undefined ? [] : (['changeLeader'] as const)),
    ]),
    inject: async (command, backend) => {
      if (backend === undefined) return restart?.();
      const tablet = backend.tabletId === undefined ? {} : { tabletId: Number(backend.tabletId) };
      const only = backend.onlyTablets && { onlyTablets: backend.onlyTablets.map(Number) };
      const refusal = await supervisor.order('inject', { command, host: backend.host, ...tablet, ...only });
      if (refusal !== null) throw new FaultRefused(`${backend.name}: ${refusal}`);
    },
    heal: async () => void (await supervisor.order('heal', null)),
    nameOfInjector: () => "the frontend: the backends are the kit's own",
  };
}

/** Starts and removes backends that the kit plays. */
export function supplyOf(supervisor: Supervisor): BackendSupply {
  return {
    start: (disks) => supervisor.order('startBackend', disks),
    keepOnly: (kept) => supervisor.order('shape', kept),
  };
}

/** What else the kit can do with backends that it plays. */
export function ownerOf(supervisor: Supervisor, shaper: Shaper, login: Login): Owner {
  return {
    shape: (wire, topology, commands) => shaper.shape(wire, topology, commands),
    enlist: (wire, topology) => shaper.enlist(wire, topology),
    startBackend: async () => {
      const { host, port } = await supervisor.order('startBackend', [plainDisk]);
      return `${host}:${port}`;
    },
    beginLoad: (load) => supervisor.order('beginLoad', { ...load, ...login }),
    prepareLoad: (database, label) => supervisor.order('prepareLoad', { database, label }),
    endLoad: (database, label, how) => supervisor.order('endLoad', { database, label, how }),
    sightings: (tabletIds) => supervisor.order('sightings', tabletIds),
    vouch: () => vouchBy(supervisor.notOffered),
  };
}

/**
 * Gives a function that throws an `UnreliableError` if the backends refuse anything more because they do not know it.
 * @param notOffered how often they have refused each thing so far; it goes on counting
 */
export function vouchBy(notOffered: ReadonlyMap<string, number>): () => void {
  const before = new Map(notOffered);
  return () => {
    const [what] = [...notOffered].find(([each, count]) => before.get(each) !== count) ?? [];
    if (what === undefined) return;
    throw new UnreliableError(
      `the frontend has sent ${what}, which the kit's backends do not know, so what followed is not checked`,
    );
  };
}
