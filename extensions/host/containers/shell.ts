/**
 * Keeps a shell open in one of the kit's helper containers, and runs the scripts that inject faults in it, one after
 * the other. A `docker exec` for each fault would take a tenth of a second.
 */

import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { type Duplex, PassThrough } from 'node:stream';
import { shellWord } from '../../../reports/shellWord.ts';
import { persistently } from './attempts.ts';
import type { Container } from './connection.ts';

export class Shell {
  private readonly stream: Duplex;
  readonly #lines: AsyncIterator<string>;
  readonly #endMark = randomUUID();
  #last: Promise<unknown> = Promise.resolve();

  private constructor(stream: Duplex, container: Container) {
    this.stream = stream;
    const output = new PassThrough();
    container.modem.demuxStream(stream, output, output);
    for (const event of ['error', 'close']) stream.on(event, () => output.end());
    this.#lines = createInterface({ input: output })[Symbol.asyncIterator]();
  }

  static async open(container: Container): Promise<Shell> {
    const options = { Cmd: ['sh'], AttachStdin: true, AttachStdout: true, AttachStderr: true };
    const stream = await persistently(async () => (await container.exec(options)).start({ hijack: true, stdin: true }));
    return new Shell(stream, container);
  }

  /**
   * Runs a script after the earlier ones, and gives its output. It ends at the first command that fails.
   * @throws Error with its output if it fails, or if the container has ended.
   */
  run(script: string, ...args: readonly string[]): Promise<string> {
    const running = this.#last.then(() => this.#run(script, args));
    this.#last = running.catch(() => undefined);
    return running;
  }

  async #run(script: string, args: readonly string[]): Promise<string> {
    const command = ['sh', '-ec', script, 'sh', ...args].map(shellWord).join(' ');
    this.stream.write(`${command} </dev/null 2>&1; printf '\\n%s %s\\n' ${this.#endMark} $?\n`);
    const lines: string[] = [];
    for (let next = await this.#lines.next(); !next.done; next = await this.#lines.next()) {
      if (next.value === `${this.#endMark} 0`) return lines.join('\n').trim();
      if (next.value.startsWith(this.#endMark)) throw new Error(lines.join(' ').trim());
      lines.push(next.value);
    }
    throw new Error("a container of the kit's has ended");
  }
}
