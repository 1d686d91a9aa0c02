/**
 * Pools the connections of the built-in clients. Each connection serves one call at a time, and no call is sent twice.
 * The libraries' own pools queue or repeat calls, and do not say whether a call that failed had been sent.
 */

import { durations } from '../../host/durations.ts';
import { Refusal } from './answers.ts';
import { BackOff } from './backOff.ts';

/** Writes that wait for a replica pile up, and must leave some of PostgreSQL's usual 100 connections to reads. */
const MOST_BUSY = 40;

/** How the connections of one library are made and dropped. */
export interface Connector<Connection> {
  /** @param onLost must be called when the connection ends by itself. */
  connect(server: string, onLost: () => void): Promise<Connection>;
  drop(connection: Connection): void;
}

/** The connections to all servers of a cluster. */
export class Connections<Connection> {
  private readonly connector: Connector<Connection>;
  private readonly timeoutMs: number;
  /** The server of each connection that serves no call. */
  readonly #idle = new Map<Connection, string>();
  readonly #open = new Set<Connection>();
  /** For each connection that serves a call, what makes that call fail. */
  readonly #failures = new Map<Connection, (error: Error) => void>();
  readonly #busy = new Map<string, number>();
  readonly #backOffs = new Map<string, BackOff>();
  #isClosed = false;

  constructor(connector: Connector<Connection>, timeoutMs = durations.clients.callMs) {
    this.connector = connector;
    this.timeoutMs = timeoutMs;
  }

  /**
   * Runs a call on a connection of its own. After an error the connection is dropped, since its state is unknown.
   * @throws Refusal if there is no connection to be had.
   */
  async use<Reply>(server: string, call: (connection: Connection) => Promise<Reply>): Promise<Reply> {
    const busy = this.#busy.get(server) ?? 0;
    if (busy >= MOST_BUSY) throw new Refusal(`${busy} calls to ${server} are unanswered`);
    this.#busy.set(server, busy + 1);
    try {
      return await this.#run(server, this.#takeIdle(server) ?? (await this.#connect(server)), call);
    } finally {
      this.#busy.set(server, (this.#busy.get(server) ?? 1) - 1);
    }
  }

  /** Drops all connections, also those that serve a call. */
  close(): void {
    this.#isClosed = true;
    for (const connection of this.#open) this.#drop(connection);
  }

  async #run<Reply>(server: string, connection: Connection, call: (connection: Connection) => Promise<Reply>) {
    let timer: NodeJS.Timeout | undefined;
    const unanswered = new Promise<never>((_, reject) => {
      this.#failures.set(connection, reject);
      const giveUp = () => reject(new Error(`${server} did not answer within ${this.timeoutMs} ms`));
      timer = setTimeout(giveUp, this.timeoutMs).unref();
    });
    try {
      const reply = await Promise.race([call(connection), unanswered]);
      if (this.#open.has(connection)) this.#idle.set(connection, server);
      return reply;
    } catch (error) {
      this.#drop(connection);
      throw error;
    } finally {
      clearTimeout(timer);
      this.#failures.delete(connection);
    }
  }

  #takeIdle(server: string): Connection | undefined {
    for (const [connection, to] of this.#idle) {
      if (to !== server) continue;
      this.#idle.delete(connection);
      return connection;
    }
    return undefined;
  }

  async #connect(server: string): Promise<Connection> {
    let connection: Connection | undefined;
    const backOff = this.#backOffs.get(server) ?? new BackOff();
    this.#backOffs.set(server, backOff);
    const connect = async () =>
      this.#isClosed ? undefined : this.connector.connect(server, () => this.#drop(connection));
    try {
      connection = await backOff.attempt(connect);
    } catch (error) {
      throw new Refusal(error);
    }
    if (connection !== undefined) this.#open.add(connection);
    if (connection !== undefined && !this.#isClosed) return connection;
    this.#drop(connection);
    throw new Refusal('the client has been closed');
  }

  #drop(connection: Connection | undefined): void {
    if (connection === undefined || !this.#open.delete(connection)) return;
    this.#idle.delete(connection);
    // mysql2 never answers the call on a connection that is dropped.
    this.#failures.get(connection)?.(new Error('the connection was lost'));
    this.connector.drop(connection);
  }
}
