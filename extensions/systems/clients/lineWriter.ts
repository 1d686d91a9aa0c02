/**
 * Talks to a user's command that stays running, reads a write from each line of its input, and prints the id of each
 * write once that is safe. Until it has answered one, anything else that it does counts as a mistake in the command.
 */

import type { Readable } from 'node:stream';
import { clip } from '../../../reports/text.ts';
import { durations } from '../../host/durations.ts';
import type { CommandFailure, Running } from '../../host/processes/output.ts';
import { DriverError, seconds } from '../history/run.ts';

/** A command does not keep to the protocol, which is no finding about the store. */
export class CommandError extends DriverError {
  constructor(command: string, problem: string) {
    super(command, problem);
    this.message = `the command \`${command}\` ${problem}`;
  }
}

/** A line of output, as a message quotes it. */
export const quotedLine = (line: string): string => JSON.stringify(clip(line, 80));

/** An answer is an id, or an id with an error. */
const LONGEST_LINE = 1_000_000;

/** Unlike `readline`, it gives an endless line in pieces, and so does not hold all of it. */
function followLines(output: Readable, take: (line: string) => void): void {
  let begun = '';
  output.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = `${begun}${chunk}`.split(/[\r\n]/);
    begun = (lines.at(-1) ?? '').length > LONGEST_LINE ? '' : (lines.pop() ?? '');
    for (const line of lines) take(line);
  });
  output.on('end', () => take(begun));
}

/** Why a write has failed. */
interface Failure {
  readonly text: string;
  readonly cause?: CommandFailure | undefined;
}

/**
 * The lines of one id that are under way. An answer names only the id, and a command may answer in any order. So none of
 * them counts as acknowledged before all are answered, and if one has failed, it may be any.
 */
interface Lines {
  unanswered: number;
  failure?: Failure;
  readonly outcome: PromiseWithResolvers<Failure | undefined>;
}

/** One run of the command. */
export class LineWriter {
  private readonly running: Running;
  private readonly trial: { readonly ms: number; complain(problem: string): void } | undefined;
  /** Whether it takes no further line. */
  isClosed = false;
  /** Resolves once the command has ended, and all its writes are answered. */
  readonly ended: Promise<void>;
  readonly #waiting = new Map<string, Lines>();
  #timer: NodeJS.Timeout | undefined;
  #hasAnswered = false;
  #hasWaitedInVain = false;

  /** @param trial is given for a command that has never worked: how long it may take, and whom to tell of a mistake. */
  constructor(running: Running, trial?: { readonly ms: number; complain(problem: string): void }) {
    this.running = running;
    this.trial = trial;
    // A command that has ended tells why through `ended`.
    running.input.on('error', () => {});
    followLines(running.output, (line) => this.#take(line.trim()));
    this.ended = running.ended.then((failure) => this.#end(failure));
    if (trial) this.#timer = setTimeout(() => this.#giveUp(trial.ms), trial.ms).unref();
  }

  /** Sends a line that begins with the id. Rejects unless the command prints that id alone. */
  async send(id: string, line: string): Promise<void> {
    const lines = this.#waiting.get(id) ?? { unanswered: 0, outcome: Promise.withResolvers() };
    lines.unanswered += 1;
    this.#waiting.set(id, lines);
    this.running.input.write(`${line}\n`);
    const failure = await lines.outcome.promise;
    if (failure !== undefined) throw new Error(failure.text, { cause: failure.cause });
  }

  /** Ends the input, upon which the command should finish its writes and end. */
  close(): Promise<void> {
    this.isClosed = true;
    this.running.input.end();
    return this.ended;
  }

  /** Libraries print warnings when they recover, so other lines are ignored once the command is known to work. */
  #take(line: string): void {
    const [, id = '', failed] = /^(\S+)( failed\b.*)?$/.exec(line) ?? [];
    const lines = this.#waiting.get(id);
    const [expected] = this.#waiting.keys();
    if (this.#hasWaitedInVain && lines)
      this.#complain(
        `printed ${id} only after its input was closed, so it buffers its output or its input; flush after each id, as with print(id, flush=True), or raise settleSeconds if it is that slow to start`,
      );
    else if (lines === undefined && line !== '' && !this.#hasAnswered)
      this.#complain(`printed ${quotedLine(line)} in place of the id ${expected}; send other output to standard error`);
    if (lines === undefined) return;
    this.#hasAnswered = true;
    lines.unanswered -= 1;
    if (failed) lines.failure ??= { text: `the write${clip(failed, 300)}` };
    if (lines.unanswered > 0) return;
    this.#waiting.delete(id);
    lines.outcome.resolve(lines.failure);
  }

  /** What the command prints once its input ends tells whether it buffers. */
  #giveUp(ms: number): void {
    if (this.#hasAnswered) return;
    this.#hasWaitedInVain = true;
    void this.close();
    this.#timer = setTimeout(
      () => this.#complain(`printed no id within ${seconds(ms)}`),
      durations.commands.flushMs(ms),
    ).unref();
  }

  #end(failure: CommandFailure | undefined): void {
    clearTimeout(this.#timer);
    this.isClosed = true;
    const advice = 'it must print each id that it reads once that is safe, or else use $ID ($$ID in a compose file)';
    if (failure === undefined) this.#complain(`ended without printing an id; ${advice}`);
    this.#failAll({ text: `the writer ${failure?.message ?? 'has ended'}`, cause: failure });
  }

  #complain(problem: string): void {
    if (this.#hasAnswered || this.trial === undefined) return;
    this.trial.complain(problem);
    this.#failAll({ text: problem });
  }

  #failAll(failure: Failure): void {
    for (const { outcome } of this.#waiting.values()) outcome.resolve(failure);
  }
}
