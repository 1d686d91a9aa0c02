/**
 * Starts, kills, shuts down and freezes the container of one node of a Compose cluster. It uses the Docker API, since
 * `compose start` would also start the nodes that this one depends on. It also restarts the container in place of
 * Docker's restart policy, which would race with the kit's faults.
 */

import { isObject } from '../../../model/util/json.ts';
import { accepting, persistently } from '../../host/containers/attempts.ts';
import type { Container } from '../../host/containers/connection.ts';
import { durations } from '../../host/durations.ts';

const KILLED = 137;
const NOT_MODIFIED = 304;

/** What a server needs to know of its cluster. */
export interface Supervision {
  /** Whether the compose file has it restarted after this exit code, and after so many restarts. */
  isRestarted(exitCode: number, restarts: number): boolean;
  /** Told when it has ended by itself, and is about to be started again. */
  onRestart(exitCode: number): void;
  /** Rejects if it must not be started. */
  beforeStart(): Promise<void>;
  /** Runs its lifecycle hooks of one kind. A hook that fails must not reject. */
  runHooks(kind: 'post_start' | 'pre_stop'): Promise<void>;
}

export class Server {
  private readonly container: Container;
  private readonly supervision: Supervision;
  /** The exit code, while it has ended by itself and nobody will start it again. */
  exitCode: number | undefined;
  /** How often it has ended by itself and was started again, since the kit last started it. */
  restarts = 0;
  /** How often it has ended by itself in all. */
  ends = 0;
  /** Gives the exit code of the present run. */
  #run: Promise<number | undefined> = Promise.resolve(undefined);
  #isWanted = true;
  #isFrozen = false;
  #wasShutDown = false;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(container: Container, supervision: Supervision) {
    this.container = container;
    this.supervision = supervision;
  }

  /** Takes over a container that Compose has started. */
  static async of(container: Container, supervision: Supervision): Promise<Server> {
    if (supervision.isRestarted(1, 0)) await persistently(() => container.update({ RestartPolicy: { Name: 'no' } }));
    const server = new Server(container, supervision);
    server.#watch();
    return server;
  }

  /** Whether the kit has killed it or shut it down. */
  get isStopped(): boolean {
    return !this.#isWanted;
  }

  /** Whether it should answer: it is neither stopped nor frozen. */
  get isServing(): boolean {
    return this.#isWanted && !this.#isFrozen && this.exitCode === undefined;
  }

  /** Only Compose runs `post_start`, so the hook is left out where the engine's restart policy would end a crash. */
  start(): Promise<void> {
    this.#isWanted = true;
    return this.#inTurn(async () => {
      const isByCompose = this.#wasShutDown || !this.supervision.isRestarted(KILLED, 0);
      this.#wasShutDown = false;
      this.restarts = 0;
      await this.#launch();
      if (isByCompose) await this.supervision.runHooks('post_start');
    });
  }

  /** Kills it, also if it is frozen, and waits until it has ended. */
  kill(): Promise<void> {
    this.abandon();
    return this.#inTurn(async () => {
      await persistently(() => this.#unlessEnded(this.container.kill()));
      await this.#run;
    });
  }

  /** Stops it as `docker compose stop` would. Says whether it has ended before its grace period did. */
  shutDown(): Promise<boolean> {
    this.abandon();
    return this.#inTurn(async () => {
      this.#wasShutDown = true;
      await this.supervision.runHooks('pre_stop');
      await persistently(() => this.container.stop()).catch(accepting(NOT_MODIFIED));
      return (await this.#run) !== KILLED;
    });
  }

  freeze(on: boolean): Promise<void> {
    this.#isFrozen = on;
    const change = async () => {
      const { Running, Paused } = (await this.container.inspect()).State;
      if (Running && Paused !== on) await this.#unlessEnded(on ? this.container.pause() : this.container.unpause());
    };
    return this.#inTurn(() => persistently(change));
  }

  /** Removes it with its anonymous volumes. */
  async remove(): Promise<void> {
    await this.kill();
    await persistently(() => this.container.remove({ v: true })).catch(accepting(404));
  }

  /** From now on its end is expected, and it is not started again. */
  abandon(): void {
    this.#isWanted = false;
    this.#isFrozen = false;
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const working = this.#last.then(work);
    this.#last = working.catch(() => undefined);
    return working;
  }

  /** A container may end by itself at any moment, and engines differ in how they then refuse a request. */
  async #unlessEnded(request: Promise<unknown>): Promise<void> {
    try {
      await request;
    } catch (error) {
      if ((await this.container.inspect()).State.Running) throw error;
    }
  }

  async #launch(): Promise<void> {
    await this.supervision.beforeStart();
    await persistently(() => this.container.start()).catch(accepting(NOT_MODIFIED));
    this.exitCode = undefined;
    this.#watch();
  }

  #watch(): void {
    const codeIn = (answer: unknown) => (isObject(answer) ? Number(answer.StatusCode) : undefined);
    const run = persistently(() => this.container.wait()).then(codeIn, () => undefined);
    this.#run = run;
    void run.then((exitCode) => {
      if (exitCode === undefined || !this.#isWanted || this.#run !== run) return;
      this.ends += 1;
      if (this.supervision.isRestarted(exitCode, this.restarts)) this.#restartSoon(run, exitCode);
      else this.exitCode = exitCode;
    });
  }

  #restartSoon(ended: Promise<unknown>, exitCode: number): void {
    const restart = async (): Promise<void> => {
      if (!this.#isWanted || this.#run !== ended) return;
      if (this.#isFrozen) return this.#restartSoon(ended, exitCode);
      this.restarts += 1;
      this.supervision.onRestart(exitCode);
      await this.#launch().catch(() => {
        this.exitCode = exitCode;
      });
    };
    setTimeout(() => this.#inTurn(restart), durations.compose.restartPauseMs).unref();
  }
}
