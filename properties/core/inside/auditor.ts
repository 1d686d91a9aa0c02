import {
  type Audit,
  type Audited,
  type Catalog,
  type Check,
  type Incident,
  type Inspection,
  type Inventory,
  type Order,
  type ShownTable,
  unanswered,
  type Write,
} from '../../../adapters/adapter.ts';
import { isUnmodelled } from '../../../model/commands/kinds.ts';
import { type Activity, eventOf, type Unmodelled } from '../../../model/commands/unmodelled.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { activitiesIn } from './activities.ts';
import { History } from './history.ts';
import { auditCatalog, auditTablets } from './rows.ts';
import { settle } from './settle.ts';

/** The events that take data from a backend, or tell the leader to do without it. */
const destructive: ReadonlySet<string> = new Set([
  ...['loseReplica', 'loseVersion', 'setReplicaStatus', 'failDisk', 'removeDisk', 'forgetLoads'],
  ...['dropBackend', 'dropBackendWithoutForce', 'rejoin'],
]);

/** The events that take partitions out of their tables. */
const dropping = /^(drop(Table|WithoutForce|Partition)|truncate|overwrite|replace|recycle|recreate|statement)/;

/** Those of them by which a client gives up rows for good. */
const erasing = /^(dropTable|dropPartitionByForce|truncate|overwrite|replacePartition|recreate)/;

/** Holds what the leader believes against what the backends have. It takes over from the model at the first command that the model lacks. */
export class Auditor implements Audit {
  readonly history = new History();
  readonly target: Audited;
  readonly #checked = new Set<Check>();
  readonly #incidents: Incident[] = [];
  readonly #switchedOn: Record<string, true> = {};
  #isOn = false;
  #last: Catalog | undefined;
  #mayDrop = false;
  #underWay: readonly Activity[] = [];
  #overlap: Inspection['overlap'];

  constructor(target: Audited) {
    this.target = target;
  }

  noteOrder(order: Order): void {
    this.history.noteOrder(order);
  }

  noteWrite(write: Write): void {
    this.history.noteWrite(write);
  }

  noteNewLeader(): void {
    this.history.noteNewLeader();
  }

  async activitiesAfter(seconds: number): Promise<readonly Activity[]> {
    return (await this.after(seconds)) === undefined ? [] : this.#underWay;
  }

  settle(): Promise<Outcome> {
    return settle(this);
  }

  /** Lets time pass, and audits the cluster. */
  async after(seconds: number): Promise<Inventory | undefined> {
    await this.target.wait(seconds);
    return this.#audit();
  }

  /** Has a command carried out, and audits the cluster after it. */
  async around(command: Command, apply: () => Promise<Outcome>): Promise<Outcome> {
    const [event, during, { history }] = [eventOf(command), this.#underWay, this];
    const hit = destructive.has(event) ? this.target.copiesHitBy(command) : undefined;
    this.#isOn ||= isUnmodelled(command);
    this.#mayDrop ||= dropping.test(event);
    history.happened.add(command.do === 'setConfig' && command.value !== 'false' ? command.name : event);
    if (command.do === 'setConfig' && command.value === 'true') this.#switchedOn[command.name] = true;
    // Before the first audit only the views tell which replicas a load has found.
    if (this.#last === undefined && 'table' in command)
      history.noteReplicas(this.target.tables().flatMap(({ replicaIds }) => replicaIds));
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
    await this.#audit();
    return outcome;
  }

  /** Checks the rows now, and gives the cluster; undefined while it cannot be read. */
  async #audit(): Promise<Inventory | undefined> {
    const cluster = await this.target.inventory();
    if (cluster === undefined) return void this.history.acknowledged.clear();
    const { catalog } = cluster;
    const kept = this.#mayDrop ? [] : (this.#last?.partitions ?? []);
    this.history.noteCatalog(catalog);
    const found = [...auditCatalog(catalog, this.history, kept), ...auditTablets(cluster, this.history)];
    this.report(this.history.committed.length > 0 ? ['rows', 'credit'] : [], found);
    [this.#last, this.#mayDrop, this.#underWay] = [catalog, false, activitiesIn(cluster)];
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
    const tables = this.#last?.partitions.map(({ table }) => table) ?? [];
    const named = (ids: ReadonlySet<number>) => [
      ...new Set(tables.flatMap(({ id, name }) => (ids.has(id) ? name : []))),
    ];
    const isDamaged = ({ tabletIds }: ShownTable): boolean => tabletIds.some((id) => history.wasDamaged(id));
    return {
      recoveredAcrossAlter: named(history.recoveredAcrossAlter),
      groupOfAnotherNumber: named(history.colocatedAfterResize),
      ...(this.#switchedOn.recover_with_empty_tablet && {
        recover_with_empty_tablet: this.target
          .tables()
          .filter(isDamaged)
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
    for (const { tablets } of this.#last?.partitions ?? [])
      for (const { id } of tablets) if (this.history.wasDropped(id)) this.history.writtenOff.add(id);
  }

  /** Notes what the catalog after an action does not show. */
  #noteUnseen({ action, table }: Unmodelled): void {
    const before = this.#last;
    if (before === undefined) return;
    if (action === 'colocate') this.history.noteColocation(before, table);
    if (action !== 'recycleDatabase') return;
    this.history.noteCatalog({
      ...before,
      partitions: before.partitions.map((each) => ({ ...each, place: 'RECYCLED' })),
    });
  }
}
