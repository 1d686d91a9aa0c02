import { isSnapshotCommand } from '../../../model/commands/definitions.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, CommandKind, Outcome } from '../../../model/scenario.ts';
import { type Restore, snapshotParts } from '../../../model/snapshot/commands.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import { type AsyncSession, GoneError, type Observation, TargetError, UnrestError } from '../../adapter.ts';
import { sharedOutcome } from '../../starrocks/outcomes/sharedData.ts';
import { SharedNames } from '../../starrocks/sharedData/names.ts';
import { quoted } from '../../starrocks/statements/quoting.ts';
import { sharedPlainStatement } from '../../starrocks/statements/script.ts';
import { sharedDataStatement } from '../../starrocks/statements/sharedData.ts';
import { withoutTablets } from '../../withoutTablets.ts';
import { vouchBy } from '../launching/owner.ts';
import { capabilities, expectAble, refusalOf } from './abilities.ts';
import { copy, damage, restoreFile, type Stock } from './operator.ts';
import type { Cluster } from './realTime/cluster.ts';
import { Onlooker } from './realTime/onlooker.ts';
import { withStore } from './realTime/store.ts';
import { Waiter } from './realTime/waiter.ts';

const done: Outcome = { kind: 'done' };

/** They must meet the store just as it was seen before them. */
const onStillStore: readonly CommandKind[] = ['crashFrontend', 'restore', 'damageSnapshot', 'copyVolume'];
/** They do nothing to the catalog, and take no time. */
const besideCatalog: readonly CommandKind[] = ['failStore', 'breakStore', 'setConfig'];

/** The look after a command also serves as the one before the next, if it is no older. */
const FRESH_MS = 200;

/** One scenario on a cluster that was made for it. */
export class SharedSession implements AsyncSession {
  readonly #cluster: Cluster;
  readonly #onlooker: Onlooker;
  readonly #names: SharedNames;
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
    this.#onlooker = new Onlooker(cluster);
    this.#names = new SharedNames(cluster.spec, cluster.locations);
    this.#waiter = new Waiter(cluster.ground, this.#onlooker, release);
    this.#vouch = vouchBy(cluster.ground.keeper.notOffered);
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
      const { nowMs, sharedData, sql } = await this.#explained(this.#onlooker.look());
      this.#names.update(sql);
      this.#names.updateBucket(sharedData);
      this.#view = sharedData;
      this.#last = { observation: withoutTablets(nowMs, sharedData), atMs: performance.now() };
      return this.#last.observation;
    } finally {
      if (!this.#isStoreKeptStill) gate.letGo();
    }
  }

  async apply(command: Command): Promise<Outcome> {
    expectAble({ capabilities, refusalOf }, command);
    this.#isStoreKeptStill = false;
    this.#last = undefined;
    if (!besideCatalog.includes(command.do)) this.#onlooker.doubtCatalog();
    const outcome = await this.#explained(this.#carryOut(command)).finally(() => this.#cluster.ground.gate.letGo());
    if (outcome.kind !== 'refused') await this.#explained(this.#waiter.note(command));
    return outcome;
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (findings.length > 0) this.#vouch();
  }

  close(): Promise<void> {
    return this.#cluster.remove();
  }

  async #carryOut(command: Command): Promise<Outcome> {
    const { gate, leader, store } = this.#cluster.ground;
    if (command.do === 'advance') return this.#waiter.wait(1000 * command.seconds, this.#view).then(() => done);
    if (command.do === 'restore') return this.#restore(command);
    if (command.do === 'restartFrontend') return leader.isUp ? refused('the leader FE is running') : this.#start();
    if (command.do === 'heal') {
      gate.faults.heal();
      return leader.isUp ? done : this.#start().then(() => done);
    }
    if (!leader.isUp) return refused('the leader FE is down');
    switch (command.do) {
      case 'crashFrontend':
        return leader.kill().then(() => done);
      case 'failStore':
        gate.faults.arm(command.request, command.nth);
        return done;
      case 'breakStore':
        gate.faults.isBroken = command.on;
        return done;
      case 'damageSnapshot':
        this.#isSpoiled = true;
        return withStore(store, () => damage(this.#stock(), this.#names.snapshotName(command.job), command));
      case 'copyVolume':
        return withStore(store, () => copy(this.#stock(), command));
      default:
        return this.#urgently(() => this.#say(command));
    }
  }

  async #start(restoreFile?: string): Promise<Outcome> {
    const why = await this.#onlooker.slowly(0, () => this.#urgently(() => this.#cluster.start(restoreFile)));
    return why === undefined ? done : refused(this.#cluster.locations.symbolic(why));
  }

  async #restore(command: Restore): Promise<Outcome> {
    const { gate, leader } = this.#cluster.ground;
    const file = await restoreFile(command, this.#names, this.#cluster);
    if (file === '') return refused('there is no snapshot that could be restored');
    await leader.kill();
    gate.letGo();
    if (command.killedAfter !== undefined) return this.#breakOff(file, command.killedAfter);
    const outcome = await this.#start(file);
    this.#isSpoiled ||= outcome.kind === 'refused';
    if (outcome.kind === 'refused') return outcome;
    this.#names.restored();
    return outcome;
  }

  /** The steps of a real restore that the kit can tell apart are the files that it fetches. */
  async #breakOff(file: string, steps: number): Promise<Outcome> {
    const { gate, leader } = this.#cluster.ground;
    this.#isSpoiled = true;
    gate.faults.arm('get', Math.min(Math.max(1, steps), snapshotParts.length));
    await this.#onlooker.slowly(0, () => this.#cluster.start(file, () => gate.faults.isHanging));
    await leader.kill();
    gate.faults.disarm('get');
    return done;
  }

  async #say(command: Command): Promise<Outcome> {
    if (command.do === 'dropObject' && command.object.kind === 'table' && command.truncatedFirst === true)
      await this.#truncate(command.object.name);
    const statement = this.#statementOf(command);
    this.#onlooker.reader.note(command);
    if (command.do === 'createObject' && command.object.kind === 'table')
      this.#names.creating(command.object.name, command.object.database);
    const answer = await (await this.#cluster.ground.leader.wire()).ask(statement);
    const outcome = sharedOutcome(command, statement, answer, this.#cluster.locations);
    if (outcome.kind !== 'done') return outcome;
    if (command.do === 'setConfig') this.#cluster.set(command.name, command.value);
    if (command.do === 'enableSnapshots') this.#names.enabled(command.volume ?? this.#cluster.spec.volumes[0]?.name);
    return outcome;
  }

  /** The rows then lie in the recycle bin as a partition, which has rules of its own. */
  async #truncate(table: string): Promise<void> {
    const wire = await this.#cluster.ground.leader.wire();
    await wire.ask(`TRUNCATE TABLE ${quoted(this.#names.databaseOf(table))}.${quoted(table)}`);
    await this.#waiter.letBinLook();
  }

  #statementOf(command: Command): string {
    if (command.do === 'createVolume') return this.#cluster.volumeStatement(command.volume, command.location);
    if (!isSnapshotCommand(command)) return sharedPlainStatement(command) ?? '';
    const isForced = command.do === 'dropObject' && ['table', 'database'].includes(command.object.kind);
    return sharedDataStatement(command, this.#names) + (isForced ? ' FORCE' : '');
  }

  /** Nothing may hang while the kit itself waits for the frontend. */
  async #urgently<T>(act: () => Promise<T>): Promise<T> {
    const { faults } = this.#cluster.ground.gate;
    faults.isUrgent = true;
    return act().finally(() => {
      faults.isUrgent = false;
    });
  }

  #stock(): Stock {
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

function refused(message: string): Outcome {
  return { kind: 'refused', message };
}
