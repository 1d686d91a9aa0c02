import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import type { OnAnswer } from '../../../adapters/starrocks/connection/wire.ts';
import {
  FOLDER_PREFIX,
  type Given,
  type Order,
  type OrderName,
  type Result,
  socketsIn,
  type Word,
} from '../supervisor/orders.ts';
import type { Launch, Launched } from './launch.ts';
import { Logs } from './logs.ts';

const SUPERVISOR_ENDED =
  "the kit's own process for the backends was killed or has failed, and the frontend has ended with it.";

/** The kit's end of the line to the process that plays the backends and holds the frontend. */
export class Supervisor {
  /** Has the sockets. It goes with the supervisor. */
  readonly folder: string;
  readonly logs: Logs;
  readonly isConfined: boolean;
  /** How often the backends have refused each thing that they do not know. */
  readonly notOffered = new Map<string, number>();
  /** Called with the statements that its stepped frontend gets, whichever process that is by then. */
  onAnswer: OnAnswer | undefined;
  readonly #line: Socket;
  readonly #ended: Promise<unknown>;
  readonly #waiting = new Map<number, (word: Extract<Word, { id: number }>) => void>();
  readonly #launch: Launch;
  #second: Promise<Supervisor> | undefined;
  #closed: Promise<void> | undefined;
  #sent = 0;
  #whyGone: string | undefined;

  /**
   * Starts a supervisor.
   * @param logFolder where the logs stay; they go with the supervisor when it is undefined
   * @param nth which frontend of the run it holds
   * @throws TargetError when it does not come up
   */
  static async start(launch: Launch, logFolder: string | undefined, nth = 1): Promise<Supervisor> {
    const folder = mkdtempSync(join(launch.temporary, FOLDER_PREFIX));
    const server = createServer();
    try {
      const logs = new Logs(logFolder ?? folder, logFolder !== undefined, nth);
      await once(server.listen(socketsIn(folder).orders), 'listening');
      const connected = new Promise<Socket>((resolve) => server.once('connection', resolve));
      const launched = await launch.start({ folder, logFiles: logs.files });
      const line = await Promise.race([connected, launched.ended]);
      if (typeof line === 'string')
        throw new TargetError('unable', `the process for the backends did not start: ${line || logs.lastOfBackends()}`);
      const supervisor = new Supervisor(folder, logs, line, launched, launch);
      if (launch.signal?.aborted) await supervisor.close();
      return supervisor;
    } catch (error) {
      rmSync(folder, { recursive: true, force: true });
      throw error;
    } finally {
      server.close();
    }
  }

  private constructor(folder: string, logs: Logs, line: Socket, { isConfined, ended }: Launched, launch: Launch) {
    this.#launch = launch;
    this.folder = folder;
    this.logs = logs;
    this.isConfined = isConfined;
    this.#ended = ended;
    launch.signal?.addEventListener('abort', () => this.close());
    this.#line = line.on('close', () => this.#lose(`${SUPERVISOR_ENDED} ${logs.lastOfBackends()}`));
    createInterface(line)
      .on('error', () => line.destroy())
      .on('line', (text) => this.#hear(JSON.parse(text)));
  }

  /**
   * Has the supervisor do something.
   * @throws TargetError `unable` when that fails
   */
  async order<Name extends OrderName>(name: Name, given: Given<Name>): Promise<Result<Name>> {
    this.expectThere();
    this.#sent += 1;
    const order: Order<Name> = { id: this.#sent, name, given };
    this.#line.write(`${JSON.stringify(order)}\n`);
    const word = await new Promise<Extract<Word, { id: number }>>((resolve) => this.#waiting.set(order.id, resolve));
    if ('result' in word) return JSON.parse(word.result);
    this.expectThere();
    throw new TargetError('unable', word.error);
  }

  /**
   * Makes sure that neither the frontend nor the supervisor has ended.
   * @throws GoneError with the cause when one has
   */
  expectThere(): void {
    if (this.#whyGone !== undefined) throw new GoneError(this.#whyGone);
  }

  /** A remark for each thing that the backends have refused. */
  refusals(): readonly string[] {
    return [...this.notOffered].map(
      ([what, count]) =>
        `the kit's backends do not know ${what}, and have refused it ${count === 1 ? 'once' : `${count} times`}`,
    );
  }

  /** Another supervisor, for a frontend beside this one. It ends with this one, and its logs are not kept. */
  second(): Promise<Supervisor> {
    this.expectThere();
    this.#second ??= Supervisor.start(this.#launch, undefined);
    return this.#second;
  }

  /** Ends the frontend and the backends, and waits until they are gone. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    this.#whyGone ??= 'the frontend was stopped';
    this.#line.destroy();
    await Promise.allSettled([this.#ended, this.#second?.then((second) => second.close())]);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    this.logs.close();
  }

  #hear(word: Word): void {
    if ('id' in word) {
      this.#waiting.get(word.id)?.(word);
      this.#waiting.delete(word.id);
    } else if (word.news === 'notOffered') this.notOffered.set(word.what, (this.notOffered.get(word.what) ?? 0) + 1);
    else this.#lose(this.logs.whyEnded(word.how));
  }

  #lose(why: string): void {
    this.#whyGone ??= why;
    for (const id of this.#waiting.keys()) this.#hear({ id, error: why });
  }
}
