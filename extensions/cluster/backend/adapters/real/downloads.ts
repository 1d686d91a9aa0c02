import { Agent, createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** A clone asks for the list of its snapshot's files, and then for each (storage/task/engine_clone_task.cpp). */
const listingUrl = /file=[^&]*\/(\d+)\/+\d+\/$/;
/** No disk has room for this file. A broken connection would be tried again for seconds. */
const HUGE_FILE = `huge.dat|${2 ** 50}`;

/** Called with the data files in the snapshot of a clone. The download waits for the result, and fails if that is false. */
export type Admission = (files: number) => Promise<boolean>;

/** The HTTP port of a backend, through which the kit also passes the downloads of other backends. */
export class HttpPort {
  /** By the host that downloads and the tablet, as in `10.77.0.11 10002`. */
  readonly admissions = new Map<string, Admission>();
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 4 });
  readonly #server = createServer(
    (asked, response) => void this.#pass(asked, response).catch(() => response.destroy()),
  );

  constructor(dial: () => Promise<Socket>) {
    const createConnection = (_: unknown, done: (error: Error | null, socket?: Socket) => void): void =>
      void dial().then((socket) => done(null, socket), done);
    Object.assign(this.#agent, { createConnection });
  }

  /** Serves a connection of another backend. */
  serve(connection: Socket): void {
    this.#server.emit('connection', connection);
  }

  /** Makes a request. */
  async ask(method: string, path: string): Promise<{ readonly status: number; readonly body: Buffer }> {
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request({ method, path, agent: this.#agent }, resolve).on('error', reject).end(),
    );
    return { status: response.statusCode ?? 500, body: await buffer(response) };
  }

  async #pass({ url = '', socket }: IncomingMessage, response: ServerResponse): Promise<void> {
    const admit = this.admissions.get(`${socket.remoteAddress} ${listingUrl.exec(url)?.[1]}`);
    const { status, body } = await this.ask('GET', url);
    response.statusCode = status;
    if (admit === undefined || status !== 200) return void response.end(body);
    const files = String(body)
      .split('\n')
      .filter((line) => line.includes('.dat|'));
    response.end((await admit(files.length)) ? body : [...files, HUGE_FILE].join('\n'));
  }
}
