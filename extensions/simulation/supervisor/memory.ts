import { totalmem } from 'node:os';

export const GIB = 2 ** 30;

/** The kit, the backends, and what Java takes beside its heap. */
const BESIDE_HEAP_BYTES = GIB;
/** The least is chosen so that a machine of 2 GiB is accepted, which shows a little less. */
const heapBytes = { least: 0.75 * GIB, most: 2 * GIB };

/** How much memory this machine or container has. */
export function memoryBytes(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/**
 * The option that limits the heap, so that Java collects garbage before a container kills it.
 * @throws Error when a frontend has no room in so much memory
 */
export function heapOption(bytes: number): string {
  const heap = Math.min(heapBytes.most, bytes - BESIDE_HEAP_BYTES);
  if (heap >= heapBytes.least) return `-Xmx${Math.floor(heap / 2 ** 20)}m`;
  throw new Error(`a frontend needs 2 GiB of memory, and this machine or container has ${gibText(bytes)}`);
}

/** A size for a message. It is rounded down, so that too little never reads as enough. */
export function gibText(bytes: number): string {
  return `${Math.floor((10 * bytes) / GIB) / 10} GiB`;
}
