/** Simulates `watch`, as inotify reports changes, and `watchFile`, which polls. */

import { EventEmitter } from 'node:events';
import fs, { type BigIntStats, type Stats } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { currentContext } from '../../../../adapters/simulator/process.ts';
import type { Change } from '../../fileSystem/recording.ts';
import type { Caller } from '../calls/caller.ts';
import { Errno, numberOf } from '../errors.ts';
import { type File, kindOf } from '../tree.ts';
import { bindingNamed } from './binding.ts';
import { interceptFiles, textOf } from './callers.ts';

const { statSync } = fs;
/** Node's default interval of `watchFile`. */
const POLL_MS = 5007;

interface EventHandle {
  onchange(status: number, event: string, name: string | Buffer): void;
}

/** What inotify reports of a change to whoever watches this file or folder. */
function eventsOf(watched: File, file: File, change: Change): (readonly [event: string, name: string])[] {
  if (change.kind === 'sync' || change.kind === 'failure') return [];
  const isWatched = (number: number): boolean => file.volume === watched.volume && number === watched.number;
  const ownName = posix.basename(watched.path);
  if (change.kind === 'names') {
    const names = change.entries.flatMap(({ folder, name }) => (isWatched(folder) ? name : []));
    const isGone = watched.volume.status(watched.number).names === 0 && change.replaces && file.path === watched.path;
    return [...names, ...(isWatched(change.inode) || isGone ? [ownName] : [])].map((name) => ['rename', name]);
  }
  if (isWatched(file.number)) return [['change', ownName]];
  const isWithin = kindOf(watched) === 'folder' && posix.dirname(file.path) === watched.path;
  return isWithin ? [['change', posix.basename(file.path)]] : [];
}

/** The native handle watches nothing. It gets the members of a started one instead. */
function startWatching(caller: Caller, handle: EventHandle, [path, isPersistent, , encoding]: unknown[]): number {
  const { process, tree } = caller;
  const watched = caller.find(textOf(path));
  const options = { context: currentContext(), isReferenced: false };
  const watcher = (file: File, change: Change): void => {
    for (const [event, name] of eventsOf(watched, file, change)) {
      const report = (): void => handle.onchange(0, event, encoding === 'buffer' ? Buffer.from(name) : name);
      process.schedule(0, () => tree.watchers.has(watcher) && report(), options);
    }
  };
  let isReferenced = false;
  const keepAlive = (isWanted: boolean): void => {
    if (isWanted && !isReferenced) process.ref();
    if (!isWanted && isReferenced) process.unref();
    isReferenced = isWanted;
  };
  const close = (): void => {
    tree.watchers.delete(watcher);
    keepAlive(false);
  };
  tree.watchers.add(watcher);
  process.onEnd(close);
  keepAlive(isPersistent === true);
  const members = { initialized: true, close, ref: () => keepAlive(true), unref: () => keepAlive(false) };
  Object.defineProperties(handle, Object.getOwnPropertyDescriptors(members));
  return 0;
}

/** Node's own pollers are kept in one table by their paths, which all simulated processes would share. */
class Poller extends EventEmitter {
  readonly #timer: NodeJS.Timeout;

  constructor(path: string, { interval = POLL_MS, persistent = true, bigint = false }) {
    super();
    const blank = statSync('/', { bigint });
    for (const field of Object.keys(blank)) Reflect.set(blank, field, bigint ? 0n : 0);
    const look = (): Stats | BigIntStats => statSync(path, { bigint, throwIfNoEntry: false }) ?? blank;
    const stampOf = ({ ino, size, mode, mtimeMs, ctimeMs }: Stats | BigIntStats): string =>
      [ino, size, mode, mtimeMs, ctimeMs].join();
    let known = look();
    if (known === blank) setImmediate(() => this.emit('change', blank, blank));
    this.#timer = setInterval(() => {
      const [earlier, current] = [known, look()];
      known = current;
      if (stampOf(current) !== stampOf(earlier)) this.emit('change', current, earlier);
    }, interval);
    if (!persistent) this.unref();
  }

  ref(): this {
    this.#timer.ref();
    return this;
  }

  unref(): this {
    this.#timer.unref();
    return this;
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}

const pollers = new WeakMap<Caller, Map<string, Poller>>();

const pathOf = (given: unknown): string => posix.resolve(given instanceof URL ? fileURLToPath(given) : textOf(given));

function watchFile(caller: Caller, args: readonly unknown[]): Poller {
  const [path, listener] = [pathOf(args[0]), args.at(-1)];
  if (typeof listener !== 'function') throw new TypeError('The "listener" argument must be of type function');
  const own = pollers.get(caller) ?? new Map<string, Poller>();
  const poller = own.get(path) ?? new Poller(path, { ...Object(args[1]) });
  pollers.set(caller, own.set(path, poller));
  Reflect.apply(poller.on, poller, ['change', listener]);
  return poller;
}

function unwatchFile(caller: Caller, [given, listener]: readonly unknown[]): void {
  const poller = pollers.get(caller)?.get(pathOf(given));
  if (poller === undefined) return;
  if (typeof listener === 'function') Reflect.apply(poller.off, poller, ['change', listener]);
  else poller.removeAllListeners('change');
  if (poller.listenerCount('change') > 0) return;
  poller.stop();
  pollers.get(caller)?.delete(pathOf(given));
}

export function interceptWatchers(): void {
  const { FSEvent } = bindingNamed<{ FSEvent: { prototype: EventHandle } }>('fs_event_wrap');
  interceptFiles(FSEvent.prototype, 'start', (caller, args, real, handle) => {
    // Node.js frees a native handle only when it is closed, which a start that fails does.
    real.call(handle, '', false, false, 'utf8');
    try {
      return startWatching(caller, handle, args);
    } catch (thrown) {
      if (thrown instanceof Errno) return numberOf(thrown.code);
      throw thrown;
    }
  });
  interceptFiles(fs, 'watchFile', watchFile);
  interceptFiles(fs, 'unwatchFile', unwatchFile);
}
