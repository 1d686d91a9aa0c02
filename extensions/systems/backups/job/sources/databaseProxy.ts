/**
 * Forwards the connections of a backup job to its database server, and watches the answers for a pattern. The kit can
 * thus cut the connections or change the data at an exact row of a dump.
 */

import { connect, createServer, type Server, type Socket } from 'node:net';
import { Scope } from '../../../../host/processes/scope.ts';

/** What happens once, when an answer of the server contains a text. The job gets the rest of the answer afterwards. */
export interface AnswerTrigger {
  readonly pattern: RegExp;
  act(): unknown;
}

/** Passes bytes on in both directions. It knows no protocol. */
export class DatabaseProxy {
  private readonly upstream: string;
  private readonly row: RegExp;
  trigger: AnswerTrigger | undefined;
  /** Whether an answer has had one of the kit's rows. */
  hasPassedRows = false;
  #isDown = false;
  readonly #sockets = new Set<Socket>();
  readonly #servers: Server[] = [];

  /**
   * @param upstream the Unix socket of the server.
   * @param row matches each of the kit's rows.
   */
  constructor(upstream: string, row: RegExp) {
    this.upstream = upstream;
    this.row = row;
    Scope.adopt({
      close: async () => {
        this.goDown();
        for (const server of this.#servers) server.close();
      },
    });
  }

  /** A server that its caller lets listen. */
  entrance(): Server {
    const server = createServer({ noDelay: true }, (client) => this.#serve(client));
    Scope.expectOpen();
    this.#servers.push(server);
    return server;
  }

  /** Ends all connections, and each new one at once, as a server does that has died. */
  goDown(): void {
    this.#isDown = true;
    for (const socket of this.#sockets) socket.destroySoon();
  }

  comeUp(): void {
    this.#isDown = false;
  }

  #serve(client: Socket): void {
    client.on('error', () => client.destroy());
    if (this.#isDown) return void client.destroy();
    const server = connect(this.upstream).on('error', () => server.destroy());
    this.#sockets.add(client);
    client.on('close', () => {
      this.#sockets.delete(client);
      server.destroy();
    });
    client.pipe(server);
    this.#passAnswers(server, client).then(
      () => client.end(),
      () => client.destroy(),
    );
  }

  async #passAnswers(server: AsyncIterable<Buffer>, client: Socket): Promise<void> {
    for await (const answer of server) {
      const { trigger } = this;
      this.hasPassedRows ||= this.row.test(answer.toString('latin1'));
      const at = trigger === undefined ? -1 : answer.toString('latin1').search(trigger.pattern);
      if (at >= 0) {
        this.trigger = undefined;
        client.write(answer.subarray(0, at));
        await trigger?.act();
      }
      if (!client.writable) return;
      client.write(answer.subarray(Math.max(0, at)));
    }
  }
}
