import type { Duplex } from 'node:stream';
import { GoneError } from '../../../adapters/adapter.ts';
import { onMessages } from '../wire/stream.ts';
import { bytesOfTurn, type Frame, readFrame, timeIn } from './frames.ts';

/** The agent cannot step this frontend any further. That is never a finding. */
export class SteppingError extends GoneError {}

/** What the agent has said in one turn. */
export interface Turn {
  readonly nowMs: number;
  readonly frames: readonly Frame[];
}

/** Takes the byte by which the agent says that it is loaded. It never comes if Java ends before. */
export function greeted(socket: Duplex): Promise<Duplex> {
  return new Promise((resolve) =>
    socket.once('data', (bytes: Buffer) => {
      socket.pause().unshift(bytes.subarray(1));
      resolve(socket);
    }),
  );
}

/** The line to the agent. Only one side acts at a time. */
export class Line {
  readonly #socket: Duplex;
  /** Starts again with each turn, which costs far less than a new timer. */
  readonly #silence: NodeJS.Timeout;
  #heard: Frame[] = [];
  #waiting: { resolve(turn: Turn): void; reject(error: Error): void } | undefined;
  #failure: SteppingError | undefined;
  /** The agent has the first turn. */
  readonly opened: Promise<Turn>;

  /** @param silenceMs after so long a JVM counts as frozen, since not even its watchdog has spoken */
  constructor(socket: Duplex, silenceMs: number) {
    this.#socket = socket
      .on('error', ({ message }) => this.#fail(`the line to the agent has broken: ${message}`))
      .on('close', () => this.#fail('the frontend has ended'));
    this.#silence = setTimeout(() => {
      if (this.#waiting !== undefined) this.#fail(`the JVM has been silent for ${silenceMs / 1000} s`);
    }, silenceMs).unref();
    this.opened = this.#listen();
    onMessages(socket, (cursor) => this.#hear(readFrame(cursor)));
    socket.resume();
  }

  /** Says these frames, and lets the frontend run until it has something to say, at most until this moment. */
  turn(frames: readonly Frame[], untilMs: number, isClientWaiting: boolean): Promise<Turn> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    this.#socket.write(bytesOfTurn(frames, untilMs, isClientWaiting));
    return this.#listen();
  }

  #listen(): Promise<Turn> {
    this.#silence.refresh();
    return new Promise<Turn>((resolve, reject) => {
      this.#waiting = { resolve, reject };
    });
  }

  #hear(frame: Frame): void {
    if (frame.kind === 'failure') this.#fail(frame.payload.toString('utf8', 0, 4_000));
    else if (frame.kind !== 'turn') this.#heard.push(frame);
    else {
      this.#waiting?.resolve({ nowMs: timeIn(frame), frames: this.#heard.splice(0) });
      this.#waiting = undefined;
    }
  }

  #fail(why: string): void {
    clearTimeout(this.#silence);
    this.#failure ??= new SteppingError(why);
    this.#waiting?.reject(this.#failure);
  }
}
