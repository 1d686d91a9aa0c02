import { isUnmodelled } from '../../../../model/commands/kinds.ts';
import { type Activity, eventOf, type Unmodelled } from '../../../../model/commands/unmodelled.ts';
import type { Command, Outcome } from '../../../../model/scenario.ts';
import type { Check, Incident, Inspection } from '../../../adapter.ts';
import type { Names } from '../../../starrocks/names.ts';
import type { SqlLook } from '../../../starrocks/views/look.ts';
import type { Backends } from '../../backends/backends.ts';
import { activitiesIn } from './activities.ts';
import { type Catalog, catalogIn } from './catalog.ts';
import type { Cluster, ScheduledTask } from './cluster.ts';
import type { History } from './history.ts';
import { auditCatalog, auditTablets } from './rows.ts';

/** The events that take data from a backend, or tell the leader to do without it. */
const destructive: ReadonlySet<string> = new Set([
  ...['loseReplica', 'loseVersion', 'setReplicaStatus', 'failDisk', 'removeDisk', 'forgetLoads'],
  ...['dropBackend', 'dropBackendWithoutForce', 'rejoin'],
]);

/** The events that take partitions out of their tables. */
const dropping = /^(drop(Table|WithoutForce|Partition)|truncate|overwrite|replace|recycle|recreate|statement)/;

/** Those of them by which a client gives up rows for good. */
const erasing = /^(dropTable|dropPartitionByForce|truncate|overwrite|replacePartition|recreate)/;

/** What a client has got whose leader has died. */
export const unanswered: Outcome = {
  kind: 'listed',
  results: [{ columns: ['Answer'], rows: [['none: the leader has died']] }],
};

/** What an audit reads. */
export interface Audited {
  readonly names: Names;
  readonly backends: Backends;
  /** The views as they were last read. */
  look(): SqlLook;
  /** The answer of `Catalog.java`; undefined while a thread is held in the middle of its work. */
  catalog(): Promise<string> | undefined;
}

/** Holds what the leader believes against what the backends have. It takes over from the model at the first command that the model lacks. */
export class Auditor {
  readonly history: History;
  readonly #audited: Audited;
  readonly #checked = new Set<Check>();
  readonly #incidents: Incident[] = [];
  readonly #switchedOn: Record<string, true> = {};
  #isOn = false;
  #last: { readonly text: string; readonly catalog: Catalog } | undefined;
  #mayDrop = false;
  #underWay: readonly Activity[] = [];
  #overlap: Inspection['overlap'];

  constructor(audited: Audited, history: History) {
    this.#audited = audited;
    this.history = history;
  }

  /** Has a command carried out, and audits the cluster after it. */
  async around(command: Command, apply: () => Promise<Outcome>): Promise<Outcome> {
    const [event, during, { history }] = [eventOf(command), this.#underWay, this];
    const hit = destructive.has(event) ? this.#targetOf(command) : undefined;
    this.#isOn ||= isUnmodelled(command);
    this.#mayDrop ||= dropping.test(event);
    history.happened.add(command.do === 'setConfig' && command.value !== 'false' ? command.name : event);
    if (command.do === 'setConfig' && command.value === 'true') this.#switchedOn[command.name] = true;
    if (this.#last === undefined && 'table' in command) history.noteReplicas(replicaIdsIn(this.#audited.look()));
    const outcome = await apply();
    const isRefused = outcome.kind === 'refused';
    if (hit !== undefined && !isRefused) history.noteDamage(...hit);
    history.noteOutcome(command, outcome);
    if (!this.#isOn) return outcome;
    if (command.do === 'unmodelled' && !isRefused) this.#noteUnseen(command);
    if (outcome === unanswered && erasing.test(event)) this.#writeOffDropped();
    if (outcome.kind === 'loaded' && 'load' in command) history.acknowledged.add(command.load);
    // A release refuses much during a schema change or a load, and that is an answer too. A refused fault has not happened.
    this.#overlap = isRefused && 'backend' in command ? undefined : { event, during };
    await this.audit();
    return outcome;
  }

  /** Checks the rows now, and gives the cluster; undefined while it cannot be read. */
  async audit(): Promise<Cluster | undefined> {
    const text = await this.#audited.catalog();
    if (text === undefined) return void this.history.acknowledged.clear();
    const catalog = text === this.#last?.text ? this.#last.catalog : catalogIn(text);
    const kept = this.#mayDrop ? [] : (this.#last?.catalog.partitions ?? []);
    const cluster = this.#clusterWith(catalog);
    this.history.noteCatalog(catalog);
    const found = [...auditCatalog(catalog, this.history, kept), ...auditTablets(cluster, this.history)];
    this.report(this.history.committed.length > 0 ? ['rows', 'credit'] : [], found);
    [this.#last, this.#mayDrop, this.#underWay] = [{ text, catalog }, false, activitiesIn(cluster)];
    return cluster;
  }

  /** Notes the result of some checks for the next inspection. */
  report(checked: readonly Check[], incidents: readonly Incident[]): void {
    for (const check of checked) this.#checked.add(check);
    this.#incidents.push(...incidents);
  }

  /** The facts of the scenario so far. A deviation that needs one must not excuse the same incident without it. */
  get facts(): Readonly<Record<string, true>> {
    return {
      ...this.#switchedOn,
      ...(this.history.recoveredAcrossAlter.size > 0 && { recoveredAcrossAlter: true }),
      ...(this.history.colocatedAfterResize.size > 0 && { groupOfAnotherNumber: true }),
    };
  }

  /** The tables of which those facts hold. `recover_with_empty_tablet` concerns the tables that have lost a replica. */
  get tablesByFact(): NonNullable<Inspection['tablesByFact']> {
    const { history } = this;
    const tables = this.#last?.catalog.partitions.map(({ table }) => table) ?? [];
    const named = (ids: ReadonlySet<number>) => [
      ...new Set(tables.flatMap(({ id, name }) => (ids.has(id) ? name : []))),
    ];
    const isDamaged = ({ partitions }: SqlLook['tables'][number]): boolean =>
      partitions.some(({ tablets }) => tablets.some(({ tabletId }) => history.wasDamaged(Number(tabletId))));
    return {
      recoveredAcrossAlter: named(history.recoveredAcrossAlter),
      groupOfAnotherNumber: named(history.colocatedAfterResize),
      ...(this.#switchedOn.recover_with_empty_tablet && {
        recover_with_empty_tablet: this.#audited
          .look()
          .tables.filter(isDamaged)
          .map(({ name }) => name),
      }),
    };
  }

  /** What has been found since the last call. */
  inspect(): Inspection {
    const [checked, overlap] = [[...this.#checked], this.#overlap];
    this.#checked.clear();
    this.#overlap = undefined;
    return { checked, incidents: this.#incidents.splice(0), ...(overlap && { overlap }) };
  }

  /** A leader may have had the data deleted, and died before it journaled the drop. */
  #writeOffDropped(): void {
    for (const { tablets } of this.#last?.catalog.partitions ?? [])
      for (const { id } of tablets) if (this.history.wasDropped(id)) this.history.writtenOff.add(id);
  }

  /** Notes what the catalog after an action does not show. */
  #noteUnseen({ action, table }: Unmodelled): void {
    const before = this.#last?.catalog;
    if (before === undefined) return;
    if (action === 'colocate') this.history.noteColocation(before, table);
    if (action !== 'recycleDatabase') return;
    this.history.noteCatalog({
      ...before,
      partitions: before.partitions.map((each) => ({ ...each, place: 'RECYCLED' })),
    });
  }

  #targetOf(command: Command): Parameters<History['noteDamage']> {
    const { names, backends } = this.#audited;
    const backendId = Number(names.backendId('backend' in command ? (command.backend ?? '') : ''));
    if ('bucket' in command && 'partition' in command) return [backendId, [Number(names.tabletId(command))]];
    return [backendId, [...(backends.machines.find(({ id }) => id === backendId)?.storage.tablets.keys() ?? [])]];
  }

  #clusterWith(catalog: Catalog): Cluster {
    const { names, backends } = this.#audited;
    const look = this.#audited.look();
    const members = look.backends.flatMap(({ BackendId, IP, Alive, SystemDecommissioned, TabletNum }) => {
      const machine = backends.machines.find(({ host }) => host === IP);
      const row = {
        name: names.nameOf(BackendId),
        isAlive: Alive,
        isDecommissioned: SystemDecommissioned,
        replicaCount: TabletNum,
      };
      return machine === undefined ? [] : [[Number(BackendId), { ...row, machine }] as const];
    });
    return { catalog, members: new Map(members), tasks: tasksIn(look), ended: look.history };
  }
}

/** Before the first audit only the views tell which replicas a load has found. */
function replicaIdsIn({ tables }: SqlLook): readonly number[] {
  const tablets = tables.flatMap(({ partitions }) => partitions).flatMap((each) => each.tablets);
  return tablets.flatMap(({ replicas }) => replicas.map(({ ReplicaId }) => Number(ReplicaId)));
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
