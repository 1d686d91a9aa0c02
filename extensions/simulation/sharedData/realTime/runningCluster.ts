import { GoneError, type Observation, TargetError, UnrestError } from '../../../../adapters/adapter.ts';
import { sharedOutcome } from '../../../../adapters/starrocks/outcomes/sharedData.ts';
import { SharedNames } from '../../../../adapters/starrocks/sharedData/names.ts';
import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { sharedPlainStatement } from '../../../../adapters/starrocks/statements/script.ts';
import { sharedDataStatement } from '../../../../adapters/starrocks/statements/sharedData.ts';
import { withoutTablets } from '../../../../adapters/withoutTablets.ts';
import { isSnapshotCommand } from '../../../../model/commands/definitions.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command, CommandKind, Outcome } from '../../../../model/scenario.ts';
import type { SharedDataView } from '../../../../model/views/sharedData.ts';
import { vouchBy } from '../../launching/owner.ts';
import { capabilities, refusalOf } from '../abilities.ts';
import type { ClusterObjects, Site } from '../operator.ts';
import type { SharedCluster } from '../session.ts';
import type { StoreFaults } from '../storeFaults.ts';
import type { Cluster } from './cluster.ts';
import { ClusterReader } from './clusterReader.ts';
import { withStore } from './store.ts';
import { Waiter } from './waiter.ts';

/** They must meet the store just as it was seen before them. */
const onStillStore: readonly CommandKind[] = ['crashFrontend', 'restore', 'damageSnapshot', 'copyVolume'];
/** They do nothing to the catalog, and take no time. */
const besideCatalog: readonly CommandKind[] = ['failStore', 'breakStore', 'setConfig'];

/** The look after a command also serves as the one before the next, if it is no older. */
const FRESH_MS = 200;

/** A cluster in real time, whose store is held still while it is observed. */
export class RunningCluster implements SharedCluster {
  readonly abilities = { capabilities, refusalOf };
  readonly names: SharedNames;
  readonly locations: Cluster['locations'];
  readonly site: Site;
  readonly faults: StoreFaults;
  readonly #cluster: Cluster;
  readonly #clusterReader: ClusterReader;
  readonly #waiter: Waiter;
  readonly #vouch: () => void;
  #view: SharedDataView | undefined;
  /** The look since the last command, and when it ended. */
  #last: { readonly observation: Observation; readonly atMs: number } | undefined;
  #isStoreKeptStill = false;
  /** The frontend may have metadata of which nothing is promised. */
  #isSpoiled = false;

  /** @param release what the frontend is known to do */
  constructor(cluster: Cluster, release: Profile) {
    this.#cluster = cluster;
    this.site = cluster;
    this.locations = cluster.locations;
    this.faults = cluster.ground.gate.faults;
    this.#clusterReader = new ClusterReader(cluster);
    this.names = new SharedNames(cluster.spec, cluster.locations);
    this.#waiter = new Waiter(cluster.ground, this.#clusterReader, release);
    this.#vouch = vouchBy(cluster.ground.supervisor.notOffered);
  }

  async prepare(command: Command): Promise<void> {
    this.#isStoreKeptStill = onStillStore.includes(command.do);
  }

  async observe(): Promise<Observation> {
    const { gate } = this.#cluster.ground;
    const isFresh = performance.now() - (this.#last?.atMs ?? Number.NEGATIVE_INFINITY) < FRESH_MS;
    if (this.#last !== undefined && isFresh && !this.#isStoreKeptStill) return this.#last.observation;
    await gate.hold();
    try {
      const { nowMs, sharedData, sql } = await this.#explained(this.#clusterReader.look());
      this.names.update(sql);
      this.names.updateBucket(sharedData);
      this.#view = sharedData;
      this.#last = { observation: withoutTablets(nowMs, sharedData), atMs: performance.now() };
      return this.#last.observation;
    } finally {
      if (!this.#isStoreKeptStill) gate.letGo();
    }
  }

  async around(command: Command, work: () => Promise<Outcome>): Promise<Outcome> {
    this.#isSpoiled ||= command.do === 'damageSnapshot' && this.isUp;
    this.#isStoreKeptStill = false;
    this.#last = undefined;
    if (!besideCatalog.includes(command.do)) this.#clusterReader.doubtCatalog();
    const outcome = await this.#explained(work()).finally(() => this.#cluster.ground.gate.letGo());
    if (outcome.kind !== 'refused') await this.#explained(this.#waiter.note(command));
    return outcome;
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (findings.length > 0) this.#vouch();
  }

  close(): Promise<void> {
    return this.#cluster.remove();
  }

  get isUp(): boolean {
    return this.#cluster.ground.leader.isUp;
  }

  wait(ms: number): Promise<unknown> {
    return this.#waiter.wait(ms, this.#view);
  }

  heal(): void {
    this.faults.heal();
  }

  async crash(): Promise<void> {
    await this.#cluster.ground.leader.kill();
    this.#cluster.ground.gate.letGo();
  }

  start(restoreFile?: string): Promise<string | undefined> {
    return this.#clusterReader.slowly(0, () => this.#urgently(() => this.#cluster.start(restoreFile)));
  }

  async breakOff(restoreFile: string, nth: number): Promise<void> {
    this.faults.arm('get', nth);
    await this.#clusterReader.slowly(0, () => this.#cluster.start(restoreFile, () => this.faults.isHanging));
    await this.#cluster.ground.leader.kill();
    this.faults.disarm('get');
  }

  noteRestore(isSpoiled: boolean): void {
    this.#isSpoiled ||= isSpoiled;
  }

  withStock(use: (stock: ClusterObjects) => Promise<Outcome>): Promise<Outcome> {
    return withStore(this.#cluster.ground.store, () => use(this.#stock()));
  }

  carryOut(command: Command): Promise<Outcome> {
    return this.#urgently(() => this.#say(command));
  }

  async #say(command: Command): Promise<Outcome> {
    if (command.do === 'dropObject' && command.object.kind === 'table' && command.truncatedFirst === true)
      await this.#truncate(command.object.name);
    const statement = this.#statementOf(command);
    this.#clusterReader.reader.note(command);
    if (command.do === 'createObject' && command.object.kind === 'table')
      this.names.creating(command.object.name, command.object.database);
    const answer = await (await this.#cluster.ground.leader.wire()).ask(statement);
    const outcome = sharedOutcome(command, statement, answer, this.#cluster.locations);
    if (outcome.kind === 'done' && command.do === 'setConfig') this.#cluster.set(command.name, command.value);
    return outcome;
  }

  /** The rows then lie in the recycle bin as a partition, which has rules of its own. */
  async #truncate(table: string): Promise<void> {
    const wire = await this.#cluster.ground.leader.wire();
    await wire.ask(`TRUNCATE TABLE ${quoted(this.names.databaseOf(table))}.${quoted(table)}`);
    await this.#waiter.letBinLook();
  }

  #statementOf(command: Command): string {
    if (command.do === 'createVolume') return this.#cluster.volumeStatement(command.volume, command.location);
    if (!isSnapshotCommand(command)) return sharedPlainStatement(command) ?? '';
    const isForced = command.do === 'dropObject' && ['table', 'database'].includes(command.object.kind);
    return sharedDataStatement(command, this.names) + (isForced ? ' FORCE' : '');
  }

  /** Nothing may hang while the kit itself waits for the frontend. */
  async #urgently<T>(act: () => Promise<T>): Promise<T> {
    const { faults } = this.#cluster.ground.gate;
    faults.isUrgent = true;
    return act().finally(() => {
      faults.isUrgent = false;
    });
  }

  #stock(): ClusterObjects {
    const { ground, locations } = this.#cluster;
    if (this.#view === undefined) throw new TargetError('unable', 'the cluster was never observed');
    return { objects: ground.store.objects, locations, view: this.#view };
  }

  /** A frontend that has ended by itself says why. One that was restored from ruins may fail in any way, which ends only its scenario. */
  async #explained<T>(work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      if (!(error instanceof TargetError)) throw error;
      const why = await this.#cluster.ground.leader.whyEnded();
      if (this.#isSpoiled) throw new UnrestError(why ?? error.message);
      throw why === undefined ? error : new GoneError(why);
    }
  }
}
