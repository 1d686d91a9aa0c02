/** Finds the simulated files of a process, and runs its calls as Node's thread pool would. */

import { constants } from 'node:fs';
import { type Builtin, intercept } from '../../../../adapters/simulator/intercept.ts';
import { currentContext, type SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import { currentPlaces } from '../../../../adapters/simulator/trace.ts';
import type { World } from '../../../../adapters/simulator/world.ts';
import { Caller } from '../calls/caller.ts';
import { syncsWrites } from '../calls/contents.ts';
import { STANDARD_DESCRIPTORS, streamAt } from '../calls/devices.ts';
import type { Access, SimulatedDisk } from '../disk.ts';
import type { FileTree } from '../tree.ts';

/** The worlds whose files are simulated. All others keep the real ones. */
export const trees = new WeakMap<World, FileTree>();
const callers = new WeakMap<SimulatedProcess, Caller>();

/** Undefined in a world with real files. */
export function callerOf(process: SimulatedProcess): Caller | undefined {
  const known = callers.get(process);
  const tree = trees.get(process.world);
  if (known || tree === undefined) return known;
  const caller = new Caller(process, tree);
  const file = tree.find('/dev/null');
  for (const descriptor of STANDARD_DESCRIPTORS)
    caller.openFiles.set(descriptor, {
      ...file,
      flags: constants.O_RDWR,
      device: streamAt(caller, descriptor),
      position: 0,
    });
  callers.set(process, caller);
  return caller;
}

/** Like `intercept`, but only in the worlds whose files are simulated. */
export function interceptFiles<Owner extends object>(
  owner: Owner,
  name: string,
  fake: (caller: Caller, args: unknown[], real: Builtin, self: Owner) => unknown,
): void {
  intercept(owner, name, (process, args, real, self) => {
    const caller = callerOf(process);
    return caller ? fake(caller, args, real, self) : Reflect.apply(real, self, args);
  });
}

/** A path that Node.js has checked, as text. */
export function textOf(path: unknown): string {
  return path instanceof Uint8Array ? Buffer.from(path).toString() : String(path);
}

/** A call of the binding. */
export interface Request<Result> {
  /** The descriptor or path whose disk decides how long it takes. */
  readonly file: unknown;
  readonly access: Access;
  readonly run: () => Result;
}

function diskOf(caller: Caller, file: unknown): SimulatedDisk {
  const open = typeof file === 'number' ? caller.openFiles.get(file) : undefined;
  return open?.disk ?? caller.tree.diskOf(typeof file === 'number' ? '/' : caller.absolute(textOf(file)));
}

/** A synchronous call takes no time unless its disk is slow. */
export function blocking<Result>(caller: Caller, { file, access, run }: Request<Result>): Result {
  const disk = access === 'look' ? undefined : diskOf(caller, file);
  const delayMs = disk?.delayMs(access) ?? 0;
  if (delayMs > 0) {
    caller.process.block(delayMs);
    disk?.blocked.add(caller.process);
  }
  return run();
}

/** Errors come first, as in all callbacks of Node.js. */
export type Done<Result> = (...outcome: [error: unknown] | [error: null, result: Result]) => void;

/**
 * A call takes effect when it ends, so calls that are under way together may do so in any order, as on real threads.
 * @param places of an earlier call that this one continues.
 */
export function submit<Result>(
  caller: Caller,
  { file, access, run }: Request<Result>,
  done: Done<Result>,
  places = caller.process.world.trace && access !== 'look' && access !== 'read' ? currentPlaces() : undefined,
): void {
  const { process } = caller;
  if (!process.isAlive) return;
  const disk = diskOf(caller, file);
  const open = typeof file === 'number' ? caller.openFiles.get(file) : undefined;
  const cost = access === 'write' && syncsWrites(open?.flags ?? 0) ? 'sync' : access;
  const beginning = { stampMs: disk.stamp(), places };
  const end = (): void => {
    let outcome: Parameters<Done<Result>>;
    caller.beginning = beginning;
    try {
      outcome = [null, run()];
    } catch (error) {
      outcome = [error];
    }
    caller.beginning = undefined;
    if (process.isAlive) done(...outcome);
  };
  process.schedule(disk.usualMs(cost) + disk.delayMs(cost), end, { context: currentContext() });
}

/** The same with a promise, which never settles for a process that has died. */
export function promised<Result>(caller: Caller, request: Request<Result>): Promise<Result> {
  return new Promise((resolve, reject) =>
    submit(caller, request, (...outcome) => (outcome.length === 1 ? reject(outcome[0]) : resolve(outcome[1]))),
  );
}
