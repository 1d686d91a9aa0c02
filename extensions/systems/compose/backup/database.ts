/**
 * Stops, starts and empties the database that a backup service saves. Each restore gets a database that has lost its
 * disk. The live data is set aside meanwhile, and comes back for the next run.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../../fixtures/errors.ts';
import { durations } from '../../../host/durations.ts';
import { JobError } from '../../backups/job/errors.ts';
import type { SelectRows } from '../../backups/job/sources/dialect.ts';
import type { Client, Operations } from '../../clients/client.ts';
import type { MongodbClient } from '../../clients/mongodb.ts';
import { postgres } from '../../clients/postgres.ts';
import type { SqlClient } from '../../clients/sql.ts';
import { openClient, type WriteRoles } from '../clients.ts';
import type { Disks } from '../disks.ts';
import type { Stack } from '../stack.ts';
import type { BackupLayout } from './layout.ts';

const SAVE = 'rm -rf /images/$2; mkdir -p /images/$2; cp -a $1/. /images/$2';
/** The folder itself keeps its owner, as a new volume gets that from the image. */
const EMPTY = 'find $1 -mindepth 1 -delete';
const LOAD = `${EMPTY}; cp -a /images/$2/. $1; sync --file-system $1`;

const speaksSql = (client: Client): client is SqlClient => 'query' in client;
const takesCommands = (client: Client): client is MongodbClient => 'runCommand' in client;

/** The disks that a restore changes. */
export interface RestoreDisks {
  /** Those that are lost with the database. */
  readonly lost: Disks;
  /** Those for backups to which the database writes too. A restored server would archive its own log there. */
  readonly archives: Disks;
}

/** The one node of a copy, and the kit's connection to it. */
export class DatabaseNode {
  private readonly stack: Stack;
  private readonly layout: BackupLayout;
  private readonly roles: WriteRoles;
  private readonly disks: RestoreDisks;
  private readonly deadlineMs: number;
  #client: Client | undefined;
  #operations: Operations | undefined;
  #isSetAside = false;

  constructor(stack: Stack, layout: BackupLayout, roles: WriteRoles, disks: RestoreDisks, deadlineMs: number) {
    this.stack = stack;
    this.layout = layout;
    this.roles = roles;
    this.disks = disks;
    this.deadlineMs = deadlineMs;
  }

  /** Keeps the files of the new server, which has no data yet. To initialise it for each restore would take far longer. */
  async keepEmptyState(): Promise<void> {
    await this.shutDown();
    await this.#copy(this.disks.lost, SAVE, 'empty');
  }

  /** The live database. It is started if it is down, and gets its data back after a restore. */
  async live(): Promise<Operations> {
    if (this.#isSetAside) {
      await this.kill();
      await this.#copy(this.disks.lost, LOAD, 'live');
      await this.#copy(this.disks.archives, LOAD, 'live');
      this.#isSetAside = false;
    }
    return this.#operations ?? this.start();
  }

  /** Loses the disk. The server stays down. */
  async lose(): Promise<void> {
    await this.kill();
    await this.#copy(this.disks.archives, this.#isSetAside ? LOAD : SAVE, 'live');
    if (!this.#isSetAside) await this.#copy(this.disks.lost, SAVE, 'live');
    this.#isSetAside = true;
    await this.disks.lost.runOnEach(EMPTY);
  }

  /** Starts the server as a new one, after its disk was lost. */
  async startEmpty(): Promise<void> {
    await this.#copy(this.disks.lost, LOAD, 'empty');
    await this.stack.server(this.layout.node).start();
    // The kit's tables must not be there before the restore creates them.
    await this.#await((client) => client.leads(this.layout.node));
  }

  /**
   * Shows that a restore cannot pass by data that the loss of the disk has left.
   * @throws JobError if the data lies elsewhere.
   */
  async expectLosable(): Promise<void> {
    await this.lose();
    await this.startEmpty();
    if ((await (await this.start()).read()).length === 0) return;
    throw new JobError(
      `${this.layout.node} has its data even without its volumes; name the folder of the data under data in x-tabletproof`,
    );
  }

  /**
   * Starts the server if it is down, and connects once it takes writes.
   * @throws Error if it ends or does not serve in time.
   */
  async start(): Promise<Operations> {
    const server = this.stack.server(this.layout.node);
    if (server.isStopped) await server.start();
    this.#operations = await this.#await((client) => client.prepare(durations.composeBackup.pollMs));
    return this.#operations;
  }

  /** Runs a statement on the server that was last started. */
  readonly query: SelectRows = async (statement) => {
    const client = this.#client;
    if (client === undefined || !speaksSql(client)) throw new RangeError('no SQL server is connected');
    return client.query(this.layout.node, statement);
  };

  /** The same for a command of MongoDB. */
  async command(command: object): Promise<unknown> {
    const client = this.#client;
    if (client === undefined || !takesCommands(client)) throw new RangeError('no MongoDB is connected');
    return client.runCommand(this.layout.node, command);
  }

  /** Has PostgreSQL write its changes to its files and drop its older log, as it does every few minutes. */
  async checkpoint(): Promise<void> {
    if (this.layout.cluster.protocol !== postgres) return;
    // A user who is no superuser may not ask for that.
    await this.#client
      ?.catchUp?.()
      .then(({ compact }) => compact?.())
      .catch(() => {});
  }

  async kill(): Promise<void> {
    await this.stack.server(this.layout.node).kill();
    await this.disconnect();
  }

  async shutDown(): Promise<void> {
    await this.disconnect();
    await this.stack.server(this.layout.node).shutDown();
  }

  async disconnect(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    this.#operations = undefined;
    await client?.close();
  }

  async #await<Answer>(ask: (client: Client) => Promise<Answer>): Promise<Answer> {
    const { node } = this.layout;
    const server = this.stack.server(node);
    await this.disconnect();
    const { client } = await openClient(this.stack, this.roles);
    this.#client = client;
    for (const endMs = performance.now() + this.deadlineMs; ; await sleep(durations.composeBackup.pollMs)) {
      try {
        return await ask(client);
      } catch (error) {
        if (server.exitCode !== undefined || server.restarts > 1)
          throw new Error(`${node} ends: ${await this.#lastError()}`);
        if (this.stack.isClosed || performance.now() > endMs)
          throw new Error(`${node} does not serve: ${messageOf(error)}`);
      }
    }
  }

  async #lastError(): Promise<string> {
    const { text = '' } = (await this.stack.logs()).find(({ name }) => name === this.layout.node) ?? {};
    const lines = text.trim().split('\n').slice(-20);
    return lines.findLast((line) => /panic|fatal|error/i.test(line)) ?? lines.at(-1) ?? '';
  }

  #copy(disks: Disks, script: string, state: 'empty' | 'live'): Promise<unknown> {
    return disks.runOnEach(`set -- $1 ${state}$1; ${script}`);
  }
}
