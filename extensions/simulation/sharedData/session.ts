import type { Abilities, AsyncSession, Observation } from '../../../adapters/adapter.ts';
import type { Locations } from '../../../adapters/starrocks/sharedData/locations.ts';
import type { SharedNames } from '../../../adapters/starrocks/sharedData/names.ts';
import { refused } from '../../../adapters/starrocks/unmodelled/ask.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { type Restore, snapshotParts } from '../../../model/snapshot/commands.ts';
import type { JobState } from '../../../model/snapshot/state.ts';
import { expectAble } from './abilities.ts';
import { type ClusterObjects, copy, damage, restoreFile, type Site } from './operator.ts';
import type { StoreFaults } from './storeFaults.ts';
import { BUILTIN_VOLUME } from './volumes.ts';

const done: Outcome = { kind: 'done' };

/** A cluster with shared data, on either clock. */
export interface SharedCluster extends Partial<Pick<AsyncSession, 'prepare' | 'confirm' | 'close'>> {
  readonly abilities: Abilities;
  readonly names: SharedNames;
  readonly locations: Locations;
  readonly site: Site;
  readonly faults: StoreFaults;
  /** Whether its frontend runs. */
  readonly isUp: boolean;
  observe(): Promise<Observation>;
  /** Does what its clock needs before and after the work of a command. */
  around(command: Command, work: () => Promise<Outcome>): Promise<Outcome>;
  wait(ms: number, until?: JobState): Promise<unknown>;
  /** Ends the faults of the store and the nodes. */
  heal(): void;
  crash(): Promise<unknown>;
  /** Starts the frontend from its disk, or from the snapshot that a file names. Returns why it has ended instead. */
  start(restoreFile?: string): Promise<string | undefined>;
  /** Begins a restore, and kills the frontend when it fetches its nth file. */
  breakOff(restoreFile: string, nth: number): Promise<void>;
  /** Receives whether a restore may leave metadata of which nothing is promised. */
  noteRestore(isSpoiled: boolean): void;
  withStock(use: (stock: ClusterObjects) => Promise<Outcome>): Promise<Outcome>;
  /** Carries out a statement, or a command that only its clock has. */
  carryOut(command: Command): Promise<Outcome>;
}

/** One scenario on a frontend with shared data. */
export class SharedDataSession implements AsyncSession {
  readonly #cluster: SharedCluster;
  #hasDamagedSnapshot = false;

  constructor(cluster: SharedCluster) {
    this.#cluster = cluster;
  }

  async prepare(command: Command): Promise<void> {
    await this.#cluster.prepare?.(command);
  }

  async apply(command: Command): Promise<Outcome> {
    expectAble(this.#cluster.abilities, command);
    return this.#cluster.around(command, () => this.#act(command));
  }

  observe(): Promise<Observation> {
    return this.#cluster.observe();
  }

  async confirm(findings: readonly string[]): Promise<void> {
    await this.#cluster.confirm?.(findings);
  }

  async close(): Promise<void> {
    await this.#cluster.close?.();
  }

  async #act(command: Command): Promise<Outcome> {
    const cluster = this.#cluster;
    switch (command.do) {
      case 'advance':
        return cluster.wait(Math.round(1000 * command.seconds), command.until).then(() => done);
      case 'restore':
        return this.#restore(command);
      case 'restartFrontend':
        return cluster.isUp ? refused('the leader FE is running') : this.#start();
      case 'heal':
        cluster.heal();
        return cluster.isUp ? done : this.#start().then(() => done);
      default:
        return cluster.isUp ? this.#actWhileUp(command) : refused('the leader FE is down');
    }
  }

  async #actWhileUp(command: Command): Promise<Outcome> {
    const cluster = this.#cluster;
    switch (command.do) {
      case 'crashFrontend':
        return cluster.crash().then(() => done);
      case 'failStore':
        cluster.faults.arm(command.request, command.nth, command.timesOut);
        return done;
      case 'breakStore':
        cluster.faults.isBroken = command.on;
        return done;
      case 'damageSnapshot':
        this.#hasDamagedSnapshot = true;
        return cluster.withStock((stock) => damage(stock, cluster.names.snapshotName(command.job), command));
      case 'copyVolume':
        return cluster.withStock((stock) => copy(stock, command));
      case 'enableSnapshots': {
        const outcome = await cluster.carryOut(command);
        if (outcome.kind === 'done') cluster.names.enabled(command.volume ?? BUILTIN_VOLUME);
        return outcome;
      }
      default:
        return cluster.carryOut(command);
    }
  }

  async #start(file?: string): Promise<Outcome> {
    const why = await this.#cluster.start(file);
    return why === undefined ? done : refused(this.#cluster.locations.symbolic(why));
  }

  async #restore(command: Restore): Promise<Outcome> {
    const [cluster, { killedAfter }] = [this.#cluster, command];
    const file = await restoreFile(command, cluster.names, cluster.site);
    if (file === '') return refused('there is no snapshot that could be restored');
    await cluster.crash();
    cluster.noteRestore(this.#hasDamagedSnapshot || killedAfter !== undefined);
    // The steps of a real restore that the kit can tell apart are the files that it fetches.
    if (killedAfter !== undefined)
      return cluster.breakOff(file, Math.min(Math.max(1, killedAfter), snapshotParts.length)).then(() => done);
    const outcome = await this.#start(file);
    if (outcome.kind === 'refused') cluster.noteRestore(true);
    else cluster.names.restored();
    return outcome;
  }
}
