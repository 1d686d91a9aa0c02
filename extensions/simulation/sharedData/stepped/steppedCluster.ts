import {
  type Details,
  type Handover,
  type HandoverRequest,
  type Observation,
  TargetError,
} from '../../../../adapters/adapter.ts';
import { frontendsOf, versionOf } from '../../../../adapters/starrocks/live/frontends.ts';
import { sharedOutcome } from '../../../../adapters/starrocks/outcomes/sharedData.ts';
import type { SharedLook } from '../../../../adapters/starrocks/sharedData/look.ts';
import { SharedNames } from '../../../../adapters/starrocks/sharedData/names.ts';
import { withoutTablets } from '../../../../adapters/withoutTablets.ts';
import type { Command, Outcome, Topology } from '../../../../model/scenario.ts';
import type { JobState } from '../../../../model/snapshot/state.ts';
import { retentionMsIn } from '../../launching/configuration.ts';
import { vouchBy } from '../../launching/owner.ts';
import type { Setting } from '../../replicas/setup.ts';
import { monitor } from '../../stepping/monitoring.ts';
import { carryOutPause } from '../../stepping/pause.ts';
import { handOver } from '../../stepping/replaying/handover.ts';
import { Requests } from '../../stepping/sent/requests.ts';
import { withSentFields } from '../../stepping/sent/sentFields.ts';
import { runStatement } from '../../stepping/statements.ts';
import { type ClusterObjects, restoreFile, type Site } from '../operator.ts';
import type { SharedCluster } from '../session.ts';
import type { StoreFaults } from '../storeFaults.ts';
import { sharedDataAbilities, specIn } from './abilities.ts';
import { alter } from './alters.ts';
import { DeletionCheck } from './deletions/check.ts';
import { takeStock } from './deletions/stock.ts';
import { type ClusterExport, exportIn, objectsIn, replaceObjects } from './export.ts';
import { waitForJob } from './jobWait.ts';
import { type Processes, SteppedLeader } from './leader.ts';
import { Observer } from './observer.ts';
import { Outside } from './outside.ts';
import { statementOf, statementsBefore } from './statements.ts';
import { addNeighbour, locations } from './store.ts';

const done: Outcome = { kind: 'done' };

interface Parts {
  readonly outside: Outside;
  readonly leader: SteppedLeader;
  readonly observer: Observer;
  readonly names: SharedNames;
}

/** A cluster with shared data on the virtual clock. */
export class SteppedCluster implements SharedCluster {
  readonly abilities = sharedDataAbilities;
  readonly locations = locations;
  readonly names: SharedNames;
  readonly site: Site;
  readonly faults: StoreFaults;
  /** @throws UnreliableError if the nodes or the store have refused something that real ones know */
  readonly expectNoLapse: () => void;
  readonly leader: SteppedLeader;
  readonly deletions = new DeletionCheck();
  readonly #parts: Parts;
  readonly #retentionMs: number;
  readonly #requests = new Requests();
  #look: SharedLook;
  /** Of another build. The next restore takes its snapshot. */
  #imported: ClusterExport | undefined;
  /** The frontend may have metadata of which nothing is promised. */
  #isSpoiled = false;

  /** Resets the frontend, and gives it an empty store. */
  static async open(setting: Setting & Processes, topology: Topology): Promise<SteppedCluster> {
    const [spec, { log, notOffered }] = [specIn(topology), setting];
    const outside = new Outside({ log, onNotOffered: (what) => notOffered.set(what, (notOffered.get(what) ?? 0) + 1) });
    const leader = new SteppedLeader(setting, outside);
    if (spec.neighbour === true) await addNeighbour(outside.objects);
    await leader.create(spec);
    const observer = new Observer(leader, outside, setting.readsBySql);
    const parts = { outside, leader, observer, names: new SharedNames(spec, locations) };
    return new SteppedCluster(setting, parts, await read(parts));
  }

  private constructor({ notOffered, boot }: Setting & Processes, parts: Parts, look: SharedLook) {
    this.expectNoLapse = vouchBy(notOffered);
    this.leader = parts.leader;
    this.names = parts.names;
    this.site = parts.outside;
    this.faults = parts.outside.faults;
    this.#parts = parts;
    this.#retentionMs = retentionMsIn(boot.configuration);
    this.#look = look;
  }

  /** Carries out a command, and reads the views after it. A frontend that was started from ruins may fail, which ends the scenario. */
  async around(command: Command, work: () => Promise<Outcome>): Promise<Outcome> {
    this.#parts.outside.faults.isUrgent = command.do !== 'advance';
    this.#parts.observer.note(command);
    try {
      const outcome = await work();
      if (this.leader.jvm.simulation.notices.blocksViews) return outcome;
      this.#look = await read(this.#parts);
      this.deletions.note(command, outcome);
      if (this.deletions.isOn && this.isUp && !this.#isSpoiled) await this.#checkDeletions();
      return outcome;
    } catch (error) {
      if (!this.#isSpoiled || !(error instanceof TargetError)) throw error;
      this.leader.isUp = false;
      return { kind: 'indefinite', message: error.message };
    }
  }

  /** What was seen after the last command. */
  async observe(): Promise<Observation> {
    return withoutTablets(this.#look.nowMs, { ...this.#look.sharedData, retentionMs: this.#retentionMs });
  }

  /** The requests to the nodes since the last call. Only a frontend that runs can name the fields. */
  async details(): Promise<Details> {
    const [simulation, orders] = [this.leading(), this.#parts.outside.orders.splice(0)];
    if (simulation === undefined) return { views: [], orders };
    return {
      views: [],
      orders: await withSentFields(orders, simulation, this.#requests.ids),
      requests: await this.#requests.news(simulation),
    };
  }

  /** Writes or reads metadata. A leader starts from it only by a restore, since the star manager has metadata too. */
  async handOver({ metadata }: HandoverRequest): Promise<Handover | undefined> {
    const { simulation, readingWire } = this.leader.jvm;
    this.#imported = metadata === undefined ? undefined : exportIn(metadata);
    const version = versionOf(await frontendsOf(readingWire));
    const read = await handOver(simulation, { metadata: this.#imported?.metadata });
    if (read === undefined) return undefined;
    const exported = this.#imported ?? {
      metadata: read.metadata,
      objects: await objectsIn(this.#parts.outside.objects),
      restoreFile: await restoreFile({ do: 'restore', source: { from: 'snapshot' } }, this.names, this.site),
      password: this.leader.password,
    };
    return {
      ...read,
      version,
      metadata: JSON.stringify(exported),
      holdings: '',
      isAdopted: exported.restoreFile !== '',
    };
  }

  /** The process that leads; undefined while none does. */
  leading(): SteppedLeader['jvm']['simulation'] | undefined {
    return this.leader.isUp ? this.leader.jvm.simulation : undefined;
  }

  /** Those that were in the store after the last command. */
  snapshots(): SharedLook['sharedData']['bucket']['folders'] {
    return this.#look.sharedData.bucket.folders;
  }

  /** @throws UnreliableError if SQL shows anything else than the last observation */
  expectSameBySql(): Promise<void> {
    return this.#parts.observer.expectSameBySql();
  }

  get isUp(): boolean {
    return this.leader.isUp;
  }

  wait(ms: number, until?: JobState): Promise<void> {
    const { leader, observer } = this.#parts;
    if (until === undefined) return leader.advance(ms);
    return waitForJob(
      { advance: (part) => leader.advance(part), jobsIn: (state) => observer.jobsIn(state) },
      until,
      ms,
    );
  }

  heal(): void {
    this.faults.heal();
    this.#parts.outside.holdPublications(false);
    this.#parts.outside.endStalls();
  }

  crash(): Promise<void> {
    return this.leader.crash();
  }

  async start(file?: string): Promise<string | undefined> {
    const imported = this.#imported;
    if (file === undefined || imported === undefined) return this.leader.start(file);
    [this.#imported, this.#isSpoiled, this.leader.password] = [undefined, true, imported.password];
    await replaceObjects(this.#parts.outside.objects, imported.objects);
    return this.leader.start(imported.restoreFile);
  }

  breakOff(file: string, nth: number): Promise<void> {
    return this.leader.breakOff(file, nth);
  }

  noteRestore(isSpoiled: boolean): void {
    this.#isSpoiled = isSpoiled;
  }

  withStock(use: (stock: ClusterObjects) => Promise<Outcome>): Promise<Outcome> {
    return use({ objects: this.#parts.outside.objects, locations, view: this.#look.sharedData });
  }

  async carryOut(command: Command): Promise<Outcome> {
    switch (command.do) {
      case 'pause':
        return carryOutPause(command, this.leader.jvm.simulation).finally(() => this.leader.tick());
      case 'monitor':
        return monitor(command, this.leader.jvm);
      case 'statement':
        return runStatement(command, this.leader.jvm.wire).then((outcome) => this.leader.tick().then(() => outcome));
      case 'unmodelled':
        return alter(command, this.leader.jvm, this.names, this.#parts.outside).finally(() => this.leader.tick());
      case 'holdPublish':
        this.#parts.outside.holdPublications(command.on);
        return done;
      default:
        return this.#say(command);
    }
  }

  /** It is part of every run, and not only of those that are judged, so that the frontend is asked the same in all. */
  async #checkDeletions(): Promise<void> {
    const [{ outside }, { sharedData }] = [this.#parts, this.#look];
    const stock = await takeStock(this.leader.jvm, outside, sharedData.catalog.tables);
    this.deletions.judge(stock, sharedData);
  }

  async #say(command: Command): Promise<Outcome> {
    const { leader, names } = this.#parts;
    for (const statement of statementsBefore(command, names)) await leader.jvm.wire.ask(statement);
    const statement = statementOf(command, names);
    const outcome = sharedOutcome(command, statement, await leader.jvm.wire.ask(statement), locations);
    await leader.tick();
    if (outcome.kind === 'done' && command.do === 'setConfig') leader.settings.push(command);
    return outcome;
  }
}

async function read({ observer, names }: Parts): Promise<SharedLook> {
  const look = await observer.look();
  names.update(look.sql);
  names.updateBucket(look.sharedData);
  return look;
}
