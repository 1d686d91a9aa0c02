/** A system with a single replica group knows no tables. The properties see the group as a table of one tablet. */

import { isDeepStrictEqual } from 'node:util';
import { type Designed, designOf, nearestQuorum } from '../../model/design.ts';
import { groupTable } from '../../model/replicaGroup.ts';
import type { Command, CreateTable, Outcome, Topology } from '../../model/scenario.ts';
import { type Capability, TargetError } from '../adapter.ts';
import type { WireAnyShown, WireGroup, WireObservation, WireOutcome, WireReplica, WireShown } from './wireTypes.ts';

/** Whether the kit makes the table for the system. One that takes `createTable` shows its group as a table itself. */
export function isBareGroup(designed: Designed, declared: readonly Capability[]): boolean {
  return designOf(designed).groups === 'one' && !declared.includes('createTable');
}

/** Translates between the commands and rows of a table, and one group of a system. */
export class Group {
  readonly #table: CreateTable;
  readonly #writeQuorum: string;
  /** The ids of the nodes, by their names. */
  readonly #ids = new Map<string, string>();
  #isCreated = false;

  constructor(designed: Designed, topology: Topology) {
    this.#table = groupTable(topology);
    this.#writeQuorum = nearestQuorum(designed, 'MAJORITY');
  }

  /** The answer to a command that the system is not sent; undefined for all others. */
  ownAnswer(command: Command): Outcome | undefined {
    if (command.do === 'createTable') return this.#create(command);
    if (!('table' in command)) return undefined;
    const partitions = 'partitions' in command ? (command.partitions ?? []) : [];
    const isThere = this.#isCreated && command.table === this.#table.table && partitions.every((name) => name === 'p1');
    return isThere ? undefined : { kind: 'refused', message: 'there is no such table or partition' };
  }

  /** The rows of the group. Its table is shown from the command on that stands for its creation. */
  rowsOf(nowMs: number, { writes, nodes }: WireGroup): WireObservation {
    const backends = nodes.map(({ name, alive }) => {
      const id = this.#ids.get(name) ?? String(10_001 + this.#ids.size);
      this.#ids.set(name, id);
      return { name, id, alive, decommissioned: false, disks: [] };
    });
    const replicas = nodes.map((node) => replicaOf(this.#ids.get(node.name) ?? '', node, writes));
    const { table: name, replicationNum } = this.#table;
    const partition = { name: 'p1', replicationNum, visibleVersion: writes + 1, tablets: [{ id: '1', replicas }] };
    const table = {
      name,
      replicationNum,
      writeQuorum: this.#writeQuorum,
      medium: 'HDD',
      partitions: [partition],
    } as const;
    const tables = this.#isCreated ? [table] : [];
    return { nowMs, backends, tables, pending: [], running: [], history: [], scheduled: [], slots: [] };
  }

  #create(command: CreateTable): Outcome {
    const { table, replicationNum, partitions, buckets, writeQuorum = this.#writeQuorum } = command;
    const isGroup = isDeepStrictEqual({ do: 'createTable', table, replicationNum, partitions, buckets }, this.#table);
    if (this.#isCreated || !isGroup || writeQuorum.toUpperCase() !== this.#writeQuorum)
      return { kind: 'refused', message: 'there is only one replica group, which has all nodes' };
    this.#isCreated = true;
    return { kind: 'done' };
  }
}

/** A version counts the writes from 1. What a node holds beyond the committed writes is no version yet. */
function replicaOf(id: string, { alive, writes }: WireGroup['nodes'][number], committed: number): WireReplica {
  const version = Math.min(writes, committed) + 1;
  const lags = writes < committed;
  const whileAlive = lags ? 'VERSION_ERROR' : 'OK';
  return {
    ReplicaId: id,
    BackendId: id,
    Version: version,
    LastSuccessVersion: version,
    LastFailedVersion: lags ? committed + 1 : -1,
    IsBad: false,
    State: 'NORMAL',
    Status: alive ? whileAlive : 'DEAD',
  };
}

const ONLY_FOR_GROUPS = "is for a system that declares the design groups: 'one', and lacks the capability createTable";

/**
 * What a system shows, in the rows of tables.
 *
 * @throws TargetError if it shows a group without having declared one, or the other way round.
 */
export function asTables(shown: WireAnyShown, group: Group | undefined): WireShown {
  if ('group' in shown) {
    if (group !== undefined) return group.rowsOf(shown.nowMs, shown.group);
    throw new TargetError('nonsense', `an observation with the field group ${ONLY_FOR_GROUPS}`);
  }
  if (group === undefined || 'sharedData' in shown) return shown;
  throw new TargetError(
    'nonsense',
    'a single replica group without the capability createTable must show the field group',
  );
}

/**
 * The outcome as that of a table.
 *
 * @throws TargetError if the system answers as a group without having declared one.
 */
export function asTableOutcome(outcome: WireOutcome, group: Group | undefined): Outcome {
  if (outcome.kind !== 'read') return outcome;
  if (group === undefined) throw new TargetError('nonsense', `the outcome read ${ONLY_FOR_GROUPS}`);
  return { kind: 'answered', contents: [{ table: 't1', partition: 'p1', bucket: 0, loads: outcome.loads }] };
}
