/**
 * Lets the kit decide whether a system call of a backup job goes ahead or fails with an error such as `EIO`. `CallGate`
 * is the Unix socket server to which the helper process of `relay.ts` reports each watched call. The call waits until a
 * handler has looked at its arguments and answered.
 */

import { closeSync, openSync, readFileSync, readlinkSync, readSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { Scope } from '../../../../host/processes/scope.ts';
import { entryAt } from '../fence/layout.ts';
import type { Workplace } from '../fence/workplace.ts';
import {
  type CallName,
  CONTINUE,
  errorNumbers,
  NOTIFICATION_BYTES,
  numberOf,
  RESPONSE_BYTES,
  relayWords,
  type Watch,
} from './relay.ts';

/** The error with which a call fails, or undefined to let it happen. */
export type CallAnswer = keyof typeof errorNumbers | undefined;

/** Decides about a call. The call waits for as long as the promise does. */
export type CallHandler = (call: HeldCall) => CallAnswer | Promise<CallAnswer>;

/** What a path in a call means. */
export interface Resolved {
  /** Absolute, and through no link. */
  readonly path: string;
  /** The links that have led there. */
  readonly links: readonly string[];
}

/** Most calls are about these paths, whose links need not be followed since they lead to no backup. */
const OF_THE_SYSTEM = /^\/(usr\/(lib|share)|lib|lib64|etc\/ld\.so|sys)\b(?!.*\.\.)/;
const LISTING: CallName = 'getdents64';
const AT_FDCWD = -100;
const LONGEST_PATH = 4096;
const MOST_LINKS = 40;

/** A call that waits. Paths are those that the calling process sees. Its methods throw if that process has ended. */
export class HeldCall {
  readonly name: CallName;
  private readonly notification: Buffer;
  readonly #process: string;

  constructor(name: CallName, notification: Buffer, processFolder: string) {
    this.name = name;
    this.notification = notification;
    this.#process = `${processFolder}/${notification.readUInt32LE(8)}`;
  }

  /** The nth argument, as a descriptor or as flags. */
  number(nth: number): number {
    return this.notification.readInt32LE(32 + 8 * nth);
  }

  /** The file that the descriptor in the nth argument stands for. */
  fileOf(nth: number): string {
    return readlinkSync(`${this.#process}/fd/${this.number(nth)}`);
  }

  /** How far the descriptor in the nth argument has been read. */
  positionOf(nth: number): number {
    return Number(/^pos:\s*(\d+)/.exec(readFileSync(`${this.#process}/fdinfo/${this.number(nth)}`, 'utf8'))?.[1]);
  }

  /**
   * The path in the nth argument.
   * @param folder the argument with the descriptor of the folder from which it starts, if the call has one.
   */
  pathOf(nth: number, folder: number | undefined, lastLink: 'followed' | 'kept'): Resolved {
    const given = this.#textOf(nth);
    const isFromCwd = folder === undefined || this.number(folder) === AT_FDCWD;
    if (OF_THE_SYSTEM.test(given)) return { path: given, links: [] };
    const links: string[] = [];
    const names = given.split('/').filter(Boolean);
    let path = '/';
    if (!given.startsWith('/')) path = isFromCwd ? readlinkSync(`${this.#process}/cwd`) : this.fileOf(folder);
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      path = join(path, name);
      const isFollowed = (names.length > 0 || lastLink === 'followed') && links.length < MOST_LINKS;
      if (!isFollowed || !entryAt(`${this.#process}/root${path}`)?.isSymbolicLink()) continue;
      const target = readlinkSync(`${this.#process}/root${path}`);
      links.push(path);
      names.unshift(...target.split('/').filter(Boolean));
      path = target.startsWith('/') ? '/' : dirname(path);
    }
    return { path, links };
  }

  #textOf(nth: number): string {
    const bytes = Buffer.alloc(LONGEST_PATH);
    const memory = openSync(`${this.#process}/mem`, 'r');
    try {
      readSync(memory, bytes, 0, bytes.length, this.notification.readBigInt64LE(32 + 8 * nth));
    } finally {
      closeSync(memory);
    }
    return bytes.toString('utf8', 0, bytes.indexOf(0));
  }
}

/** Hands certain calls of the commands that start behind its words to one handler. A command can have only one gate. */
export class CallGate {
  private readonly place: Pick<Workplace, 'folder' | 'processFolder' | 'beforeListing'>;
  private readonly handler: CallHandler;
  readonly words: readonly string[];
  readonly #names: ReadonlyMap<number | undefined, CallName>;
  readonly #relays = new Set<Socket>();

  /** @param name tells it from the other gates of the job. */
  constructor(
    place: Pick<Workplace, 'folder' | 'processFolder' | 'beforeListing'>,
    name: string,
    watched: Watch,
    handler: CallHandler,
  ) {
    this.place = place;
    this.handler = handler;
    const socket = join(place.folder('sockets'), name);
    const calls = place.beforeListing ? [...watched.calls, LISTING] : watched.calls;
    this.words = relayWords(socket, { ...watched, calls });
    this.#names = new Map(calls.map((call) => [numberOf(call), call]));
    const server = createServer((relay) => this.#serve(relay)).listen(socket);
    Scope.adopt({
      close: async () => {
        server.close();
        for (const relay of this.#relays) relay.destroy();
      },
    });
  }

  #serve(relay: Socket): void {
    this.#relays.add(relay);
    relay.on('error', () => relay.destroy()).on('close', () => this.#relays.delete(relay));
    let unread = Buffer.alloc(0);
    relay.on('data', (chunk: Buffer) => {
      unread = Buffer.concat([unread, chunk]);
      for (; unread.length >= NOTIFICATION_BYTES; unread = unread.subarray(NOTIFICATION_BYTES))
        void this.#answer(relay, unread.subarray(0, NOTIFICATION_BYTES));
    });
  }

  async #answer(relay: Socket, notification: Buffer): Promise<void> {
    const name = this.#names.get(notification.readInt32LE(16));
    const response = Buffer.alloc(RESPONSE_BYTES);
    notification.copy(response, 0, 0, 8);
    let answer: CallAnswer;
    try {
      const call = name && new HeldCall(name, notification, this.place.processFolder);
      if (call?.name === LISTING) this.place.beforeListing?.(call.fileOf(0));
      else answer = call && (await this.handler(call));
    } catch {
      // The process has ended, or its call has a wrong argument, which the kernel will tell it.
    }
    if (answer === undefined) response.writeUInt32LE(CONTINUE, 20);
    else response.writeInt32LE(-errorNumbers[answer], 16);
    relay.write(response);
  }
}
