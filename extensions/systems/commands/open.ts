/**
 * Turns a store file into the driver of a store with one node. That node has no server: it is the folder `$DATA`, and
 * whichever command runs on it. A command that fails counts as a server that has ended, until the node is started again.
 */

import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { noteSecretsOfCommands } from '../../../adapters/secrets/sources.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { readAs } from '../../../fixtures/fileForm.ts';
import { durations } from '../../host/durations.ts';
import { CommandFailure, endOf, lastLines, type Running, tailOf } from '../../host/processes/output.ts';
import { type PipedProcess, Processes } from '../../host/processes/processes.ts';
import { kill } from '../../host/processes/realKernel.ts';
import { noteSecretsOfFile } from '../../host/processes/settings.ts';
import { type CommandCalls, CommandClient, type Listing, operationsOf, runsForEachId } from '../clients/commands.ts';
import { CommandError } from '../clients/lineWriter.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import type { Meeting } from '../stores/driver/library.ts';
import type { Answer, Store } from '../stores/driver/store.ts';
import { Encounter, type Side } from './encounter.ts';
import { type StoreFile, storeFile } from './file.ts';
import { addProof, type Library } from './proof/proof.ts';
import { type LockKnowledge, StaleLock } from './staleLock.ts';
import { Turns } from './turns.ts';

const NODE = 'store';

/** The line that asks a running writer to compact. */
const COMPACT = 'compact';

const TO_OVERWRITE = 'add valueBytes and overwrites to the file';
/** Why a library gets no fault that needs a second node. */
const ONLY_ONE_NODE = 'the store has only one node';

/** Reports would otherwise advise adding methods to a driver. */
const ADVICE = {
  readValue: 'add valueBytes to the file',
  compact: 'add a command compact to the file',
  putKey: TO_OVERWRITE,
  deleteKey: TO_OVERWRITE,
  deleteId: TO_OVERWRITE,
  readKeys: TO_OVERWRITE,
  partition: ONLY_ONE_NODE,
  replace: ONLY_ONE_NODE,
};

/**
 * Whether a line of `read` is a sentence, as libraries print when they recover, and so no garbled id. The kit's ids and
 * values have no spaces. An id that such a line has swallowed still counts as lost.
 */
function isMessage(line: string): boolean {
  return /^[ -~]*$/.test(line) && /(^| )[A-Za-z]{2,20}:? [A-Za-z]{1,20}:? \S/.test(line);
}

/** The node, and the commands that run on it. */
class CommandNode implements CommandCalls {
  private readonly file: StoreFile;
  private readonly folder: string;
  private readonly processes: Processes;
  readonly settleMs: number;
  readonly #client: CommandClient;
  readonly #log: string;
  readonly #lock: StaleLock;
  readonly #turns = new Turns();
  /** Stands for the time since the latest start. Work that has waited since an earlier one is dropped. */
  #life: { end?: string } = {};
  /** A read that has not begun. It serves all who ask until then. */
  #nextListing: Promise<Listing> | undefined;
  #hasSeenData = false;
  /** It takes all writes while it lasts. */
  #encounter: Encounter | undefined;
  /** The latest command that compacts beside the writer. It never rejects. */
  #compaction: Promise<unknown> = Promise.resolve();

  /** @param folder where the commands run. */
  constructor(file: StoreFile, folder: string, processes: Processes, knowledge: LockKnowledge) {
    this.file = file;
    this.folder = folder;
    this.processes = processes;
    this.settleMs = file.settleSeconds === undefined ? durations.commands.usualSettleMs : 1000 * file.settleSeconds;
    this.#client = new CommandClient(file, (command, variables) => this.#launch(command, variables), this.settleMs);
    this.#log = `${processes.folder(NODE)}.log`;
    this.#lock = new StaleLock(this.#log, this.settleMs, knowledge);
  }

  /** It runs under another name than the node, so that the node's first start finds what it has made. */
  async setUp(command: string): Promise<void> {
    await this.processes.run('sh', this.#shellWords(command), { env: this.#variables }).catch((error: unknown) => {
      throw new CommandError('setup', messageOf(error).replace(/^sh /, ''));
    });
  }

  /** Runs a script of the kit with the variables of the commands. */
  runScript(script: string, path: string): Promise<unknown> {
    return this.processes.run('sh', ['-c', script, path], { env: this.#variables });
  }

  async send(id: string, value?: string): Promise<Answer> {
    const shared = this.#encounter && (await this.#encounter.send(id, value));
    if (shared !== undefined) return shared;
    const write = async (): Promise<Answer> => {
      const answer = await this.#client.send(id, value);
      this.#lock.passed();
      return answer;
    };
    return this.#inTurn(this.#turns, this.#whileUp(write));
  }

  async runSecondProcess(meeting: Meeting): Promise<string | undefined> {
    if (this.#life.end !== undefined) return undefined;
    const encounter = new Encounter(() => this.#newSide(), this.settleMs);
    this.#encounter = encounter;
    return this.#turns.alone(async () => {
      try {
        await this.#endWork();
        return this.#life.end === undefined ? await encounter.play(meeting) : undefined;
      } finally {
        await encounter.end();
        this.#encounter = undefined;
        this.#lock.expect();
      }
    });
  }

  list(): Promise<Listing> {
    const read = this.#withoutWriter(async () => {
      this.#nextListing = undefined;
      this.#expectData();
      return new Map([...(await this.#client.list())].filter(([id]) => !isMessage(id)));
    });
    const listing =
      this.#nextListing ?? this.#turns.lull(durations.commands.busyWriterMs).then(() => this.#turns.alone(read));
    this.#nextListing = listing;
    return listing.finally(() => {
      if (this.#nextListing === listing) this.#nextListing = undefined;
    });
  }

  /** Unless the file says otherwise, a compaction runs alone: the library may lock its files, or rely on one process. */
  compact(): Promise<unknown> {
    const { compact = '', onlineCompaction } = this.file;
    // A library may refuse to compact, as when it has nothing to gain, and the node lives on.
    const run = () => this.#newSide().client.run(compact);
    if (onlineCompaction === undefined) return this.#turns.alone(this.#withoutWriter(run));
    if (onlineCompaction === 'line') return this.#turns.beside(this.#whileUp(() => this.#client.send(COMPACT)));
    const guarded = this.#whileUp(run);
    return this.#turns.beside(() => {
      const compaction = this.#compaction.then(guarded);
      this.#compaction = compaction.catch(() => {});
      return compaction;
    });
  }

  async start(): Promise<void> {
    this.#life = {};
    this.#lock.expect();
  }

  async stop(): Promise<void> {
    this.#life.end ??= 'the store is stopped';
    this.#nextListing = undefined;
    await Promise.all([this.#encounter?.end(), this.processes.stop(NODE)]);
  }

  async shutDown(): Promise<string> {
    await this.#turns.alone(async () => {
      this.#life.end ??= 'the store is shut down';
      await this.#endWork();
    });
    return 'the commands ended without being killed';
  }

  /** A command that runs for each id opens the files anew, and so would be a second process beside another. */
  #inTurn(turns: Turns, write: () => Promise<Answer>): Promise<Answer> {
    return runsForEachId(this.file) ? turns.alone(write) : turns.beside(write);
  }

  #newSide(): Side {
    const turns = new Turns();
    const children: PipedProcess[] = [];
    let isKilled = false;
    const client = this.#client.beside((command, variables) => {
      if (isKilled) throw new Error('the process was killed');
      const env = { ...this.#variables, ...variables };
      const child = this.processes.launch(NODE, 'sh', this.#shellWords(command), { env, mayFail: true });
      children.push(child);
      const ended = once(child, 'close').then(() =>
        child.exitCode === 0 ? undefined : new CommandFailure(endOf(child), child.exitCode),
      );
      return { input: child.stdin, output: child.stdout, ended };
    });
    return {
      client,
      inTurn: (write) => this.#inTurn(turns, write),
      kill() {
        isKilled = true;
        return kill(children);
      },
    };
  }

  #whileUp<Result>(work: () => Promise<Result>): () => Promise<Result> {
    const life = this.#life;
    return () => (life.end === undefined ? work() : Promise.reject(new Error(life.end)));
  }

  /** A library may lock its files for as long as it is open. The fault `second-process` runs a read beside the writer. */
  #withoutWriter<Result>(work: () => Promise<Result>): () => Promise<Result> {
    const guarded = this.#whileUp(work);
    return this.#whileUp(() => this.#endWork().then(guarded));
  }

  async #endWork(): Promise<void> {
    await this.#compaction;
    await this.#client.endWriter();
  }

  /** Data that lies elsewhere would outlive its system, and the next one would be accused of inventing it. */
  #expectData(): void {
    this.#hasSeenData ||= readdirSync(this.processes.folder(NODE)).length > 0;
    if (!this.#hasSeenData) this.#client.refuse('write', 'has left no file in $DATA, where all data must lie');
  }

  #launch(command: string, variables: Readonly<Record<string, string>>): Running {
    const life = this.#life;
    const env = { ...this.#variables, ...variables };
    const isLockedOut = this.#lock.watch();
    const child = this.processes.launch(NODE, 'sh', this.#shellWords(command), { env, isExcused: isLockedOut });
    const ended = once(child, 'close').then(() => {
      if (child.exitCode === 0) return undefined;
      const failure = `${endOf(child)}${life.end === undefined ? lastLines(tailOf(this.#log)) : ''}`;
      if (!isLockedOut()) life.end ??= `a command ${failure}`;
      return new CommandFailure(failure, child.exitCode);
    });
    return { input: child.stdin, output: child.stdout, ended };
  }

  #shellWords(command: string): readonly string[] {
    return ['-c', `cd "$1" && shift || exit\n${command}`, 'sh', this.folder];
  }

  /** Interpreters find their packages, and compilers their caches, in the user's home. Nothing but data belongs in `$DATA`. */
  get #variables(): Readonly<Record<string, string | undefined>> {
    const own = Object.entries(this.file.env ?? {}).map(([name, value]) => [name, String(value)]);
    const { HOME } = process.env;
    return { HOME, TMPDIR: this.processes.root, ...Object.fromEntries(own), DATA: this.processes.folder(NODE) };
  }
}

/**
 * The store that a YAML file describes by its commands, in the place of a driver's default export.
 *
 * @param changes take the place of the file's keys, so that one file serves several settings.
 * @throws MissingInputError if there is no such file.
 * @throws DataError with the place of what is wrong in it.
 */
export function commandStore(path: string, changes: Partial<StoreFile> = {}): OpenSystem<Store> {
  const file = { ...readAs(storeFile, path), ...changes };
  const folder = dirname(resolve(path));
  const { setup, compact, onlineCompaction, budget, strictPosix, serverVersion, notPromised } = file;
  noteSecretsOfFile([file.write, file.read, setup, compact], file.env ?? {}, folder);
  // A setup may build a program in the folder, which all open systems share.
  const setups = new Turns();
  const knowledge: LockKnowledge = { hasOutlasted: false };
  return async () => {
    noteSecretsOfCommands([file.write, file.read, setup, compact], file.env);
    const processes = new Processes({ nemesis: 'crash-points' });
    const node = new CommandNode(file, folder, processes, knowledge);
    if (setup !== undefined) await setups.alone(() => node.setUp(setup));
    const library: Library = {
      file,
      folder,
      data: processes.folder(NODE),
      settleMs: node.settleMs,
      runScript: (script, name) => setups.alone(() => node.runScript(script, name)),
    };
    const operations = operationsOf(file, node);
    return {
      nodes: [NODE],
      settleMs: node.settleMs,
      jobs: 2,
      readsEndWriter: !runsForEachId(file),
      ...operations,
      ...(operations.deleteKey && { deleteId: operations.deleteKey }),
      ...((compact ?? onlineCompaction) !== undefined && { compact: () => node.compact() }),
      ...(budget !== undefined && { budget }),
      ...(strictPosix !== undefined && { strictPosix }),
      ...(serverVersion !== undefined && { serverVersion }),
      ...(notPromised !== undefined && { notPromised }),
      unavailable: ADVICE,
      addProof: (destination, state) => addProof(destination, library, state),
      runSecondProcess: (meeting) => node.runSecondProcess(meeting),
      start: () => node.start(),
      stop: () => node.stop(),
      stopGracefully: () => node.shutDown(),
      close: () => node.stop().then(processes.close),
    };
  };
}
