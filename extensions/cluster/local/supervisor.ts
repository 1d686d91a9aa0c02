import { type ChildProcess, spawn } from 'node:child_process';
import { Server, Socket } from 'node:net';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { LONGEST_TAIL } from '../../host/processes/output.ts';
import type { Launch } from './preflight.ts';
import type { Ending, Given, Message, OrderName, Reply, Result, SupervisorFiles } from './supervisor/orders.ts';

const program = fileURLToPath(new URL(`./supervisor/main${extname(import.meta.url)}`, import.meta.url));
/** The first process of a namespace must collect orphans, which a shell does and Node.js does not. */
const init = ['bash', '-c', '"$@"; exit', 'tabletproof-cluster'];

type Received = Reply & { readonly handle?: Socket | Server | undefined };

/** The kit's end of the line to the process that holds a cluster. That line is the only way into it. */
export class Supervisor {
  /** The hosts whose nodes may end by themselves for now, as a leader does that has lost its followers. */
  readonly mayEnd = new Set<string>();
  /** Those of them that have. */
  readonly ended = new Set<string>();
  readonly #child: ChildProcess;
  readonly #ended: Promise<void>;
  readonly #waiting = new Map<number, (reply: Received) => void>();
  readonly #sockets = new Set<Socket>();
  #sent = 0;
  #whyGone: string | undefined;
  #onGone: (ending: Ending) => void = () => {};
  /** Resolves with the cause when a node has ended by itself, or the cluster was stopped. */
  readonly gone = new Promise<Ending>((resolve) => {
    this.#onGone = resolve;
  });

  /** Starts the process. */
  constructor(
    { confinement, env, ...places }: Launch,
    options: Pick<SupervisorFiles, 'logFiles' | 'cloneMs' | 'hasDiskFaults'>,
  ) {
    const supervisorFiles: SupervisorFiles = { ...places, ...options };
    const [first = '', ...words] = [
      ...confinement,
      ...init,
      process.execPath,
      program,
      JSON.stringify(supervisorFiles),
    ];
    // Detached, since an interrupt from the keyboard goes to the whole group of the terminal.
    const child = spawn(first, words, { env, detached: true, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    let printed = '';
    child.stderr?.on('data', (chunk) => {
      printed = `${printed}${chunk}`.slice(-LONGEST_TAIL);
    });
    child.on('message', (message: Message, handle?: Socket | Server) => this.#hear(message, handle));
    this.#child = child;
    this.#ended = new Promise((resolve) => child.on('exit', resolve).on('error', resolve)).then(() =>
      this.#lose(`the process that holds the cluster was killed or has failed. ${printed}`.trim()),
    );
    void this.#ended.then(() => [...this.#sockets].map((socket) => socket.destroy()));
  }

  /**
   * Has the supervisor do something.
   * @throws TargetError `unable` when that fails
   */
  async order<Name extends OrderName>(name: Name, given: Given<Name>): Promise<Result<Name>> {
    const reply = await this.#ask(name, given);
    if ('result' in reply) return JSON.parse(reply.result);
    throw new TargetError('unable', reply.error);
  }

  /**
   * Opens a connection to a node.
   * @throws TargetError `unreachable` when it takes none
   */
  readonly dial = async (host: string, port: number): Promise<Socket> => {
    const reply = await this.#ask('connect', { host, port });
    if (reply.handle instanceof Socket) return this.#owned(reply.handle);
    throw new TargetError('unreachable', 'error' in reply ? reply.error : `${host}:${port} has closed the connection`);
  };

  /** Takes the connections that nodes make to a port of the router, until the cluster is gone. */
  async listen(port: number, serve: (connection: Socket) => void): Promise<void> {
    const { handle } = await this.#ask('listen', port);
    if (!(handle instanceof Server)) throw new TargetError('unable', `the port ${port} of the router cannot be opened`);
    // Nodes are killed in the middle of their calls.
    handle.on('connection', (connection) =>
      serve(
        this.#owned(connection)
          .setNoDelay()
          .on('error', () => {}),
      ),
    );
    void this.gone.then(() => handle.close());
  }

  /** @throws GoneError with the end of its log when a node has ended by itself, or the cluster was stopped */
  expectRunning(): void {
    if (this.#whyGone !== undefined) throw new GoneError(this.#whyGone);
  }

  /** Ends the cluster, and waits until it is gone. */
  close(): Promise<void> {
    this.#lose('the cluster was stopped');
    if (this.#child.connected) this.#child.disconnect();
    return this.#ended;
  }

  async #ask<Name extends OrderName>(name: Name, given: Given<Name>): Promise<Received> {
    this.expectRunning();
    this.#sent += 1;
    const id = this.#sent;
    // If the line is broken, the end of the process answers.
    this.#child.send({ id, name, given }, () => {});
    const reply = await new Promise<Received>((resolve) => this.#waiting.set(id, resolve));
    if ('error' in reply) this.expectRunning();
    return reply;
  }

  #hear(message: Message, handle?: Socket | Server): void {
    if ('id' in message) {
      const waiting =
        this.#waiting.get(message.id) ?? (() => (handle instanceof Server ? handle.close() : handle?.destroy()));
      this.#waiting.delete(message.id);
      waiting({ ...message, handle });
    } else if (this.mayEnd.has(message.host)) this.ended.add(message.host);
    else this.#lose(message.death.why, message.death.isCrash);
  }

  /** The network may vanish before it has told a connection of its end. */
  #owned(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on('close', () => this.#sockets.delete(socket));
  }

  #lose(why: string, isCrash = false): void {
    this.#whyGone ??= why;
    this.#onGone({ why, isCrash });
    for (const id of this.#waiting.keys()) this.#hear({ id, error: why });
  }
}
