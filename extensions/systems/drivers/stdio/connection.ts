import type { ChildProcess } from 'node:child_process';
import { createLineReader } from '../../../../adapters/stdio/lines.ts';
import { strayLine } from '../../../../adapters/stdio/program.ts';
import { isObject } from '../../../../model/util/json.ts';
import { endOf, LONGEST_TAIL, lastLines } from '../../../host/processes/output.ts';
import { DriverError } from '../../history/run.ts';

const LONGEST_LINE = 64 * 1024 * 1024;

interface Call {
  readonly method: string;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** Calls to a program as JSON lines. Several may be under way, and be answered in any order. */
export class Connection {
  private readonly child: ChildProcess;
  private readonly redact: (text: string) => string;
  readonly #calls = new Map<unknown, Call>();
  #lastId = 0;
  #errorOutput = '';
  #failure: string | undefined;

  constructor(child: ChildProcess, redact: (text: string) => string = (text) => text) {
    this.child = child;
    this.redact = redact;
    const reader = createLineReader();
    child.stdout?.setEncoding('utf8').on('data', (chunk: string) => {
      if (this.#failure !== undefined) return;
      for (const line of reader.take(chunk)) this.#take(line);
      if (reader.pending > LONGEST_LINE) this.#fail(`the program wrote a line of more than ${LONGEST_LINE} characters`);
    });
    child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      this.#errorOutput = (this.#errorOutput + chunk).slice(-LONGEST_TAIL);
    });
    // A broken pipe means that the program has ended, which `close` tells better.
    child.stdin?.on('error', () => undefined);
    child.on('error', ({ message }) => this.#fail(message));
    child.on('close', () => this.#fail(`the program ${endOf(child)}${lastLines(this.log)}`));
  }

  /** The end of the program's standard error. */
  get log(): string {
    return this.redact(this.#errorOutput);
  }

  /** Rejects with the program's own error, or with a `DriverError` once it has ended or broken the protocol. */
  call(method: string, params: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#lastId += 1;
      this.#calls.set(this.#lastId, { method, resolve, reject });
      if (this.#failure !== undefined) this.#fail(this.#failure);
      else this.child.stdin?.write(`${JSON.stringify({ id: this.#lastId, method, params })}\n`);
    });
  }

  #take(line: string): void {
    const answer = parsed(line);
    const call = this.#calls.get(answer.id);
    this.#calls.delete(answer.id);
    if (call === undefined) this.#fail(strayLine('answers no request', this.redact(line)));
    else if (answer.error === undefined) call.resolve(answer.result);
    else
      call.reject(
        new Error(this.redact(typeof answer.error === 'string' ? answer.error : JSON.stringify(answer.error))),
      );
  }

  #fail(why: string): void {
    this.#failure ??= why;
    for (const { method, reject } of this.#calls.values())
      reject(new DriverError(method, `got no answer: ${this.#failure}`));
    this.#calls.clear();
  }
}

/** `null` stands for what is absent, since other languages have no `undefined`. */
function parsed(line: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(line, (_, member) => member ?? undefined);
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}
