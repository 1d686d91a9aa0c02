import { ownFaultKinds } from '../../../adapters/adapter.ts';
import type { PerTabletSwitch } from '../../../model/commands/switches.ts';
import { isOn } from '../../../model/replication/backendFaults.ts';
import type { Backend, State } from '../../../model/replication/state.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../../scenarios/random.ts';
import { backendGenerators } from '../../scenarios/tablets/draws/backends.ts';
import { loadGenerators } from '../../scenarios/tablets/draws/loads.ts';
import { drawReplica, hasTable } from '../../scenarios/tablets/draws/places.ts';
import { statementGenerators } from '../../scenarios/tablets/draws/statements.ts';
import { createTableGenerator, tableGenerators } from '../../scenarios/tablets/draws/tables.ts';
import { advanceFor } from '../../scenarios/tablets/draws/time.ts';
import { type CommandGenerator, type Weights, weighted } from '../../scenarios/walking/generators.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';

/** What a member of a batch does on its own. */

const anyTable = createTableGenerator({
  most: 2,
  partitions: ['p1', 'p2'],
  buckets: { least: 1, most: 4 },
  crowdedOneIn: 30,
  mostReplicas: 4,
  mediumOneIn: 10,
  rowBytes: [],
});

type OwnFault = (typeof ownFaultKinds)[number];

/** A fault of its own hits the tablets that a member has at that moment, so it makes no more meanwhile. */
export const createTable: CommandGenerator = {
  ...anyTable,
  draw: (state, random, serial) => {
    const command = anyTable.draw(state, random, serial);
    // With one or two replicas each of them is needed, so that a wrong decision has consequences.
    return command.do === 'createTable' && oneIn(random, 3)
      ? { ...command, replicationNum: 1 + random.below(2) }
      : command;
  },
  isEnabled: (state) => anyTable.isEnabled(state) && ownFaultKinds.every((kind) => hitBy(kind, state).length === 0),
};

/** Ends as often as it begins, so that faults come and go instead of piling up. */
function ownFault(kind: OwnFault): CommandGenerator {
  return {
    kind,
    isEnabled: hasTable,
    draw: (state, random) => {
      const hit = hitBy(kind, state);
      const backend = oneOf(random, hit.length > 0 && oneIn(random, 2) ? hit : state.backends);
      return { do: kind, backend: backend.name, on: !hit.includes(backend) };
    },
  };
}

function hitBy(kind: OwnFault, { backends }: State): readonly Backend[] {
  return backends.filter((backend) => isOn(backend, kind));
}

const loseReplica: CommandGenerator = {
  kind: 'loseReplica',
  isEnabled: hasTable,
  draw: (state, random) => ({ do: 'loseReplica', ...drawReplica(state, random), leavesRuin: oneIn(random, 2) }),
};

/** A load that cannot be published takes seconds, for which the whole batch waits at its next fault. One of those is enough. */
function unlessPublicationHangs(generator: CommandGenerator): CommandGenerator {
  if (generator.kind !== 'load' && generator.kind !== 'commitLoad') return generator;
  const hangs = ({ loads }: State): boolean => loads.some(({ versions }) => versions.length > 0);
  return { ...generator, isEnabled: (state) => generator.isEnabled(state) && !hangs(state) };
}

const weights: Weights & Record<PerTabletSwitch, number> = {
  failWrites: 6,
  stallPublish: 3,
  failClones: 3,
  repeatReports: 1,
  advance: 4,
  load: 14,
  query: 8,
  readReplica: 5,
  beginLoad: 6,
  commitLoad: 8,
  abortLoad: 2,
  createTable: 2,
  dropTable: 1,
  alterWriteQuorum: 2,
  alterReplicationNum: 6,
  setReplicaStatus: 7,
  loseReplica: 2,
  compact: 2,
  repairTable: 3,
  cancelRepair: 2,
  showReplicaStatus: 3,
  showReplicaDistribution: 2,
  showTablets: 4,
  showTablet: 2,
  showStatistic: 1,
  showProc: 3,
};

const ownGenerators = weighted(
  [
    advanceFor([1]),
    createTable,
    loseReplica,
    ...ownFaultKinds.map(ownFault),
    ...backendGenerators.filter(({ kind }) => kind === 'compact' || kind === 'setReplicaStatus'),
    ...loadGenerators.map(unlessPublicationHangs),
    ...tableGenerators,
    ...statementGenerators,
  ].map((generator) => [generator.kind, generator] as const),
  weights,
);

/** What every member may do. */
const indispensable: readonly CommandKind[] = ['load', 'createTable', 'advance'];

/** Most members do without half of the kinds of commands or more. Then the others follow each other closely, as deep bugs need it. */
export function generatorsFor({ capabilities }: WalkOptions, random: Random): readonly CommandGenerator[] {
  const able = ownGenerators.filter(({ kind }) => capabilities.has(kind));
  const keptOneIn = oneOf(random, [1, 2, 2, 3]);
  const kept = new Set([...new Set(able.map(({ kind }) => kind))].filter(() => oneIn(random, keptOneIn)));
  return able.filter(({ kind }) => indispensable.includes(kind) || kept.has(kind));
}
