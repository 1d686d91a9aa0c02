/** The devices that programs open by name, and their standard streams. */

import { constants, writeSync } from 'node:fs';
import { unsimulated } from '../../../../adapters/simulator/process.ts';
import type { Caller, Device } from './caller.ts';

export const STANDARD_DESCRIPTORS = [0, 1, 2];

/** On Linux these are links that lead through `/proc` to the streams of the kit's own process. */
const streams = new Map([
  ['/dev/stdin', 0],
  ['/dev/stdout', 1],
  ['/dev/stderr', 2],
]);

const nothing: Device = { read: () => 0, write() {} };

let isPrinting = false;

/** A process without streams of its own has the real ones, which may come back here with the same bytes. */
function print(descriptor: number, data: Uint8Array): void {
  if (isPrinting) {
    unsimulated(() => writeSync(descriptor, data));
    return;
  }
  isPrinting = true;
  try {
    (descriptor === 1 ? process.stdout : process.stderr).write(Buffer.from(data));
  } finally {
    isPrinting = false;
  }
}

/** The device of a standard stream, by its descriptor or its path. */
export function streamAt(caller: Caller, place: number | string): Device | undefined {
  const descriptor = typeof place === 'number' ? place : streams.get(place);
  if (descriptor === 0)
    return { ...nothing, read: () => caller.process.refuse('reading standard input through node:fs') };
  return descriptor === 1 || descriptor === 2 ? { ...nothing, write: (data) => print(descriptor, data) } : undefined;
}

/** What a real file of this type stands for. Undefined for a regular file or a folder. */
export function deviceAt({ process }: Caller, path: string, type: number): Device | undefined {
  if (type === constants.S_IFREG || type === constants.S_IFDIR) return undefined;
  if (path === '/dev/null') return nothing;
  if (path === '/dev/zero') return { ...nothing, read: (into) => into.fill(0).length };
  if (path !== '/dev/random' && path !== '/dev/urandom') process.refuse(`the device, pipe or socket ${path}`);
  return {
    ...nothing,
    read(into) {
      process.random.fill(into);
      return into.length;
    },
  };
}
