import type { Audit, Audited, Inventory, ListedLoad, ListedPartition, ShownTable } from '../../../adapters/adapter.ts';
import { withEffects } from '../../../adapters/planted/effects.ts';
import { heal } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Run } from '../../../model/recall.ts';
import { tabletRunsBy } from '../../../model/replication/recall.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { Partition, State, Table, Tablet } from '../../../model/replication/state.ts';
import type { StepResult } from '../../../model/replication/step.ts';
import type { Command, Outcome, Topology } from '../../../model/scenario.ts';
import { countOf } from '../../../model/util/lists.ts';
import { toArray } from '../../../model/util/vector.ts';
import { startAudit } from '../index.ts';

/** The model, shown from inside as a stepped frontend is. It takes the commands that destroy no copy. */
export class AuditedModel implements Audited {
  readonly slowness = 12;
  readonly audit: Audit = startAudit(this);
  readonly #run: Run<State, StepResult>;
  /** The model forgets a load once it is visible. */
  readonly #committed: Omit<ListedLoad, 'status'>[] = [];
  #state: State;

  constructor(rules: Rules, topology: Topology, profile: Profile) {
    this.#run = tabletRunsBy(withEffects(rules)).begin(topology, profile);
    this.#state = this.#run.start;
  }

  readonly nowMs = () => this.#state.nowMs;
  readonly hasBackend = (wanted: string) => this.#state.backends.some(({ name }) => name === wanted);
  readonly mayBeIndexed = async (tabletId: number) => this.#tablets.some(({ id }) => id === tabletId);
  readonly labelOf = (row: string) => row;
  readonly wait = async (seconds: number) => void (await this.act({ do: 'advance', seconds }));
  readonly undoSettings = async () => undefined;

  copiesHitBy(command: Command): never {
    throw new RangeError(`${command.do} destroys copies`);
  }

  async act(command: Command, choices: readonly number[] = []): Promise<Outcome> {
    const before = new Map(this.#partitions.map(({ id, committedVersion }) => [id, committedVersion]));
    const { state, outcome } = this.#run.keep(this.#run.attempt(command, choices));
    this.#state = state;
    const written = this.#partitions.filter(({ id, committedVersion }) => committedVersion !== before.get(id));
    if (outcome.kind === 'loaded' && 'load' in command) this.#noteCommit(command.load, written);
    return outcome;
  }

  async endFaults(): Promise<void> {
    await this.act(heal);
    for (const { label, versions } of this.#state.loads)
      if (versions.length === 0) await this.act({ do: 'abortLoad', load: label });
  }

  async read(table: string): Promise<Outcome> {
    const outcome = await this.act({ do: 'query', table });
    if (outcome.kind !== 'answered') return outcome;
    const rows = outcome.contents.flatMap(({ loads }) => loads.map((label) => [label]));
    return { kind: 'listed', results: [{ columns: ['v'], rows }] };
  }

  tables(): readonly ShownTable[] {
    return this.#state.tables.map((table) => {
      const tablets = this.#tablets.filter(({ tableId }) => tableId === table.id);
      return {
        name: table.name,
        partitions: table.partitions.map(({ name }) => name),
        tabletIds: tablets.map(({ id }) => id),
        replicaIds: tablets.flatMap(({ replicas }) => replicas.map(({ id }) => id)),
      };
    });
  }

  async inventory(): Promise<Inventory> {
    const { tables, backends } = this.#state;
    const partitions = tables.flatMap((table) => table.partitions.map((each, nth) => this.#listed(table, each, nth)));
    const loads = this.#committed.map((load) => ({
      ...load,
      status: this.#isUnpublished(load.id) ? 'COMMITTED' : 'VISIBLE',
    }));
    const members = new Map(backends.map((each) => [each.id, this.#member(each)]));
    return { catalog: { partitions, loads }, members, tasks: [], ended: [] };
  }

  get #tablets(): readonly Tablet[] {
    return toArray(this.#state.tablets).filter((each) => each !== undefined);
  }

  get #partitions(): readonly Partition[] {
    return this.#state.tables.flatMap(({ partitions }) => partitions);
  }

  #isUnpublished(load: number): boolean {
    const { versions = [] } = this.#committed[load] ?? {};
    return versions.some(({ partitionId, version }) =>
      this.#partitions.some(({ id, visibleVersion }) => id === partitionId && visibleVersion < version),
    );
  }

  #noteCommit(label: string, partitions: readonly Partition[]): void {
    const id = this.#committed.length;
    const versions = partitions.map((each) => ({ partitionId: each.id, version: each.committedVersion }));
    const rows = new Map(partitions.map((each) => [each.id, Array.from({ length: each.buckets }, () => [label])]));
    this.#committed.push({ id, label, versions });
    this.audit.noteWrite({ transactionId: id, rows, stored: [] });
  }

  #listed(table: Table, partition: Partition, nth: number): ListedPartition {
    const tablets = this.#tablets
      .filter((each) => each.tableId === table.id && each.partition === nth)
      .map((tablet) => ({ ...tablet, replicas: tablet.replicas.map((each) => ({ ...each, isBad: each.bad })) }));
    return { ...partition, table: { ...table, state: 'NORMAL', group: '' }, place: 'LIVE', tablets, shadowTablets: [] };
  }

  #member({ id, name, alive, running, decommissioned }: State['backends'][number]) {
    const isHere = ({ backendId }: { readonly backendId: number }): boolean => backendId === id;
    const pending = {
      has: (load: number) => this.#isUnpublished(load),
    };
    const copies = new Map(
      this.#tablets.flatMap((tablet) =>
        tablet.copies.filter(isHere).map((copy) => [tablet.id, { copy, pending }] as const),
      ),
    );
    const replicaCount = countOf(this.#tablets, ({ replicas }) => replicas.some(isHere));
    return { name, isAlive: alive, isUp: running, isDecommissioned: decommissioned, replicaCount, copies, late: [] };
  }
}
