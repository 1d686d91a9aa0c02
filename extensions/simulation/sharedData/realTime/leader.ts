import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { TargetError } from '../../../../adapters/adapter.ts';
import { mustDo } from '../../../../adapters/starrocks/connection/ask.ts';
import type { Target } from '../../../../adapters/starrocks/connection/target.ts';
import { type OnAnswer, overheard, type Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { leaderConnections } from '../../../../adapters/starrocks/live/frontends.ts';
import { eventually } from '../../../../adapters/starrocks/live/patience.ts';
import { BOOT_MS, configOfLeader } from '../../launching/started.ts';
import type { Supervisor } from '../../launching/supervisor.ts';
import { type Boot, socketsIn } from '../../supervisor/orders.ts';
import type { Gate } from './gate.ts';

const POLL_MS = 200;

/** The one frontend of a cluster with shared data. Unlike one with backends it may fail to start, and the run goes on. */
export class RealTimeLeader {
  /** How it is reached. It holds its password. */
  readonly access: Target;
  /** When it was started last, as `Date.now()` counts. */
  startedMs = 0;
  /** When it had come up last, as `performance.now()` counts. */
  upMs = 0;
  /** Whether it has come up, and the kit has not ended it since. */
  isUp = false;
  readonly #supervisor: Supervisor;
  readonly #gate: Gate;
  readonly #boot: Boot;
  readonly #onAnswer: OnAnswer;
  #wire: Wire | undefined;

  constructor(supervisor: Supervisor, gate: Gate, boot: Boot, timeoutMs: number, onAnswer: OnAnswer = () => undefined) {
    const password = supervisor.isConfined ? '' : randomBytes(16).toString('hex');
    const dial = () => connect(socketsIn(supervisor.folder).mysql);
    this.access = { host: 'the frontend', port: 0, user: 'root', password, timeoutMs, dial };
    this.#supervisor = supervisor;
    this.#gate = gate;
    this.#boot = boot;
    this.#onAnswer = onAnswer;
  }

  /** A connection to it. */
  async wire(): Promise<Wire> {
    if (this.#wire?.isOpen() !== true) this.#wire = overheard(await leaderConnections(this.access)(), this.#onAnswer);
    return this.#wire;
  }

  /**
   * Kills it if it runs, starts it, and waits until it leads and its restore is over.
   * @param how its lines of configuration overrule the usual ones
   * @param isGivenUp ends the wait early
   * @returns why it has ended instead
   * @throws TargetError when it does neither
   */
  async start(
    how: Pick<Boot, 'configuration' | 'isFresh' | 'restoreFile'>,
    isGivenUp = () => false,
  ): Promise<string | undefined> {
    await this.kill();
    this.startedMs = Date.now();
    const configuration = [...this.#boot.configuration, ...how.configuration];
    await this.#supervisor.order('boot', { ...this.#boot, ...how, configuration, mayEnd: true });
    const end = await eventually(
      BOOT_MS,
      async () => (isGivenUp() ? { why: 'it was given up' } : this.#endOfStart()),
      POLL_MS,
      POLL_MS,
    );
    if (end === undefined) {
      const late = `the frontend does not answer ${BOOT_MS / 1000} s after its start`;
      throw new TargetError('unable', `${late}. It printed last:\n${this.#supervisor.logs.lastOfFrontend()}`);
    }
    this.isUp = end.why === undefined;
    this.upMs = performance.now();
    return end.why;
  }

  /** Ends it as `kill -9` does. What it has asked of the store and is not done yet is never done. */
  async kill(): Promise<void> {
    this.isUp = false;
    this.#wire?.close();
    await this.#supervisor.order('kill', null);
    this.#gate.cutOff();
  }

  /** Why it has ended by itself; undefined when it has not. */
  async whyEnded(): Promise<string | undefined> {
    const how = await this.#supervisor.order('howEnded', null);
    return how === null ? undefined : this.#supervisor.logs.whyEnded(how);
  }

  /** What it says of its restore; null when it does not answer. */
  restoreState(): Promise<'restoring' | 'finished' | null> {
    return this.#supervisor.order('restoreState', { user: this.access.user, password: this.access.password });
  }

  async #endOfStart(): Promise<{ readonly why?: string } | undefined> {
    const leads = (await this.#leads()) && (await this.restoreState()) === 'finished';
    const why = await this.whyEnded();
    if (why !== undefined) return { why };
    return leads ? {} : undefined;
  }

  async #leads(): Promise<boolean> {
    try {
      await configOfLeader(await this.wire().catch((error: unknown) => this.#lock(error)));
      return true;
    } catch (error) {
      if (error instanceof TargetError) return false;
      throw error;
    }
  }

  /** A frontend that has begun from nothing has no password yet. */
  async #lock(error: unknown): Promise<Wire> {
    if (!(error instanceof TargetError) || error.fault !== 'refusedLogin') throw error;
    const open = await leaderConnections({ ...this.access, password: '' })();
    await mustDo(open, `SET PASSWORD = PASSWORD('${this.access.password}')`).finally(() => open.close());
    return this.wire();
  }
}
