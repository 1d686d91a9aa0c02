/**
 * A folder on a simulated disk of its own, with the faults of such a disk. It records each operation, so that the model
 * in `../fileSystem` can say what a power loss leaves. Its first methods are those of the real `Disk`.
 */

import type { SimulatedProcess } from '../../../adapters/simulator/process.ts';
import type { Draws } from '../../../adapters/simulator/random/draws.ts';
import { type Explanation, explain } from '../fileSystem/explanation.ts';
import { type Crash, DiskModel, type Rules } from '../fileSystem/model.ts';
import { type Change, emptyInode, type Image, type Operation, type Recording, ROOT } from '../fileSystem/recording.ts';
import { crashesAtEnd } from '../fileSystem/states.ts';
import { Volume } from './volume.ts';

/** What a call asks of a disk. One that only looks at names and attributes is answered from memory. */
export type Access = 'look' | 'read' | 'write' | 'sync';

/** The usual bounds of a call's duration, as on a solid-state disk behind Node's thread pool. */
const USUAL_MS = { least: 0.05, most: 0.5, mostOfSync: 5 };
/** The model orders operations by their times, so those of one simulated instant are set apart by this much. */
const TICK_MS = 0.001;
/** To lose all that is not synced finds the most, so it gets this share of the power losses beyond its own. */
const SHARE_OF_WORST_LOSS = 0.5;
/** A torn write is one state among many, and possible only for a moment. So it gets this share whenever it is. */
const SHARE_OF_TEARS = 0.5;

const MOST_BYTES_LEFT = 40;

/** What a disk needs of its world. */
export interface Surroundings {
  /** The true time of day. */
  readonly nowMs: () => number;
  readonly draws: Draws;
  /** The number by which `stat` tells disks apart. */
  readonly device: number;
}

/** A system call, as a recording names it. */
export interface DiskCall {
  readonly name: string;
  /** Relative to the disk's folder. */
  readonly path: string;
  /** What stands between the brackets in the text of the operation. */
  readonly shown: string;
  /** A time from `stamp`, for a call that has taken a while. */
  readonly beganMs?: number | undefined;
}

/** Gives the index of one of the crashes, of which the first is the worst. */
function drawCrash(crashes: readonly Crash[], draws: Draws): number {
  const tears = crashes.flatMap(({ loss: { rule } }, nth) => (rule === 'zeros' || rule === 'torn write' ? nth : []));
  if (tears.length > 0 && draws.chance(SHARE_OF_TEARS)) return tears[draws.integer(0, tears.length - 1)] ?? 0;
  return draws.chance(SHARE_OF_WORST_LOSS) ? 0 : draws.integer(0, crashes.length - 1);
}

export class SimulatedDisk {
  readonly folder: string;
  readonly device: number;
  /** Whose promises hold at a power loss. */
  rules: Rules = 'linux';
  /** By how much files can still grow. */
  freeBytes = Number.POSITIVE_INFINITY;
  /** How many calls a fault has made fail. */
  failedCalls = 0;
  /** What the latest power loss has taken. */
  lastLoss: Explanation | undefined;
  /** The processes whose synchronous calls have been slow. One event may make hundreds, which must not outlast the fault. */
  readonly blocked = new Set<SimulatedProcess>();
  readonly #surroundings: Surroundings;
  #volume: Volume;
  #operations: Operation[] = [];
  #lastStampMs = 0;
  #slowestMs = 0;
  readonly #failuresLeft = new Map<Access, number>();
  #countdown: { left: number; readonly action: (last: Operation) => void } | undefined;

  constructor(folder: string, surroundings: Surroundings, volume?: Volume) {
    this.folder = folder;
    this.device = surroundings.device;
    this.#surroundings = surroundings;
    this.#volume = volume ?? new Volume(this.#emptyImage());
  }

  /** It is another one after a power loss or a wipe, so that files which were open before no longer reach the disk. */
  get volume(): Volume {
    return this.#volume;
  }

  /** The operations since the disk was mounted, wiped or lost power. */
  get recording(): Recording {
    return { before: this.#volume.before, operations: this.#operations };
  }

  sync(): void {
    this.record({ name: 'sync', path: '.', shown: '' }, { kind: 'sync' });
  }

  /**
   * Leaves one of the states that the model allows. The programs that use the disk must have been killed.
   * @param pick chooses the state, and 0 loses all that is not synced. Without it, the world's seed chooses.
   */
  async cutPower(pick?: number): Promise<boolean> {
    const model = new DiskModel(this.recording, this.rules);
    const crashes = crashesAtEnd(model);
    const crash = crashes[(pick ?? drawCrash(crashes, this.#surroundings.draws)) % crashes.length] ?? crashes[0];
    this.lastLoss = explain(model, crash, [], true);
    this.restore(model.imageAfter(crash));
    return true;
  }

  /**
   * Takes all room but a few bytes. A real file can still fill its last block, but a scenario is so short that a log would
   * never get to the end of that. So the room ends within one of the next records, as it does for a longer log.
   */
  async fill(): Promise<boolean> {
    this.freeBytes = this.#surroundings.draws.integer(0, MOST_BYTES_LEFT);
    return true;
  }

  async free(): Promise<void> {
    this.freeBytes = Number.POSITIVE_INFINITY;
  }

  /** Leaves the folder mounted and empty. */
  async wipe(): Promise<void> {
    this.restore(this.#emptyImage());
    await this.free();
  }

  /** The disk ends with its world, so there is nothing to unmount. */
  async close(): Promise<void> {}

  /** Makes the disk hold exactly an image, all of it synced. */
  restore(image: Image): void {
    this.#volume = new Volume(image);
    this.#operations = [];
  }

  /** From now on, a read, write or sync takes up to so long. 0 ends that. */
  slow(upToMs: number): void {
    this.#slowestMs = upToMs;
    if (upToMs > 0) return;
    for (const process of this.blocked) process.unblock();
    this.blocked.clear();
  }

  /** The next so many calls of this kind fail with `EIO`. 0 ends that. A sync that fails drops the data, as on Linux. */
  fail(access: Exclude<Access, 'look'>, count = Number.POSITIVE_INFINITY): void {
    this.#failuresLeft.set(access, count);
  }

  /**
   * Calls `action` as soon as so many further changes or syncs are done, before the program learns of the last one.
   * An action that kills the program thus crashes it between two file operations. Gives a function that calls it off.
   */
  afterOperations(count: number, action: (last: Operation) => void): () => void {
    const countdown = { left: count, action };
    this.#countdown = countdown;
    return () => {
      if (this.#countdown === countdown) this.#countdown = undefined;
    };
  }

  /** Draws how long a call takes on a sound disk. */
  usualMs(access: Access): number {
    const mostMs = access === 'sync' ? USUAL_MS.mostOfSync : USUAL_MS.most;
    return USUAL_MS.least + this.#surroundings.draws.fraction() * (mostMs - USUAL_MS.least);
  }

  /** Draws how much longer a call takes because the disk is slow. */
  delayMs(access: Access): number {
    return this.#slowestMs === 0 || access === 'look' ? 0 : this.#surroundings.draws.fraction() * this.#slowestMs;
  }

  /** Whether a fault makes this call fail. */
  refuses(access: Access): boolean {
    const left = this.#failuresLeft.get(access) ?? 0;
    if (left > 0) this.#failuresLeft.set(access, left - 1);
    return left > 0;
  }

  /** The time of day, and later than any earlier stamp. */
  stamp(): number {
    this.#lastStampMs = Math.max(this.#surroundings.nowMs(), this.#lastStampMs + TICK_MS);
    return this.#lastStampMs;
  }

  /** Notes a change that has been applied to the volume. */
  record({ name, path, shown, beganMs }: DiskCall, change: Change): Operation {
    const endedMs = this.stamp();
    const nth = this.#operations.length + 1;
    const outcome = change.kind === 'failure' ? ` failed with ${change.error}` : '';
    const operation: Operation = {
      ...change,
      beganMs: beganMs ?? endedMs,
      endedMs,
      path,
      text: `${name}(${shown})${outcome}`,
      place: { program: 0, call: name, nth, path, nthOnPath: nth },
    };
    this.#operations.push(operation);
    if (change.kind === 'failure') this.failedCalls += 1;
    return operation;
  }

  /** Counts an operation of a program for `afterOperations`. */
  count(operation: Operation): void {
    const countdown = this.#countdown;
    if (countdown === undefined) return;
    countdown.left -= 1;
    if (countdown.left > 0) return;
    this.#countdown = undefined;
    countdown.action(operation);
  }

  #emptyImage(): Image {
    return new Map([[ROOT, emptyInode('folder', 0o700, this.#surroundings.nowMs())]]);
  }
}
