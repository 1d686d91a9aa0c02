import { createWriteStream, type WriteStream } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { NodeSpec, SupervisorFiles } from './orders.ts';

/** So much of the end of a log goes into a message. */
const excerptLimits = { lines: 20, characters: 200 };
/** In the stack of a backend that has crashed, these would push out the frames that say where. */
const libraryFrame = /^\s+@\s+0x[0-9a-f]+ (?!starrocks::)/;

/** How a backend begins to print that stack. */
const fatalSignal = /^\*\*\* (SIG[A-Z]+) .*stack trace/;

/** What the nodes print. */
export class NodeLogs {
  readonly #files: readonly WriteStream[];
  readonly #lastLines = new Map<string, readonly string[]>();

  /** Without files, only the end of each log is remembered. */
  constructor(files: SupervisorFiles['logFiles']) {
    this.#files = files?.map((path) => createWriteStream(path, { flags: 'a' })) ?? [];
  }

  /**
   * Keeps what a process prints. Nodes of one kind share a log, so each line ends with its host.
   * @param onCrash gets the signal that it says it has received
   */
  follow({ host, kind }: NodeSpec, outputs: readonly Readable[], onCrash: (signal: string) => void): void {
    const last: string[] = [];
    this.#lastLines.set(host, last);
    for (const output of outputs)
      createInterface(output).on('line', (line) => {
        this.#files[kind === 'fe' ? 0 : 1]?.write(`${line} [${host}]\n`);
        const [, signal] = fatalSignal.exec(line) ?? [];
        if (signal !== undefined) onCrash(signal);
        if (libraryFrame.test(line)) return;
        if (last.push(line.slice(0, excerptLimits.characters)) > excerptLimits.lines) last.shift();
      });
  }

  /** The end of a node's log, as a sentence for a message. */
  lastWords(host: string): string {
    const lines = this.#lastLines.get(host) ?? [];
    if (lines.length === 0) return 'It has printed nothing.';
    const place = this.#files[0] === undefined ? '' : ` in ${dirname(String(this.#files[0].path))}`;
    return `Its log${place} ends with:\n${lines.join('\n')}`;
  }
}
