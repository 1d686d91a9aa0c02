import type { Command, Outcome, Topology } from '../../../../model/scenario.ts';
import { type Restore, snapshotParts } from '../../../../model/snapshot/commands.ts';
import { type Details, type Observation, TargetError } from '../../../adapter.ts';
import { sharedOutcome } from '../../../starrocks/outcomes/sharedData.ts';
import type { SharedLook } from '../../../starrocks/sharedData/look.ts';
import { SharedNames } from '../../../starrocks/sharedData/names.ts';
import { withoutTablets } from '../../../withoutTablets.ts';
import { vouchBy } from '../../launching/owner.ts';
import type { Setting } from '../../replicas/setup.ts';
import { monitor } from '../../stepping/monitoring.ts';
import { carryOutPause } from '../../stepping/pause.ts';
import { runStatement } from '../../stepping/statements.ts';
import { expectAble } from '../abilities.ts';
import { copy, damage, restoreFile } from '../operator.ts';
import { BUILTIN_VOLUME } from '../realTime/cluster.ts';
import { sharedDataAbilities, specIn } from './abilities.ts';
import { Leader, type Processes } from './leader.ts';
import { Observer } from './observer.ts';
import { Outside } from './outside.ts';
import { statementOf, statementsBefore } from './statements.ts';
import { addNeighbour, locations } from './store.ts';

const done: Outcome = { kind: 'done' };

interface Parts {
  readonly outside: Outside;
  readonly leader: Leader;
  readonly observer: Observer;
  readonly names: SharedNames;
}

/** One scenario on a stepped frontend with shared data. */
export class SharedDataSession {
  /** @throws UnreliableError if the nodes or the store have refused something that real ones know */
  readonly expectNoLapse: () => void;
  readonly leader: Leader;
  readonly #parts: Parts;
  readonly #retentionMs: number;
  #look: SharedLook;
  #isDamaged = false;
  /** The frontend may have metadata of which nothing is promised. */
  #isSpoiled = false;

  /** Resets the frontend, and gives it an empty store. */
  static async open(setting: Setting & Processes, topology: Topology): Promise<SharedDataSession> {
    const [spec, { log, notOffered }] = [specIn(topology), setting];
    const outside = new Outside({ log, onNotOffered: (what) => notOffered.set(what, (notOffered.get(what) ?? 0) + 1) });
    const leader = new Leader(setting, outside);
    if (spec.neighbour === true) await addNeighbour(outside.objects);
    await leader.create(spec);
    const observer = new Observer(leader, outside, setting.readsBySql);
    const parts = { outside, leader, observer, names: new SharedNames(spec, locations) };
    return new SharedDataSession(setting, parts, await read(parts));
  }

  private constructor({ notOffered, boot }: Setting & Processes, parts: Parts, look: SharedLook) {
    this.expectNoLapse = vouchBy(notOffered);
    this.leader = parts.leader;
    this.#parts = parts;
    this.#retentionMs = retentionMsIn(boot.configuration);
    this.#look = look;
  }

  /** Carries out a command, and reads the views after it. A frontend that was started from ruins may fail, which ends the scenario. */
  async apply(command: Command): Promise<Outcome> {
    expectAble(sharedDataAbilities, command);
    this.#parts.outside.faults.isUrgent = command.do !== 'advance';
    this.#parts.observer.note(command);
    try {
      const outcome = await this.#act(command);
      if (!this.leader.jvm.simulation.notices.blocksViews) this.#look = await read(this.#parts);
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

  /** The orders since the last call. */
  async details(): Promise<Details> {
    return { views: [], orders: this.#parts.outside.orders.splice(0) };
  }

  /** The process that leads; undefined while none does. */
  leading(): Leader['jvm']['simulation'] | undefined {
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

  async #act(command: Command): Promise<Outcome> {
    const { leader, outside } = this.#parts;
    switch (command.do) {
      case 'advance':
        return leader.advance(Math.round(1000 * command.seconds)).then(() => done);
      case 'restore':
        return this.#restore(command);
      case 'restartFrontend':
        return leader.isUp ? refused('the leader FE is running') : this.#start();
      case 'heal':
        outside.faults.heal();
        outside.holdPublications(false);
        return leader.isUp ? done : this.#start().then(() => done);
      default:
        return leader.isUp ? this.#actWhileUp(command) : refused('the leader FE is down');
    }
  }

  async #actWhileUp(command: Command): Promise<Outcome> {
    const { faults, objects } = this.#parts.outside;
    const stock = { objects, locations, view: this.#look.sharedData };
    switch (command.do) {
      case 'crashFrontend':
        return this.leader.crash().then(() => done);
      case 'pause':
        return carryOutPause(command, this.leader.jvm.simulation).finally(() => this.leader.tick());
      case 'monitor':
        return monitor(command, this.leader.jvm);
      case 'statement':
        return runStatement(command, this.leader.jvm.wire).then((outcome) => this.leader.tick().then(() => outcome));
      case 'failStore':
        faults.arm(command.request, command.nth, command.timesOut);
        return done;
      case 'holdPublish':
        this.#parts.outside.holdPublications(command.on);
        return done;
      case 'breakStore':
        faults.isBroken = command.on;
        return done;
      case 'damageSnapshot':
        this.#isDamaged = true;
        return damage(stock, this.#parts.names.snapshotName(command.job), command);
      case 'copyVolume':
        return copy(stock, command);
      default:
        return this.#say(command);
    }
  }

  async #say(command: Command): Promise<Outcome> {
    const { leader, names } = this.#parts;
    for (const statement of statementsBefore(command, names)) await leader.jvm.wire.ask(statement);
    const statement = statementOf(command, names);
    const outcome = sharedOutcome(command, statement, await leader.jvm.wire.ask(statement), locations);
    await leader.tick();
    if (outcome.kind === 'done' && command.do === 'setConfig') leader.settings.push(command);
    if (outcome.kind === 'done' && command.do === 'enableSnapshots') names.enabled(command.volume ?? BUILTIN_VOLUME);
    return outcome;
  }

  async #start(file?: string): Promise<Outcome> {
    const why = await this.leader.start(file);
    return why === undefined ? done : refused(locations.symbolic(why));
  }

  async #restore(command: Restore): Promise<Outcome> {
    const { leader, names, outside } = this.#parts;
    const file = await restoreFile(command, names, outside);
    if (file === '') return refused('there is no snapshot that could be restored');
    await leader.crash();
    this.#isSpoiled = this.#isDamaged || command.killedAfter !== undefined;
    if (command.killedAfter !== undefined)
      return leader.breakOff(file, Math.min(Math.max(1, command.killedAfter), snapshotParts.length)).then(() => done);
    const outcome = await this.#start(file);
    if (outcome.kind === 'refused') this.#isSpoiled = true;
    else names.restored();
    return outcome;
  }
}

async function read({ observer, names }: Parts): Promise<SharedLook> {
  const look = await observer.look();
  names.update(look.sql);
  names.updateBucket(look.sharedData);
  return look;
}

/** The kit's own line has the least that a frontend takes, and the user's may have more. */
function retentionMsIn(configuration: readonly string[]): number {
  return (
    1000 *
    Math.max(...configuration.map((line) => Number(/^catalog_trash_expire_second\s*=\s*(\d+)/.exec(line)?.[1] ?? 0)))
  );
}

function refused(message: string): Outcome {
  return { kind: 'refused', message };
}
