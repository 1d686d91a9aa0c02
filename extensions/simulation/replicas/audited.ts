import {
  type Audited,
  type Catalog,
  catalogSchema,
  type Inventory,
  type Member,
  type ScheduledTask,
  type ShownTable,
} from '../../../adapters/adapter.ts';
import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import type { SqlLook } from '../../../adapters/starrocks/views/look.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Row } from '../backends/partitioning.ts';
import { SteppingError } from '../stepping/line.ts';
import type { Scene } from './unmodelled/scene.ts';

const validate = validatorOf(catalogSchema, "the leader's catalog");
const delayable: Member['late'] = ['reports', 'tasks', 'answers'];

type Parts = Omit<Scene, 'audit'>;

/**
 * Shows a stepped frontend and its simulated backends to an audit.
 * @param look gives the views as they were last read
 */
export function audited(parts: Parts, look: () => SqlLook, wait: Audited['wait']): Audited {
  return {
    slowness: parts.slowness,
    act: parts.act,
    wait,
    nowMs: () => parts.simulation.clock.nowMs,
    inventory: inventoryReader(parts, look),
    tables: () => look().tables.map(shownTable),
    hasBackend: (name) => parts.names.hasBackend(name),
    copiesHitBy: (command) => copiesHitBy(command, parts),
    mayBeIndexed: (tabletId) => mayBeIndexed(parts.wire, tabletId),
    read: (table) => parts.layouts.read(table),
    labelOf,
    endFaults: () => endFaults(parts),
    undoSettings: () => parts.settings.undo(),
  };
}

/**
 * Reads the answer of `Catalog.java`.
 * @throws SteppingError if the text is no catalog
 */
export function catalogIn(text: string): Catalog {
  const read = validate(JSON.parse(text));
  if ('value' in read) return read.value;
  throw new SteppingError(read.malformed);
}

/** False only if `SHOW TABLET` finds no table for it. */
export async function mayBeIndexed(wire: Pick<Wire, 'ask'>, tabletId: number): Promise<boolean> {
  const answer = await wire.ask(`SHOW TABLET ${tabletId}`);
  return answer.kind !== 'rows' || answer.rows[0]?.[answer.columns.indexOf('TableId')] !== '-1';
}

function inventoryReader(parts: Parts, look: () => SqlLook): Audited['inventory'] {
  const { simulation } = parts;
  let last: { readonly text: string; readonly catalog: Catalog } | undefined;
  return async () => {
    if (simulation.notices.isHolding || simulation.notices.blocksViews) return undefined;
    const text = await simulation.order('catalog');
    if (text !== last?.text) last = { text, catalog: catalogIn(text) };
    return { catalog: last.catalog, members: membersIn(look(), parts), tasks: tasksIn(look()), ended: look().history };
  };
}

function membersIn(look: SqlLook, { names, backends }: Parts): Inventory['members'] {
  const members = new Map<number, Member>();
  for (const { BackendId, IP, Alive, SystemDecommissioned, TabletNum } of look.backends) {
    const machine = backends.machines.find(({ host }) => host === IP);
    if (machine === undefined) continue;
    members.set(Number(BackendId), {
      name: names.nameOf(BackendId),
      isAlive: Alive,
      isDecommissioned: SystemDecommissioned,
      replicaCount: TabletNum,
      isUp: machine.isUp,
      copies: machine.storage.tablets,
      late: delayable.filter((what) => machine.switches.has(`${what} late`)),
    });
  }
  return members;
}

function tasksIn({ scheduled, pending, running }: SqlLook): readonly ScheduledTask[] {
  return scheduled.map((id) => {
    const [waits, runs] = [pending, running].map((rows) => rows.find(({ TabletId }) => TabletId === id));
    return {
      tabletId: Number(id),
      state: runs ? 'running' : waits ? 'pending' : 'lost',
      isMove: (runs ?? waits)?.Type === 'BALANCE',
    };
  });
}

function shownTable({ name, partitions }: SqlLook['tables'][number]): ShownTable {
  const tablets = partitions.flatMap((each) => each.tablets);
  return {
    name,
    partitions: partitions.map((each) => each.name),
    tabletIds: tablets.map(({ tabletId }) => Number(tabletId)),
    replicaIds: tablets.flatMap(({ replicas }) => replicas.map(({ ReplicaId }) => Number(ReplicaId))),
  };
}

function copiesHitBy(command: Command, { names, backends }: Parts): ReturnType<Audited['copiesHitBy']> {
  const backendId = Number(names.backendId('backend' in command ? (command.backend ?? '') : ''));
  if ('bucket' in command && 'partition' in command) return [backendId, [Number(names.tabletId(command))]];
  return [backendId, [...(backends.machines.find(({ id }) => id === backendId)?.storage.tablets.keys() ?? [])]];
}

function labelOf(row: string): string {
  const { v }: Row = JSON.parse(row);
  return String(v);
}

async function endFaults({ simulation, backends }: Parts): Promise<void> {
  await simulation.order('dieAfter', -1);
  backends.renewDisks();
  await backends.heal();
  await simulation.until(backends.loads.endAll(SCENARIO_DATABASE));
}
