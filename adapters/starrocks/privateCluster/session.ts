import { faultKinds } from '../../../model/commands/kinds.ts';
import { isSwitchKind } from '../../../model/commands/switches.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, CommandKind, Outcome, Topology } from '../../../model/scenario.ts';
import { type AsyncSession, mayStayOpen, type Observation, showKinds } from '../../adapter.ts';
import { type Memory, newMemory, remember } from '../../observing/remember.ts';
import { mustDo } from '../connection/ask.ts';
import { unlessLost } from '../connection/lastingWire.ts';
import { closingOnError, type Pool } from '../connection/pool.ts';
import type { Wire } from '../connection/wire.ts';
import { Names } from '../names.ts';
import { carryOut } from '../outcomes/carryOut.ts';
import { isShow } from '../outcomes/outcomes.ts';
import { quoted } from '../statements/quoting.ts';
import { namedLook } from '../views/look.ts';
import { Reader } from '../views/reader.ts';
import { makeCluster, type PrivateCluster } from './cluster.ts';

/**
 * Opens a session on a private cluster of that name, which is made anew.
 * @throws TargetError when the conversation breaks or the cluster is not what the topology says
 */
export async function openSession(pool: Pool, name: string, topology: Topology): Promise<AsyncSession> {
  const cluster = await makeCluster(pool, name, topology);
  return closingOnError(cluster.wire, async () => {
    await unlessLost(() => mustDo(cluster.wire, `CREATE DATABASE IF NOT EXISTS ${quoted(SCENARIO_DATABASE)}`));
    const reader = new Reader();
    return new StarrocksSession(pool, cluster, reader, new Names(topology, await reader.look(cluster.wire)));
  });
}

/** Kinds of commands after which a table may have other properties. */
const changesProperties: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
]);

/** Kinds of commands that leave the disks and the load of every backend alone; all others may change them. */
const sparesDisks: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'query',
  'readReplica',
  ...showKinds,
  'alterWriteQuorum',
  'alterReplicationNum',
  'repairTable',
  'cancelRepair',
  ...faultKinds.filter(isSwitchKind),
]);

/** Nothing times out where time stands still, so an error that the target answers is a refusal, whatever its number. */
function definite(command: Command, outcome: Outcome): Outcome {
  return outcome.kind === 'indefinite' && !mayStayOpen.has(command.do) ? { ...outcome, kind: 'refused' } : outcome;
}

/** One scenario on a private cluster of a target. */
class StarrocksSession implements AsyncSession {
  readonly #pool: Pool;
  readonly #cluster: PrivateCluster;
  readonly #reader: Reader;
  readonly #names: Names;
  /** The connection of each load that was begun and not ended. */
  readonly #loads = new Map<string, Wire>();
  #memory: Memory = newMemory();
  /** Something was sent since the names were last looked up. */
  #isStale = false;

  constructor(pool: Pool, cluster: PrivateCluster, reader: Reader, names: Names) {
    this.#pool = pool;
    this.#cluster = cluster;
    this.#reader = reader;
    this.#names = names;
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    if (this.#isStale) await this.#look();
    this.#isStale = true;
    if (changesProperties.has(command.do)) this.#reader.forgetProperties();
    if (command.do === 'dropTable' && command.withDatabase === true) this.#reader.forgetDatabase();
    if (!sparesDisks.has(command.do)) this.#reader.forgetDisks();
    if (command.do === 'addBackend') this.#names.adding(command.backend);
    switch (command.do) {
      case 'beginLoad':
        return this.#beginLoad(command, choices);
      case 'prepareLoad':
      case 'commitLoad':
      case 'abortLoad':
        return this.#continueLoad(command, choices);
      default:
        return this.#send(command, choices);
    }
  }

  async observe(): Promise<Observation> {
    const look = await this.#look();
    const named = namedLook(look, (id) => this.#names.nameOf(id), this.#memory.observation.backends);
    this.#memory = remember(this.#memory, named);
    return this.#memory.observation;
  }

  async close(): Promise<void> {
    for (const wire of this.#loads.values()) wire.close();
    this.#loads.clear();
    await this.#cluster.drop();
  }

  async #look() {
    const look = await this.#reader.look(this.#cluster.wire);
    this.#names.update(look);
    this.#isStale = false;
    return look;
  }

  #send(command: Command, choices: readonly number[], wire: Wire = this.#cluster.wire): Promise<Outcome> {
    const decisions = isShow(command) ? [] : choices;
    return this.#cluster.command(decisions, async (prelude) =>
      definite(command, await carryOut(wire, command, this.#names, prelude)),
    );
  }

  async #beginLoad(command: Extract<Command, { do: 'beginLoad' }>, choices: readonly number[]): Promise<Outcome> {
    const wire = await this.#cluster.join();
    const outcome = await this.#send(command, choices, wire);
    if (outcome.kind === 'done') this.#loads.set(command.load, wire);
    else wire.close();
    return outcome;
  }

  async #continueLoad(
    command: Extract<Command, { do: 'prepareLoad' | 'commitLoad' | 'abortLoad' }>,
    choices: readonly number[],
  ): Promise<Outcome> {
    const wire = this.#loads.get(command.load);
    if (wire === undefined) return { kind: 'refused', message: `no session has begun a load '${command.load}'` };
    this.#loads.delete(command.load);
    const outcome = await this.#send(command, choices, wire);
    if (command.do === 'prepareLoad' && outcome.kind === 'done') this.#loads.set(command.load, wire);
    else if (wire.isOpen()) this.#pool.give(wire);
    return outcome;
  }
}
