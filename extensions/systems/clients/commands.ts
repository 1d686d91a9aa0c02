/**
 * A client that is two shell commands of the user: one stores ids, and one prints them all. It knows nothing of where
 * the commands run, so it serves a library on this machine and a command-line client in a container alike.
 */

import { between, described, flag, optional, text } from '../../../model/util/schema.ts';
import { clip } from '../../../reports/text.ts';
import { EndlessOutput, type Running, wholeOutput } from '../../host/processes/output.ts';
import { seconds, within } from '../history/run.ts';
import type { Answer, Store } from '../stores/driver/store.ts';
import { CommandError, LineWriter, quotedLine } from './lineWriter.ts';

/** The commands, as a user's file gives them. */
export interface Commands {
  readonly write: string;
  readonly read: string;
  readonly valueBytes?: number;
  readonly overwrites?: boolean;
}

/** The schema of a shell command. */
export const shellCommand = text(20_000, 1);

/** The schemas of the members of {@link Commands}. */
export const commandsMembers = {
  write: described(
    'Reads an id from each line, and prints it once it is safe. With $ID in it, it runs once for each id, and acknowledges by its exit code.',
    shellCommand,
  ),
  read: described('Prints all ids, one a line.', shellCommand),
  valueBytes: optional(
    'Gives each id a value of this length. It follows the id after a space, or is in $VALUE, and `read` prints both.',
    between(16, 100_000),
  ),
  overwrites: optional(
    'Some ids come again, also before their last line is answered: with a new value of up to valueBytes, or with none to be deleted. Needs valueBytes.',
    flag,
  ),
};

/** Starts a shell command with further variables. */
export type StartCommand = (command: string, variables: Readonly<Record<string, string>>) => Running;

/** The values by their ids. Without values, they are empty. */
export type Listing = ReadonlyMap<string, string>;

/** What a driver needs of the commands, each of which it may wrap. */
export interface CommandCalls {
  /** @param value is absent where there are no values, and in a deletion. */
  send(id: string, value?: string): Promise<Answer>;
  list(): Promise<Listing>;
}

/** Some runtimes begin their output with the byte order mark of UTF-8, here read as Latin-1. */
const BYTE_ORDER_MARK = /^\u00ef\u00bb\u00bf/gm;
/** A garbled line may be as long as a value, and would swell the history. */
const LONGEST_ID = 100;

const isKey = (id: string): boolean => /^k\d+$/.test(id);

/** Whether `write` runs once for each id. */
export const runsForEachId = ({ write }: Commands): boolean => /\$(ID\b|\{ID\})/.test(write);

/** Runs the commands. A mistake in them, which shows at their first use, fails all later calls. */
export class CommandClient implements CommandCalls {
  private readonly commands: Commands;
  private readonly launch: StartCommand;
  private readonly patienceMs: number;
  #writer: LineWriter | undefined;
  #mistake: CommandError | undefined;
  readonly #hasWorked = { write: false, end: false, read: false };

  /** @param patienceMs how long a command may take to start or to end. */
  constructor(commands: Commands, launch: StartCommand, patienceMs: number) {
    this.commands = commands;
    this.launch = launch;
    this.patienceMs = patienceMs;
  }

  /** A client for further processes of the same commands, which are known to work. Whatever those do is no mistake. */
  beside(launch: StartCommand): CommandClient {
    const client = new CommandClient(this.commands, launch, this.patienceMs);
    Object.assign(client.#hasWorked, { write: true, end: true, read: true });
    return client;
  }

  async send(id: string, value?: string): Promise<Answer> {
    this.#expectNoMistake();
    if (runsForEachId(this.commands)) {
      await this.run(this.commands.write, { ID: id, VALUE: value ?? '' });
      return 'ok';
    }
    if (this.#writer?.isClosed !== false) this.#writer = this.#newWriter();
    await this.#writer.send(id, value === undefined ? id : `${id} ${value}`).finally(() => this.#expectNoMistake());
    this.#hasWorked.write = true;
    return 'ok';
  }

  /** Closes the input of the writer, if one runs, and waits until it has ended. The next write starts another. */
  async endWriter(): Promise<void> {
    const ended = this.#writer?.close();
    if (ended === undefined) return;
    if (!this.#hasWorked.end && (await within(this.patienceMs, () => ended)).is === 'pending')
      this.refuse('write', `did not end within ${seconds(this.patienceMs)} after its input was closed`);
    await ended;
    this.#hasWorked.end = true;
  }

  async list(): Promise<Listing> {
    this.#expectNoMistake();
    const hasValues = this.commands.valueBytes !== undefined;
    const printed = await this.run(this.commands.read).catch((error: unknown) => {
      if (error instanceof EndlessOutput && !this.#hasWorked.read) this.refuse('read', error.message);
      throw error;
    });
    const lines = printed
      .replace(BYTE_ORDER_MARK, '')
      .split('\n')
      .flatMap((line) => line.trim() || []);
    // Command-line clients put a tab or a bar between columns.
    const form = hasValues ? /^([wk]\d+)[ \t|]+(.+)$/ : /^(w\d+)$/;
    const stray = this.#hasWorked.read ? undefined : lines.find((line) => !form.test(line));
    if (stray !== undefined) {
      const expected = hasValues ? 'an id, a space and its value' : 'one id';
      this.refuse('read', `printed ${quotedLine(stray)}, but each line must be ${expected}`);
    }
    this.#hasWorked.read ||= lines.length > 0;
    return new Map(
      lines.map((line) => {
        const [, id = clip(line, LONGEST_ID), value = ''] = form.exec(line) ?? [];
        return [id, value];
      }),
    );
  }

  /** Runs `read`, and does not look at its output. */
  async readUnjudged(): Promise<void> {
    await this.run(this.commands.read);
  }

  /** Runs a command to its end, and gives its output. Rejects if it fails. */
  async run(command: string, variables: Readonly<Record<string, string>> = {}): Promise<string> {
    const { input, output, ended } = this.launch(command, variables);
    input.on('error', () => {}).end();
    const printed = await wholeOutput(output, 'latin1');
    const failure = await ended;
    if (failure !== undefined) throw new Error(`the command ${failure.message}`, { cause: failure });
    return printed;
  }

  /** @throws CommandError now, and at each later call. */
  refuse(command: string, problem: string): never {
    this.#mistake ??= new CommandError(command, problem);
    throw this.#mistake;
  }

  #newWriter(): LineWriter {
    const complain = (problem: string): void => {
      this.#mistake ??= new CommandError('write', problem);
    };
    const running = this.launch(this.commands.write, {});
    return new LineWriter(running, this.#hasWorked.write ? undefined : { ms: this.patienceMs, complain });
  }

  #expectNoMistake(): void {
    if (this.#mistake) throw this.#mistake;
  }
}

/** The members of a driver that write and read through commands. */
export type CommandOperations = Pick<
  Store,
  'write' | 'read' | 'readValue' | 'valueBytes' | 'concurrentKeyWrites' | 'putKey' | 'deleteKey' | 'readKeys'
>;

/**
 * Gives a driver its methods. Until the next write, values come from the latest listing, which has cost a whole run of `read`.
 * It declares no `largestValueBytes`: the commands are promised one length for new ids, and a line without a value deletes.
 */
export function operationsOf({ valueBytes, overwrites }: Commands, calls: CommandCalls): CommandOperations {
  let latest: Listing = new Map();
  async function list(): Promise<Listing> {
    latest = new Map();
    latest = await calls.list();
    return latest;
  }
  function send(id: string, value?: string): Promise<Answer> {
    latest = new Map();
    return calls.send(id, value);
  }
  return {
    write: send,
    read: async () => [...(await list()).keys()].filter((id) => !(overwrites && isKey(id))),
    ...(valueBytes !== undefined && { valueBytes, readValue: async (id) => latest.get(id) ?? (await list()).get(id) }),
    ...(overwrites && {
      concurrentKeyWrites: true,
      putKey: send,
      deleteKey: send,
      readKeys: async () => Object.fromEntries([...(await list())].filter(([id]) => isKey(id))),
    }),
  };
}
